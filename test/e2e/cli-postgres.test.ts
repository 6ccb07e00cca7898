import { chmodSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { expect, onTestFinished, test } from 'vitest'
import { findPostgres } from '../../src/targets/postgres-server/binaries.js'
import { startPostgres } from '../postgres/server.js'
import {
  eventsOf,
  expectUsageError,
  goldeneye,
  newPlace,
  type Place,
  start,
  untilCases,
} from './cli.js'
import { writeFixedWorkloads } from './fixed-workloads.js'

const found = findPostgres({ path: process.env.PATH })

/** Under root, PostgreSQL runs as a different user, who needs access to the folder. */
function reachablePlace(): Place {
  const place = newPlace()
  chmodSync(place.folder, 0o711)
  chmodSync(place.temporary, 0o1777)
  return place
}

function servers(place: Place): readonly string[] {
  return readdirSync(place.temporary).filter((name) => name.startsWith('goldeneye-postgres-'))
}

const cluster = found.kind === 'found' ? test : test.skip
if (found.kind === 'none') process.stderr.write(`SKIPPED: --subject postgres; ${found.reason}\n`)

cluster('a PostgreSQL cluster is started for a run, and is gone however the run ends', async () => {
  const place = reachablePlace()
  writeFixedWorkloads(place, { query: 'SELECT 1 AS i;' })
  const running = start(place, ['run', '--subject', 'postgres', '--duration', '10m'])
  await untilCases(place, running, 2)
  expect(servers(place)).toHaveLength(1)
  running.kill('SIGKILL')
  await running.ended
  while (servers(place).length > 0) await pause(20)
})

/** Two writers and 40 sessions, which all connect at the same time. */
const STORM = [
  '-- goldeneye case 1',
  'CREATE TABLE ${schema}.home (i INTEGER);',
  '-- @client clock storm-clock {"sessions":40,"timeMs":20000}',
  ...[1, 2].map((n) => `-- @client w${n} storm-writer {"number":${n},"commits":1000}`),
  ...Array.from({ length: 40 }, (_, at) => at + 1).map(
    (n) => `-- @client s${n} storm-session {"number":${n},"cycles":2,"schemas":true}`,
  ),
].join('\n')

cluster(
  'counts rejected connections in a storm above max_connections, without a finding',
  async () => {
    const postgres = await startPostgres({ settings: () => ({ max_connections: 12 }) })
    if ('reason' in postgres) throw new Error(postgres.reason)
    onTestFinished(() => postgres.stop())
    const place = newPlace()
    const { user, port } = postgres.settings
    const subject = `postgres://${user}@127.0.0.1:${port}/postgres?sslmode=disable`
    writeFixedWorkloads(place, { storm: STORM })
    const { code, stdout } = await goldeneye(place, ['run', '--cases', '1', '--subject', subject])
    expect(stdout).toMatch(/^ *verdict {2}0 findings after 1 case, /m)
    expect(code).toBe(0)
    const refused = '53300: sorry, too many clients already'
    const counted = new RegExp(`connections: .*\\b(\\d+) not opened \\(${refused}\\)`)
    const incident = new RegExp(
      `storm #0 (\\d+) of \\d+ connection attempts failed, so there were fewer than 42 concurrent sessions: ${refused}`,
    )
    const summary = readFileSync(join(place.folder, 'reports/latest/summary.md'), 'utf8')
    expect(Number(counted.exec(summary.replaceAll('\\', ''))?.[1])).toBeGreaterThan(0)
    expect(Number(incident.exec(stdout)?.[1])).toBeGreaterThan(0)
    const seen = eventsOf(place).filter(({ type }) => type === 'mismatch-seen')
    expect(seen).toEqual([])
  },
)

test('--sessions sets the number of clients in a storm', async () => {
  const countClients = async (sessions: string) => {
    const storm = ['run', 'attach-storm', '--sessions', sessions, '--seed', '1', '--dry-run']
    const { stdout } = await goldeneye(newPlace(), storm)
    return stdout.match(/^-- @client /gm)?.length ?? 0
  }
  expect((await countClients('60')) - (await countClients('40'))).toBe(20)
})

test('rejects a --postgres-dir without PostgreSQL', async () => {
  const place = newPlace()
  const args = ['run', '--subject', 'postgres:sync', '--postgres-dir', place.folder, '--cases', '1']
  expectUsageError(place, await goldeneye(place, args), {
    says: 'The target postgres:sync cannot be started: there is no PostgreSQL in ',
    next: 'pass the folder that contains bin/initdb and bin/postgres',
  })
})
