import { expect, test } from 'vitest'
import { renderReportPage } from '../../../src/report/html/page.js'
import { loadText } from '../../../src/report/loads.js'
import { summarizeRun } from '../../../src/report/summary.js'
import { HOSTILE, interruptedStormRun } from './synthetic-run.js'

test('reports wait times and connection failures even if the server became unreachable', () => {
  const summary = summarizeRun(interruptedStormRun(20))
  expect(summary.loads.map(loadText)).toEqual([
    'attach-storm #0: 21 sessions in 7.0 s, 20 connections (2.9/s), 120 statements (17/s)',
  ])
  expect(summary.clients).toEqual([
    { what: 'connections', because: 'opened', count: 20 },
    { what: 'connections', because: `not opened (${HOSTILE})`, count: 1 },
  ])
})

test.each([2, 500])('the page shows the waits of %i sessions and stays small', (sessions) => {
  const page = renderReportPage(summarizeRun(interruptedStormRun(sessions)), 'reports/a-run')
  expect(page.match(/<svg class="chart"/g)).toHaveLength(2)
  expect(page.match(/class="lane"/g)).toHaveLength(sessions + 1)
  expect(page).not.toContain('<img')
  expect(page).not.toMatch(/NaN|undefined/)
  expect(page.length).toBeLessThan(400_000)
})
