import { expect, test } from 'vitest'
import { compareResults } from '../../../../../src/commands/check/expectations/compare.js'
import type { CaseVerdict } from '../../../../../src/commands/check/expectations/compare-run.js'
import { confirmChanges } from '../../../../../src/commands/check/expectations/confirm-changes.js'
import { recordExpectations } from '../../../../../src/commands/check/expectations/expectation.js'
import type { ExpectedCase } from '../../../../../src/commands/check/expectations/expected-case.js'
import { Instability } from '../../../../../src/commands/check/expectations/instability.js'
import { checkStatement, table } from './results.js'

const column = (...values: number[]) =>
  table(
    values.map((one) => [one]),
    ['INTEGER'],
  )
const run = (first: number, second = 2) => checkStatement(column(1, 2), column(first, second))
const record = (...values: number[]) => recordExpectations(values.map((one) => run(one).results))

const expectations = record(57, 57, 57)
const judge = (one: ReturnType<typeof run>) => ({
  run: one,
  changes: compareResults(expectations, one.results),
  unverified: 0,
  nondeterministic: 0,
})

function confirm(
  first: CaseVerdict,
  recording: Omit<ExpectedCase, 'plan'>,
  again: () => Promise<CaseVerdict>,
) {
  const expected = { ...recording, plan: first.run.trial.evidence.plan }
  return confirmChanges([first], expected, { runAgain: async () => [await again()], oracles: [] })
}

test.each([
  ['a result that varies', [57, 58], run(58), run(57), 'flaky'],
  ['a result that varies, but never is the recorded one', [57, 58], run(58), run(59), 'regression'],
  ['a different result in every run', [57, 58], run(58), run(58), 'regression'],
  ['another wrong cell beside one that varies', [57, 58], run(58, 59), run(57), 'regression'],
  ['a result that never varied in the recording', [57, 57], run(58), run(57), 'regression'],
])('%s', async (_, elsewhere, now, later, kind) => {
  const reruns = [now, now, now]
  const verdict = await confirm(
    judge(now),
    { expectations, instability: Instability.of(record(...elsewhere)) },
    async () => judge(reruns.pop() ?? later),
  )
  expect(verdict.changes).toMatchObject([{ name: 'value:1', kind }])
})

test('a different result that no rerun has is a regression, although others vary', async () => {
  const verdict = await confirm(
    judge(run(58)),
    { expectations, instability: Instability.of(record(57, 58)) },
    async () => judge(run(57)),
  )
  expect(verdict.changes).toMatchObject([{ name: 'value:1', kind: 'regression' }])
})

test('a crash in a rerun is a regression, although the result varies', async () => {
  const reruns = [
    checkStatement(column(1, 2), { kind: 'unknown', reason: 'connection-lost', detail: 'closed' }),
  ]
  const verdict = await confirm(
    judge(run(58)),
    { expectations, instability: Instability.of(record(57, 58)) },
    async () => judge(reruns.pop() ?? run(57)),
  )
  expect(verdict.changes).toContainEqual(
    expect.objectContaining({ name: 'no-crash', kind: 'regression' }),
  )
})

/** Makes a failure that of a table, whose wrong columns and rows each have a hash. */
function withParts(one: ReturnType<typeof run>, hashes: Record<string, string>) {
  const parts = new Map(Object.entries(hashes))
  const results = [...one.results].map(([id, result]) => {
    const { failure } = result
    return [id, failure ? { ...result, failure: { ...failure, parts } } : result] as const
  })
  return { ...one, results: new Map(results) }
}

test.each([
  ['other values in a column that was wrong', { 1: 'b' }, 'flaky'],
  ['lost rows beside that column', { 1: 'b', rows: 'c' }, 'regression'],
])('%s, in two runs', async (_, hashes, kind) => {
  const before = withParts(run(57), { 1: 'a' })
  const recorded = recordExpectations([before.results, withParts(run(59), { 1: 'a' }).results])
  const judgeTable = (one: ReturnType<typeof run>) => ({
    ...judge(one),
    changes: compareResults(recorded, one.results),
  })
  const reruns = [withParts(run(58), hashes)]
  const verdict = await confirm(
    judgeTable(withParts(run(58), hashes)),
    { expectations: recorded, instability: Instability.of(record(57, 58)) },
    async () => judgeTable(reruns.pop() ?? before),
  )
  expect(verdict.changes).toMatchObject([{ name: 'value:1', kind }])
})
