import type { StateOptions } from '../../../core/state.js'
import type { Scope } from '../../../core/target.js'
import { needsBarrier } from '../../../core/topology.js'
import type { ClusterNodes } from '../cluster-nodes.js'
import { hasObjectHooks, ObjectHooks } from '../hooks/object-hooks.js'
import type { PgNode } from '../pg-node.js'
import type { OpenedOptions } from '../pg-target-options.js'
import { MarkerBarrier } from './barrier/marker-barrier.js'
import { ObjectBarrier, type ObjectBarrierOptions } from './barrier/object-barrier.js'
import { ObjectReader } from './barrier/object-reader.js'
import { SessionBarrier } from './barrier/write-barrier.js'
import { ALL_MACROS, EVERYTHING } from './barrier/written-objects.js'
import { type ClusterLag, NodeLag } from './cluster-lag.js'

/** The two nodes of a case that has a `peer` session. */
interface NodePair {
  readonly home: PgNode
  readonly peer: PgNode
  /** The one that got the latest statement. */
  current: PgNode
  readonly mayHaveMacros: () => boolean
  /** How many of the case's statements may have written, and how many of those the nodes have agreed on. */
  writeCount: number
  agreedCount: number
}

/** Creates a target's write barriers and object hooks. Each needs the other: hooks wait for a barrier, whose table gets the hooks. */
export class ReplicationSupport {
  private readonly markers = new Map<PgNode, MarkerBarrier>()
  private readonly markerHooks: ObjectHooks[] = []
  /** The barrier of each open scope, and the node whose sessions use it. */
  private readonly barriers = new Map<
    string,
    { home: PgNode; barrier: MarkerBarrier | ObjectBarrier }
  >()
  private readonly pairs = new Map<string, NodePair>()

  constructor(
    private readonly nodes: ClusterNodes,
    private readonly options: OpenedOptions,
    private readonly lag: ClusterLag,
  ) {}

  /** Starts the barrier of a scope, and waits until its new schema is visible. */
  async begin({ schema, stoppedNodes }: Scope, home: PgNode): Promise<void> {
    if (!this.needsBarrier) return
    if (this.isOrdered) return this.useMarker(schema, home)
    const options = this.describeBarrier(schema, home, stoppedNodes)
    this.barriers.set(schema, { home, barrier: new ObjectBarrier(options) })
    // With hooks, a server may replicate a schema only once it holds a table.
    for (const node of hasObjectHooks(this.options.hooks) ? [home] : options.readers)
      await options.limit.poll(async () => {
        const isMissing = await options.objects.lacksSchema(node)
        if (isMissing) options.lag.record('late')
        return !isMissing
      }, home.settings.over)
  }

  /** Returns the node for a case's `peer` sessions, once it has the schema. Undefined if they need no special node. */
  async addPeer(scope: Scope, mayHaveMacros: () => boolean): Promise<PgNode | undefined> {
    const { schema } = scope
    const peer = this.nodes.findPeer(scope)
    // With hooks, a schema may reach the other nodes only once it holds a table.
    if (!peer || hasObjectHooks(this.options.hooks)) return undefined
    if (this.pairs.has(schema)) return peer
    const home = await this.nodes.homeOf(scope)
    const { limit, objects } = this.describeBarrier(schema, peer)
    const hasSchema = async (): Promise<boolean> => !(await objects.lacksSchema(peer))
    // The comparison of the nodes reports one that receives nothing.
    if (!(await limit.poll(hasSchema, peer.settings.over))) return undefined
    if (this.needsBarrier && this.isOrdered && !this.markers.has(peer))
      this.markers.set(peer, this.createMarker(peer))
    this.pairs.set(schema, {
      home,
      peer,
      current: home,
      mayHaveMacros,
      writeCount: 1,
      agreedCount: 0,
    })
    return peer
  }

  /** Waits until the nodes agree, if a case changes between its home and its peer and has written since they last agreed. */
  async enter({ schema, stoppedNodes }: Scope, node: PgNode): Promise<void> {
    const pair = this.pairs.get(schema)
    if (!pair || node === pair.current || (node !== pair.home && node !== pair.peer)) return
    const barrier = this.barriers.get(schema)?.barrier
    const { writeCount } = pair
    // The agreement of all nodes includes the node's own writes.
    if (barrier instanceof ObjectBarrier && writeCount > pair.agreedCount) barrier.forget()
    await (this.markers.get(pair.current) ?? barrier)?.wait()
    pair.current = node
    const options = this.describeBarrier(schema, node, stoppedNodes)
    if (writeCount > pair.agreedCount) {
      // Lag between two nodes does not mean that either is behind its own writes.
      const agreement = new ObjectBarrier({ ...options, lag: new NodeLag() })
      agreement.recordWrite(pair.mayHaveMacros() ? [EVERYTHING, ALL_MACROS] : [EVERYTHING])
      await agreement.wait()
      pair.agreedCount = Math.max(pair.agreedCount, writeCount)
    }
    if (barrier instanceof ObjectBarrier) barrier.reconfigure(options)
  }

  /** Call it after each statement of a case that may have written, on any node. */
  recordWrite({ schema }: Scope): void {
    const pair = this.pairs.get(schema)
    if (pair) pair.writeCount += 1
  }

  /** Moves the barrier after a fault. The new home may not have applied the writes that went through the previous one. */
  async move({ schema }: Scope, home: PgNode, away: readonly string[]): Promise<void> {
    this.pairs.delete(schema)
    const barrier = this.barriers.get(schema)?.barrier
    if (!barrier) return
    if (barrier instanceof MarkerBarrier) return this.useMarker(schema, home)
    this.barriers.set(schema, { home, barrier })
    barrier.reconfigure({
      ...this.describeBarrier(schema, home, away),
      limit: this.lag.limits.recovering,
    })
    barrier.recordWrite([EVERYTHING])
    await barrier.wait()
  }

  release({ schema }: Scope): void {
    this.barriers.delete(schema)
    this.pairs.delete(schema)
  }

  /** A session that is not on the case's home must expect stale reads. */
  createSessionBarrier(
    { schema, hasClients, clientsWait, spreadsWriters }: Scope,
    node: PgNode,
  ): SessionBarrier | undefined {
    // While other nodes take writes, no object stays the same for long enough.
    if (spreadsWriters) return undefined
    const { home, barrier } = this.barriers.get(schema) ?? {}
    const hasEntry = this.options.layout.topology?.hasEntry
    const isPeer = node === this.pairs.get(schema)?.peer && barrier instanceof ObjectBarrier
    const own = node === home || isPeer ? barrier : this.markers.get(node)
    const options = {
      hasClients,
      clientsWait: clientsWait || hasEntry,
      alwaysWaits: this.alwaysWaits,
    }
    return own && new SessionBarrier(own, options)
  }

  /** Reads the state, which polls until all nodes agree. A node that has never lagged gets no other wait. */
  async compareNodes<T>(
    scope: Scope,
    read: () => Promise<T>,
    { tables, isLagWaitShort }: StateOptions,
  ): Promise<T> {
    const barrier = this.barriers.get(scope.schema)?.barrier
    if (
      isLagWaitShort ||
      !(barrier instanceof ObjectBarrier && barrier.lag.isPrompt) ||
      this.alwaysWaits
    ) {
      await this.awaitHome(scope)
      return read()
    }
    const states = await read()
    if (tables) return states
    barrier.forget()
    const pair = this.pairs.get(scope.schema)
    if (pair) pair.agreedCount = pair.writeCount
    return states
  }

  /** Returns a case's home once it shows every write that it has acknowledged. */
  async awaitHome(scope: Scope): Promise<PgNode> {
    const pair = this.pairs.get(scope.schema)
    if (pair) await this.enter(scope, pair.home)
    await this.barriers.get(scope.schema)?.barrier.wait()
    return this.nodes.homeOf(scope)
  }

  createHooks(scope: Scope): ObjectHooks | undefined {
    return this.createHooksFor(scope.schema, async () => {
      const barrier = this.barriers.get(scope.schema)?.barrier
      await (barrier instanceof ObjectBarrier ? barrier.waitForWriter() : barrier?.wait())
      return this.nodes.homeOf(scope)
    })
  }

  /** Call it before the marker tables are dropped. */
  async releaseMarkers(): Promise<void> {
    for (const hooks of this.markerHooks) await hooks.releaseAll()
  }

  private get needsBarrier(): boolean {
    const { layout, profile } = this.options
    return !!layout.topology && needsBarrier(layout.topology) && profile.capabilities.has('schemas')
  }

  /** Only the agreement of all nodes shows afterward that a write has arrived, and these nodes need not agree. */
  private get alwaysWaits(): boolean {
    const { hasEntry, databases } = this.options.layout.topology ?? {}
    return hasEntry || databases !== undefined || hasObjectHooks(this.options.hooks)
  }

  /** PostgreSQL has one log by design. */
  private get isOrdered(): boolean {
    const { layout, profile } = this.options
    const order = layout.topology?.order
    return order ? order === 'total' : profile.sql === 'postgres'
  }

  private describeBarrier(
    schema: string,
    writer: PgNode,
    away: readonly string[] = [],
  ): ObjectBarrierOptions {
    const nodes = [
      writer,
      ...this.nodes.all.filter((one) => one !== writer && !away.includes(one.address)),
    ]
    return {
      objects: new ObjectReader(schema, this.options.profile),
      writer,
      readers: this.options.layout.topology?.hasEntry ? nodes : [writer],
      nodes,
      limit: this.lag.limits.healthy,
      lag: this.lag.of(writer),
    }
  }

  private async useMarker(schema: string, home: PgNode): Promise<void> {
    const barrier = this.markers.getOrInsertComputed(home, () => this.createMarker(home))
    this.barriers.set(schema, { home, barrier })
    barrier.recordWrite()
    await barrier.wait()
  }

  private createMarker(writer: PgNode): MarkerBarrier {
    const { probeName, layout } = this.options
    const schema = `${probeName}_lag${this.markers.size}`
    const hooks = this.createHooksFor(schema, async () => writer)
    if (hooks) this.markerHooks.push(hooks)
    const readers = layout.topology?.hasEntry ? this.nodes.all : [writer]
    const { maxLagMs } = this.lag
    return new MarkerBarrier({ schema, writer, readers, hooks, maxLagMs, lag: this.lag.of(writer) })
  }

  private createHooksFor(scope: string, findNode: () => Promise<PgNode>): ObjectHooks | undefined {
    const { hooks, reader, profile } = this.options
    const hasDuckDBCatalog = profile.capabilities.has('duckdb-catalog')
    return hasObjectHooks(hooks)
      ? new ObjectHooks({ hooks, scope, reader, hasDuckDBCatalog, findNode })
      : undefined
  }
}
