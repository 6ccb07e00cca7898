import { readdirSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { type AddressInfo, connect, createServer } from 'node:net'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { parseCase } from '../../src/cases/case-file.js'
import { statementsOf } from '../../src/core/plan.js'
import { startServer } from '../unit/targets/lab-server.js'
import { expectUsageError, goldeneye, newPlace } from './cli.js'

/** Nothing listens here, so any attempt to connect would exit with code 2. */
const NOWHERE = 'postgres://u:wr0ng-horse@127.0.0.1:1/db'

/** Replaces scope names, which differ from run to run. */
function withoutScope(text: string): string {
  return text.replaceAll(/goldeneye_[0-9a-z]{5}_[0-9a-f]{6}_c\d+/g, 'SCOPE')
}

/** Splits the output into cases, each with the lines that follow it. */
function casesIn(stdout: string): readonly string[] {
  return stdout.split(/^(?=-- goldeneye case 1$)/m)
}

/** Starts a proxy that records everything that clients send. */
async function listener(port: number): Promise<{ port: number; heard: () => string }> {
  const heard: Buffer[] = []
  const server = createServer((client) => {
    const endpoint = connect(port, '127.0.0.1')
    client.on('data', (bytes: Buffer) => heard.push(bytes))
    client.pipe(endpoint).pipe(client)
    for (const socket of [client, endpoint]) socket.on('error', () => client.destroy())
  })
  await new Promise<void>((resolve) => void server.listen(0, '127.0.0.1', resolve))
  onTestFinished(() => void server.close())
  const { port: own } = server.address() as AddressInfo
  return { port: own, heard: () => Buffer.concat(heard).toString('utf8') }
}

const FAST_CHECK = createRequire(import.meta.url).resolve('fast-check')

/**
 * Two workloads whose statements depend on the seed and on the context. Unlike a built-in one, they
 * cannot end a case early by crashing DuckDB.
 */
const SEEDED = `import { createRequire } from 'node:module'
const { nat } = createRequire(import.meta.url)(${JSON.stringify(FAST_CHECK)})
const workload = (name, setup, table) => ({
  name,
  isVerbatim: true,
  plan: ({ supports, maxSteps }) => nat().map((drawn) => {
    const known = ['attach-memory', 'binary-results', 'transactions', 'ducklake-client'].filter(supports)
    const texts = [
      setup,
      \`CREATE TABLE \${table} AS SELECT '\${known}' AS v, \${maxSteps} AS steps\`,
      ...Array.from({ length: 20 }, (_, at) => \`SELECT v, \${drawn + at} AS n FROM \${table}\`),
    ]
    const forms = [{}, { spelling: ['lower-keywords', 'quote:t', 'leading-comment'] }, { delivery: 'extended' }]
    const steps = texts.map((sql, at) => ({ kind: 'statement', session: 'a', statement: { sql, ...forms[at % 3] } }))
    return { sessions: [{ name: 'a', node: 'leader' }], steps }
  }),
})
export default {
  workloads: [
    workload('schemas', 'CREATE SCHEMA \${schema:other}', '\${schema:other}.t'),
    workload('databases', "ATTACH ':memory:' AS \${db:store}", '\${db:store}.main.t'),
  ],
}
`

test('prints the statements that a run with the same seed sends', async () => {
  const place = newPlace()
  const { port } = await startServer()
  const between = await listener(port)
  writeFileSync(join(place.folder, 'goldeneye.config.mjs'), SEEDED)
  const search = ['schemas', 'databases', '--seed', '7', '--cases', '2']
  const run = ['run', ...search, '--profile', 'duckgres', '--reference', 'none']
  const dry = await goldeneye(place, [...run, '--subject', NOWHERE, '--dry-run'])
  expect([dry.code, dry.stderr]).toEqual([0, ''])
  const wet = ['--subject', `postgres://u@127.0.0.1:${between.port}/db`, '--reduce-budget', '0']
  await goldeneye(place, [...run, ...wet, '--no-known'])
  const heard = withoutScope(between.heard())
  const shown = casesIn(dry.stdout).flatMap((text) => statementsOf(parseCase(text, 'dry').plan))
  expect(shown).toHaveLength(44)
  expect(dry.stdout).toContain('-- 2 cases, 44 statements: 40 SELECT, 2 CREATE TABLE, ')
  const missing = shown.map(({ sql }) => withoutScope(sql)).filter((sql) => !heard.includes(sql))
  expect(missing).toEqual([])
})

test('prints one case per workload without connecting, writing files or showing the password', async () => {
  const place = newPlace()
  const args = ['run', 'queries', 'types', '--subject', NOWHERE, '--dry-run', '--seed', '1']
  const { code, stdout, stderr } = await goldeneye(place, args)
  expect([code, stderr]).toEqual([0, ''])
  expect(casesIn(stdout)).toHaveLength(2)
  expect(stdout).toContain('-- these are the plans for --profile duckdb')
  expect(stdout).toMatch(/^-- 2 cases, [\d,]+ statements: [\d,]+ [A-Z]/m)
  expect(stdout).toContain('names begin with goldeneye_')
  expect(stdout).toMatch(
    /npx --no-install goldeneye run queries types --seed 1 --cases 2 --subject postgres:/,
  )
  expect(stdout).not.toContain('wr0ng')
  expect(readdirSync(place.folder)).toEqual(['tmp'])
  expect(readdirSync(place.temporary)).toEqual([])
})

test('counts concurrent clients, and reports the same usage errors as a real run', async () => {
  const place = newPlace()
  const writers = [
    'run',
    'ducklake-writers',
    '--dry-run',
    '--writers',
    '4',
    '--subject',
    'postgres',
  ]
  const { stdout } = await goldeneye(place, writers)
  expect(stdout).toContain('-- @client w4 ')
  expect(stdout).toMatch(
    /^-- \d+ clients not shown: their statements depend on the server's responses$/m,
  )
  writeFileSync(join(place.folder, 'empty.json'), '{}')
  const ended = await goldeneye(place, ['run', 'typos', '--dry-run', '--config', 'empty.json'])
  expectUsageError(place, ended, {
    says: 'there is no workload "typos"',
    next: 'did you mean types?',
  })
})

test('rejects a URL that a real run would reject', async () => {
  const place = newPlace()
  const ended = await goldeneye(place, [
    'run',
    '--dry-run',
    '--subject',
    `${NOWHERE}?sslmod=require`,
  ])
  expectUsageError(place, ended, { says: '"sslmod"', next: 'Did you mean sslmode?' })
})

test('prints the smoke checks only if a real run would send them', async () => {
  const shown = async (...more: readonly string[]) =>
    (await goldeneye(newPlace(), ['run', ...more, '--dry-run', '--cases', '1'])).stdout
  const listSmokeChecks = (stdout: string) =>
    casesIn(stdout)
      .filter((text) => text.includes('-- from: questions'))
      .join('')
  const [all, reads] = [await shown(), await shown('--reference', 'none')]
  expect(all).toMatch(/^-- 1 case, \d+ smoke checks, \d[\d,]* statements: /m)
  expect(listSmokeChecks(all)).toMatch(/^CREATE TABLE "?goldeneye_/m)
  expect(reads).toMatch(/smoke checks, [\d,]+ statements: [\d,]+ SELECT/)
  expect(listSmokeChecks(reads)).toContain('SELECT')
  expect(listSmokeChecks(reads)).not.toContain('CREATE TABLE')
  expect(await shown('types')).not.toMatch(/questions|smoke check/)
})
