import { expect, test } from 'vitest'
import { balanceLedger } from '../../../src/report/decide.js'
import type { EventBody } from '../../../src/report/events.js'

const OBSERVATIONS = [
  { id: 'value', kind: 'value' },
  { id: 'tag', kind: 'tag' },
  { id: 'nodes', kind: 'nodes' },
  { id: 'crash', kind: 'crash', isFatal: true },
  { id: 'hang', kind: 'hang', isFatal: true },
  { id: 'internal', kind: 'outcome', isFatal: true },
].map((one) => ({ ...one, oracle: 'differential' }))
const IDS = OBSERVATIONS.map(({ id }) => id)

function balance(excuses: readonly (readonly [string, string, string?])[]) {
  return balanceLedger([
    { type: 'execution-started', execution: 'E1', workload: 'a', index: 0, purpose: 'test' },
    { type: 'execution-judged', execution: 'E1', observations: OBSERVATIONS },
    ...excuses.map(
      ([observation, reason, cause]): EventBody => ({
        type: 'mismatch-excused',
        observation,
        reason,
        cause,
        evidence: '',
      }),
    ),
  ])
}

test.each([
  ['known', []],
  ['reference-varies', ['nodes', 'crash', 'hang', 'internal']],
  ['unsupported', ['crash', 'hang', 'internal']],
  ['failed-login', ['hang', 'internal']],
  ['disturbed', ['crash', 'internal']],
  ['not-reproduced', ['value', 'nodes']],
  ['flaky', ['crash', 'hang', 'internal']],
  ['follows', IDS],
  ['a reason of a later version', IDS],
])('the reason %s cannot excuse %j', (reason, left) => {
  expect(balance(IDS.map((id) => [id, reason])).unexcused).toEqual(left)
})

test('a consequence is excused only by an excused cause, and a crash only by a fatal one', () => {
  const listExcused = (...excuses: Parameters<typeof balance>[0]) =>
    IDS.filter((id) => !balance(excuses).unexcused.includes(id))
  expect(listExcused(['tag', 'known'], ['value', 'follows', 'tag'])).toEqual(['value', 'tag'])
  expect(listExcused(['tag', 'follows', 'value'], ['value', 'follows', 'tag'])).toEqual([])
  expect(listExcused(['tag', 'known'], ['crash', 'follows', 'tag'])).toEqual(['tag'])
  expect(listExcused(['hang', 'known'], ['crash', 'follows', 'hang'])).toEqual(['crash', 'hang'])
})

test('an undecided mismatch allows no pass', () => {
  expect(balance([['value', 'undecided']]).undecidedCount).toBe(1)
})
