import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import pg from 'pg'
import { afterAll, beforeAll, expect, test } from 'vitest'
import {
  type Ended,
  eventsOf,
  expectUsageError,
  goldeneye,
  newPlace,
  type Place,
  start,
  untilCases,
} from '../e2e/cli.js'
import { type Postgres, startPostgres } from './server.js'

const PASSWORDS = { ACME: 'first-S3cret-91f4', GLOBEX: 'second-S3cret-77c2' }
const USER_DATA = 'confidential'

let postgres: Postgres

async function query(database: string, sql: string): Promise<unknown[]> {
  const { host, port, user } = postgres.settings
  const client = new pg.Client({ host, port, user, database })
  await client.connect()
  return (await client.query(sql).finally(() => client.end())).rows
}

beforeAll(async () => {
  const started = await startPostgres({
    rules: ['host all acme,globex 127.0.0.1/32 scram-sha-256'],
  })
  if ('reason' in started) throw new Error(started.reason)
  postgres = started
  for (const [name, password] of Object.entries(PASSWORDS)) {
    const tenant = name.toLowerCase()
    await query('postgres', `CREATE ROLE ${tenant} LOGIN PASSWORD '${password}'`)
    await query('postgres', `CREATE DATABASE ${tenant} OWNER ${tenant}`)
    await query(
      tenant,
      `SET ROLE ${tenant}; CREATE TABLE accounts AS SELECT '${USER_DATA}' AS marker; CREATE TABLE ${USER_DATA} ()`,
    )
  }
  await query('postgres', 'CREATE DATABASE common')
  await query('postgres', 'GRANT ALL ON DATABASE common TO acme, globex')
})
afterAll(() => postgres?.stop())

const urlOf = (user: string, database: string) =>
  `postgres://${user}@127.0.0.1:${postgres.settings.port}/${database}?sslmode=disable`

function configure(secondLogin: object = {}, database = 'acme'): Place {
  const place = newPlace()
  const server = {
    kind: 'pg',
    url: urlOf('acme', database),
    password: { env: 'ACME' },
    profile: 'postgres',
    secondLogin: { url: urlOf('globex', 'globex'), password: { env: 'GLOBEX' }, ...secondLogin },
  }
  const config = { subject: 'server', reference: 'none', timeout: '5m', targets: { server } }
  writeFileSync(join(place.folder, 'goldeneye.config.json'), JSON.stringify(config))
  return place
}

const run = (place: Place, env = PASSWORDS, ...flags: string[]) =>
  goldeneye(place, ['run', 'tenants', '--cases', '1', '--seed', '1', ...flags], env)

async function listLeftovers(...databases: string[]): Promise<unknown[]> {
  const sql = "SELECT nspname FROM pg_namespace WHERE nspname LIKE 'goldeneye%'"
  return (await Promise.all(databases.map((database) => query(database, sql)))).flat()
}

function expectNothingDisclosed(place: Place, { stdout, stderr }: Ended): void {
  const files = readdirSync(join(place.folder, 'reports'), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => readFileSync(join(parentPath, name), 'utf8'))
  expect(files.length).toBeGreaterThan(3)
  for (const secret of [...Object.values(PASSWORDS), USER_DATA])
    expect([stdout, stderr, ...files].filter((text) => text.includes(secret))).toEqual([])
}

test('two roles with their own databases pass, and the report names what PostgreSQL lacks', async () => {
  const place = configure()
  const ended = await run(place)
  expect(ended.stdout).toContain('checked whether tenants are isolated: 1 of 1 case')
  expect(ended.stdout + ended.stderr).toContain('the workload tenants skips attached databases: ')
  expect(ended.stdout + ended.stderr).toContain('the oracle state is skipped: ')
  expect(JSON.stringify(eventsOf(place))).toContain('the workload tenants skips attached databases')
  expect(ended.code).toBe(0)
  expect(eventsOf(place).find(({ type }) => type === 'case-finished')).toMatchObject({
    newFeatures: ['catalog', 'prepare', 'rows', 'setting', 'statement', 'temp'],
    ignored: [],
  })
  expectNothingDisclosed(place, ended)
  expect(await listLeftovers('acme', 'globex')).toEqual([])
})

test('a feature that the server rejects is reported as not tested', async () => {
  await query('postgres', 'REVOKE TEMPORARY ON DATABASE globex FROM PUBLIC, globex')
  const { code, stdout } = await run(configure()).finally(() =>
    query('postgres', 'GRANT TEMPORARY ON DATABASE globex TO globex'),
  )
  expect(stdout.replaceAll(/\s+/g, ' ')).toMatch(
    /not tested: .*tenant isolation of temporary tables.*a statement of tenant 2 was rejected: permission denied/,
  )
  expect(code).toBe(0)
})

test('a second login that cannot write rows does not pass', async () => {
  const { code, stdout } = await run(configure({ url: urlOf('globex', 'postgres') }))
  expect(stdout.replaceAll(/\s+/g, ' ')).toContain('could not verify that tenants are isolated')
  expect(code).toBe(3)
})

test('two roles in one database are reported as sharing it, even with a password in the URL', async () => {
  const url = urlOf(`globex:${PASSWORDS.GLOBEX}`, 'common')
  const place = configure({ url, password: undefined }, 'common')
  const ended = await run(place, PASSWORDS, '--reduce-budget', '0')
  expect(ended.stdout).toContain(
    "Both logins share one database, so one tenant sees another tenant's table names",
  )
  expect(ended.code).toBe(1)
  expectNothingDisclosed(place, ended)
  expect(await listLeftovers('common')).toEqual([])
})

test('identical logins are a usage error', async () => {
  const place = configure({ url: urlOf('acme', 'acme'), password: { env: 'ACME' } })
  expectUsageError(place, await run(place), {
    says: 'the two logins of server are identical',
    next: 'another tenant',
  })
})

test('a wrong password is blamed on the second login, and is not shown', async () => {
  const { code, stdout, stderr } = await run(configure(), { ...PASSWORDS, GLOBEX: 'wr0ng-S3cret' })
  expect(stderr).toContain('the second login of server: ')
  expect(stdout + stderr).not.toContain('S3cret')
  expect(code).toBe(2)
  expect(await listLeftovers('acme')).toEqual([])
})

test('no process shows a password, and Ctrl-C cleans up under both logins', async () => {
  const place = configure()
  const running = start(place, ['run', 'tenants', '--duration', '1h'], PASSWORDS)
  await untilCases(place, running, 1)
  const commandLines = listProcessTree(running.pid).map((pid) => readProcFile(`${pid}/cmdline`))
  expect(commandLines[0]).toContain('goldeneye')
  expect(commandLines.join()).not.toContain('S3cret')
  running.kill('SIGINT')
  const ended = await running.ended
  expect(ended.code).toBe(130)
  expectNothingDisclosed(place, ended)
  expect(await listLeftovers('acme', 'globex')).toEqual([])
})

test('clean removes leftovers under both logins', async () => {
  for (const tenant of ['acme', 'globex'])
    await query(tenant, `SET ROLE ${tenant}; CREATE SCHEMA goldeneye_hhhhh_abcdef_c1`)
  const { code, stdout } = await goldeneye(configure(), ['clean', '--older-than', '0'], PASSWORDS)
  expect(stdout).toMatch(/^removed {2}schema goldeneye_hhhhh/m)
  expect(stdout).toMatch(/^second login: removed {2}schema goldeneye_hhhhh/m)
  expect(code).toBe(0)
  expect(await listLeftovers('acme', 'globex')).toEqual([])
  expect(await query('globex', 'SELECT marker FROM accounts')).toEqual([{ marker: USER_DATA }])
})

function listProcessTree(pid: number): readonly number[] {
  const children = readProcFile(`${pid}/task/${pid}/children`).match(/\d+/g) ?? []
  return [pid, ...children.flatMap((child) => listProcessTree(Number(child)))]
}

/** Empty if the process has just exited. */
function readProcFile(path: string): string {
  try {
    return readFileSync(`/proc/${path}`, 'utf8')
  } catch {
    return ''
  }
}
