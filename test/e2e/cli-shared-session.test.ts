import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import pg from 'pg'
import { expect, onTestFinished, test } from 'vitest'
import { openPgTarget } from '../../src/targets/postgres-protocol/open-pg-target.js'
import { parsePgUrl } from '../../src/targets/postgres-protocol/settings/connection-settings.js'
import { goldeneye, newPlace, start, until } from './cli.js'
import { writeFixedWorkloads } from './fixed-workloads.js'
import {
  type ErrorManner,
  type SharedServer,
  serverWithPoolOfOne,
  sharedServer,
} from './shared-server.js'

/** Enough for one run on a busy machine. */
const TIMEOUT = { timeout: 600_000 }

const SCRATCH = ['--scratch', 'memory']

const MANNERS: readonly ErrorManner[] = ['reports errors', 'closes at errors']

async function ask({ url }: SharedServer, sql: string): Promise<readonly unknown[]> {
  const client = new pg.Client(url)
  await client.connect()
  try {
    return (await client.query(sql)).rows
  } finally {
    await client.end()
  }
}

async function expectUsable(server: SharedServer): Promise<void> {
  expect(server.isInTransaction()).toBe(false)
  expect(await ask(server, 'SELECT 42 AS answer')).toEqual([{ answer: 42 }])
}

/** Transactions that commit, fail, overlap with another session's, and lose their connection. */
const TRANSACTIONS = [
  'CREATE TABLE t (i INTEGER);\nBEGIN;\nINSERT INTO t VALUES (1);\nCOMMIT;\nSELECT i FROM t;',
  'CREATE TABLE t (i INTEGER PRIMARY KEY);\nBEGIN;\nINSERT INTO t VALUES (1), (1);\nROLLBACK;',
  `CREATE TABLE t (i INTEGER);
BEGIN;
INSERT INTO t VALUES (1);
-- @session b
BEGIN;
INSERT INTO t VALUES (2);
-- @close a
SELECT i FROM t;`,
]

test.each(MANNERS)(
  'a server whose clients share one session and that %s is usable after a run',
  TIMEOUT,
  async (manner) => {
    const server = await sharedServer(manner)
    const place = newPlace()
    writeFixedWorkloads(place, { unended: TRANSACTIONS })
    const limits = ['--cases', '3', '--confirm', '1', '--reduce-budget', '0']
    const { code, stderr } = await goldeneye(place, [
      'run',
      ...limits,
      '--subject',
      server.url,
      ...SCRATCH,
    ])
    expect(stderr).not.toMatch(/\n\s+at /)
    expect([0, 1, 3]).toContain(code)
    expect(server.sent.map(({ sql }) => sql)).toContainEqual(expect.stringContaining('(1), (1)'))
    await expectUsable(server)
  },
)

function clean({ url }: SharedServer, flags: readonly string[] = []) {
  return goldeneye(newPlace(), ['clean', '--subject', url, '--older-than', '0', ...flags])
}

/** Sessions that disconnect mid-transaction: one transaction has failed, and the other could still commit. */
const UNENDED = {
  'failed.sql': 'CREATE TABLE t (i INTEGER PRIMARY KEY);\nBEGIN;\nINSERT INTO t VALUES (1), (1);\n',
  'open.sql': 'CREATE TABLE t (i INTEGER);\nBEGIN;\nINSERT INTO t VALUES (1);\n',
}

test.each([...MANNERS, 'has a status for each client'] as const)(
  'transactions that sessions leave open are ended on a server that %s',
  TIMEOUT,
  async (manner) => {
    const server = await sharedServer(manner)
    for (const [name, sql] of Object.entries(UNENDED)) {
      const place = newPlace()
      writeFileSync(join(place.folder, name), sql)
      const { code } = await goldeneye(place, ['replay', name, '--subject', server.url, ...SCRATCH])
      expect([0, 1, 3]).toContain(code)
      await expectUsable(server)
    }
    const left =
      "SELECT schema_name FROM information_schema.schemata WHERE schema_name LIKE 'gold%'"
    expect(await ask(server, left)).toEqual([])
  },
)

test('an aborted transaction from an unknown session does not end a run', async () => {
  const server = await sharedServer('reports errors')
  const endpoints = parsePgUrl(server.url, { environment: {} })
  const options = { name: 'subject', endpoints, profile: 'generic', files: undefined }
  const target = await openPgTarget(options)
  onTestFinished(() => target.close())
  await ask(server, 'BEGIN')
  await expect(ask(server, "SELECT error('no')")).rejects.toThrow()
  await target.reset({ schema: 'goldeneye_1' })
  await expectUsable(server)
})

const SETTINGS =
  "SELECT current_setting('search_path') AS path, current_setting('TimeZone') AS zone"

test.each(MANNERS)(
  'restores the shared database and time zone on a server that %s',
  TIMEOUT,
  async (manner) => {
    const server = await sharedServer(manner)
    for (const sql of ["ATTACH ':memory:' AS shop", 'USE shop', "SET TimeZone = 'Asia/Tokyo'"])
      await ask(server, sql)
    const place = newPlace()
    // The ROLLBACK detaches the current database of all clients.
    const text = "BEGIN;\nATTACH ':memory:' AS crm;\nUSE crm;\nROLLBACK;\n"
    writeFileSync(join(place.folder, 'use.sql'), text)
    const { stdout } = await goldeneye(place, [
      'replay',
      'use.sql',
      '--subject',
      server.url,
      '--scratch',
      'shop',
    ])
    expect(
      server.sent.filter(({ sql }) => /^USE goldeneye_/.test(sql)),
      stdout,
    ).not.toEqual([])
    expect(await ask(server, SETTINGS)).toEqual([{ path: 'shop.main', zone: 'Asia/Tokyo' }])
    expect(await ask(server, "FROM duckdb_schemas() WHERE schema_name LIKE 'gold%'")).toEqual([])
  },
)

// The commands share one process, like runs started through the API.
test('each run in one process restores the settings that it started with', TIMEOUT, async () => {
  const server = await sharedServer('reports errors')
  const place = newPlace()
  writeFileSync(join(place.folder, 'one.sql'), "SET TimeZone = 'America/Lima';\n")
  for (const setup of [
    'SELECT 1',
    "CREATE SCHEMA sales; SET search_path = 'sales'",
    "ATTACH ':memory:' AS shop; USE shop; SET TimeZone = 'Asia/Tokyo'",
  ]) {
    await ask(server, setup)
    const before = await ask(server, SETTINGS)
    const scratch = setup.includes('shop') ? 'shop' : 'memory'
    const args = ['replay', 'one.sql', '--subject', server.url, '--scratch', scratch]
    expect((await goldeneye(place, args)).code).not.toBe(2)
    expect.soft(await ask(server, SETTINGS), setup).toEqual(before)
  }
})

test(
  'a command without cases leaves the settings unchanged, even in a database named goldeneye_test',
  TIMEOUT,
  async () => {
    const server = await sharedServer('reports errors')
    const own = [
      "ATTACH ':memory:' AS goldeneye_test",
      'USE goldeneye_test',
      "SET TimeZone = 'Asia/Tokyo'",
    ]
    for (const sql of own) await ask(server, sql)
    await clean(server)
    expect(await ask(server, SETTINGS)).toEqual([
      { path: 'goldeneye_test.main', zone: 'Asia/Tokyo' },
    ])
  },
)

test('clean detaches a leftover database that all clients are using', TIMEOUT, async () => {
  const server = await sharedServer('reports errors')
  const name = 'goldeneye_huac0_aae1a4_c1_crm'
  await ask(server, `ATTACH ':memory:' AS ${name}`)
  await ask(server, `USE ${name}`)
  const { stdout } = await clean(server)
  expect(stdout).toContain('1 object removed, 0 left')
  expect(await ask(server, 'SELECT current_database() AS place')).toEqual([{ place: 'memory' }])
})

test.each(MANNERS)(
  'clean first ends the transaction that a killed run left on a server that %s',
  TIMEOUT,
  async (manner) => {
    const server = await sharedServer(manner)
    const place = newPlace()
    const waiting = `CREATE TABLE t (i INTEGER);
BEGIN;
INSERT INTO t VALUES (12345);
-- @delivery simple idle=600000
COMMIT;`
    writeFixedWorkloads(place, { waiting })
    const killed = start(place, ['run', '--duration', '1h', '--subject', server.url, ...SCRATCH])
    await until(killed, () => server.sent.find(({ sql }) => sql.includes('12345')))
    killed.kill('SIGKILL')
    await killed.ended
    expect(server.isInTransaction()).toBe(true)
    expect((await clean(server)).code).toBe(2)
    expect(server.isInTransaction()).toBe(true)
    const { code, stdout, stderr } = await clean(server, SCRATCH)
    expect([code, stderr], stdout).toEqual([0, ''])
    await expectUsable(server)
  },
)

test(
  'runs only single-session cases on a server whose transactions block other sessions',
  TIMEOUT,
  async () => {
    const subject = ['--subject', await serverWithPoolOfOne()]
    const place = newPlace()
    writeFixedWorkloads(place, { reads: 'SELECT 1 AS n;' })
    const run = ['run', 'reads', 'transactions', '--cases', '1', ...subject]
    const { code, stdout, stderr } = await goldeneye(place, run)
    // The skipped workload was named.
    expect(code, stdout + stderr).toBe(3)
    expect(stdout).toContain('0 findings after 1 case')
    expect(stdout + stderr).toMatch(/transactions.* concurrent sessions are not supported/)
  },
)

test.each([...MANNERS, 'has a status for each client'] as const)(
  'without --scratch, a server that %s is only read, and then refused',
  async (manner) => {
    const server = await sharedServer(manner)
    const place = newPlace()
    writeFileSync(join(place.folder, 'one.sql'), 'BEGIN;\nROLLBACK;\n')
    for (const setup of [
      'CREATE TABLE theirs (i INTEGER)',
      'BEGIN',
      'INSERT INTO theirs VALUES (1)',
    ]) {
      await ask(server, setup)
      const { length } = server.sent
      const { code, stderr } = await goldeneye(place, [
        'replay',
        'one.sql',
        '--subject',
        server.url,
      ])
      expect([code, stderr]).toEqual([2, expect.stringContaining('--scratch')])
      expect(server.sent.slice(length).filter(({ sql }) => !sql.startsWith('SELECT'))).toEqual([])
    }
    await ask(server, 'COMMIT')
    expect(await ask(server, 'FROM theirs')).toEqual([{ i: 1 }])
  },
)

test('a shared connection is also refused if the server hides its databases', async () => {
  const server = await sharedServer('reports errors', 'duckdb_databases')
  const place = newPlace()
  writeFileSync(join(place.folder, 'one.sql'), 'BEGIN;\nROLLBACK;\n')
  for (const sql of ['CREATE TABLE theirs (i INTEGER)', 'BEGIN', 'INSERT INTO theirs VALUES (1)'])
    await ask(server, sql)
  const { code, stderr } = await goldeneye(place, ['replay', 'one.sql', '--subject', server.url])
  expect([code, stderr]).toEqual([2, expect.stringContaining('all clients on one connection')])
  await ask(server, 'COMMIT')
  expect(await ask(server, 'FROM theirs')).toEqual([{ i: 1 }])
  expect(await ask(server, 'SELECT name FROM duckdb_variables()')).toEqual([])
})
