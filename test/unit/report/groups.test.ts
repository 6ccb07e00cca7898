import { expect, test } from 'vitest'
import { listProblems } from '../../../src/report/annotations.js'
import { formatFinalSummary } from '../../../src/report/console/final.js'
import {
  describeOccurrence,
  groupFindings,
  groupFindingsByCause,
  NOT_TRIAGED,
} from '../../../src/report/findings.js'
import { renderReportPage } from '../../../src/report/html/page.js'
import { summarizeRun } from '../../../src/report/summary.js'
import { formatCodeQualityReport } from '../../../src/report/writers/codequality.js'
import { formatJunitXml } from '../../../src/report/writers/junit.js'
import { renderSummaryMarkdown } from '../../../src/report/writers/markdown.js'
import { parseSymptom } from '../../../src/stored/log-symptoms.js'
import { syntheticRun } from './synthetic-run.js'

test('a finding is grouped with its duplicates', () => {
  const findings = [
    { id: 'GE-1', cause: undefined },
    { id: 'GE-2', cause: undefined },
    { id: 'GE-3', cause: 'GE-1' },
  ]
  expect(groupFindingsByCause(findings)).toEqual([{ id: 'GE-1', members: ['GE-1', 'GE-3'] }])
})

test('on the page, a finding links to its duplicates, which are in its row', () => {
  const events = syntheticRun().map((event) =>
    event.type === 'finding-closed' && event.id === 'GE-deadbeef'
      ? { ...event, cause: 'GE-7f3a9c21' }
      : event,
  )
  const page = renderReportPage(summarizeRun(events), 'reports/x')
  const link = (id: string) => `<a href="#${id}">${id}</a>`
  expect(page).toContain(
    `<li>${link('GE-7f3a9c21')} has similar findings: ${link('GE-deadbeef')}</li>`,
  )
  const row = page.split('<details class="problem').find((one) => one.includes('id="GE-7f3a9c21"'))
  expect(row).toContain('<li id="GE-deadbeef">')
})

test('the terminal mentions a duplicate that is more severe than its finding', () => {
  const summary = 'an acknowledged commit is lost'
  const severeLines = (kind: string) => {
    const events = syntheticRun().map((event) =>
      event.type === 'finding-closed' && event.id === 'GE-deadbeef'
        ? {
            ...event,
            cause: 'GE-7f3a9c21',
            mismatch: { ...event.mismatch, mismatch: kind, summary },
          }
        : event,
    )
    const lines = formatFinalSummary(summarizeRun(events), { color: false, folder: 'reports/x' })
    return lines.filter((line) => line.includes('more severe duplicate'))
  }
  expect(severeLines('lost-commit')).toEqual([
    expect.stringMatching(/^! GE-7f3a9c21 .* GE-deadbeef: .*An acknowledged commit is lost/),
  ])
  expect(severeLines('type')).toEqual([])
})

test('a group sorts by its most severe member', () => {
  const events = syntheticRun()
  const opened = events.find((one) => one.type === 'finding-opened')
  const closed = events.find((one) => one.type === 'finding-closed')
  const found = (id: string, kind: string, cause?: string) =>
    opened && closed
      ? [
          { ...opened, finding: id },
          { ...closed, finding: id, id, cause, mismatch: { ...closed.mismatch, mismatch: kind } },
        ]
      : []
  const all = [found('a', 'value'), found('b', 'outcome'), found('c', 'lost-commit', 'b')]
  expect(groupFindings(all.flat()).findings.map(({ id }) => id)).toEqual(['b', 'a', 'c'])
})

test('CI reports name a lost commit that is counted as a duplicate', () => {
  const events = syntheticRun().map((event) => {
    if (event.type !== 'finding-closed' || event.id !== 'GE-deadbeef') return event
    const mismatch = { ...event.mismatch, mismatch: 'lost-commit', summary: 'a commit is lost' }
    return { ...event, cause: 'GE-7f3a9c21', mismatch }
  })
  const summary = summarizeRun(events)
  for (const write of [formatJunitXml, renderSummaryMarkdown, listProblems])
    expect(JSON.stringify(write(summary, 'x'))).toContain(
      'more severe duplicate, GE-deadbeef: A commit is lost',
    )
  expect(formatJunitXml(summary, 'x')).toContain('grouped with GE-7f3a9c21')
  expect(JSON.parse(formatCodeQualityReport(summary, 'x'))).toContainEqual(
    expect.objectContaining({ fingerprint: 'GE-deadbeef', severity: 'critical' }),
  )
})

test('a symptom includes the type only for a single-value query', () => {
  const seen = { shows: 'fewer rows', types: ['INTEGER'], symptom: { description: 'fewer rows' } }
  expect(describeOccurrence({ ...seen, skeleton: 'SELECT VARCHAR::INTEGER' }).shows).toBe(
    'INTEGER: fewer rows',
  )
  expect(
    describeOccurrence({ ...seen, skeleton: 'SELECT INTEGER FROM (VALUES (NULL::BLOB))' }).shows,
  ).toBe('fewer rows')
})

test.each([
  ['confirmed', ['DATE: fewer rows']],
  ['unconfirmed', []],
] as const)('a duplicate that is %s adds %j to the symptoms of its finding', (status, shows) => {
  const sighting = {
    shows: 'fewer rows',
    types: ['DATE'],
    skeleton: 'SELECT VARCHAR::DATE',
    symptom: { description: 'fewer rows' },
  }
  const events = syntheticRun().map((event) =>
    event.type === 'finding-closed' && event.id === 'GE-deadbeef'
      ? { ...event, cause: 'GE-7f3a9c21', status, sighting }
      : event,
  )
  expect(groupFindings(events).findings.find(({ id }) => id === 'GE-7f3a9c21')?.shows).toEqual(
    shows,
  )
})

test('only statements with the same error extend the scope, and the page lists every symptom', () => {
  const shows = 'error transaction where done was right'
  const sighting = { shows, types: [], skeleton: 'COMMIT', symptom: parseSymptom({ shows }) }
  const id = 'GE-7f3a9c21'
  const run = syntheticRun().map((event) =>
    event.type === 'finding-closed' && event.id === id ? { ...event, sighting } : event,
  )
  const seen = (how: { shows: string }) =>
    ({
      v: 2,
      symptom: parseSymptom(how),
      seq: 0,
      t: 0,
      type: 'finding-seen',
      id,
      workload: 'w',
      index: 0,
      ...how,
    }) as const
  const other = 'error parser where rows was right'
  const more = [
    { shows, at: 'ROLLBACK' },
    { shows, at: 'ROLLBACK' },
    { shows: other, at: 'SELECT' },
  ]
  const summary = summarizeRun([...run, ...more.map(seen)])
  expect(summary.findings.find((one) => one.id === id)?.seenAt).toEqual(['ROLLBACK'])
  expect(renderReportPage(summary, 'reports/x')).toContain(
    '<li>expected rows, got error parser</li>',
  )
})

test('the terminal lists the first groups, and the page has the SQL of every unreduced finding', () => {
  const run = syntheticRun()
  const story = ['finding-opened', 'finding-closed'].flatMap(
    (type) => run.find((one) => one.type === type) ?? [],
  )
  const ids = Array.from({ length: 140 }, (_, at) => `GE-${`${at}`.padStart(8, '0')}`)
  const more = ids.flatMap((id, at) => {
    const steps = [{ session: 'a', text: `SELECT member_${at}_`, reference: '', subject: '' }]
    const facts = { finding: id, id, steps, status: 'unconfirmed', observed: NOT_TRIAGED } as const
    return story.map((event) =>
      'mismatch' in event && typeof event.mismatch === 'object'
        ? ({
            ...event,
            ...facts,
            mismatch: { ...event.mismatch, mismatch: `own-${at}` },
          } as typeof event)
        : event,
    )
  })
  const summary = summarizeRun([...run, ...more])
  const terminal = formatFinalSummary(summary, { color: false, folder: 'reports/x' }).join('\n')
  expect(terminal).toMatch(/^TYPES AND FORMATS \(\d+ of 141\)$/m)
  expect(terminal).toContain('140 observed but not confirmed')
  const page = renderReportPage(summary, 'reports/x')
  expect(ids.filter((_, at) => !page.includes(`member_${at}_`))).toEqual([])
})

test('the summary names a workload that finished no case', () => {
  const events = syntheticRun().map((event) =>
    event.type === 'run-started' ? { ...event, workloads: ['idle'], config: { seed: '1' } } : event,
  )
  const lines = formatFinalSummary(summarizeRun(events), { color: false, folder: 'reports/x' })
  expect(lines).toContain('! 1 workload finished no case: idle')
})
