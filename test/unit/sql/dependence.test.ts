import { expect, test } from 'vitest'
import { AffectedObjects } from '../../../src/compare/affected-objects.js'
import type { Evidence } from '../../../src/core/history.js'
import type { Plan } from '../../../src/core/plan.js'
import { statement } from '../../../src/core/statement.js'
import { isUnaffectedRead } from '../../../src/execute/both-sides/unaffected-reads.js'
import { listAwaitedObjects } from '../../../src/targets/postgres-protocol/cluster/barrier/written-objects.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'

const SETUP = [
  'CREATE TABLE a (n INT)',
  'CREATE TABLE b (n INT)',
  'CREATE SEQUENCE q',
  "CREATE TABLE c (n INT DEFAULT nextval('q'))",
  'CREATE VIEW v AS FROM a',
  'CREATE MACRO m() AS TABLE FROM v',
  'CREATE VIEW sizes AS FROM duckdb_tables()',
]

/** Both sides answer each statement with rows. */
function buildEvidence(...texts: readonly string[]): Evidence {
  const steps = [...SETUP, ...texts].map(
    (sql) => ({ kind: 'statement', session: 'a', statement: statement(sql) }) as const,
  )
  const plan: Plan = { sessions: [{ name: 'a', node: 'any' }], steps, features: [] }
  const outcomes = [{ kind: 'rows', columns: [], rows: [] }]
  const records = steps.map((_, stepIndex) => ({ stepIndex, session: 'a', outcomes, status: 'I' }))
  return { plan, reference: { records }, subject: { records } } as never
}

test.each([
  ['DELETE FROM b', 'b'],
  ['TRUNCATE b, c', 'b c q'],
  ['DELETE FROM a', 'a m v'],
  ['WITH d AS (DELETE FROM b RETURNING n) FROM d', 'b'],
  ['DROP TABLE b CASCADE', 'b'],
  ['INSERT INTO b VALUES (nextval($1))', 'b'],
  ["FROM query('SELECT ' || 'n FROM b')", ''],
  ['COPY b TO STDOUT', ''],
  ['USE other', 'everything'],
])('a difference in %s can explain later ones in: %s', (sql, expected) => {
  const evidence = buildEvidence(sql)
  const affected = new AffectedObjects(evidence.plan, duckdb)
  affected.add(evidence, SETUP.length, SETUP.length)
  expect(affected.isEverything ? 'everything' : affected.names.toSorted().join(' ')).toBe(expected)
})

test.each([
  ['DELETE FROM a', 'FROM b', true],
  ['DELETE FROM a', 'FROM m()', false],
  ['DELETE FROM a', "FROM 'a'", false],
  ['DELETE FROM a', 'FROM sizes', false],
  ['TRUNCATE a, b', 'FROM b', false],
  ['TRUNCATE a CASCADE', 'FROM b', false],
  ['INSERT INTO c DEFAULT VALUES', "SELECT currval('q')", false],
])('whatever became of %s, %s is the same: %s', (write, read, isSame) => {
  const place = { rejectedAt: SETUP.length, readAt: SETUP.length + 1 }
  expect(isUnaffectedRead(buildEvidence(write, read), place)).toBe(isSame)
})

test.each([
  ['TRUNCATE a, s.b', ['rows a', 'rows s.b']],
  ['WITH d AS (DELETE FROM a RETURNING n) INSERT INTO b FROM d', ['rows b', 'rows a']],
  ["INSERT INTO a VALUES (nextval('q'))", ['rows a']],
  ['CREATE INDEX i ON a (n)', ['INDEX i']],
  ['CREATE TEMP TABLE a (n INT); PREPARE p AS DELETE FROM b', []],
  ['CALL refresh()', ['*']],
])('after %s, a replica is awaited for %j', (sql, keys) => {
  expect(listAwaitedObjects(sql).map(({ key }) => key)).toEqual(keys)
})
