import { statSync } from 'node:fs'
import { join } from 'node:path'
import { DuckDBInstance } from '@duckdb/node-api'
import pg from 'pg'
import { describe, expect, test } from 'vitest'
import { startServer } from '../unit/targets/lab-server.js'
import { eventsOf, goldeneye, HEAP_CAP, newPlace, type Place, runFolder, start } from './cli.js'
import { writeFixedWorkloads } from './fixed-workloads.js'
import { narrowServer } from './narrow-server.js'
import { MUTANT, STATED_LIMITS, writeFiles } from './stated-limits.js'
import { unrulyServer } from './unruly-server.js'

const ONE = ['--cases', '1']
const TWO = ['--cases', '2']

const WORKLOADS = {
  reads: `-- goldeneye case 1
SELECT * FROM (VALUES (1, 'a'), (2, NULL)) AS v(k, s) ORDER BY k;
-- @delivery prepared results=binary
-- @params INTEGER '7'
SELECT $1::INTEGER + 1 AS n;`,
  temporary: `CREATE TEMP TABLE t0 (i INTEGER);
INSERT INTO t0 VALUES (1), (2);
SELECT * FROM t0;`,
  writes: `CREATE TABLE t0 (i INTEGER);
INSERT INTO t0 VALUES (1), (2);
UPDATE t0 SET i = i + 1;
SELECT * FROM t0;`,
}

function createProject(): Place {
  const place = newPlace()
  writeFixedWorkloads(place, WORKLOADS)
  return place
}

/** The details of all logged incidents, one per line. */
function incidentsOf(place: Place): string {
  return eventsOf(place)
    .filter(({ type }) => type === 'incident')
    .map(({ detail }) => detail)
    .join('\n')
}

test('runs on a server that rejects connections while another client logs in', async () => {
  const place = createProject()
  const subject = await narrowServer('while one logs in')
  const { code, stdout } = await goldeneye(place, ['run', 'writes', ...ONE, '--subject', subject])
  expect(stdout).toMatch(/^ *verdict {2}0 findings after 1 case, .* \(100% executed on both\)/m)
  expect(code).toBe(0)
})

test('runs on a server that accepts only one client at a time', async () => {
  const place = createProject()
  const subject = await narrowServer('while one is there')
  const args = ['run', 'reads', 'writes', ...TWO, '--subject', subject]
  const { code, stdout } = await goldeneye(place, args)
  expect(stdout).toMatch(/^ *verdict {2}0 findings after 2 cases, /m)
  expect(code).toBe(0)
  expect(incidentsOf(place)).toContain('allows only a few connections for user "u"')
})

test('runs with a read-only login', async () => {
  const place = createProject()
  const path = join(place.folder, 'orders.duckdb')
  ;(await DuckDBInstance.create(path)).closeSync()
  const { port } = await startServer(undefined, { path, access: 'READ_ONLY' })
  const subject = `postgres://u@127.0.0.1:${port}/orders`
  const args = ['run', 'reads', 'temporary', ...TWO, '--subject', subject]
  const { code, stdout } = await goldeneye(place, args)
  expect(stdout).toMatch(/^ *verdict {2}0 findings after 2 cases, .* \(100% executed on both\)/m)
  expect(code).toBe(0)
  expect(incidentsOf(place)).toMatch(
    /does not allow user "u" to create schemas \(.*read-only mode.*\)/,
  )
})

test('leaves no schema behind on a server that creates it but returns an error', async () => {
  const place = createProject()
  const { url } = await unrulyServer({
    does: 'fails when it is done',
    at: /(CREATE|DROP) SCHEMA ["g]/,
  })
  const { code, stdout } = await goldeneye(place, ['run', 'reads', ...ONE, '--subject', url])
  expect(stdout).toMatch(/^\? CREATE SCHEMA own fails: no result .*verdict {2}1 finding /ms)
  expect(code).toBe(1)
  expect(incidentsOf(place)).toContain(
    'creates the schema but returns an error for CREATE SCHEMA (no result)',
  )
  const client = new pg.Client({ connectionString: url })
  await client.connect()
  const { rows } = await client.query("FROM duckdb_schemas() WHERE schema_name LIKE 'goldeneye%'")
  await client.end()
  expect(rows).toEqual([])
})

test('reports DDL that fails only as a simple query, although the run avoids it', async () => {
  const { url } = await unrulyServer({
    does: 'fails when it is done',
    at: /^Q.{4}CREATE /s,
    sqlstate: '42601',
  })
  const flags = ['--reduce-budget', '0', '--subject', url]
  const { code, stdout } = await goldeneye(createProject(), ['run', 'reads', ...ONE, ...flags])
  expect(stdout).toMatch(/^✗ CREATE TABLE t \(i INTEGER\) fails.*: no result/m)
  expect(code).toBe(1)
})

test('a suite records that workaround with its bug, and never adopts it later', async () => {
  const { port } = await startServer()
  const buggy = await unrulyServer({
    does: 'fails when it is done',
    at: /^Q.{4}CREATE /s,
    sqlstate: '42601',
    upstream: port,
  })
  const healthy = `postgres://u@127.0.0.1:${port}/db`
  const place = createProject()
  const check = async (url: string, ...flags: string[]) =>
    (await goldeneye(place, ['check', '--subject', url, '--reduce-budget', '0', ...flags])).code
  const record = ['--update', '--regenerate', '--workload', 'writes', ...ONE, '--runs', '1']
  expect(await check(buggy.url, ...record)).toBe(0)
  expect(await check(buggy.url, '--strict')).toBe(0)
  expect([await check(healthy), await check(healthy, '--strict')]).toEqual([0, 1])
  expect(await check(healthy, ...record)).toBe(0)
  expect(await check(buggy.url)).not.toBe(0)
})

test('a recording that loses its server names the statement', async () => {
  const { url } = await unrulyServer({ does: 'ends', at: /UPDATE / })
  const record = ['check', '--update', '--workload', 'writes', ...ONE, '--wait', '1s']
  const { code, stdout } = await goldeneye(createProject(), [...record, '--subject', url])
  expect(stdout).toContain('which --restart would record: UPDATE t0 SET i = i + 1')
  expect(code).toBe(3)
})

test('reports a crash under a read-only login as one finding with its statement', async () => {
  // Without workloads of its own, a run begins with the smoke checks, one of which crashes the server.
  const place = newPlace()
  const path = join(place.folder, 'db.duckdb')
  ;(await DuckDBInstance.create(path)).closeSync()
  const { port } = await startServer(undefined, { path, access: 'READ_ONLY' })
  const { url } = await unrulyServer({ does: 'ends', at: /'42' AS TINYINT/, upstream: port })
  const { code, stdout } = await goldeneye(place, ['run', ...TWO, '--wait', '1s', '--subject', url])
  expect(code).toBe(1)
  expect(stdout).toMatch(
    /CRASHES AND HANGS \(1\)\n\? The server crashes .*TINYINT.* is unreachable.*\n *verdict {2}1 finding /s,
  )
})

test('runs on a server with many user tables, and leaves them in place', async () => {
  const place = createProject()
  const path = join(place.folder, 'orders.duckdb')
  const database = await DuckDBInstance.create(path)
  const connection = await database.connect()
  const tables = Array.from({ length: 2_000 }, (_, index) => `CREATE TABLE t${index} (i INTEGER)`)
  await connection.run(`BEGIN; ${tables.join('; ')}; COMMIT`)
  connection.closeSync()
  database.closeSync()
  const { port } = await startServer(undefined, { path })
  const subject = `postgres://u@127.0.0.1:${port}/orders`
  const args = ['run', 'reads', 'writes', ...TWO, '--subject', subject]
  const { code, stdout } = await goldeneye(place, args)
  expect(stdout).toMatch(/^ *verdict {2}0 findings after 2 cases, /m)
  expect(code).toBe(0)
  const client = new pg.Client({ connectionString: subject })
  await client.connect()
  const { rows } = await client.query('SELECT count(*) AS n FROM duckdb_tables()')
  await client.end()
  expect(rows.map(({ n }) => Number(n))).toEqual([2_000])
})

/** The command is killed when its test ends. */
const LIMIT_TESTS = { tags: 'slow', timeout: 900_000 }
const REPORTS = ['events.ndjson', 'goldeneye.log', 'index.html', 'junit.xml', 'report.json']

describe.each(STATED_LIMITS)('the limit on $name', LIMIT_TESTS, (limit) => {
  async function replay(size: number, subject: string, expected: number) {
    const place = newPlace()
    const first = writeFiles(place.folder, limit.build(size))
    const file = limit.input?.(size) ?? first
    const args = ['replay', file, '--subject', subject, '--reduce-budget', '0s', '--timeout', '10m']
    const { code, stdout, stderr } = await start(place, args, HEAP_CAP).ended
    expect(code, stdout + stderr).toBe(expected)
    return { output: stdout + stderr, folder: runFolder(place) ?? '' }
  }

  test('just below it, a matching result passes', async () => {
    await replay(limit.below, 'lab:nodes=1', 0)
  })

  test('just below it, a wrong result is a finding with small reports', async () => {
    const { folder } = await replay(limit.below, `lab:nodes=1,mutant=${MUTANT}`, 1)
    for (const name of REPORTS) expect(statSync(join(folder, name)).size, name).toBeLessThan(2e6)
  })

  test('just above it, the output names the limit', async () => {
    const { output } = await replay(limit.above, 'lab:nodes=1', limit.code)
    expect(output).toMatch(limit.says)
  })
})
