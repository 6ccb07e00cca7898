import { readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { passwordsOf } from '../unit/lab/pgwire/scram.js'
import { startServer } from '../unit/targets/lab-server.js'
import { eventsOf, newPlace, start } from './cli.js'
import { writeFixedWorkloads } from './fixed-workloads.js'
import { descendants } from './processes.js'
import { startRewritingServer } from './rewriting-server.js'

const PASSWORD = 'correct-h0rse/staple'
const IN_A_URL = encodeURIComponent(PASSWORD)

const READS = 'SELECT 12345 AS n;\n-- @delivery simple client=node-postgres\nSELECT 12345 AS n;'

interface Way {
  readonly name: string
  readonly args: (address: string) => readonly string[]
  readonly env?: Readonly<Record<string, string>>
  readonly config?: (address: string) => object
}

const url = (address: string) => ['--subject', `postgres://u@${address}/db`]

const WAYS: readonly Way[] = [
  {
    name: 'in the URL',
    args: (address) => ['--subject', `postgres://u:${IN_A_URL}@${address}/db`],
  },
  {
    name: 'as a parameter of the URL',
    args: (address) => ['--subject', `postgres://u@${address}/db?password=${IN_A_URL}`],
  },
  { name: 'in PGPASSWORD', args: url, env: { PGPASSWORD: PASSWORD } },
  {
    name: 'in a variable that the config file names',
    args: () => ['--subject', 'prod'],
    env: { GE_TEST_PASSWORD: PASSWORD },
    config: (address) => ({
      targets: {
        prod: {
          kind: 'pg',
          url: `postgres://u@${address}/db`,
          password: { env: 'GE_TEST_PASSWORD' },
        },
      },
    }),
  },
]

test.each(WAYS)('a password $name never leaks', async ({ args, env, config }) => {
  const { port } = await startServer(passwordsOf({ u: PASSWORD }))
  const titles: string[] = []
  // The processes wait for this statement, so they are all running.
  const relay = await startRewritingServer(port, (sql) => {
    if (sql.includes('12345')) titles.push(...readTitles(running.pid))
    return sql
  })
  const address = new URL(relay).host
  const place = newPlace()
  writeFixedWorkloads(place, { reads: READS }, config?.(address))
  const run = ['run', '--cases', '1', ...args(address)]
  const running = start(place, run, { ...env, PGSSLMODE: 'disable' })
  const { code, stdout, stderr } = await running.ended
  expect(code, stdout + stderr).toBe(0)
  expect(eventsOf(place).some(({ type }) => type === 'case-finished')).toBe(true)
  expect(titles.join('\n')).toContain('goldeneye')
  for (const text of [stdout, stderr, ...titles, ...textsBelow(place.folder)]) {
    expect(text).not.toContain(PASSWORD)
    expect(text).not.toContain(IN_A_URL)
  }
})

test('a password that is an ordinary word is masked only in the URL', async () => {
  const { port } = await startServer(passwordsOf({ u: 'lookups' }))
  const place = newPlace()
  writeFixedWorkloads(place, { lookups: 'SELECT 1 AS n;' })
  const url = `postgres://u:lookups@127.0.0.1:${port}/db`
  const args = ['run', 'lookups', '--cases', '1', '--subject', url]
  const { stdout, stderr } = await start(place, args).ended
  expect(readFileSync(join(place.folder, 'reports/latest/index.html'), 'utf8')).toContain('lookups')
  for (const text of [stdout, stderr, ...textsBelow(place.folder)])
    expect(text).not.toContain('u:lookups')
  expect(eventsOf(place).find(({ type }) => type === 'run-started')).toMatchObject({
    workloads: ['lookups'],
  })
})

test('a misplaced URL argument is printed without its password', async () => {
  for (const args of [['run'], []]) {
    const place = newPlace()
    const { stderr, code } = await start(place, [...args, `postgres://u:${IN_A_URL}@h/db`]).ended
    expect(stderr).toMatch(/^goldeneye: /)
    expect(stderr).not.toContain(IN_A_URL)
    expect(code).toBe(2)
  }
})

/** Reads the command lines of a command and its children, and the children's environments. */
function readTitles(command: number): readonly string[] {
  const children = descendants(command).flatMap(({ pid }) => [
    readProcess(pid, 'cmdline'),
    readProcess(pid, 'environ'),
  ])
  return [readProcess(command, 'cmdline'), ...children]
}

function readProcess(pid: number, what: string): string {
  try {
    return readFileSync(`/proc/${pid}/${what}`, 'utf8')
  } catch {
    return '' // The process has already exited.
  }
}

function textsBelow(folder: string): readonly string[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map((name) => join(folder, name))
    .filter((path) => statSync(path).isFile())
    .map((path) => readFileSync(path, 'latin1'))
}
