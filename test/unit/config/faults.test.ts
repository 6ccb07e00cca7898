import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { loadConfig } from '../../../src/config/config.js'
import { UsageError } from '../../../src/core/errors.js'
import {
  type NodeCommands,
  readGuarantees,
} from '../../../src/targets/postgres-protocol/command-control.js'

const NODES = { n1: 'a:5432', n2: 'b:5432' }

const CORRUPT = {
  nodes: NODES,
  kill: 'k {node}',
  start: 's {node}',
  reseed: 'r {node}',
  corrupt: 'c {node} {damage}',
  verify: { corrupt: 'v {node}' },
}
const BACKUP = {
  nodes: NODES,
  backup: 'b',
  restore: 'r',
  'discard-restore': 'd',
  restoreAddress: 'c:5432',
}

function read(faults: unknown): unknown {
  const folder = mkdtempSync(join(tmpdir(), 'goldeneye-config-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  const file = join(folder, 'config.json')
  const target = { kind: 'pg', url: 'postgres://a,b/d', faults }
  writeFileSync(file, JSON.stringify({ targets: { p: target } }))
  return loadConfig(file).targets.p
}

/** Returns the error message and hint that the user sees. */
function refusal(faults: unknown): string {
  try {
    read(faults)
  } catch (error) {
    if (error instanceof UsageError) return `${error.message}\n${error.hint}`
    throw error
  }
  throw new Error('the config was accepted')
}

test('kill needs no start command, and one command may stop replication for all nodes', () => {
  const faults = {
    nodes: NODES,
    kill: 'kubectl delete pod {node}',
    'stop-replication': './freeze.sh',
    'start-replication': './go-on.sh',
    leader: './leader.sh',
    healed: 'true',
  }
  expect(read(faults)).toMatchObject({ faults })
})

test('accepts complete corruption and backup settings, and converts durations', () => {
  const faults = { ...CORRUPT, ...BACKUP, nodes: { ...NODES, n3: 'd:5432' }, quorum: true }
  expect(read({ ...faults, resumeWithin: '1m30s' })).toMatchObject({
    faults: { ...faults, resumeWithin: 90_000 },
  })
})

test.each([
  [{ kill: 'k {node}' }, 'faults.nodes: '],
  [{ nodes: {} }, 'faults.nodes: must list at least one node'],
  [{ nodes: { n1: 'a' } }, 'faults.nodes.n1: must be an address such as db1:5432'],
  [{ nodes: NODES, kil: 'k {node}' }, 'faults: Unrecognized key: "kil"\ndid you mean kill?'],
  [{ nodes: NODES, kill: 'systemctl kill db' }, 'faults.kill: is the same for several nodes'],
  [{ nodes: NODES, kill: 'ssh {port}' }, 'faults.kill: is the same for several nodes'],
  [{ nodes: NODES, pause: 'p {node}' }, 'faults.pause: needs the command "continue"'],
  [{ nodes: NODES, isolate: 'i {host}' }, 'faults.isolate: needs the command "reconnect"'],
  [{ ...CORRUPT, reseed: undefined }, 'faults.corrupt: needs the command "reseed"'],
  [{ ...CORRUPT, start: undefined }, 'faults.corrupt: needs the setting "start"'],
  [{ ...CORRUPT, verify: undefined }, 'faults.corrupt: needs "verify"'],
  [{ ...CORRUPT, damages: ['burnt-log'] }, 'faults.damages'],
  [{ ...BACKUP, restoreAddress: undefined }, 'faults.restore: needs the setting "restoreAddress"'],
  [{ ...BACKUP, restoreAddress: NODES.n2 }, 'faults.restoreAddress: is the address of a node'],
  [{ ...BACKUP, 'discard-restore': undefined }, 'needs the command "discard-restore"'],
  [{ nodes: NODES, version: 'v {node}' }, 'faults.version: needs the setting "upgrade"'],
  [{ nodes: NODES, verifyWithin: { isolate: 'soon' } }, 'verifyWithin.isolate: must be a duration'],
  [{ nodes: NODES, restartWithin: 'soon' }, 'faults.restartWithin: must be a duration'],
  [{ nodes: NODES, backup: 'b' }, 'faults.backup: needs the setting "restore"'],
  [{ nodes: NODES, quorum: true }, 'faults.quorum: needs at least three nodes'],
  [{ nodes: NODES, ready: 'r {node}', maxLag: 'soon' }, 'faults.maxLag: must be a duration'],
])('rejects the faults %j', (faults, says) => {
  expect(refusal(faults)).toContain(says)
})

test('maxReadyLag also works under its former name, maxLag', () => {
  const ready = { nodes: NODES, ready: 'r {node}' }
  const [current, former] = [{ maxReadyLag: '1m' }, { maxLag: '60s' }]
  for (const lag of [current, former, { ...current, ...former }]) {
    const { faults } = read({ ...ready, ...lag }) as { readonly faults: NodeCommands }
    expect(readGuarantees(faults).lagMsMax).toBe(60_000)
  }
  expect(refusal({ ...ready, ...current, maxLag: '1s' })).toContain('have different values')
  expect(refusal({ nodes: NODES, ...current })).toContain('needs the setting "ready"')
  expect(refusal({ ...ready, maxlag: '1s' })).not.toContain('maxLag')
})
