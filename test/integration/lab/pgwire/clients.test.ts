import { execFile, spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import pg from 'pg'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { startTestServer, type TestServer } from '../../../unit/lab/pgwire/harness.js'
import { passwordsOf } from '../../../unit/lab/pgwire/scram.js'

const has = (program: string) => spawnSync(program, ['--version']).status === 0
const NO_PSQL = !has('psql')

let directory: string
let server: TestServer
let secured: TestServer | undefined

beforeAll(async () => {
  directory = mkdtempSync(join(tmpdir(), 'goldeneye-pgwire-'))
  server = await startTestServer()
  secured = await startTestServer({ authenticate: passwordsOf({ u: 'pässwörd' }) })
})
afterAll(async () => {
  await server.close()
  await secured?.close()
  rmSync(directory, { recursive: true })
})

async function connected<T>(config: pg.ClientConfig, use: (client: pg.Client) => Promise<T>) {
  const client = new pg.Client({ host: '127.0.0.1', user: 'u', database: 'd', ...config })
  await client.connect()
  try {
    return await use(client)
  } finally {
    await client.end()
  }
}

test('pg: named statements, parameters and errors', async () => {
  await connected({ port: server.port }, async (client) => {
    const named = { name: 's', text: 'select $1::int + 1 as a, $2::varchar as b' }
    for (const value of [1, 2, 3]) {
      const { rows } = await client.query({ ...named, values: [value, 'é'] })
      expect(rows).toEqual([{ a: value + 1, b: 'é' }])
    }
    await expect(client.query('select * from nope')).rejects.toMatchObject({ code: '42P01' })
    expect((await client.query('select $1::blob a', [Buffer.from([0, 255])])).rows[0].a).toEqual(
      Buffer.from([0, 255]),
    )
  })
})

test('pg: SCRAM-SHA-256 accepts only the correct password', async () => {
  const port = secured?.port ?? 0
  const one = await connected({ port, password: 'pässwörd' }, (client) =>
    client.query('select 1 a'),
  )
  expect(one.rows).toEqual([{ a: 1 }])
  await expect(connected({ port, password: 'x' }, async () => 0)).rejects.toMatchObject({
    code: '28P01',
  })
  const nobody = { port, user: 'nobody', password: 'x' }
  await expect(connected(nobody, async () => 0)).rejects.toMatchObject({ code: '28P01' })
})

test('pg: a client that requires TLS gets an error', async () => {
  const config = { port: server.port, ssl: { rejectUnauthorized: false } }
  await expect(connected(config, async () => 0)).rejects.toThrow(/SSL/)
})

test.skipIf(NO_PSQL)('psql (skipped without psql)', async () => {
  const sql = "select 1, 'x', [1, NULL]; select 2"
  expect(await run('psql', ['-XAt', server.url, '-c', sql])).toBe('1|x|{1,NULL}\n2\n')
})

test.skipIf(!has('pgbench')).each(['simple', 'extended', 'prepared'])(
  'pgbench -M %s (skipped without pgbench)',
  async (mode) => {
    await connected({ port: server.port }, (client) =>
      client.query('create or replace table bench as select i a, 0 b from range(100) t(i)'),
    )
    const script = join(directory, 'script.sql')
    writeFileSync(
      script,
      '\\set x random(0, 99)\nbegin;\nselect b from bench where a = :x;\ncommit;\n',
    )
    const counts = ['-c', '2', '-t', '10', '-n', '-M', mode, '-f', script]
    const out = await run('pgbench', [...counts, server.url])
    expect(out).toMatch(/transactions actually processed: 20\/20/)
    expect(out).toMatch(/failed transactions: 0 /)
  },
)

/** Runs a program asynchronously. The server is in this process, so a blocking call would deadlock. */
function run(program: string, parameters: readonly string[]): Promise<string> {
  return new Promise((resolve, reject) => {
    execFile(program, [...parameters], (error, stdout) => (error ? reject(error) : resolve(stdout)))
  })
}

test('pg: more parameters than a signed 16-bit count holds, each in its own place', async () => {
  const values = Array.from({ length: 32_770 }, (_, at) => at / 2)
  const rows = Array.from(
    { length: values.length / 2 },
    (_, at) => `($${2 * at + 1}, $${2 * at + 2})`,
  )
  await connected({ port: server.port }, async (client) => {
    await client.query('CREATE TEMP TABLE pairs (a INTEGER, b DOUBLE)')
    await client.query(`INSERT INTO pairs VALUES ${rows.join()}`, values)
    const read = 'SELECT count(DISTINCT a)::INTEGER AS n FROM pairs WHERE b = a + 0.5'
    expect((await client.query(read)).rows).toEqual([{ n: rows.length }])
  })
})
