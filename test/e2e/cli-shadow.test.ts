import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { type AddressInfo, createServer } from 'node:net'
import { join } from 'node:path'
import pg from 'pg'
import { expect, onTestFinished, test } from 'vitest'
import { startPostgres } from '../postgres/server.js'
import { startServer } from '../unit/targets/lab-server.js'
import {
  eventsOf,
  expectUsageError,
  goldeneye,
  HEAP_CAP,
  newPlace,
  type Place,
  start,
  until,
} from './cli.js'

/** Starts `shadow` in front of a server and waits until it accepts connections. */
async function startShadow(place: Place, server: number, candidate: string, more: string[] = []) {
  const to = `postgres://app@127.0.0.1:${server}/shop`
  const args = ['shadow', '--listen', '127.0.0.1:0', '--to', to, '--subject', candidate]
  const running = start(place, [...args, ...more], HEAP_CAP)
  const port = await until(
    running,
    () => /connect to 127\.0\.0\.1:(\d+)/.exec(running.printed())?.[1],
  )
  return { running, port: Number(port) }
}

async function connected(port: number, database = 'shop'): Promise<pg.Client> {
  const client = new pg.Client({ host: '127.0.0.1', port, user: 'app', database })
  client.on('error', () => undefined) // The shadow ends its connections.
  await client.connect()
  onTestFinished(() => client.end().catch(() => undefined))
  return client
}

/** Acts as the application, using prices with a trailing zero. */
async function runApplication(port: number): Promise<void> {
  const [a, b] = [await connected(port), await connected(port)]
  await a.query('CREATE TABLE item (id INTEGER PRIMARY KEY, price DECIMAL(10,2))')
  const insert = { name: 'insert', text: 'INSERT INTO item VALUES ($1, $2)' }
  for (let id = 0; id < 20; id += 1) await b.query({ ...insert, values: [id, id * 1.5] })
  await a.query('BEGIN')
  await a.query('UPDATE item SET price = price + 1 WHERE id = $1', [3])
  await a.query('COMMIT')
  await expect(b.query('SELECT nosuch FROM item')).rejects.toThrow(/nosuch/)
  const { rows } = await b.query('SELECT price FROM item WHERE id = $1', [3])
  expect(rows).toEqual([{ price: '5.50' }])
}

test('a correct candidate ends with the same tables and no finding', async () => {
  const place = newPlace()
  const [today, candidate] = [await startServer(), await startServer()]
  const url = `postgres://app@127.0.0.1:${candidate.port}/copy`
  const { running, port } = await startShadow(place, today.port, url)
  await runApplication(port)
  running.kill('SIGINT')
  const { code, stdout } = await running.ended
  expect(stdout).toContain('0 findings after 1 case, 26 statements')
  expect(code).toBe(0)
  const { rows } = await (await connected(candidate.port)).query(
    'SELECT sum(price) AS sum FROM item',
  )
  expect(rows).toEqual([{ sum: '286.00' }])
})

test('reports a wrong candidate once, without application data', async () => {
  const place = newPlace()
  const { port: today } = await startServer()
  const mutant = 'lab:nodes=1,mutant=decimal-zeros-lost'
  const { running, port } = await startShadow(place, today, mutant)
  await runApplication(port)
  const client = await connected(port)
  for (let id = 4; id < 10; id += 1)
    await client.query('SELECT price FROM item WHERE id = $1', [id])
  running.kill('SIGINT')
  const { code, stdout } = await running.ended
  expect(stdout).toContain('1 finding after 1 case')
  expect(stdout).toContain('occurs in 7 application statements')
  expect(stdout).toContain('1 of 1 finding reproduced')
  expect(eventsOf(place).filter(({ type }) => type === 'finding-confirmed')).toMatchObject([
    { times: 2, of: 2 },
  ])
  // The price must not appear, but a duration of 5.5 s may.
  expect(stdout).not.toMatch(/5\.5(?! s\b)/)
  expect(code).toBe(1)
})

test('never takes the candidate from the environment or the config file', async () => {
  const place = newPlace()
  const { port } = await startServer()
  const to = `postgres://app@127.0.0.1:${port}/shop`
  const shadow = ['shadow', '--to', to, '--listen', '127.0.0.1:0', '--duration', '1s']
  const missing = { says: "required option '--subject <target>'", next: '--help' }
  expectUsageError(place, await goldeneye(place, shadow, { GOLDENEYE_SUBJECT: 'lab' }), missing)
  writeFileSync(join(place.folder, 'goldeneye.config.json'), '{ "subject": "lab" }')
  expectUsageError(place, await goldeneye(place, shadow), missing)
  const empty = await goldeneye(place, [...shadow, '--subject', ''], { GOLDENEYE_SUBJECT: 'lab' })
  expectUsageError(place, empty, { says: '--subject is empty', next: 'URL' })
})

test('rejects the production database as the candidate, a busy port and an invalid --sample', async () => {
  const place = newPlace()
  const { port } = await startServer()
  const to = `postgres://app@127.0.0.1:${port}/shop`
  const shadow = (...more: readonly string[]) =>
    goldeneye(place, ['shadow', '--to', to, '--listen', '127.0.0.1:0', ...more])
  const same = await shadow('--subject', to)
  expect(same.stderr).toContain('--subject and --to are the same database')
  expect(same.code).toBe(2)
  const alias = await shadow('--subject', `postgres://app@localhost:${port}/alias`)
  expect(alias.stderr).toContain('--subject and --to are the same database')
  // The busy port is reported because shadow listens first, so that applications can connect during
  // the table comparison.
  const taken = await shadow('--subject', to, '--listen', `${port}`)
  expect(taken.stderr).toContain('is already in use')
  expectUsageError(newPlace(), await shadow('--subject', 'lab', '--sample', '0%'), {
    says: '--sample 0% is not a valid percentage',
    next: '--sample 10%',
  })
})

test('finds different rows, even after a client has disconnected', async () => {
  const [today, candidate] = [await startServer(), await startServer()]
  const url = `postgres://app@127.0.0.1:${candidate.port}/copy`
  for (const { port } of [today, candidate])
    await (await connected(port)).query('CREATE TABLE item AS SELECT 1 AS id')
  const { running, port } = await startShadow(newPlace(), today.port, url)
  await (await connected(candidate.port)).query('UPDATE item SET id = 2')
  await (await connected(port)).end()
  await (await connected(port)).query('SELECT id FROM item')
  running.kill('SIGINT')
  const { stdout } = await running.ended
  expect(stdout).toContain('1 finding after 1 case')
  expect(stdout).toContain('compare the column types, triggers and rows of the two servers')
})

test('does not wait at shutdown for a candidate that is down', async () => {
  const [today, candidate] = [await startServer(), await startServer()]
  const url = `postgres://app@127.0.0.1:${candidate.port}/copy`
  const { running, port } = await startShadow(newPlace(), today.port, url)
  await candidate.stop()
  await runApplication(port)
  running.kill('SIGINT')
  const { stdout } = await running.ended
  expect(stdout).toContain('0 findings')
  expect(stdout).toContain('26 statements, the comparison ended before the candidate reached it')
})

const LIMIT_BYTES = 64 * 1024 * 1024
const LARGE = {
  request: (size: number) => `SELECT repeat('a', 70000) AS v, length('${'a'.repeat(size)}') AS n`,
  response: (size: number) => `SELECT repeat('a', ${size}) AS v`,
}
const CUTS_VALUES = 'lab:nodes=1,mutant=cell-cut-at-64-kib'

test.each([
  ['request', -1024, 'lab:nodes=1', 0, '0 findings after 1 case, 1 statement (100%'],
  ['request', -1024, CUTS_VALUES, 1, '1 finding after 1 case'],
  ['request', 1024, CUTS_VALUES, 3, 'the request is larger than 64 MiB'],
  ['response', -1024, 'lab:nodes=1', 0, '0 findings after 1 case, 1 statement (100%'],
  ['response', -1024, CUTS_VALUES, 1, '1 finding after 1 case'],
  ['response', 1024, CUTS_VALUES, 3, 'its result is larger than 64 MiB'],
] as const)(
  'a %s of 64 MiB and %i bytes on %s exits %i',
  async (what, more, subject, exit, says) => {
    const { port: today } = await startServer()
    const flags = ['--reduce-budget', '0s', '--timeout', '10m']
    const { running, port } = await startShadow(newPlace(), today, subject, flags)
    const client = await connected(port)
    expect((await client.query(LARGE[what](LIMIT_BYTES + more))).rowCount).toBe(1)
    running.kill('SIGINT')
    const { code, stdout, stderr } = await running.ended
    expect(stdout, stderr).toContain(says)
    expect(code, stdout).toBe(exit)
  },
)

const MADE_BY_SERVER = `CREATE SEQUENCE numbers;
CREATE TABLE doc (id UUID PRIMARY KEY DEFAULT gen_random_uuid(), n INT DEFAULT nextval('numbers'), born TIMESTAMPTZ DEFAULT now());
CREATE TABLE page (doc UUID REFERENCES doc, seen TIMESTAMPTZ);
CREATE VIEW latest AS SELECT max(seen) AS moment FROM page`

/** Starts PostgreSQL with the databases `shop` and `copy`, which have the same tables. */
async function twoDatabases(tables: string, skip: (reason: string) => never) {
  const postgres = await startPostgres({ rules: ['host all app 127.0.0.1/32 trust'] })
  if ('reason' in postgres) return skip(postgres.reason)
  onTestFinished(() => postgres.stop())
  const { host, port, user, database } = postgres.settings
  const owner = new pg.Client({ host, port, user, database })
  await owner.connect()
  await owner.query('CREATE ROLE app LOGIN SUPERUSER')
  for (const name of ['shop', 'copy']) {
    await owner.query(`CREATE DATABASE ${name}`)
    await (await connected(port, name)).query(tables)
  }
  await owner.end()
  const url = `postgres://app@127.0.0.1:${port}/copy`
  const shadow = () => startShadow(newPlace(), port, url, ['--reference', 'none'])
  return { copy: await connected(port, 'copy'), shadow }
}

test('server-generated values are copied to the candidate or excluded from comparison', async ({
  skip,
}) => {
  const { copy, shadow } = await twoDatabases(MADE_BY_SERVER, skip)
  await copy.query("SELECT setval('numbers', 70)")
  const { running, port } = await shadow()
  const client = await connected(port)
  const made = 'SELECT id, n, born::TEXT FROM doc'
  const { rows } = await client.query('INSERT INTO doc DEFAULT VALUES RETURNING *')
  await client.query('INSERT INTO page VALUES ($1, now())', [rows[0].id])
  for (const read of ['* FROM page', '* FROM latest', 'seen::TEXT AS t FROM page'])
    await client.query(`SELECT ${read}`)
  const today = await client.query(made)
  running.kill('SIGINT')
  const { stdout } = await running.ended
  expect(stdout).toContain('0 findings')
  expect(stdout).toMatch(/random values or ids: page\.seen$/m)
  expect((await copy.query(made)).rows).toEqual(today.rows)
})

test('retries a transaction if the disk of the candidate is full', async ({ skip }) => {
  const { copy, shadow } = await twoDatabases(
    'CREATE TABLE a (n INT); CREATE TABLE b (n INT)',
    skip,
  )
  await copy.query(`CREATE SEQUENCE tries;
CREATE FUNCTION fill() RETURNS trigger LANGUAGE plpgsql AS
$$BEGIN IF nextval('tries') < 3 THEN RAISE disk_full; END IF; RETURN NEW; END$$;
CREATE TRIGGER fill BEFORE INSERT ON b FOR EACH ROW EXECUTE FUNCTION fill()`)
  const { running, port } = await shadow()
  const client = await connected(port)
  for (const sql of ['BEGIN', 'INSERT INTO a VALUES (1)', 'INSERT INTO b VALUES (2)', 'COMMIT'])
    await client.query(sql)
  const both = async () => (await copy.query('SELECT a.n + b.n AS n FROM a, b')).rows
  await expect.poll(both, { timeout: 600_000 }).toEqual([{ n: 3 }])
  running.kill('SIGINT')
  expect((await running.ended).stdout).toMatch(/its disk is full.*\n *verdict {2}0 findings/s)
})

test('Ctrl-C before the comparison starts exits 130, not as an internal error', async () => {
  const silent = createServer((socket) => socket.on('error', () => {})).listen(0, '127.0.0.1')
  await once(silent, 'listening')
  onTestFinished(() => void silent.close())
  const isAsked = once(silent, 'connection')
  const to = `postgres://app@127.0.0.1:${(await startServer()).port}/shop`
  const copy = `postgres://app@127.0.0.1:${(silent.address() as AddressInfo).port}/copy`
  const running = start(newPlace(), [
    'shadow',
    '--listen',
    '127.0.0.1:0',
    '--to',
    to,
    '--subject',
    copy,
  ])
  await isAsked
  running.kill('SIGINT')
  expect((await running.ended).code).toBe(130)
})
