import { expect, test } from 'vitest'
import { TableReadPlanner } from '../../../../src/compare/required/table-reads.js'
import { statement } from '../../../../src/core/statement.js'

/** Lists the reads as `table@point`, with `!` if a read is impossible. */
function planReads(script: readonly string[], isSteady = false): readonly string[] {
  const planner = new TableReadPlanner(isSteady)
  return script
    .flatMap((sql) => planner.add({ kind: 'statement', session: 'a', statement: statement(sql) }))
    .map(({ table, point, isImpossible }) => `${table}@${point}${isImpossible ? '!' : ''}`)
}

const WRITE = 'INSERT INTO t VALUES (1)'

test.each([
  [[WRITE, 'DROP TABLE t'], ['t@1']],
  [[WRITE, 'TRUNCATE t'], ['t@1']],
  [[WRITE, 'DELETE FROM t WHERE i > 0'], ['t@1']],
  [[WRITE, 'CREATE OR REPLACE TABLE t (i INT)'], ['t@1']],
  [[WRITE, 'ALTER TABLE t DROP COLUMN i'], ['t@1']],
  [[WRITE, 'ALTER TABLE t RENAME TO u', 'DROP TABLE u'], ['u@2']],
  [[WRITE, 'BEGIN', 'SELECT 1', 'DROP TABLE t', 'COMMIT'], ['t@1']],
  [[WRITE, 'INSERT INTO db.u VALUES (1)', 'DETACH db'], ['u@2']],
  [['USE db', WRITE, 'DETACH db'], ['t@2']],
  [[`${WRITE}; DROP TABLE t`], ['t@0!']],
  [[WRITE, 'DROP TABLE other'], []],
  [['BEGIN', WRITE, 'ROLLBACK', 'DROP TABLE t'], []],
  [['CREATE TEMP TABLE t (i INT)', WRITE, 'DROP TABLE t'], []],
])('%j needs the reads %j', (script, expected) => {
  expect(planReads(script)).toEqual(expected)
})

test('a long case is sampled at doubling distances', () => {
  expect(planReads(Array(200).fill(WRITE))).toEqual(['t@16', 't@32', 't@64', 't@128'])
})

test('a walk is sampled at a steady distance', () => {
  expect(planReads(Array(70).fill(WRITE), true)).toEqual(['t@16', 't@32', 't@48', 't@64'])
})
