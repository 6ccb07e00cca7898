import { expect, test } from 'vitest'
import { parseCase } from '../../../../src/cases/case-file.js'
import { observeEffects } from '../../../../src/commands/minimize/effects/observe-effects.js'
import { twoDuckDBs } from '../../../unit/runner/two-duckdbs.js'

const two = twoDuckDBs('effects', 1)

/** Runs the SQL on a table with the rows (1, 1) and (2, `value`). */
function observe(sql: string, value: number | null) {
  const setup = `CREATE TABLE t (k INT PRIMARY KEY, v INT); INSERT INTO t VALUES (1, 1), (2, ${value});`
  const settings = { ...two.settings, timeoutMs: 120_000, functions: new Set(['count']) }
  return observeEffects(parseCase(`${setup}\n${sql};`, 'case').plan, two.reference, settings)
}

const JOIN = 'SELECT a.k FROM t a LEFT JOIN t b ON a.v = b.k'
const UNMATCHED = 'LEFT JOIN kept an unmatched row'
const UPSERT = 'INSERT INTO t SELECT v, 5 FROM t WHERE k = 2 ON CONFLICT'

test.each<[string, string, number | null, number]>([
  [`SELECT: ${UNMATCHED}`, JOIN, 9, 1],
  [`SELECT: ${UNMATCHED}`, `WITH c AS (${JOIN}) SELECT count(*) FROM c`, 9, 1],
  [`VIEW: ${UNMATCHED}`, `CREATE VIEW w AS ${JOIN}; FROM w`, 9, 1],
  [`CREATE TABLE: ${UNMATCHED}`, `CREATE TABLE u AS ${JOIN}`, 9, 1],
  [`SELECT: ${UNMATCHED}`, `BEGIN; SELECT NULL::INT + k FROM t; ${JOIN}`, 9, 1],
  ['SELECT: WHERE removed a row', 'FROM t WHERE v < 5', 9, 1],
  ['SELECT: WHERE removed a row', 'FROM t a, t b WHERE a.k = b.k AND b.v < 5', 9, 1],
  ['SELECT: < met an equal constant in WHERE', 'FROM t WHERE v < 5', 5, 9],
  ['SELECT: HAVING removed a row', 'SELECT k FROM t GROUP BY k HAVING sum(v) < 5', 9, 1],
  ['SELECT: QUALIFY removed a row', 'FROM t QUALIFY rank() OVER (ORDER BY v) = 1', 9, 1],
  ['SELECT: FILTER removed a row', 'SELECT count(*) FILTER (WHERE v = 1) FROM t', 9, 1],
  ['SELECT: LIMIT removed a row', 'FROM t WHERE v = 1 ORDER BY k LIMIT 1', 1, 9],
  ['SELECT: DISTINCT removed a row', 'SELECT DISTINCT v FROM t', 1, 9],
  ['SELECT: UNION removed a duplicate', 'SELECT v FROM t UNION SELECT 9', 9, 8],
  ['SELECT: EXISTS found no row', 'SELECT 1 WHERE NOT EXISTS (FROM t WHERE v = 9)', 8, 9],
  ['SELECT: PARTITION BY separated rows', 'SELECT sum(k) OVER (PARTITION BY v) FROM t', 9, 1],
  ['SELECT: NULL reached ORDER BY DESC', 'SELECT k FROM t ORDER BY v DESC', null, 9],
  ['SELECT: NULL reached GROUP BY', 'SELECT count(*) FROM t GROUP BY v', null, 9],
  ['SELECT: NULL reached count', 'SELECT count(v) FROM t', null, 9],
  ['SELECT: NULL reached NOT in WHERE', 'SELECT k FROM t WHERE NOT (v = 9)', null, 9],
  ['SELECT: NULL reached = in ON', JOIN, null, 9],
  ['SELECT: NULL reached the subquery of NOT IN', 'SELECT 5 NOT IN (SELECT v FROM t)', null, 9],
  ['UPDATE: NULL reached + in SELECT', 'UPDATE t SET v = v + 1', null, 9],
  ['DELETE: WHERE removed a row', 'DELETE FROM t WHERE v = 1', 9, 1],
  ['UPDATE changed a value', 'UPDATE t SET v = 1', 9, 1],
  ['INSERT DO UPDATE met a conflict', `${UPSERT} DO UPDATE SET v = excluded.v`, 1, 9],
  ['INSERT DO NOTHING met a conflict', `${UPSERT} DO NOTHING`, 1, 9],
])('%s depends on the data: %s', async (effect, sql, present, absent) => {
  expect((await observe(sql, present)).features).toContain(`effect:${effect}`)
  expect((await observe(sql, absent)).features).not.toContain(`effect:${effect}`)
})

test('a random result is not an effect, and a recursion keeps its condition', async () => {
  const sql = `SELECT DISTINCT random() FROM t;
    WITH RECURSIVE r(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM r WHERE n < 3) FROM r`
  expect(await observe(sql, null)).toEqual({ features: ['stored:INTEGER NULL'] })
})
