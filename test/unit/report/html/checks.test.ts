import { expect, test } from 'vitest'
import type { EventBody } from '../../../../src/report/events.js'
import { renderChecks } from '../../../../src/report/html/checks.js'
import { renderReportPage } from '../../../../src/report/html/page.js'
import { html } from '../../../../src/report/html/template.js'
import { summarizeRun } from '../../../../src/report/summary.js'
import { buildChecks, buildFinding, buildRun, CHANGES } from './runs.js'

function render(events: readonly EventBody[]): string {
  return html`${renderChecks(summarizeRun(buildRun(events)))}`.text
}

function listTiles(section: string): readonly string[] {
  const tiles = section.matchAll(/<dt>(.*?)<\/dt><dd><b>(.*?)</g)
  return [...tiles].map(([, title, count]) => `${title}: ${count}`)
}

test('a run without checks has no section', () => {
  expect(render([])).toBe('')
})

test('always counts new, fixed and unchanged checks, and the others only if there are any', () => {
  expect(listTiles(render(buildChecks({ passed: 90, failedAsExpected: 7, flaky: 2 })))).toEqual([
    'New failures: 0',
    'Fixed: 0',
    'Flaky: 2',
    'Unchanged failures: 7',
    'Passed: 90',
  ])
})

test('lists each change under its kind, and counts those that the log omits', () => {
  const section = render(buildChecks({ regression: 61, fixed: 1, failedAsExpected: 7 }, CHANGES))
  const [, added, fixed, unchanged] = section.split('<details')
  expect(added).toMatch(/New failures \(61\).*step 3 value:2.*expected 1, got 2.*60 more/s)
  expect(fixed).toMatch(/Fixed \(1\).*step 5 type:1.*SELECT d FROM t/s)
  expect(fixed).not.toMatch(/step 3|more/)
  expect(unchanged).toMatch(/Unchanged failures \(7\).*queries\/000.*>7</s)
  expect(section).not.toContain('<img')
})

test('expands the new failures unless findings explain them', () => {
  const checks = buildChecks({ regression: 1, fixed: 1 }, CHANGES)
  expect(render(checks).match(/<details open><summary>\w+/g)).toEqual([
    '<details open><summary>New',
  ])
  expect(render([...checks, ...buildFinding(1, 'value', 'queries')])).not.toContain('<details open')
})

test('a recording does not call its failures unchanged', () => {
  const section = render(buildChecks({ failedAsExpected: 7 }, [], 'update'))
  expect(listTiles(section)).toContain('Recorded failures: 7')
  expect(section).not.toContain('Unchanged')
})

test('the page lists a change only once', () => {
  const summary = summarizeRun(buildRun(buildChecks({ regression: 1, fixed: 1 }, CHANGES)))
  expect(renderReportPage(summary, 'reports/x').match(/step 5 type:1/g)).toHaveLength(1)
})
