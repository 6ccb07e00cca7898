import { mkdirSync, readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { Client } from 'pg'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { startLab } from '../../src/lab/lab.js'
import { parseOwnName, scopeName } from '../../src/targets/own-names.js'
import { findPostgres } from '../../src/targets/postgres-server/binaries.js'
import {
  type PostgresCluster,
  startPostgresCluster,
} from '../../src/targets/postgres-server/cluster.js'
import { startServer } from '../unit/targets/lab-server.js'
import { expectUsageError, goldeneye, newPlace, type Place, type Running, start } from './cli.js'

interface Endpoint {
  readonly url: string
  readonly profile: string
  /** A statement that runs until its client disconnects. */
  readonly endless: string
  readonly ask: (sql: string) => Promise<readonly string[]>
}

/** Connects, and returns a function that runs a query and returns its first column. */
async function connected(url: string): Promise<Endpoint['ask']> {
  const client = new Client({ connectionString: url })
  // A test may stop the server.
  client.on('error', () => undefined)
  await client.connect()
  onTestFinished(() => client.end())
  return async (sql) => {
    const { rows } = await client.query({ text: sql, rowMode: 'array' })
    return rows.map((row: unknown[]) => String(row[0]))
  }
}

const NAMES = "SELECT schema_name FROM information_schema.schemata WHERE schema_name LIKE 'golden%'"

/** Takes DuckDB hours to run. */
const ENDLESS =
  'SELECT count(*) FROM range(100000000) a, range(100000) b WHERE (a.range * b.range) % 7 = 3'

const IN_MID_CASE =
  "SELECT table_schema FROM information_schema.tables WHERE table_name = 't' AND table_schema LIKE 'golden%'"

/**
 * Starts a run and waits until it is in the middle of a case. Returns the process and its schema on
 * the endpoint.
 */
async function inMidCase(place: Place, { url, profile, endless, ask }: Endpoint) {
  const before = await ask(IN_MID_CASE)
  writeFileSync(join(place.folder, 'endless.sql'), `CREATE TABLE t (i INTEGER);\n${endless};\n`)
  const args = ['--reference', 'none', '--subject', url, '--profile', profile, '--timeout', '1h']
  const running = start(place, ['replay', 'endless.sql', ...args])
  for (;;) {
    const [schema] = (await ask(IN_MID_CASE)).filter((name) => !before.includes(name))
    if (schema !== undefined) return { running, schema }
    await expectRunning(running)
  }
}

async function expectRunning({ ended, printed }: Running): Promise<void> {
  const isOver = await Promise.race([ended.then(() => true), pause(20)])
  if (isOver) throw new Error(`it has ended:\n${printed()}`)
}

/** Enough for two runs and five commands on a busy machine. */
const TIMEOUT_MS = 600_000

const EARLIER = 'goldeneye_3fa9b2_c1'
const HOUR_MS = 3_600_000

async function expectOnlyTheDead(endpoint: Endpoint): Promise<void> {
  const { url, ask } = endpoint
  const place = newPlace()
  const elsewhere = scopeName({ madeMs: Date.now() - 3 * HOUR_MS, run: 'abcdef', count: 7 })
  for (const name of ['goldeneye_notes', EARLIER, elsewhere]) await ask(`CREATE SCHEMA ${name}`)
  await ask('CREATE TABLE mine AS SELECT 1 AS i')
  const dead = await inMidCase(place, endpoint)
  const alive = await inMidCase(place, endpoint)
  dead.running.kill('SIGKILL')
  await dead.running.ended
  const clean = async (...flags: string[]) => {
    const { code, stdout, stderr } = await goldeneye(place, ['clean', '--subject', url, ...flags])
    expect([code, stderr]).toEqual([0, ''])
    return stdout
  }

  const all = ['goldeneye_notes', EARLIER, elsewhere, dead.schema, alive.schema].sort()
  expect(await clean('--dry-run')).toContain(`would remove  schema ${dead.schema}, `)
  expect([...(await ask(NAMES))].sort()).toEqual(all)

  const said = await clean()
  expect(said).toContain(`removed  schema ${dead.schema}, `)
  expect(said).toMatch(new RegExp(`left +schema ${alive.schema}, .* old: its run is alive here`))
  expect(said).toContain(`schema ${elsewhere}, 3h0`)
  expect(said).toContain('schema goldeneye_notes: goldeneye makes no such name')
  expect(said).toContain('1 name removed, 4 left')
  expect(await ask(NAMES)).not.toContain(dead.schema)

  expect(await clean('--older-than', '2h')).toContain(`removed  schema ${elsewhere}, `)
  expect(await clean('--older-than', '0')).toContain(`removed  schema ${EARLIER}: `)
  expect([...(await ask(NAMES))].sort()).toEqual(['goldeneye_notes', alive.schema].sort())
  expect(await ask('SELECT i FROM mine')).toEqual(['1'])
  await expectRunning(alive.running)
}

test('on the lab, removes only the leftovers of a killed run', {
  timeout: TIMEOUT_MS,
}, async () => {
  const lab = await startLab({ nodes: 2 })
  onTestFinished(() => lab.close())
  const hosts = lab.endpoints.map(({ host, port }) => `${host}:${port}`)
  const url = `postgres://u@${hosts.join()}/lab`
  const ask = await connected(`postgres://u@${hosts[0]}/lab`)
  await expectOnlyTheDead({ url, profile: 'lab', endless: ENDLESS, ask })
})

test('prints the clean command once if the endpoint goes down during a run', {
  timeout: TIMEOUT_MS,
}, async () => {
  const lab = await startLab({ nodes: 1 })
  const [{ host, port } = { host: '', port: 0 }] = lab.endpoints
  const url = `postgres://u@${host}:${port}/lab`
  const ask = await connected(url)
  const { running } = await inMidCase(newPlace(), { url, profile: 'lab', endless: ENDLESS, ask })
  await lab.close()
  const { stdout, stderr } = await running.ended
  expect(`${stdout}${stderr}`.split(`goldeneye clean --subject ${url}`)).toHaveLength(2)
})

const found = findPostgres({ path: process.env.PATH })
if (found.kind === 'none') {
  process.stderr.write(`SKIPPED: clean on PostgreSQL; ${found.reason}\n`)
  test.skip(`clean on PostgreSQL: ${found.reason}`)
} else {
  describe('PostgreSQL', () => {
    let cluster: PostgresCluster
    beforeAll(async () => {
      cluster = await startPostgresCluster({ programs: found, standbys: 0, replication: 'async' })
    })
    afterAll(() => cluster.stop())

    test('removes only the leftovers of a killed run', { timeout: TIMEOUT_MS }, async () => {
      const [{ user, host, port, database, password }] = cluster.endpoints
      const url = `postgres://${user}:${password ?? ''}@${host}:${port}/${database}`
      const endless = 'SELECT 1 FROM pg_sleep(3600)'
      await expectOnlyTheDead({ url, profile: 'postgres', endless, ask: await connected(url) })
    })
  })
}

test('reports an endpoint without leftovers, and removes leftover database folders', async () => {
  const { port } = await startServer()
  const place = newPlace()
  const args = ['clean', '--subject', `postgres://u@127.0.0.1:${port}/db`]
  const nothing = await goldeneye(place, args)
  expect(nothing).toMatchObject({ code: 0, stderr: '' })
  expect(nothing.stdout).toMatch(/^nothing on 127\.0\.0\.1:\d+ has a name that begins with golden/)
  const files = join(place.folder, 'files')
  for (const name of ['goldeneye_notes', EARLIER]) mkdirSync(join(files, name), { recursive: true })
  const folders = await goldeneye(place, [...args, '--subject-files', files, '--older-than', '0'])
  expect(folders).toMatchObject({ code: 0, stderr: '' })
  expect(readdirSync(files)).toEqual(['goldeneye_notes'])
})

test('rejects a missing or temporary subject, and an invalid --older-than', async () => {
  const next = 'goldeneye clean --subject postgres://'
  const place = newPlace()
  expectUsageError(place, await goldeneye(place, ['clean']), { says: 'nobody said which', next })
  const lab = await goldeneye(place, ['clean', '--subject', 'lab'])
  expectUsageError(place, lab, { says: 'lab is started for each run and goes with it', next })
  const time = ['clean', '--subject', 'postgres://u@127.0.0.1:1/db', '--older-than', 'long']
  expectUsageError(place, await goldeneye(place, time), {
    says: '--older-than "long" is no duration',
    next: 'write it like',
  })
})

test('scope names encode their creation time and run, and other names are not mistaken for them', () => {
  const name = scopeName({ madeMs: 1_800_000_059_999, run: '00ff00', count: 12 })
  const scope = { scope: name, madeMs: 1_800_000_000_000, run: '00ff00' }
  expect(parseOwnName(name)).toEqual(scope)
  expect(parseOwnName(`${name}_lake`)).toEqual(scope)
  expect(parseOwnName('goldeneye_probe_4711_x')?.scope).toBe('goldeneye_probe_4711')
  for (const users of ['goldeneye_notes', 'goldeneye', 'public', `${name}x`, 'goldeneye_c1'])
    expect(parseOwnName(users)).toBeUndefined()
})
