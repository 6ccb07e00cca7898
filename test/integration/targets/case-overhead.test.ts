import { mkdtempSync, rmSync } from 'node:fs'
import { type AddressInfo, connect, createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { isSuccess } from '../../../src/core/outcome.js'
import type { Step } from '../../../src/core/plan.js'
import { statement } from '../../../src/core/statement.js'
import type { Target } from '../../../src/core/target.js'
import { executePlan } from '../../../src/execute/execute.js'
import { openLocalEngine } from '../../../src/lab/local-engine.js'
import { startPgServer } from '../../../src/lab/pgwire/server.js'
import { NO_MUTATIONS } from '../../../src/mutants/mutants.js'
import { openDuckDBTarget } from '../../../src/targets/duckdb/duckdb-target.js'
import { openPgTarget } from '../../../src/targets/postgres-protocol/open-pg-target.js'
import { parsePgUrl } from '../../../src/targets/postgres-protocol/settings/connection-settings.js'

const QUERY_MESSAGE = 'Q'.charCodeAt(0)
const HEADER_BYTES = 5

/** Opens a target on one DuckDB, through a relay that records connections and simple queries. */
async function openRecordedTarget() {
  const engine = await openLocalEngine({ path: ':memory:' })
  const server = await startPgServer({
    host: '127.0.0.1',
    port: 0,
    engine,
    mutations: NO_MUTATIONS,
  })
  const sent: string[] = []
  const relay = createServer((client) => {
    const upstream = connect(server.port, '127.0.0.1')
    for (const socket of [client, upstream]) socket.on('error', () => undefined)
    sent.push('connect')
    client.on('data', (chunk: Buffer) => {
      if (chunk[0] === QUERY_MESSAGE) sent.push(chunk.subarray(HEADER_BYTES, -1).toString())
    })
    client.pipe(upstream).pipe(client)
  })
  await new Promise<void>((resolve) => relay.listen(0, '127.0.0.1', resolve))
  const url = `postgres://u@127.0.0.1:${(relay.address() as AddressInfo).port}/lab?sslmode=disable`
  const endpoints = parsePgUrl(url, { environment: {} })
  const target = await openPgTarget({
    name: 'subject',
    endpoints,
    profile: 'generic',
    files: undefined,
  })
  onTestFinished(async () => {
    await target.close()
    relay.close()
    await server.close()
    await engine.close()
  })
  const listOwnObjects = async () => {
    const session = await engine.open()
    const sql = "FROM duckdb_schemas() WHERE database_name || schema_name LIKE '%goldeneye%'"
    return (await session.execute(sql, [])).rows
  }
  await runCase(target, []) // The first case also looks up the server's default database.
  sent.length = 0
  return { target, sent, listOwnObjects }
}

async function openReference() {
  const directory = mkdtempSync(join(tmpdir(), 'goldeneye-overhead-'))
  const target = await openDuckDBTarget({ name: 'reference', directory, threads: 1 })
  onTestFinished(async () => {
    await target.close()
    rmSync(directory, { recursive: true, force: true })
  })
  return target
}

/** Runs statements that must all succeed, and reads the final state. */
async function runCase(target: Target, texts: readonly string[]) {
  const steps = texts.map(
    (sql): Step => ({ kind: 'statement', session: 'a', statement: statement(sql) }),
  )
  const { records, state } = await executePlan(
    { sessions: [{ name: 'a', node: 'any' }], steps, features: [] },
    target,
    {
      scope: { schema: 'goldeneye_1' },
      limits: { timeoutMs: 600_000 },
      nowNs: () => 0n,
      readState: true,
    },
  )
  expect(records.flatMap(({ outcomes }) => outcomes).filter((one) => !isSuccess(one))).toEqual([])
  expect(state).toMatchObject([{ kind: 'state' }])
}

test('a short case costs one connection and six statements of overhead', async () => {
  const { target, sent, listOwnObjects } = await openRecordedTarget()
  await runCase(target, ["CREATE TABLE t AS SELECT 'macro' AS a"])
  expect(sent.map((sql) => sql.split(' ', 2).join(' '))).toEqual([
    'CREATE SCHEMA',
    'connect',
    'SET TimeZone',
    'SET search_path',
    'CREATE TABLE',
    "SELECT 'database',",
    'SELECT place,',
    'DROP SCHEMA',
  ])
  expect(sent.filter((sql) => sql.includes('duckdb_functions'))).toEqual([])
  expect(await listOwnObjects()).toEqual([])
})

test.each([
  ['a placeholder', 'CREATE SCHEMA ${schema:other}'],
  ['a plain name', 'CREATE SCHEMA other'],
])('cleanup searches for a schema that was created with %s', async (_, sql) => {
  const { target, listOwnObjects } = await openRecordedTarget()
  await runCase(target, [sql])
  expect(await listOwnObjects()).toEqual([])
})

test('cleanup asks for the current database once, however many databases it detaches', async () => {
  const { target, sent, listOwnObjects } = await openRecordedTarget()
  await runCase(
    target,
    ['a', 'b', 'c'].map((name) => `ATTACH ':memory:' AS \${db:${name}}`),
  )
  expect(sent.filter((sql) => sql === 'SELECT current_database()')).toHaveLength(1)
  expect(await listOwnObjects()).toEqual([])
})

test('the reference keeps its instance after a change of the search path, but not of a global setting', async () => {
  const target = await openReference()
  await target.run('CREATE TEMP TABLE marker (a INTEGER)')
  await runCase(target, ["SET search_path = '${schema}'", 'RESET search_path'])
  expect((await target.run('FROM marker')).kind).toBe('rows')
  await runCase(target, ["SET default_order = 'DESC'"])
  expect((await target.run('FROM marker')).kind).toBe('error')
})
