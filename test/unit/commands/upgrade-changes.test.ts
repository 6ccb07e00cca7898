import { expect, test } from 'vitest'
import { groupChangedSteps } from '../../../src/commands/replay/version-changes/changed-lines.js'
import { listSilentChangesBetween } from '../../../src/commands/replay/version-changes/silent-changes.js'
import type { Evidence } from '../../../src/core/history.js'
import type { Outcome } from '../../../src/core/outcome.js'
import type { Mismatch } from '../../../src/core/verdict.js'
import { describeVersionChange } from '../../../src/triage/key/change-text.js'

const row: Outcome = { kind: 'rows', columns: [], rows: [['1']] }
const error = (message: string): Outcome => ({ kind: 'error', errorClass: 'binder', message })

type Answers = readonly [Mismatch['mismatch'], Outcome, Outcome]

/** Describes each step's change, given the results of both versions. */
function changed(...steps: readonly Answers[]) {
  const records = (side: 1 | 2) => steps.map((step) => ({ outcomes: [step[side]] }))
  const evidence = { reference: { records: records(1) }, subject: { records: records(2) } }
  return steps.map(([mismatch], stepIndex) => {
    const what = describeVersionChange(
      { mismatch, stepIndex } as Mismatch,
      evidence as unknown as Evidence,
    )
    return { what, stepIndex }
  })
}

test('groups statements with the same change, even if their expressions differ', () => {
  const division = 'Invalid Input Error: Division by zero in expression'
  const steps = changed(
    ['value', row, row],
    ['outcome', row, error(`${division} (1 // 0). Use TRY(...) to return NULL`)],
    ['outcome', row, error(`${division} ((i + 1) // 0). Use TRY(...) to return NULL`)],
    ['outcome', error('Parser Error: syntax error at or near "x"'), row],
  )
  expect(groupChangedSteps(steps, [1, 4, 9, 12])).toEqual([
    { because: `an error: ${division}; lines 4, 9`, count: 2 },
    { because: 'different values; line 1', count: 1 },
    {
      because: 'no longer an error: Parser Error: syntax error at or near ...; line 12',
      count: 1,
    },
  ])
  const others = [0, 1, 3, 4, 5, 7].map((stepIndex) => ({ what: 'different values', stepIndex }))
  expect(groupChangedSteps(others, undefined)).toEqual([
    { because: 'different values; statements 1, 2, 4-6, 8', count: 6 },
  ])
})

test('detects silent changes in the SQL text, only for version ranges that include them', () => {
  const found = (sql: string, from = '1.5.6', to = '2.0.0') =>
    listSilentChangesBetween(from, to).filter(({ isIn }) => isIn(sql)).length
  expect(found("FROM 's3://b/a.csv?s3_region=eu'")).toBe(1)
  expect(found("SELECT 's3://b/a.csv' -- ?s3_region")).toBe(0)
  expect(found("SET profiling_mode = 'detailed'")).toBe(1)
  expect(found("ATTACH 'new.db'")).toBe(1)
  expect(found("ATTACH ':memory:' AS m")).toBe(0)
  expect(found("ATTACH 'old.db' (READ_ONLY)")).toBe(0)
  expect(found("ATTACH 'new.db'", '1.4.4', '1.5.6')).toBe(0)
  expect(found("ATTACH 'new.db'", '2.0.0', '2.0.1')).toBe(0)
})
