import { execSync } from 'node:child_process'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import { SCENARIO_ACTIONS } from '../../src/core/fault-consent.js'
import type { NodeAction } from '../../src/core/node-control.js'
import { NodeFaults } from '../../src/execute/node-faults.js'
import { getFirstCell } from '../../src/targets/first-cell.js'
import {
  createCommandControl,
  type NodeCommands,
} from '../../src/targets/postgres-protocol/command-control.js'
import { openPgTarget } from '../../src/targets/postgres-protocol/open-pg-target.js'
import { PgLink } from '../../src/targets/postgres-protocol/pg-link.js'
import {
  type ConnectionSettings,
  formatAddress,
} from '../../src/targets/postgres-protocol/settings/connection-settings.js'
import { findPostgres } from '../../src/targets/postgres-server/binaries.js'
import { startPostgresCluster } from '../../src/targets/postgres-server/cluster.js'
import { postgres } from '../../src/targets/profile/postgres.js'
import { buildTableSetupSql } from '../../workloads/write-bursts/texts.js'
import { eventsOf, goldeneye, newPlace, type Place, runFolder, start, until } from '../e2e/cli.js'
import { writeFixedWorkloads } from '../e2e/fixed-workloads.js'
import { OWN_SERVER } from './session.js'

const programs = findPostgres({ path: process.env.PATH })
if (programs.kind === 'none')
  process.stderr.write(`SKIPPED: the tests of fault commands; ${programs.reason}\n`)

async function query(settings: ConnectionSettings, sql: string): Promise<string> {
  const link = await PgLink.open(settings)
  try {
    return (
      getFirstCell(
        await link.query(sql, { timeoutMs: 60_000, cancelGraceMs: 1000, expects: [] }),
      ) ?? ''
    )
  } finally {
    await link.close()
  }
}

async function startCluster(standbys = 0) {
  if (programs.kind === 'none') throw new Error(programs.reason)
  const { endpoints, stop } = await startPostgresCluster({
    programs,
    standbys,
    replication: 'async',
  })
  const last = endpoints.at(-1) as ConnectionSettings
  const [pid] = (await query(last, "SELECT pg_read_file('postmaster.pid')")).split('\n')
  // A backend may end between pgrep and kill. That error must not become part of the command's output.
  const signal = (name: string) =>
    `kill -${name} ${pid}; kill -${name} $(pgrep -P ${pid}) 2>/dev/null; true`
  onTestFinished(async () => {
    execSync(signal('CONT'), { stdio: 'ignore' })
    await stop()
  })
  return { endpoints, last, pid, signal, nodes: { n1: formatAddress(last) } }
}

type Cluster = Awaited<ReturnType<typeof startCluster>>
type Commands = Omit<NodeCommands, 'nodes'>

/** Injects a fault into the last node. Returns "done", or why the fault does not count. */
async function inject({ endpoints, nodes }: Cluster, action: NodeAction, commands: Commands) {
  const target = await openPgTarget({
    name: 'subject',
    profile: postgres,
    files: undefined,
    containment: OWN_SERVER,
    endpoints,
    control: (all) =>
      createCommandControl(
        { nodes, healed: 'true', requested: [...SCENARIO_ACTIONS.keys()], ...commands },
        all,
      ),
  })
  const faults = new NodeFaults(target.control)
  const outcome = await faults.act(action, 'n1')
  await faults.repair()
  await target.close()
  return outcome.kind === 'error' ? outcome.message : outcome.kind
}

/** One client writes while the leader is killed or paused, and another then reads the rows. */
function buildFaultCase(schedule: string): string {
  return `-- goldeneye case 1
${['f1', 's1', 'r1', 'home'].map((name) => `-- @session ${name}`).join('\n')}
${buildTableSetupSql({ hasKeys: false }).join(';\n')};
-- @client f1 faults {"schedule":"${schedule}","before":3,"between":2}
-- @client s1 burst-writer {"number":2}
-- @close home
-- @client r1 burst-reader {"readers":1}
`
}

function configure(place: Place, { last, nodes }: Cluster, commands: Commands): void {
  const url = `postgres://${last.user}@${formatAddress(last)}/postgres`
  const db = {
    kind: 'pg',
    url,
    profile: 'postgres',
    faults: { nodes, allow: ['kill-leader', 'pause-leader'], ...commands },
  }
  const writes = buildFaultCase(commands.kill ? 'kill-leader' : 'pause-leader')
  writeFixedWorkloads(place, { writes }, { subject: 'db', targets: { db } })
}

const RUN = 'run writes --cases 1 --reference none'.split(' ')

describe.skipIf(programs.kind === 'none')('fault commands', () => {
  test('a pause and a kill count once the node stops responding', async () => {
    const cluster = await startCluster()
    const { signal } = cluster
    expect(
      await inject(cluster, 'pause', { pause: signal('STOP'), continue: signal('CONT') }),
    ).toBe('done')
    expect(await inject(cluster, 'kill', { kill: signal('KILL') })).toBe('done')
  })

  test('a clean shutdown is not a kill, and a wipe needs a verify command', async () => {
    const cluster = await startCluster()
    expect(await inject(cluster, 'wipe', { wipe: 'true' })).toContain('add a "verify" command')
    const verify = { wipe: 'test {node} = n1' }
    expect(await inject(cluster, 'wipe', { wipe: 'true', verify })).toBe('done')
    const kill = `kill -INT ${cluster.pid}; while pgrep -P ${cluster.pid}; do sleep 0.1; done`
    expect(await inject(cluster, 'kill', { kill })).toContain('shut down cleanly')
  })

  test('stopped replication counts only if the standby falls behind', async () => {
    const cluster = await startCluster(1)
    const stop = () => inject(cluster, 'stop-replication', { 'stop-replication': 'true' })
    expect(await stop()).toContain('the node still replicates')
    await query(cluster.last, 'SELECT pg_wal_replay_pause()')
    await query(cluster.endpoints[0], 'CREATE TABLE ahead AS SELECT 1')
    expect(await stop()).toBe('done')
  })

  test('a run whose kill command does nothing exits 3, also with guidance', async () => {
    const place = newPlace()
    configure(place, await startCluster(), { kill: 'true {node}', start: 'true {node}' })
    const { code, stdout, stderr } = await goldeneye(place, [...RUN, '--guidance', 'none'])
    expect(stdout).toMatch(
      /^ *verdict {2}inconclusive: could not verify .*the node still responds/m,
    )
    expect(stdout).toMatch(/kill of n1 failed .* none lost/)
    expect(stderr).not.toContain('to repair it')
    expect(code).toBe(3)
  })

  test('--resume takes the password from GOLDENEYE_SUBJECT again', async () => {
    const [place, { last }] = [newPlace(), await startCluster()]
    await query(last, "CREATE ROLE tester SUPERUSER LOGIN PASSWORD 'k3y-of-tester'")
    const rules = await query(last, 'SHOW hba_file')
    writeFileSync(rules, 'host all all 127.0.0.1/32 scram-sha-256\n')
    await query(last, 'SELECT pg_reload_conf()')
    const env = {
      GOLDENEYE_SUBJECT: `postgres://tester:k3y-of-tester@${formatAddress(last)}/postgres`,
    }
    writeFixedWorkloads(place, { reads: 'SELECT 1 AS a;' })
    const command = 'run reads --duration 1h --profile postgres --resume'.split(' ')
    const countStarts = () => eventsOf(place).filter(({ role }) => role === 'subject').length
    for (const count of [1, 2]) {
      const running = start(place, command, env)
      await until(running, () => countStarts() >= count || undefined)
      running.kill('SIGTERM')
      expect((await running.ended).code).toBe(143)
    }
    expect(JSON.stringify(eventsOf(place))).not.toContain('k3y-of-tester')
  })

  async function startAndPause(place: Place, cluster: Cluster, repair: string) {
    configure(place, cluster, {
      pause: `${cluster.signal('STOP')}; touch paused`,
      continue: repair,
    })
    const running = start(place, RUN)
    await until(running, () => existsSync(join(place.folder, 'paused')) || undefined)
    return running
  }

  test('after Ctrl-C, a repair that fails is in the terminal and in the report', async () => {
    const [place, cluster] = [newPlace(), await startCluster()]
    // The node wakes up, so that the test does not wait for timeouts.
    const repair = `${cluster.signal('CONT')}; echo typo >&2; false`
    const running = await startAndPause(place, cluster, repair)
    running.kill('SIGINT')
    expect((await running.ended).stderr).toContain(`to repair it: ${repair}`)
    const report = readFileSync(join(runFolder(place) ?? '', 'index.html'), 'utf8')
    expect(report).toContain('n1 may still be affected')
    expect(report).toContain('continue: the command failed: typo')
    expect(report).not.toContain('pgrep')
  })

  test('after Ctrl-C, a repair that works leaves no warning', async () => {
    const [place, cluster] = [newPlace(), await startCluster()]
    const running = await startAndPause(place, cluster, cluster.signal('CONT'))
    running.kill('SIGINT')
    expect((await running.ended).code).toBe(130)
    expect(running.printed()).not.toContain('may still be affected')
    expect(await query(cluster.last, 'SELECT 1')).toBe('1')
  })

  test('after kill -9, clean prints the repair, and --resume runs it and drops the old schema', async () => {
    const [place, cluster] = [newPlace(), await startCluster()]
    const repair = cluster.signal('CONT')
    const killed = await startAndPause(place, cluster, `PGPASSWORD=abc; ${repair}`)
    killed.kill('SIGKILL')
    await killed.ended
    const states = () => eventsOf(place).flatMap(({ fault }) => fault ?? [])
    expect(states()).toEqual([{ action: 'pause', node: 'n1', isRepaired: false }])

    const cleaning = start(place, ['clean'])
    await until(cleaning, () => cleaning.printed().includes(repair) || undefined)
    expect(cleaning.printed()).toContain(`to repair it: PGPASSWORD=***; ${repair}`)
    cleaning.kill('SIGKILL')

    configure(place, cluster, { pause: 'false', continue: repair })
    const { stderr } = await goldeneye(place, ['run', '--resume'])
    expect(stderr).toContain('ran the repair command for n1')
    expect(states()[1]).toEqual({ action: 'pause', node: 'n1', isRepaired: true })
    const left = "SELECT count(*) FROM pg_namespace WHERE nspname LIKE 'goldeneye%'"
    expect(await query(cluster.last, left)).toBe('0')
  })
})
