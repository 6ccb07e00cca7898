import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import pg from 'pg'
import { afterAll, expect, test } from 'vitest'
import { WORKLOADS } from '../../src/runner/registry.js'
import { eventsOf, expectUsageError, goldeneye, newPlace } from '../e2e/cli.js'
import { startServer } from '../unit/targets/lab-server.js'
import { PGBOUNCER, startPgBouncer } from './pgbouncer.js'
import { startPostgres } from './server.js'

/** Runs one query on a new connection, as a short-lived application does. */
async function queryOnce(url: string, sql: string): Promise<unknown[]> {
  const client = new pg.Client(url)
  await client.connect()
  return (await client.query(sql).finally(() => client.end())).rows
}

const SESSION_STATE = `SELECT
  (SELECT string_agg(name || '=' || setting, ',' ORDER BY name) FROM pg_settings
   WHERE context = 'user' AND name <> 'application_name') AS settings,
  (SELECT count(*) FROM pg_prepared_statements) AS prepared,
  (SELECT count(*) FROM pg_class WHERE relnamespace = pg_my_temp_schema()) AS temporary`

/**
 * Runs a bystander that uses its own table, on one long-lived connection and on new ones, during
 * and after `work`. Throws at the first error.
 */
async function withBystander<T>(url: string, work: () => Promise<T>): Promise<T> {
  const client = new pg.Client(url)
  await client.connect()
  try {
    await client.query('CREATE TABLE customers (id INTEGER PRIMARY KEY)')
    const before = await queryOnce(url, SESSION_STATE)
    let roundsAfter = 3
    let isOver = false
    const working = work().finally(() => {
      isOver = true
    })
    for (let n = 1; !isOver || roundsAfter-- > 0; n += 1) {
      await client.query('INSERT INTO customers VALUES ($1)', [n])
      expect((await client.query('SELECT count(*)::INTEGER AS n FROM customers')).rows).toEqual([
        { n },
      ])
      expect(await queryOnce(url, SESSION_STATE)).toEqual(before)
      await pause(200)
    }
    await client.query('DROP TABLE customers')
    return await working
  } finally {
    await client.end()
  }
}

async function replay(url: string, script: string, ...flags: string[]) {
  const place = newPlace()
  writeFileSync(join(place.folder, 'a.sql'), script)
  const ended = await goldeneye(place, ['replay', 'a.sql', '--subject', url, ...flags])
  return { place, ended, log: JSON.stringify(eventsOf(place)) }
}

const STATEFUL = `CREATE TABLE t (a INTEGER); INSERT INTO t VALUES (1); SELECT a FROM t;
SET TimeZone = 'Asia/Tokyo'; CREATE SCHEMA s; SET search_path = s; CREATE TEMP TABLE customers (a INTEGER); PREPARE p AS SELECT 1;`

const settings = () => ({ max_connections: 100, timezone: 'Europe/Berlin' })
const postgres = PGBOUNCER
  ? await startPostgres({ settings })
  : { reason: 'pgbouncer is not installed' }

if ('reason' in postgres) {
  process.stderr.write(`SKIPPED: the tests of other clients; ${postgres.reason}\n`)
  test.skip(`other clients: ${postgres.reason}`)
} else {
  afterAll(() => postgres.stop())
  const urlOf = (port: number) => `postgres://${postgres.settings.user}@127.0.0.1:${port}/postgres`
  const pooled = async (mode: string) =>
    urlOf(await startPgBouncer(postgres.settings, `pool_mode = ${mode}`))

  for (const mode of ['direct', 'session', 'transaction']) {
    // Only in transaction mode do the two clients share server connections at the same time.
    const tags = mode === 'transaction' ? [] : ['slow']
    test(`a default run does not disturb another client: ${mode}`, { tags }, async () => {
      const url = mode === 'direct' ? urlOf(postgres.settings.port) : await pooled(mode)
      const place = newPlace()
      const args = ['run', '--subject', url, '--seed', '1', '--cases', String(WORKLOADS.length)]
      const { code, stdout, stderr } = await withBystander(url, () => goldeneye(place, args))
      expect(code, stdout + stderr).toBe(0)
      const events = eventsOf(place)
      expect(/pooler in (\w+) mode/.exec(JSON.stringify(events))?.[1] ?? 'direct').toBe(mode)
      const finished = events
        .filter(({ type }) => type === 'case-finished')
        .map(({ workload }) => workload)
      expect(finished).toEqual(
        expect.arrayContaining(['typed-mutations', 'protocol-states', 'drivers']),
      )
    })
  }

  test.each(['transaction', 'session\nserver_reset_query ='])(
    'a replay leaves no session state in the pool: %j',
    async (mode) => {
      const url = await pooled(mode)
      const { log } = await withBystander(url, () =>
        replay(url, `${STATEFUL} CHECKPOINT;`, '--profile', 'postgres'),
      )
      expect(log.includes('it uses session state')).toBe(mode === 'transaction')
      expect(log).toContain('CHECKPOINT affects the whole PostgreSQL cluster')
      expect(log).not.toContain('"verdict":"mismatch"')
    },
  )

  test('PgBouncer is detected in front of a DuckDB server', async () => {
    const { port } = await startServer()
    const url = urlOf(await startPgBouncer({ port, user: 'u' }, 'pool_mode = transaction'))
    await queryOnce(url, 'CREATE TABLE customers AS SELECT 1 AS id')
    expect((await replay(url, STATEFUL)).log).toContain('pooler in transaction mode')
    expect(await queryOnce(url, 'SELECT *, current_schema() AS s FROM customers')).toEqual([
      { id: 1, s: 'main' },
    ])
  })

  test.each([
    ['statement', [], 'rejects transactions'],
    ['transaction', ['--unprotected', 'postgres'], 'would pass session state'],
  ])('%s mode with %j is a usage error', async (mode, flags, says) => {
    const { place, ended } = await replay(await pooled(mode), STATEFUL, ...flags)
    expectUsageError(place, ended, { says, next: 'directly' })
  })
}
