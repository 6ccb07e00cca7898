import { setTimeout as pause } from 'node:timers/promises'
import type { FaultAction, FaultObserver, NodeAction } from '../../core/node-control.js'
import { quoteString } from '../../sql/identifiers.js'
import { getFirstCell } from '../first-cell.js'
import { runCommand } from '../processes/user-command.js'
import { acceptsClients, NodeWitness } from './node-witness.js'
import type { ConnectionSettings } from './settings/connection-settings.js'

export type VerifiedAction = Exclude<FaultAction, 'stop-storage'> | 'upgrade'

/** How long a fault may take to become visible after its command, by default. */
export const EFFECT_WITHIN_MS: Readonly<Record<VerifiedAction, number>> = {
  kill: 5_000,
  pause: 5_000,
  wipe: 5_000,
  corrupt: 5_000,
  'stop-replication': 10_000,
  // If all writes are blocked, no lag appears, and the only sign is that the leader's lease expires.
  isolate: 60_000,
  drain: 30_000,
  upgrade: 30_000,
  restore: 60_000,
}

/** How long a paused node must stay silent, and a stalled standby must not advance. */
const STANDSTILL_MS = 2_000

const POLL_MS = 200

export interface ObservedNode {
  /** Undefined if the node's address is not in the subject's URL. */
  readonly endpoint: ConnectionSettings | undefined
  /** The other endpoints of the URL. */
  readonly peers: readonly ConnectionSettings[]
  readonly isLeader: () => Promise<boolean>
  /** The user's command that succeeds once the fault is in effect. It replaces the built-in check. */
  readonly verifyCommand: string | undefined
  /** The user's time limit for the effect. */
  readonly withinMs: number | undefined
}

interface Effect {
  readonly isSeen: () => Promise<boolean>
  /** What is observed if the command did nothing. */
  readonly otherwise: string
}

type OpenWitness = (endpoint: ConnectionSettings | undefined) => Promise<NodeWitness | undefined>

/** Starts to observe a node before a fault command runs. Repairs are verified by the cluster's health instead. */
export async function observeFault(action: NodeAction, node: ObservedNode): Promise<FaultObserver> {
  if (!isVerified(action)) return { verify: async () => undefined, close: () => undefined }
  const witnesses: NodeWitness[] = []
  const effect = await chooseEffect(action, node, async (endpoint) => {
    const witness = endpoint && (await NodeWitness.open(endpoint))
    if (witness) witnesses.push(witness)
    return witness
  })
  return {
    verify: async (signal) => {
      if (!effect)
        return `goldeneye cannot observe the effect of "${action}" on this node; add a "verify" command for it`
      const withinMs = node.withinMs ?? EFFECT_WITHIN_MS[action]
      const untilMs = performance.now() + withinMs
      while (!(await effect.isSeen())) {
        if (signal?.aborted) return 'the run was interrupted'
        if (performance.now() > untilMs)
          return `the command succeeded, but ${withinMs / 1000} s later ${effect.otherwise}`
        await pause(POLL_MS)
      }
      const isGraceful = action === 'kill' && witnesses.some((one) => one.sawCleanShutdown)
      return isGraceful ? 'the server shut down cleanly; "kill" must send SIGKILL' : undefined
    },
    close: () => {
      for (const witness of witnesses) witness.close()
    },
  }
}

function isVerified(action: NodeAction): action is VerifiedAction {
  return action in EFFECT_WITHIN_MS
}

async function chooseEffect(
  action: VerifiedAction,
  node: ObservedNode,
  open: OpenWitness,
): Promise<Effect | undefined> {
  const { verifyCommand, endpoint } = node
  if (verifyCommand !== undefined) {
    const isSeen = () =>
      runCommand(verifyCommand).then(
        () => true,
        () => false,
      )
    return { isSeen, otherwise: 'its "verify" command still fails' }
  }
  // A client cannot see the files of a node that is down.
  if (action === 'wipe' || action === 'corrupt') return undefined
  if (action === 'restore') {
    const otherwise = 'no server accepts connections at "restoreAddress"'
    return endpoint && { isSeen: () => acceptsClients(endpoint), otherwise }
  }
  const witness = await open(endpoint)
  if (!witness || !endpoint) return undefined
  const otherwise = 'the node still responds on an existing connection'
  if (action === 'pause') return { isSeen: () => witness.isUnresponsive(STANDSTILL_MS), otherwise }
  if (action === 'drain') {
    const isSeen = async () => (await witness.isUnresponsive()) || !(await acceptsClients(endpoint))
    return { isSeen, otherwise }
  }
  if (action !== 'isolate' && action !== 'stop-replication')
    return { isSeen: () => witness.isUnresponsive(), otherwise }
  const peers = (await Promise.all(node.peers.map(open))).filter((one) => one !== undefined)
  const isStalled = await watchReplication(witness, peers)
  if (action === 'stop-replication')
    return isStalled && { isSeen: isStalled, otherwise: 'the node still replicates' }
  const wasLeader = await node.isLeader()
  return {
    isSeen: async () =>
      (await witness.isUnresponsive()) ||
      (await isStalled?.()) ||
      (wasLeader && !(await node.isLeader())),
    otherwise:
      'the node still responds in the same role, and replication does not appear to have stopped',
  }
}

const FLUSHED = 'SELECT pg_current_wal_flush_lsn()'
const REPLAYED = 'SELECT pg_last_wal_replay_lsn()'

/**
 * Returns a check that replication to `node` has stalled, or from it if it is the primary. A stalled standby is behind and does
 * not advance. Returns undefined if the servers do not report WAL positions as PostgreSQL does.
 */
async function watchReplication(
  node: NodeWitness,
  peers: readonly NodeWitness[],
): Promise<(() => Promise<boolean>) | undefined> {
  const read = async (witness: NodeWitness, sql: string) => getFirstCell(await witness.query(sql))
  const all = [node, ...peers]
  const roles = await Promise.all(all.map((one) => read(one, 'SELECT pg_is_in_recovery()')))
  const primary = all[roles.indexOf('f')]
  const standbys = all.filter((one, at) => roles[at] === 't' && [one, primary].includes(node))
  if (!primary || standbys.length === 0) return undefined
  const isStalled = async (standby: NodeWitness) => {
    const [flushed, replayed] = [await read(primary, FLUSHED), await read(standby, REPLAYED)]
    if (flushed === undefined || replayed === undefined) return false
    await pause(STANDSTILL_MS)
    const isBehind = (await read(standby, `${REPLAYED} < ${quoteString(flushed)}`)) === 't'
    return isBehind && (await read(standby, REPLAYED)) === replayed
  }
  return async () => (await Promise.all(standbys.map(isStalled))).every(Boolean)
}
