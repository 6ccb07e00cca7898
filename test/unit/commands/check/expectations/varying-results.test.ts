import { expect, test } from 'vitest'
import { compareResults } from '../../../../../src/commands/check/expectations/compare.js'
import { recordExpectations } from '../../../../../src/commands/check/expectations/expectation.js'
import { Instability } from '../../../../../src/commands/check/expectations/instability.js'
import { markVaryingResults } from '../../../../../src/commands/check/expectations/varying-results.js'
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

test.each([
  ['a result that varies', [57, 58], run(58), run(57), 'flaky'],
  ['a result that varies, but never is the recorded one', [57, 58], run(58), run(59), 'regression'],
  ['a different result in every run', [57, 58], run(58), run(58), 'regression'],
  ['another wrong cell beside one that varies', [57, 58], run(58, 59), run(57), 'regression'],
  ['a result that never varied in the recording', [57, 57], run(58), run(57), 'regression'],
])('%s', async (_, elsewhere, now, later, kind) => {
  const reruns = [now, now, now]
  const verdict = await markVaryingResults(
    judge(now),
    { expectations, instability: Instability.of(record(...elsewhere)) },
    async () => judge(reruns.pop() ?? later),
  )
  expect(verdict.changes).toMatchObject([{ name: 'value:1', kind }])
})

test('a crash in a rerun is a regression, although the result varies', async () => {
  const reruns = [
    checkStatement(column(1, 2), { kind: 'unknown', reason: 'connection-lost', detail: 'closed' }),
  ]
  const verdict = await markVaryingResults(
    judge(run(58)),
    { expectations, instability: Instability.of(record(57, 58)) },
    async () => judge(reruns.pop() ?? run(57)),
  )
  expect(verdict.changes).toContainEqual(
    expect.objectContaining({ name: 'no-crash', kind: 'regression' }),
  )
})
