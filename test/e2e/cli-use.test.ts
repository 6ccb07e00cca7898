import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { openLocalEngine } from '../../src/lab/local-engine.js'
import { startPgServer } from '../../src/lab/pgwire/server.js'
import { NO_MUTATIONS } from '../../src/mutants/mutants.js'
import { goldeneye, newPlace } from './cli.js'

const WAYS: readonly (readonly [sql: string, place: string])[] = [
  ['USE memory', 'home'],
  ['USE memory.main', 'home'],
  ['USE memory.sales', 'sales'],
  ['RESET search_path', 'home'],
  ['SET search_path = DEFAULT', 'home'],
  ["SET search_path = 'memory.main'", 'home'],
  ['USE main', 'crm'],
  ['CREATE SCHEMA inside; USE inside; USE memory', 'home'],
  ['CREATE TABLE inside.t (inside INTEGER); USE memory; USE crm.inside', 'inside'],
  ["SET search_path = 'inside,main'", 'inside'],
]

test('USE returns from an attached database, whatever the name of the default database', async () => {
  const place = newPlace()
  const engine = await openLocalEngine({ path: join(place.folder, 'our shop.duckdb') })
  const server = await startPgServer({
    host: '127.0.0.1',
    port: 0,
    engine,
    mutations: NO_MUTATIONS,
  })
  onTestFinished(async () => {
    await server.close()
    await engine.close()
  })
  // Each table has a unique column, so a query against the wrong schema fails.
  const script = `CREATE TABLE t (home INTEGER); CREATE SCHEMA sales; CREATE TABLE sales.t (sales INTEGER);
ATTACH ':memory:' AS crm; CREATE TABLE crm.t (crm INTEGER);
${WAYS.map(([sql, column]) => `USE crm; ${sql}; SELECT ${column} FROM t;`).join('\n')}
USE memory; DETACH crm;`
  writeFileSync(join(place.folder, 'use.sql'), script)
  const url = `postgres://u@127.0.0.1:${server.port}/db`
  const { stdout } = await goldeneye(place, ['replay', 'use.sql', '--subject', url])
  expect(stdout).toContain('0 findings after 1 case, 41 statements (100% executed on both)')
})
