import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { differential } from '../../../oracles/differential/differential.js'
import type { Outcome, Row, Rows } from '../../../src/core/outcome.js'
import { statement } from '../../../src/core/statement.js'
import { mismatchesIn } from '../../../src/core/verdict.js'
import { generic } from '../../../src/targets/profile/generic.js'
import { checkStatement, table } from '../commands/check/expectations/results.js'
import { evidenceOf } from '../oracles/evidence.js'

const result = (types: string[], ...rows: Row[]): Rows => ({ ...table([], types), rows })

function listMismatches(expected: Rows, actual: Rows, sql?: string) {
  return mismatchesIn(
    differential.judge(checkStatement(expected, actual, sql).trial.evidence, generic),
  )
}

test('a wrong type, value, order and tag in one result are all listed', () => {
  const actual = {
    ...table(
      [
        [2, 20],
        [1, 11],
      ],
      ['BIGINT', 'INTEGER'],
    ),
    tag: 'DELETE',
  }
  const all = listMismatches(
    table([
      [1, 10],
      [2, 20],
    ]),
    actual,
    'SELECT c0, c1 FROM t ORDER BY c0, c1',
  )
  expect(all.map(({ code }) => code)).toEqual([
    'wrong-column-type',
    'wrong-value',
    'wrong-order',
    'wrong-tag',
  ])
})

test('a wrong value in the only column does not hide a wrong order', () => {
  const column = (...cells: (string | null)[]) =>
    result(['VARCHAR'], ...cells.map((cell) => [cell]))
  const codes = (actual: Rows) =>
    listMismatches(column('', 'a', 'b'), actual, 'SELECT c0 FROM t ORDER BY c0').map(
      ({ code }) => code,
    )
  expect(codes(column(null, 'a', 'b'))).toEqual(['wrong-value'])
  expect(codes(column(null, 'b', 'a'))).toEqual(['wrong-value', 'wrong-order'])
})

test('reordered rows with a second bug keep their own cells', () => {
  const types = ['INTEGER', 'DATE', 'VARCHAR']
  const all = listMismatches(
    result(types, ['1', '2000-01-01', 'a'], ['2', '2000-01-02', 'cd']),
    result(types, ['2', null, 'c'], ['1', null, 'b']),
  )
  expect(all.map(({ facts }) => facts?.cell)).toEqual([
    { expected: '2000-01-01', actual: null },
    { expected: 'a', actual: 'b' },
    { expected: 'cd', actual: 'c' },
  ])
})

test('a COPY has no column names, so only its values differ', () => {
  const copied: Rows = {
    kind: 'rows',
    columns: [{ name: '', type: { kind: 'pg', oid: 0, modifier: -1 } }],
    rows: [[null]],
  }
  expect(listMismatches(result(['VARCHAR'], ['']), copied).map(({ code }) => code)).toEqual([
    'wrong-value',
  ])
})

test('run and check both fail exactly if the rows differ', async () => {
  const rows = fc.array(fc.tuple(fc.nat(2), fc.nat(2)), { maxLength: 3 })
  const property = fc.property(rows, rows, fc.boolean(), (expected, actual, isOrdered) => {
    const sql = `SELECT c0, c1 FROM t${isOrdered ? ' ORDER BY c0, c1' : ''}`
    const sorted = expected.toSorted()
    const differs = `${sorted}` !== `${isOrdered ? actual : actual.toSorted()}`
    const { results, trial } = checkStatement(table(sorted), table(actual), sql)
    expect([...results.values()].some(({ failure }) => failure)).toBe(differs)
    expect(mismatchesIn(differential.judge(trial.evidence, generic)).length > 0).toBe(differs)
  })
  await fc.assert(property, { numRuns: 2_000 })
})

test.each(['INSERT OR IGNORE INTO t VALUES (1)', 'WITH u AS (SELECT 1) INSERT INTO t FROM u'])(
  'a failed %s explains wrong rows only in its own table',
  (write) => {
    const side = (written: Outcome, value: number) => ({
      answers: [written, table([[value, 0]]), table([[value, 0]])].map((one) => ({
        outcomes: [one],
      })),
    })
    const evidence = evidenceOf(
      side({ kind: 'done', affected: 1 }, 1),
      side({ kind: 'error', errorClass: 'constraint', message: 'duplicate key' }, 2),
      [write, 'FROM t', 'FROM u'].map((sql) => statement(sql)),
    )
    expect(
      mismatchesIn(differential.judge(evidence, generic)).map(({ stepIndex }) => stepIndex),
    ).toEqual([0, 2])
  },
)
