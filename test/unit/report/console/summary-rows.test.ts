import { expect, test } from 'vitest'
import { formatFinalSummary } from '../../../../src/report/console/final.js'
import type { EventBody } from '../../../../src/report/events.js'
import { summarizeRun } from '../../../../src/report/summary.js'
import { findingEvents, finishedCase, numbered, started } from '../synthetic-run.js'

const end = (exitCode: number) => ({ type: 'run-finished', exitCode, reason: 'r' }) as const
const replay = { ...started, config: { files: ['a.sql'] }, workloads: ['a.sql'] }

/** Returns the last paragraph of the final output. */
function printSummary(...events: readonly EventBody[]): string {
  const lines = formatFinalSummary(summarizeRun(numbered(events)), {
    color: false,
    folder: 'reports/a',
  })
  return lines.slice(lines.lastIndexOf('') + 1).join('\n')
}

function finding(id: string, kind: string, more: object = {}) {
  const index = Number.parseInt(id.slice(3), 16)
  return findingEvents({ id, index, kind, summary: 's', reference: '1', subject: '2', ...more })
}

test('a run has a row for each main workload, and one for the others and the smoke checks', () => {
  const others = [
    finishedCase(2, { workload: 'queries', statements: 3376, executedOnBoth: 3376 }),
    finishedCase(4, { workload: 'questions' }),
  ]
  expect(`\n${printSummary(started, finishedCase(1), ...others, end(0))}`).toMatchInlineSnapshot(`
    "
              verdict  0 findings after 2 cases, 1 smoke check, 3,456 statements (99% executed on both), 3 features
              subject  not reached
    ducklake-metadata  not selected
         attach-storm  no case finished
      typed-mutations  1 case, 40 statements, 0 findings
      other workloads  1 case, 1 smoke check, 3,416 statements, 0 findings
           not tested  1 workload without a finished case
             evidence  checked whether the results are correct: 2 of 2 cases
             duration  4.0 s, seed 42
               report  reports/a
                 next  test more cases with a longer --duration or a different --seed"
  `)
})

test('a replay has one row for its files, and no rows for the main workloads', () => {
  const text = printSummary(replay, finishedCase(1, { workload: 'a.sql' }), end(0))
  expect(text).toMatch(/^ +tested {2}1 case, 40 statements, 0 findings$/m)
  expect(text).not.toMatch(/attach-storm|not tested|next/)
})

test('a finding has the severity of its most severe duplicate, and counts in every workload where it occurred', () => {
  const duplicate = finding('GE-00000002', 'lost-commit').map((event) =>
    event.type === 'finding-closed' ? { ...event, cause: 'GE-00000001' } : event,
  )
  const text = printSummary(
    ...[started, finishedCase(1), finishedCase(3)],
    ...[...finding('GE-00000001', 'type'), ...duplicate, ...finding('GE-00000003', 'crash')],
    { type: 'finding-seen', id: 'GE-00000002', workload: 'attach-storm', index: 3 },
    end(1),
  )
  expect(text).toContain('by severity  1 data integrity error, 1 availability problem\n')
  expect(text).toContain('attach-storm  1 case, 40 statements, 1 finding\n')
  expect(text).toContain('typed-mutations  1 case, 40 statements, 2 findings\n')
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
  expect(text).toMatch(
    /next {2}reproduce GE-00000001: npx .* replay reports\/a\/findings\/GE-00000001\/case.sql/,
  )
})
