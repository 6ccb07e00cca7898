import { expect, test } from 'vitest'
import {
  findNondeterministicResults,
  mergeNondeterministic,
} from '../../../src/compare/unrepeated.js'
import type { Outcome } from '../../../src/core/outcome.js'
import { statement } from '../../../src/core/statement.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { DONE, evidenceOf, failed, stateOf } from '../oracles/evidence.js'

function rows(...all: readonly (readonly string[])[]): Outcome {
  const columns = (all[0] ?? []).map((_, index) => ({
    name: `c${index}`,
    type: { kind: 'duckdb', name: 'INTEGER' } as const,
  }))
  return { kind: 'rows', columns, rows: all }
}

function changed(sql: string, one: Outcome, other: Outcome) {
  const sides = [one, other].map((outcome) => ({ answers: [{ outcomes: [outcome] }] }))
  const [left, right] = sides
  if (!left || !right) throw new Error('two sides')
  const { plan, reference, subject } = evidenceOf(left, right, [statement(sql)])
  return findNondeterministicResults(plan, { first: reference, again: subject }, duckdb).answers[0]
}

test.each<[string, string, Outcome, Outcome, object | undefined]>([
  [
    'the same rows in a different order',
    'FROM t',
    rows(['1'], ['2']),
    rows(['2'], ['1']),
    undefined,
  ],
  ['one column', 'FROM t', rows(['1', '5']), rows(['1', '6']), { columns: [1], beyond: undefined }],
  [
    'a column by which the rows are sorted',
    'SELECT c0, c1 FROM t ORDER BY c0',
    rows(['1', '5'], ['2', '6']),
    rows(['7', '6'], ['8', '5']),
    { columns: [0], beyond: undefined },
  ],
  [
    'the combination of values in a row',
    'FROM t',
    rows(['1', '5'], ['2', '6']),
    rows(['1', '6'], ['2', '5']),
    { columns: [], beyond: 'contents' },
  ],
  ['the number of rows', 'FROM t', rows(['1']), rows(['1'], ['1']), { beyond: 'number' }],
  ['whether it succeeds', 'INSERT INTO t VALUES (1)', DONE, failed('23505'), { beyond: 'success' }],
])('detects what is nondeterministic: %s', (_, sql, one, other, expected) => {
  const found = changed(sql, one, other)
  if (expected) expect(found).toMatchObject(expected)
  else expect(found).toBeUndefined()
})

test('nondeterminism in the final state and in further runs is merged', () => {
  const state = (rowsOfT: string) => [stateOf('duckdb', { 'table:t': 'a', 'rows:t': rowsOfT })]
  const { plan, reference, subject } = evidenceOf(
    { answers: [], state: state('1') },
    { answers: [], state: state('2') },
  )
  const ofState = findNondeterministicResults(plan, { first: reference, again: subject }, duckdb)
  const place = { stepIndex: 0, answer: 0 }
  const answers = [
    { ...place, columns: [0], beyond: 'number' as const },
    { ...place, columns: [1], beyond: 'order' as const },
  ]
  expect(
    mergeNondeterministic([ofState, ...answers.map((one) => ({ answers: [one], objects: [] }))]),
  ).toEqual({
    answers: [{ ...place, columns: [0, 1], beyond: 'number' }],
    objects: ['rows:t'],
  })
})
