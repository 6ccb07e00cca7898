import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { assert, expect, onTestFinished, test } from 'vitest'
import { type DuckDBTarget, openDuckDBTarget } from '../../../src/targets/duckdb/duckdb-target.js'
import { readState } from '../../../src/targets/state-queries.js'
import { listDifferingObjects } from '../../../src/values/compare/states.js'
import { DUCKDB_2, installDuckDB2 } from '../../duckdb-2.js'

const SCOPE = { schema: 'goldeneye_s' }

async function open(library?: string): Promise<DuckDBTarget> {
  const directory = mkdtempSync(join(tmpdir(), 'duckdb-2-'))
  const target = await openDuckDBTarget({ name: 'side', directory, library })
  onTestFinished(() => target.close().then(() => rmSync(directory, { recursive: true })))
  await target.reset(SCOPE)
  return target
}

/** `@` stands for the case's schema. */
async function readStateAfter(target: DuckDBTarget, sql: string) {
  expect(await target.run(sql.replaceAll('@', SCOPE.schema))).toMatchObject({ kind: 'done' })
  const [state] = await target.state(SCOPE)
  assert(state?.kind === 'state')
  return state
}

test("the state has a case's triggers and nested schemas, and no one else's", async ({ skip }) => {
  const target = await open(await installDuckDB2(skip))
  const before = await readStateAfter(
    target,
    `CREATE SCHEMA @.eu; CREATE SCHEMA @.eu.eu; CREATE TABLE @.eu.t (i INT); CREATE TABLE @.eu.eu.t (i INT);
    CREATE TRIGGER g AFTER INSERT ON @.eu.t DELETE FROM @.eu.eu.t`,
  )
  const after = await readStateAfter(
    target,
    `CREATE SCHEMA main.eu; CREATE TABLE main.eu.t (i INT); INSERT INTO @.eu.eu.t VALUES (1);
    CREATE OR REPLACE TRIGGER g AFTER INSERT ON @.eu.t DELETE FROM @.eu.eu.t WHERE i = 1`,
  )
  expect(listDifferingObjects([before, after])).toEqual([
    'rows:${schema}.eu.eu.t',
    'trigger:${schema}.eu.t.g',
  ])
})

test('the same DDL leaves the same state in 1.5 and 2.0', async ({ skip }) => {
  const [older, newer] = [await open(), await open(await installDuckDB2(skip))]
  const ddl = `CREATE TABLE @.t (a INT PRIMARY KEY, b INT DEFAULT [1, 2][1] CHECK (b NOT IN (3, -a)), c BOOL DEFAULT true);
    CREATE INDEX i ON @.t (({'v': -b}.v));
    CREATE VIEW @.v AS SELECT if(NOT x.a = 1, 1.5::DECIMAL(4, 1), 0) AS n FROM @.t x JOIN @.t y USING (a)`
  const expected = await readStateAfter(older, ddl)
  expect(listDifferingObjects([expected, await readStateAfter(newer, ddl)])).toEqual([])
  const changed = await readStateAfter(newer, 'ALTER TABLE @.t ALTER c SET DEFAULT false')
  expect(listDifferingObjects([expected, changed])).toEqual(['columns:${schema}.t'])
  // In a rolling upgrade, a node is older than the version that its cluster reported.
  const scope = { ...SCOPE, mayHaveMacros: false, duckdb: DUCKDB_2 }
  expect(await readState('side', scope, (sql) => older.run(sql))).toEqual(expected)
})
