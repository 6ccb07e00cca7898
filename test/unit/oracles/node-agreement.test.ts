import { expect, test } from 'vitest'
import { nodeAgreement } from '../../../oracles/node-agreement/node-agreement.js'
import { checkTrial } from '../../../src/commands/check/expectations/check-trial.js'
import { compareResults } from '../../../src/commands/check/expectations/compare.js'
import { recordExpectations } from '../../../src/commands/check/expectations/expectation.js'
import { formatStoredSides } from '../../../src/compare/state-mismatch.js'
import type { Outcome } from '../../../src/core/outcome.js'
import type { NodeState } from '../../../src/core/state.js'
import type { Mismatch } from '../../../src/core/verdict.js'
import { lab } from '../../../src/targets/profile/lab.js'
import { DONE, evidenceOf, stateOf } from './evidence.js'

const SAME = { 'rows:t': '1 rows a', 'rows:u': '1 rows a' }
const [N1, N2] = [stateOf('n1', SAME), stateOf('n2', SAME)]
const WRONG = stateOf('n2', { ...SAME, 'rows:t': '1 rows b' })
const DOWN = { node: 'n3', kind: 'unavailable', reason: 'gone' } as const

const toEvidence = (state: NodeState[], outcome: Outcome = DONE) =>
  evidenceOf({ answers: [{ outcomes: [DONE] }] }, { answers: [{ outcomes: [outcome] }], state })
const judge = (state: NodeState[], outcome?: Outcome) =>
  nodeAgreement.judge(toEvidence(state, outcome), lab)

test('nodes must agree where the reference is nondeterministic', () => {
  const unrepeated = { answers: [], objects: ['rows:t'] }
  expect(judge([N1, N2]).kind).toBe('agree')
  expect(nodeAgreement.judge({ ...toEvidence([N1, WRONG]), unrepeated }, lab).kind).toBe('mismatch')
})

test('an unreadable node is no agreement, and does not hide a wrong one', () => {
  expect(judge([N1, N2, DOWN]).kind).toBe('inconclusive')
  expect(judge([N1, WRONG, DOWN]).kind).toBe('mismatch')
})

test('a statement that may still be running excuses a difference, and a lost connection does not', () => {
  expect(judge([N1, WRONG], { kind: 'unknown', reason: 'timeout', detail: '' }).kind).toBe(
    'inconclusive',
  )
  expect(judge([N1, WRONG], { kind: 'unknown', reason: 'connection-lost', detail: '' }).kind).toBe(
    'mismatch',
  )
})

test("only the case's own empty schema may be missing", () => {
  const withOnly = (key: string) => [stateOf('n1', { [key]: '' }), stateOf('n2', {})]
  expect(nodeAgreement.appliesTo?.(toEvidence(withOnly('schema:${schema}')), lab)).toBe(false)
  expect(judge(withOnly('schema:${schema:sales}')).kind).toBe('mismatch')
})

test('a finding shows a duplicated row, and is still identified by its digests', () => {
  const withRows = (node: string, ...rows: (string | null)[][]) => ({
    ...stateOf(node, { 'rows:t': `${rows.length} rows x` }),
    tables: new Map([['rows:t', { columns: ['a', 'b'], rows }]]),
  })
  const state = [withRows('n1', [null, 'NULL']), withRows('n2', [null, 'NULL'], [null, 'NULL'])]
  const mismatch = judge(state) as Mismatch
  expect(mismatch.subject).toBe("n2\nrows:t: 2 rows, 1 only here\n| a | b\n| NULL | 'NULL'")
  expect(formatStoredSides(mismatch, toEvidence(state))).toEqual([
    'n1\nrows:t: 1 rows x',
    'n2\nrows:t: 2 rows x',
  ])
})

const check = (...state: NodeState[]) =>
  checkTrial(
    { evidence: toEvidence(state), verdicts: [{ oracle: nodeAgreement, verdict: judge(state) }] },
    lab,
  )

test('a recorded divergence does not excuse another table, even when it is fixed', () => {
  const recorded = recordExpectations([check(N1, WRONG)])
  expect(compareResults(recorded, check(N1, WRONG))).toEqual([])
  const changes = compareResults(
    recorded,
    check(N1, stateOf('n2', { ...SAME, 'rows:u': '0 rows' })),
  )
  expect(changes.map(({ kind }) => kind)).toEqual(['fixed', 'regression'])
})

test.each(['optional', 'fail'] as const)(
  'a divergence is new if the final state is recorded as %s',
  (status) => {
    const recorded = new Map([
      ['state object:rows:t', { section: 'state', name: 'object:rows:t', status }],
    ])
    expect(compareResults(recorded, check(N1, WRONG))).toMatchObject([{ kind: 'regression' }])
  },
)

test('nodes that differ at random in one column must still agree in the others', () => {
  const node = (name: string, ...row: string[]) => ({
    ...stateOf(name, { 'rows:t': `1 rows ${row}` }),
    tables: new Map([['rows:t', { columns: ['a', 'b'], rows: [row] }]]),
  })
  const run = (...row: string[]) => check(node('n1', '0', '0'), node('n2', ...row))
  const recorded = recordExpectations([run('1', '0'), run('2', '0')])
  expect(compareResults(recorded, run('3', '0'))).toEqual([])
  expect(compareResults(recorded, run('3', '9'))).toMatchObject([{ kind: 'regression' }])
})
