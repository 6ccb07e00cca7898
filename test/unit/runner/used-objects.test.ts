import { expect, test } from 'vitest'
import type { Evidence } from '../../../src/core/history.js'
import { planOfStatements } from '../../../src/core/plan.js'
import { statement } from '../../../src/core/statement.js'
import { listUsedObjectTypes } from '../../../src/runner/events/used-objects.js'

const BEFORE = [
  'CREATE TABLE t (v INT, m INT, e INT, s INT)',
  'CREATE VIEW v AS SELECT 1',
  'CREATE FUNCTION m(x) AS x',
  "CREATE TYPE e AS ENUM ('a')",
  'CREATE SEQUENCE s',
]

/** A statement that mentions `wrong` has failed. */
function listUsedBy(...after: readonly string[]) {
  const all = [...BEFORE, ...after, 'SELECT * FROM v']
  const records = all.map((sql, stepIndex) => ({
    stepIndex,
    outcomes: [{ kind: sql.includes('wrong') ? 'error' : 'done' }],
  }))
  const plan = planOfStatements(all.map((sql) => statement(sql)))
  const evidence = { plan, subject: { records } } as unknown as Evidence
  return listUsedObjectTypes(evidence, BEFORE.length, all.length - 1)
}

test('each type of object counts once a statement has used it', () => {
  expect(
    listUsedBy("INSERT INTO t SELECT m(1), nextval('s'), CAST('a' AS main.e), 1 FROM main.v"),
  ).toEqual(['macro', 'sequence', 'table', 'type', 'view'])
})

test('a column of the same name, a failed statement and a new object do not count', () => {
  expect(listUsedBy('SELECT v, m, e, s FROM t')).toEqual(['table'])
  expect(listUsedBy('SELECT wrong FROM v')).toEqual([])
  expect(listUsedBy('CREATE OR REPLACE VIEW v AS SELECT 2', 'SELECT * FROM v')).toEqual([])
})
