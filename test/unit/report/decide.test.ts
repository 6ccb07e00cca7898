import { mkdtempDisposableSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import type { Prediction } from '../../../src/core/excuse.js'
import { balanceLedger } from '../../../src/report/decide.js'
import type { EventBody } from '../../../src/report/events.js'
import { readEvents } from '../../../src/report/read-events.js'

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
        predicts: { kind: 'result' },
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
  ['flaky', ['value', 'nodes', 'crash', 'hang', 'internal']],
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

const PLACED = [
  { id: 'read', kind: 'value', stepIndex: 2, place: 'p', digest: 'a' },
  { id: 'other result', kind: 'value', stepIndex: 3, place: 'p', digest: 'b' },
  { id: 'table', kind: 'state', place: 's', digest: 'c', objects: ['t'] },
  { id: 'two tables', kind: 'state', place: 's', digest: 'd', objects: ['t', 'u'] },
  { id: 'invariant', kind: 'invariant', place: 'i', digest: 'e' },
].map((one) => ({ ...one, oracle: 'differential' }))
const JUDGED = { type: 'execution-judged', execution: 'E1', observations: PLACED } as const
const excuseAll = (reason: string) =>
  PLACED.map(
    ({ id }) => ({ type: 'mismatch-excused', observation: id, reason, evidence: '' }) as const,
  )

test.each<[string, Prediction, string[]]>([
  ['exposed', { kind: 'result', place: 'p', digest: 'a' }, ['read']],
  ['reference-varies', { kind: 'result', place: 'p' }, ['read', 'other result']],
  ['flaky', { kind: 'result', place: 'p', digest: 'a' }, []],
  ['flaky', { kind: 'damage', steps: [2], objects: ['t'] }, ['read', 'table']],
  ['exposed', { kind: 'damage', steps: [2], objects: ['t'] }, []],
])('%s with the prediction %j covers only %j', (reason, predicts, covered) => {
  const { unexcused } = balanceLedger([
    JUDGED,
    ...excuseAll(reason).map((one) => ({ ...one, predicts })),
  ])
  expect(PLACED.map(({ id }) => id).filter((id) => !unexcused.includes(id))).toEqual(covered)
})

test.each([1, 2])('a log of version %i without predictions keeps its excuses', (v) => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'goldeneye-decide-'))
  const file = join(folder.path, 'events.ndjson')
  const lines = [JUDGED, ...excuseAll('flaky')].map((one, seq) =>
    JSON.stringify({ v, seq, t: 0, ...one }),
  )
  writeFileSync(file, `${lines.join('\n')}\n`)
  expect(balanceLedger(readEvents(file)).unexcused).toEqual([])
})
