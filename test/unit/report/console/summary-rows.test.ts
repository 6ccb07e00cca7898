import { expect, test } from 'vitest'
import { formatFinalSummary } from '../../../../src/report/console/final.js'
import type { EventBody } from '../../../../src/report/events.js'
import { summarizeRun } from '../../../../src/report/summary.js'
import { findingEvents, finishedCase, numbered, started, targets } from '../synthetic-run.js'

const end = (exitCode: number) => ({ type: 'run-finished', exitCode, reason: 'r' }) as const
const replay = { ...started, config: { files: ['a.sql'] }, workloads: ['a.sql'] }

function printSummary(...events: readonly EventBody[]): string {
  const lines = formatFinalSummary(summarizeRun(numbered(events)), {
    color: false,
    folder: 'reports/a',
    columns: 1000,
  })
  return lines.join('\n')
}

function finding(id: string, kind: string, more: object = {}) {
  const index = Number.parseInt(id.slice(3), 16)
  return findingEvents({ id, index, kind, summary: 's', reference: '1', subject: '2', ...more })
}

test('a healthy default run counts its routine skips, and only --verbose explains them', () => {
  const workloads = [
    'questions',
    'ducklake-metadata',
    'attach-storm',
    'typed-mutations',
    'types',
    'drivers',
  ]
  const skipped = [{ what: 'statement', because: 'the server rejects a query of pgjdbc', count: 1 }]
  const summary = summarizeRun(
    numbered([
      { ...started, workloads: [...workloads.slice(1), 'failover', 'tenants'] },
      ...targets,
      {
        type: 'case-not-run',
        workload: 'tenants',
        index: 0,
        because: 'no login',
        isLeftOut: true,
        isOptional: true,
      },
      ...workloads.map((workload) => finishedCase(1, { workload, skipped })),
      end(0),
    ]),
  )
  const print = (isVerbose: boolean) =>
    formatFinalSummary(summary, { color: false, folder: 'reports/a', isVerbose }).join('\n')
  expect(print(false)).toMatchInlineSnapshot(`
    "goldeneye 0.1.0 (1f2e3d4)  seed 42  10 s
      subject  lab, 3 nodes, 0.1.0
    reference  duckdb 1.5.6

      ✓ smoke checks       1 check  40 statements
      ✓ ducklake-metadata   1 case  40 statements
      ✓ attach-storm        1 case  40 statements
      ✓ typed-mutations     1 case  40 statements
      ✓ 2 other workloads  2 cases  80 statements

       verdict  0 findings after 5 cases, 1 smoke check, 240 statements (83% executed on both)
      evidence  checked whether the results are correct: 5 of 5 cases
    not tested  1 workload without a finished case, 6 skipped statements
          next  test more cases with a longer --duration or a different --seed
        report  reports/a"
  `)
  expect(print(true)).toMatch(
    /finished no case: failover.*query of pgjdbc.*not configured {2}tenants/s,
  )
})

test('a replay has one row for its files, and no rows for the main workloads', () => {
  const text = printSummary(replay, finishedCase(1, { workload: 'a.sql' }), end(0))
  expect(text).toMatch(/^ +✓ a\.sql {2}1 case {2}40 statements$/m)
  expect(text).not.toMatch(/attach-storm|not tested|next/)
})

test('a finding has the severity of its most severe duplicate, and marks every workload where it occurred', () => {
  const duplicate = finding('GE-00000002', 'lost-commit').map((event) =>
    event.type === 'finding-closed' ? { ...event, cause: 'GE-00000001' } : event,
  )
  const text = printSummary(
    ...[started, finishedCase(1), finishedCase(3)],
    ...[...finding('GE-00000001', 'type'), ...duplicate, ...finding('GE-00000003', 'crash')],
    { type: 'finding-seen', id: 'GE-00000002', workload: 'attach-storm', index: 3 },
    end(1),
  )
  expect(text).toMatch(/^LOST OR CORRUPTED DATA \(1\)\n.*GE-00000001$.*^CRASHES AND HANGS \(1\)/ms)
  expect(text).toContain('✗ attach-storm     1 case  40 statements  repeats other findings\n')
  expect(text).toContain('✗ typed-mutations  1 case  40 statements  2 findings\n')
})

test('skipped and inconclusive work is counted', () => {
  const notRun = { type: 'case-not-run', index: 0, because: 'b' } as const
  const text = printSummary(
    started,
    finishedCase(7, { skipped: [{ what: 'statement', because: 'no MERGE', count: 1200 }] }),
    { ...notRun, workload: 'failover', isLeftOut: true },
    { ...notRun, workload: 'questions', isLeftOut: true },
    { ...notRun, workload: 'queries' },
    end(3),
  )
  expect(text).toContain(
    'not tested  1 workload without a finished case, 1 skipped workload, 1 skipped group of smoke checks, 1 case that cannot be run, 1,200 skipped statements, 1 inconclusive verdict\n',
  )
})

test('a finding that was not rerun is not called reproduced, and still has a next step', () => {
  const once = finding('GE-00000001', 'value', {
    status: 'unconfirmed',
    observed: 'not reduced yet',
  })
  const text = printSummary(started, finishedCase(1), ...once, end(1))
  expect(text).toContain('0 of 1 finding reproduced, 1 observed but not confirmed')
  expect(text).toMatch(/reproduce {2}npx .* replay reports\/a\/findings\/GE-00000001\/case.sql/)
})

test('a default run sums up its verified faults, but names one that was not verified', () => {
  const faultSteps = [
    { nodes: ['n1'], action: 'kill' },
    { nodes: ['n1'], action: 'pause' },
    { nodes: ['n1'], action: 'wipe' },
    { nodes: ['n1'], action: 'wipe', because: 'it kept its files' },
  ]
  const text = printSummary(
    started,
    finishedCase(1, { workload: 'questions' }),
    finishedCase(1, { faultSteps }),
    end(0),
  )
  expect(text).toContain('checked 2 claims about injected faults')
  expect(text).toContain('"wipe": 1 of 2 faults; the rest: it kept its files')
})

test.each([
  [1, '0 of 1 finding reproduced, 1 observed but not confirmed'],
  [2, '1 of 1 finding reproduced\n'],
])('an intermittent finding with %i occurrences: %s', (times, expected) => {
  const events = finding('GE-00000001', 'crash', { status: 'flaky' }).map((event) =>
    event.type === 'finding-confirmed' ? { ...event, times, of: 3 } : event,
  )
  expect(printSummary(started, finishedCase(1), ...events, end(1))).toContain(expected)
})
