import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { resolveSides } from '../../../src/config/settings.js'
import type { Client, ClientEvent } from '../../../src/core/client.js'
import { RESTORED_NODE } from '../../../src/core/node-control.js'
import { runClients } from '../../../src/execute/clients.js'
import { NodeFaults } from '../../../src/execute/node-faults.js'
import { FaultJournal } from '../../../src/runner/open-targets/fault-journal.js'
import { ClusterNodes } from '../../../src/targets/postgres-protocol/cluster-nodes.js'
import {
  createCommandControl,
  type NodeCommands,
} from '../../../src/targets/postgres-protocol/command-control.js'
import { PgNode } from '../../../src/targets/postgres-protocol/pg-node.js'
import { parsePgUrl } from '../../../src/targets/postgres-protocol/settings/connection-settings.js'
import { findFreePorts } from '../../../src/targets/processes/free-ports.js'
import { postgres } from '../../../src/targets/profile/postgres.js'
import { listRepairs } from '../../../src/triage/confirm/stopped-node.js'
import { pollUntil } from '../../../workloads/failover/routines.js'
import { newPlace } from '../../e2e/cli.js'

/** Sets up a node whose commands only log their calls. Nothing listens at its address. */
async function setUp(overrides: Partial<NodeCommands> = {}) {
  const folder = mkdtempSync(join(tmpdir(), 'goldeneye-faults-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  const file = join(folder, 'calls')
  writeFileSync(file, '')
  const log = (text: string) => `echo ${text} >> '${file}'`
  const address = `127.0.0.1:${(await findFreePorts(1))[0]}`
  const commands: NodeCommands = {
    nodes: { n1: address },
    healed: 'true',
    verify: { kill: 'true', corrupt: 'true' },
    kill: log('kill'),
    start: log('start'),
    corrupt: log('{damage}'),
    reseed: log('reseed'),
    requested: ['corrupt-follower', 'backup-restore', 'rolling-upgrade', 'isolate-leader'],
    restore: log('restore'),
    'discard-restore': log('discard'),
    ...overrides,
  }
  const endpoints = parsePgUrl(`postgres://me@${address}/db`, { environment: {} })
  const cluster = new ClusterNodes(
    endpoints.map((one) => new PgNode(one, postgres, 0)),
    postgres,
  )
  const journal = new FaultJournal(commands, {
    onIncident: () => undefined,
    onOpened: (close) => onTestFinished(async () => void (await close())),
  })
  const control = journal.watch(createCommandControl(commands, cluster))
  const listCalls = () => readFileSync(file, 'utf8').split('\n').filter(Boolean)
  return { control, faults: new NodeFaults(control), listCalls }
}

test('a corrupted node gets a supported damage, and the repair reseeds it without starting it', async () => {
  const { faults, listCalls } = await setUp({ damages: ['stale-snapshot'] })
  await faults.act('kill', 'n1')
  const result = await faults.perform('corrupt', 'n1', { damage: 'foreign-log' })
  expect(result).toMatchObject({ outcome: { kind: 'done' }, damage: 'stale-snapshot' })
  expect(await faults.repair()).toMatchObject({ kind: 'done' })
  expect(listCalls()).toEqual(['kill', 'stale-snapshot', 'reseed'])
})

test('the corrupt command never runs without its opt-in, whoever asks for it', async () => {
  const { faults, listCalls } = await setUp({ requested: ['kill-leader'] })
  expect((await faults.perform('corrupt', 'n1', {})).outcome).toMatchObject({
    message: expect.stringContaining('--faults'),
  })
  await faults.repair()
  expect(listCalls()).toEqual([])
})

test.each([
  [undefined, []],
  ['pause-leader', []],
  ['kill-leader,corrupt-follower', ['kill', 'start']],
  ['rebuild-follower', ['kill', 'start', 'wipe']],
  ['kill-leader, rebuild-follower', ['kill', 'start', 'wipe']],
])('with --faults %s, a stopped node may get %j', async (named, allowed) => {
  const config = join(newPlace().folder, 'config.json')
  const verify = { kill: 'true', wipe: 'true' }
  const commands = { ...verify, start: 'true', verify }
  const faults = { nodes: { n1: '127.0.0.1:1' }, healed: 'true', ...commands }
  const targets = { mine: { kind: 'pg', url: 'postgres://me@127.0.0.1:1/db', faults } }
  writeFileSync(config, JSON.stringify({ targets, subject: 'mine' }))
  const { requested } = resolveSides({ config, faults: named }).faults ?? {}
  const { control } = await setUp({ ...commands, requested })
  expect([...new Set(listRepairs(control, 1).flat())]).toEqual(allowed)
})

test('a failed start is a refusal only after corruption', async () => {
  const { faults } = await setUp({ start: 'false' })
  await faults.act('kill', 'n1')
  expect((await faults.perform('start', 'n1', {})).outcome.kind).toBe('error')
  await faults.perform('corrupt', 'n1', {})
  expect(await faults.perform('start', 'n1', {})).toMatchObject({ isRefused: true })
  await faults.repair()
})

test('a node that keeps failing to start is reported without waiting for restartWithin', async () => {
  const file = join(newPlace().folder, 'up')
  const open = async (start: string) => {
    writeFileSync(file, '')
    const { faults } = await setUp({ start, healed: `test -e '${file}'`, restartWithin: 3_600_000 })
    await faults.act('kill', 'n1')
    rmSync(file)
    return faults
  }
  expect(await (await open('echo bad log >&2; false')).repair()).toMatchObject({
    message: expect.stringMatching(/^n1 failed to start 3 times: .*bad log/s),
  })
  const secondTime = `test -e '${file}.tried' && touch '${file}' || { touch '${file}.tried'; false; }`
  expect(await (await open(secondTime)).repair()).toMatchObject({ kind: 'done' })
})

test('no further fault runs while a corrupted node has not been reseeded', async () => {
  const { control, faults, listCalls } = await setUp({ reseed: 'false' })
  await faults.perform('corrupt', 'n1', {})
  expect(await faults.repair(AbortSignal.abort())).toMatchObject({ kind: 'error' })
  expect(await new NodeFaults(control).act('kill', 'n1')).toMatchObject({
    message: expect.stringContaining('n1 was corrupted and has not been reseeded'),
  })
  expect(listCalls()).toEqual(['corrupt-log'])
})

test('a restore never runs on a node, or at an address where a server is running', async () => {
  const [port] = await findFreePorts(1)
  // "N" declines TLS, as a PostgreSQL server does.
  const server = createServer((socket) => socket.once('data', () => socket.write('N')))
  await new Promise<void>((resolve) => server.listen(port, '127.0.0.1', resolve))
  onTestFinished(() => void server.close())
  const { faults, listCalls } = await setUp({ restoreAddress: `127.0.0.1:${port}` })
  expect(await faults.act('restore', 'n1')).toMatchObject({ kind: 'error' })
  expect(await faults.act('restore', RESTORED_NODE)).toMatchObject({
    message: expect.stringContaining('a server is already running'),
  })
  await faults.repair()
  expect(listCalls()).toEqual([])
})

test('an upgrade counts only if the version changes', async () => {
  const file = join(newPlace().folder, 'version')
  writeFileSync(file, '')
  const { faults } = await setUp({
    version: `cat '${file}'`,
    upgrade: `echo 2.0 > '${file}'`,
    verify: { upgrade: 'true' },
  })
  const upgrade = () => faults.perform('upgrade', 'n1', {})
  expect((await upgrade()).outcome).toMatchObject({
    message: expect.stringContaining('printed nothing'),
  })
  writeFileSync(file, '1.0')
  expect(await upgrade()).toMatchObject({
    outcome: { kind: 'done' },
    versions: { before: '1.0', after: '2.0' },
  })
  expect((await upgrade()).outcome).toMatchObject({
    message: expect.stringContaining('still runs 2.0'),
  })
})

/** Runs a client that sends no statements. */
function runAlone(faults: NodeFaults, start: () => Client, events: ClientEvent[] = []) {
  const unused = () => expect.unreachable()
  const place = {
    share: unused,
    send: unused,
    reopen: unused,
    open: unused,
    close: unused,
    cut: unused,
    faults,
    nowNs: process.hrtime.bigint,
    programs: new Map([['p', { name: 'p', summary: '', start }]]),
  }
  return runClients([{ session: 'f', program: 'p', args: {}, at: 0 }], place, events)
}

test('the time limits come from the config', async () => {
  const { faults } = await setUp({
    isolate: 'true',
    reconnect: 'true',
    verify: { isolate: 'false' },
    verifyWithin: { isolate: 100 },
    takeoverWithin: 1,
    restartWithin: 1,
  })
  expect(await faults.act('isolate', 'n1')).toMatchObject({
    message: expect.stringContaining('0.1 s later'),
  })
  await faults.repair()
  for (const limit of ['takeover', 'restart'] as const) {
    const attempts = await runAlone(faults, () =>
      pollUntil(limit, 10, function* () {
        yield { kind: 'ready', node: 'n1' }
        return false
      }),
    )
    expect([1, 2]).toContain(attempts.length)
  }
})

test('the leader is recorded while a fault takes longer to verify than resumeWithin', async () => {
  const file = join(newPlace().folder, 'verified')
  const { faults } = await setUp({
    leader: 'echo n1',
    resumeWithin: 1,
    verify: { kill: `test -e '${file}'` },
    verifyWithin: { kill: 600_000 },
  })
  const events: ClientEvent[] = []
  function* kill(): Client {
    yield { kind: 'act', action: 'kill', node: 'n1' }
  }
  const running = runAlone(faults, kill, events)
  await expect
    .poll(() => events.at(-1), { timeout: 60_000 })
    .toMatchObject({ note: { kind: 'leader', node: 'n1' } })
  writeFileSync(file, '')
  await running
  await faults.repair()
})
