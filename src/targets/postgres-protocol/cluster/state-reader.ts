import { setTimeout as pause } from 'node:timers/promises'
import { Interrupted } from '../../../core/errors.js'
import type { Profile } from '../../../core/profile.js'
import { isInAttachedDatabase, listReplicas } from '../../../core/replicas.js'
import type { NodeState, StateOptions } from '../../../core/state.js'
import type { Topology } from '../../../core/topology.js'
import { listDifferingObjects } from '../../../values/compare/states.js'
import {
  buildNoCatalogState,
  REPLICA_ROWS_MAX,
  readPortableState,
} from '../../state/portable-state.js'
import { listUnexpectedObjects, type StateReading, withoutRows } from '../../state/state-objects.js'
import { readDigests, SMALL_TABLE_ROWS_MAX, type StateScope } from '../../state-queries.js'
import type { PgNode } from '../pg-node.js'
import { pollUntil, spreadWaits } from '../poll.js'

/** After a fault, a node may first have to replay its log, which the maximum lag does not cover. */
const RECOVERY_MS_MIN = 15_000
/** A short wait takes this long, plus a multiple of the longest lag so far. */
const SHORT_WAIT_MS = 30
const SHORT_WAIT_LAGS = 2

/** The reference may have the same internal error, so `PgNode.settleReads` reports one only when the case is over. */
export const OF_STATE_READ = ['rejection', 'unavailable', 'internal'] as const

type StateRequest = StateScope & StateOptions

export type ReadableNode = Pick<PgNode, 'address' | 'mayFail' | 'query'>

/** Reads the final state of a case on each node, after giving the nodes the declared time to agree. */
export class StateReader {
  private readonly longestLagMs = { healthy: 0, recovering: 0 }
  /** The nodes that have had an object which was created through a different node. */
  private readonly receivers = new Set<string>()
  /** Set once the full wait has shown that some node receives nothing. Waiting again would only slow the run down. */
  private hasDisconnectedNode = false
  /** Set once a difference has outlasted the full wait. The next one probably will too. */
  private hasDiverged = false

  constructor(
    private readonly profile: Profile,
    private readonly topology: Topology | undefined,
  ) {}

  /** The first node is the one that the case wrote through. Throws Interrupted. */
  async read(nodes: readonly ReadableNode[], request: StateRequest): Promise<readonly NodeState[]> {
    const readings = await this.readUntilAgreed(nodes, { ...request, isReplica: nodes.length > 1 })
    const states = readings.map(({ state }) => state)
    const diverged = listDifferingObjects(listReplicas(states))
    const wrong = listUnexpectedObjects(states[0], request.expected ?? [])
    const rowsMax = diverged.length > 0 ? REPLICA_ROWS_MAX : SMALL_TABLE_ROWS_MAX
    return Promise.all(
      readings.map((reading, at) => {
        const keys = at > 0 ? new Set(diverged) : wrong && new Set([...diverged, ...wrong])
        return reading.withRows({ keys, rowsMax })
      }),
    )
  }

  /** Reads the servers of `StateOptions.servers`, any of which may be down. */
  async readAndClose(
    servers: readonly PgNode[],
    request: StateRequest,
  ): Promise<readonly NodeState[]> {
    const { profile, topology } = this
    // A read-only standby lags while it recovers, whatever its clients see otherwise.
    const isCurrent = profile.reads === 'linearizable' && profile.followers !== 'read-only'
    for (const server of servers) server.mayFail = true
    try {
      if (request.servers?.mayLag && !isCurrent) return await this.read(servers, request)
      // A new reader has seen no lag, so its short wait allows none.
      return await new StateReader(profile, topology).read(servers, {
        ...request,
        isLagWaitShort: true,
      })
    } finally {
      await Promise.all(servers.map((server) => server.close()))
    }
  }

  private async readUntilAgreed(
    nodes: readonly ReadableNode[],
    request: StateRequest,
  ): Promise<readonly StateReading[]> {
    const isRecovering = nodes.some(({ mayFail }) => mayFail)
    const { reads, maxLagMs = 0 } = this.topology ?? {}
    const lagMs = reads === 'linearizable' ? 0 : maxLagMs
    const limitMs = isRecovering ? Math.max(maxLagMs, RECOVERY_MS_MIN) : lagMs
    const startedMs = performance.now()
    const phase = isRecovering ? 'recovering' : 'healthy'
    let waitedMs = 0
    let previous: string | undefined
    const isShortWaitOver = (): boolean =>
      waitedMs >= SHORT_WAIT_MS + SHORT_WAIT_LAGS * this.longestLagMs[phase]
    let hasWaitedAside = false
    const readAll = async () => {
      if (this.hasDiverged && !isRecovering && isShortWaitOver() && request.waitAside) {
        const over = pause(Math.max(0, limitMs - waitedMs), undefined, { signal: request.signal })
        await request.waitAside(over.catch(() => undefined))
        hasWaitedAside = true
      }
      if (request.signal?.aborted && previous !== undefined) throw new Interrupted()
      waitedMs = performance.now() - startedMs
      return Promise.all(
        nodes.map(async (node) => {
          const reading = await readNodeState(node, request, this.profile)
          return this.topology?.databases ? hideDatabasesFromNodes(reading) : reading
        }),
      )
    }
    const isDone = (readings: readonly StateReading[]): boolean => {
      const states = readings.map(({ state }) => state)
      const current = JSON.stringify(listReplicas(states).map(({ objects }) => [...objects]))
      // Even without any lag, an error counts only if it persists.
      const isNewError = previous === undefined && listReplicas(states).length < states.length
      // How long the nodes took is unknown if nobody was watching.
      if (current !== previous && !hasWaitedAside)
        this.longestLagMs[phase] = Math.max(this.longestLagMs[phase], waitedMs)
      previous = current
      const isDisconnected = this.trackReceivers(states)
      if (!mayStillChange(states)) return true
      if (isNewError) return false
      if (waitedMs >= limitMs) {
        this.hasDisconnectedNode ||= isDisconnected
        this.hasDiverged ||= limitMs > 0
        return true
      }
      const isShort =
        request.isLagWaitShort ||
        hasOnlyEarlierDifferences(states, request) ||
        (!isRecovering && isDisconnected && this.hasDisconnectedNode)
      return isShort && isShortWaitOver()
    }
    // The delays outlast the limit, so that `isDone` sees the last reading too.
    return pollUntil(readAll, isDone, [...spreadWaits(limitMs), SHORT_WAIT_MS])
  }

  /** Returns whether some node has never had an object of a case that ran on a different node. */
  private trackReceivers(states: readonly NodeState[]): boolean {
    const others = listReplicas(states.slice(1))
    for (const { node, objects } of others) if (objects.size > 0) this.receivers.add(node)
    return others.some(({ node }) => !this.receivers.has(node))
  }
}

export async function readNodeState(
  node: ReadableNode,
  scope: StateScope,
  profile: Profile,
): Promise<StateReading> {
  const { capabilities, sql } = profile
  const run = (text: string) => node.query(text, { expects: OF_STATE_READ })
  const missingCatalog = [...(profile.missingCatalog ?? []), ...(scope.missingCatalog ?? [])]
  if (capabilities.has('duckdb-catalog'))
    return readDigests(node.address, { ...scope, missingCatalog }, run)
  if (!scope.isReplica) return withoutRows(buildNoCatalogState(node.address))
  return withoutRows(
    await readPortableState(node.address, { ...scope, isPostgres: sql === 'postgres' }, run),
  )
}

/** Node-local databases are still compared with the reference. */
function hideDatabasesFromNodes({ state, withRows }: StateReading): StateReading {
  const hide = (one: NodeState): NodeState => {
    const [replica] = listReplicas([one])
    if (!replica) return one
    const objects = new Map([...replica.objects].filter(([key]) => !isInAttachedDatabase(key)))
    return { ...one, replica: { ...replica, objects } }
  }
  return { state: hide(state), withRows: async (wanted) => hide(await withRows(wanted)) }
}

function hasOnlyEarlierDifferences(
  states: readonly NodeState[],
  { differedEarlier }: StateOptions,
): boolean {
  const replicas = listReplicas(states)
  if (!differedEarlier || replicas.length < states.length) return false
  return listDifferingObjects(replicas).every((key) => differedEarlier.has(key))
}

/** A query can fail on a lagging node alone, because a table changed after the catalog was read. */
function mayStillChange(states: readonly NodeState[]): boolean {
  const replicas = listReplicas(states)
  const hasError = states.some((one) => one.kind === 'unavailable' && one.outcome?.kind === 'error')
  return (hasError && replicas.length > 0) || listDifferingObjects(replicas).length > 0
}
