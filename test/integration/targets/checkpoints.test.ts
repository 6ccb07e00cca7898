import { cpSync, mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { DuckDBInstance } from '@duckdb/node-api'
import pg from 'pg'
import { expect, onTestFinished, test } from 'vitest'
import { statement } from '../../../src/core/statement.js'
import { openPgTarget } from '../../../src/targets/postgres-protocol/open-pg-target.js'
import { parsePgUrl } from '../../../src/targets/postgres-protocol/settings/connection-settings.js'
import { startServer } from '../../unit/targets/lab-server.js'

const SCOPE = { schema: 'goldeneye_1' }
const TABLE = 'CREATE TABLE t (a INTEGER, v VARCHAR, s STRUCT(x INTEGER, y INTEGER))'

/** Starts a file-backed server and connects a target to it. */
async function startOnFile(scratch?: string) {
  const folder = mkdtempSync(join(tmpdir(), 'goldeneye-checkpoints-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  const { port } = await startServer(undefined, { path: join(folder, 'users.db') })
  const url = `postgres://u@127.0.0.1:${port}/users`
  const endpoints = parsePgUrl(url, { environment: {} })
  const target = await openPgTarget({
    name: 'subject',
    endpoints,
    profile: 'generic',
    files: undefined,
    scratch,
  })
  onTestFinished(() => target.close())
  const other = new pg.Client(url)
  await other.connect()
  onTestFinished(() => other.end())
  await other.query('CREATE TABLE orders (id INTEGER)')
  return {
    target,
    other,
    blockCheckpoints: () => other.query('BEGIN; INSERT INTO orders VALUES (1)'),
    /** Starts a case. Returns `ok` or the error class for each statement of the script. */
    async run(script: string): Promise<readonly string[]> {
      await target.reset(SCOPE)
      const session = await target.open('any', SCOPE)
      const results: string[] = []
      for (const sql of [TABLE, ...script.split('; ')]) {
        const [outcome] = (await session.send(statement(sql), { timeoutMs: 60_000 })).outcomes
        results.push(
          outcome?.kind === 'error'
            ? outcome.errorClass
            : `${outcome?.kind}`.replace(/done|rows/, 'ok'),
        )
      }
      return [...new Set(results)]
    },
    /** Opens the file as it would be found if the server crashed now. */
    async opensAfterCrash(): Promise<boolean> {
      const copy = mkdtempSync(join(folder, 'crashed-'))
      for (const name of readdirSync(folder).filter((one) => one.startsWith('users.db')))
        cpSync(join(folder, name), join(copy, name))
      const instance = await DuckDBInstance.create(join(copy, 'users.db')).catch(() => undefined)
      instance?.closeSync()
      return instance !== undefined
    },
  }
}

const UNSAFE = [
  "CREATE TYPE mood AS ENUM ('happy')",
  'ALTER TABLE t ADD COLUMN b INTEGER DEFAULT 1 + 1',
  'BEGIN; ALTER TABLE t ALTER a SET DEFAULT 1 + 1; COMMIT',
  "ALTER TABLE t ADD COLUMN j JSON DEFAULT '{}'::JSON",
  'ALTER TABLE t ADD l INTEGER[] DEFAULT [1]',
  'ALTER TABLE t ADD c TIMESTAMP DEFAULT current_timestamp',
  'ALTER TABLE t ALTER a TYPE BIGINT USING a * 2',
  'ALTER TABLE t ALTER COLUMN v SET DATA TYPE JSON',
  'ALTER TABLE t ADD COLUMN s.z INTEGER',
  'ALTER TABLE t RENAME s.x TO z',
  'ALTER TABLE t DROP COLUMN "s"."x"',
  "CREATE TABLE u (a INTEGER, d DATE DEFAULT now()); COMMENT ON COLUMN u.a IS 'x'",
  'CREATE TABLE u (a INTEGER CHECK (a + 1 > 0)); ALTER TABLE u RENAME TO w; ALTER TABLE w ADD b INTEGER',
  'CREATE TABLE u (a INTEGER, b AS (a + 1)); ALTER TABLE u ADD c INTEGER',
]

const SAFE = [
  "ALTER TABLE t ADD b DECIMAL(9, 2) DEFAULT '-1'::DECIMAL(9, 2); ALTER TABLE t ADD d DATE DEFAULT DATE '2020-01-01'",
  'ALTER TABLE t ALTER a SET DEFAULT -1; ALTER TABLE t ALTER a DROP DEFAULT; ALTER TABLE t RENAME a TO b',
  "ALTER TABLE t ALTER a TYPE BIGINT USING CAST(a AS BIGINT); COMMENT ON COLUMN t.a IS 'x'",
  'CREATE TABLE u (a INTEGER DEFAULT 1 NOT NULL CHECK (a > 0)); ALTER TABLE u ADD j JSON',
  'CREATE TABLE p (k INTEGER PRIMARY KEY); CREATE TABLE q (k INTEGER REFERENCES p (k)); ALTER TABLE t DROP v',
  'CREATE TEMP TABLE u (a INTEGER); ALTER TABLE u ADD b INTEGER DEFAULT 1 + 1',
  "ATTACH ':memory:' AS m; USE m; CREATE TYPE mood AS ENUM ('happy')",
  `BOOLEAN,UTINYINT,UHUGEINT,UINTEGER,FLOAT,DOUBLE,BIGNUM,TEXT,BLOB,BIT,UUID,INTERVAL,TIMETZ,TIME_NS,TIMESTAMP_MS,TIMESTAMP WITH TIME ZONE`
    .split(',')
    .map((type, at) => `ALTER TABLE t ADD c${at} ${type} DEFAULT NULL::${type}`)
    .join('; '),
]

test('while checkpoints are blocked, only replayable DDL is sent and the file survives a crash', async () => {
  const { target, run, blockCheckpoints, opensAfterCrash } = await startOnFile()
  await blockCheckpoints()
  for (const script of [...UNSAFE, ...SAFE]) {
    expect(await run(script), script).toEqual(SAFE.includes(script) ? ['ok'] : ['ok', 'not-sent'])
    await target.clean(SCOPE)
    expect(await opensAfterCrash(), script).toBe(true)
  }
  expect(target.leftovers).toEqual([])
})

test('does not drop a schema that contains an altered, checkpointed table', async () => {
  const { target, run, blockCheckpoints, opensAfterCrash } = await startOnFile()
  const script =
    'CREATE SCHEMA s; CREATE TABLE s.u (a INTEGER); ALTER TABLE s.u ADD b INTEGER; CHECKPOINT'
  expect(await run(`${script}; DROP SCHEMA s CASCADE`)).toEqual(['ok', 'not-sent'])
  await blockCheckpoints()
  await target.clean(SCOPE)
  expect(await opensAfterCrash()).toBe(true)
  expect(target.leftovers).toEqual([])
})

test('sends all DDL to a scratch database and checkpoints afterwards', async () => {
  const { target, run, opensAfterCrash } = await startOnFile('users')
  for (const script of UNSAFE) {
    expect(await run(script), script).toEqual(['ok'])
    expect(await opensAfterCrash(), script).toBe(true)
    await target.clean(SCOPE)
  }
  expect(await opensAfterCrash()).toBe(true)
})

test.each([true, false])(
  'a failed checkpoint is retried, and reported if it stays blocked: %s',
  async (staysBlocked) => {
    const { target, other, run, blockCheckpoints, opensAfterCrash } = await startOnFile('users')
    await blockCheckpoints()
    await run("CREATE TYPE mood AS ENUM ('happy')")
    await target.clean(SCOPE)
    if (!staysBlocked) await other.query('COMMIT')
    await target.close()
    expect(target.warnings).toEqual(
      staysBlocked ? [expect.stringContaining('CHECKPOINT failed')] : [],
    )
    expect(await opensAfterCrash()).toBe(!staysBlocked)
  },
)
