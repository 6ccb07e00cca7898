import { expect, test } from 'vitest'
import { nodeAgreement } from '../../../oracles/node-agreement/node-agreement.js'
import { state } from '../../../oracles/state/state.js'
import { statement } from '../../../src/core/statement.js'
import { mismatchesIn } from '../../../src/core/verdict.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { DONE, evidenceOf, failed, type Side, stateOf } from './evidence.js'

const answers = [{ outcomes: [DONE] }]
const T = { 'table:t': 'a', 'rows:t': '1' }
const reference: Side = { answers, state: [stateOf('duckdb', T)] }

const judge = (subject: Side, from: Side = reference) =>
  state.judge(evidenceOf(from, subject), duckdb)

test('equal states on the reference and on every node agree', () => {
  expect(judge({ answers, state: [stateOf('n1', T), stateOf('n2', T)] }).kind).toBe('agree')
})

test.each([
  ['different contents', { ...T, 'rows:t': '2' }, 'rows:t'],
  ['an object that is missing', { 'table:t': 'a' }, 'rows:t'],
  ['an extra object', { ...T, 'view:v': 'b' }, 'view:v'],
])('%s on all nodes differs from the reference', (_, objects, name) => {
  const verdict = judge({ answers, state: [stateOf('n1', objects), stateOf('n2', objects)] })
  expect(verdict).toMatchObject({ kind: 'mismatch', mismatch: 'state', stepIndex: undefined })
  expect(verdict).toMatchObject({ summary: expect.stringContaining(name) })
})

test('one node that differs from the others is named', () => {
  const other = stateOf('n3', { ...T, 'rows:t': '2' })
  const verdict = nodeAgreement.judge(
    evidenceOf(reference, { answers, state: [stateOf('n1', T), stateOf('n2', T), other] }),
    duckdb,
  )
  expect(verdict).toMatchObject({ kind: 'mismatch', mismatch: 'nodes' })
  expect(verdict).toMatchObject({ summary: expect.stringContaining('n3') })
})

test('only nondeterministic objects are ignored', () => {
  const evidence = evidenceOf(reference, {
    answers,
    state: [stateOf('n1', { 'table:t': 'b', 'rows:t': '2' })],
  })
  const spared = (...objects: string[]) =>
    state.judge({ ...evidence, unrepeated: { answers: [], objects } }, duckdb)
  expect(spared('rows:t', 'table:t').kind).toBe('agree')
  expect(spared('rows:t')).toMatchObject({ summary: expect.stringContaining('table:t') })
})

test('diverging nodes and a mismatch with the reference are both reported', () => {
  const other = stateOf('n2', { ...T, 'rows:t': '3' })
  const evidence = evidenceOf(reference, {
    answers,
    state: [stateOf('n1', { ...T, 'rows:t': '2' }), other],
  })
  const verdicts = [nodeAgreement, state].map((oracle) => oracle.judge(evidence, duckdb))
  expect(verdicts.flatMap(mismatchesIn).map(({ mismatch }) => mismatch)).toEqual(['nodes', 'state'])
})

test.each<[string, Side]>([
  [
    'an unavailable node',
    { answers, state: [{ node: 'n1', kind: 'unavailable', reason: 'gone' }] },
  ],
  [
    'a statement with an unknown outcome',
    {
      answers: [{ outcomes: [{ kind: 'unknown', reason: 'timeout', detail: '' }] }],
      state: [stateOf('n1', {})],
    },
  ],
  ['no state at all', { answers }],
])('%s is inconclusive', (_, subject) => {
  expect(judge(subject).kind).toBe('inconclusive')
})

/** Judges a case of one statement, after which the subject lacks the table `t`. */
function judgeAfter(sql: string, one: Side, other: Side) {
  return state.judge(evidenceOf(one, other, [statement(sql)]), duckdb)
}

test('a write that the subject does not support excuses its own table, and no other', () => {
  const rejected: Side = { answers: [{ outcomes: [failed('0A000')] }], state: [stateOf('n1', {})] }
  expect(judgeAfter('CREATE TABLE t AS SELECT 1', reference, rejected)).toMatchObject({
    kind: 'agree',
    ignored: expect.arrayContaining([expect.objectContaining({ reason: 'unsupported' })]),
  })
  expect(judgeAfter('CREATE TABLE u AS SELECT 1', reference, rejected).kind).toBe('mismatch')
})

test.each([
  ['agree', `CAST('2020-01-01' AS "DATE")`, `CAST('2020-01-01' AS DATE)`],
  ['agree', 'CAST(x AS "TIME WITH TIME ZONE"[])', 'CAST(x AS TIME WITH TIME ZONE[])'],
  ['agree', 'TRY_CAST(f(x) AS STRUCT("y z" "UUID"))', 'TRY_CAST(f(x) AS STRUCT("y z" UUID))'],
  ['agree', `CAST('a' AS "BLOB")`, `'a'::BLOB`],
  ['mismatch', `CAST('a' AS "BLOB")`, `'b'::BLOB`],
  ['mismatch', 'CAST(x AS "DATE")', 'CAST(x AS TIME)'],
  ['mismatch', 'CAST(x AS "DECIMAL"(4, 1))', 'CAST(x AS DECIMAL(4, 2))'],
  ['mismatch', `'CAST(x AS "DATE")'`, `'CAST(x AS DATE)'`],
  ['mismatch', 'CAST("true" AS DATE)', 'CAST(true AS DATE)'],
  ['mismatch', 'CAST(x AS DATE) + "true"', 'CAST(x AS DATE) + true'],
])('only the spelling of a cast may differ in a default: %s for %s and %s', (kind, left, right) => {
  const withDefault = (expression: string): Side => ({
    answers,
    state: [stateOf('n1', { 'columns:t': `"c" DATE NULL DEFAULT ${expression}` })],
  })
  expect(judge(withDefault(right), withDefault(left)).kind).toBe(kind)
})

test.each([
  ['succeeds', 'agree', DONE, 'T'],
  ['aborts the transaction', 'inconclusive', failed('58030'), 'E'],
  ['fails without an effect', 'mismatch', failed('42P01'), 'T'],
] as const)('wrong rows after a one-sided write that %s: %s', (_, kind, outcome, status) => {
  const unsent = { kind: 'error', errorClass: 'not-sent', message: '' } as const
  const withheld: Side = { ...reference, answers: [{ outcomes: [unsent], status: 'T' }] }
  const sent: Side = { answers: [{ outcomes: [outcome], status }], state: [stateOf('n1', {})] }
  for (const [one, other] of [
    [sent, withheld],
    [withheld, sent],
  ] as const) {
    const verdict = judgeAfter('CREATE TABLE t AS SELECT 1', one, other)
    expect(verdict.kind).toBe(kind)
    expect(verdict.ignored.some(({ reason }) => reason === 'not-sent')).toBe(kind !== 'mismatch')
    const beside = judgeAfter('CREATE TABLE u AS SELECT 1', one, other)
    expect(beside.kind).toBe(kind === 'agree' ? 'mismatch' : kind)
  }
})
