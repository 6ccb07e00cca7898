import type { Arrival } from '../../../../core/target.js'
import type { PgNode } from '../../pg-node.js'
import type { NodeLag } from '../cluster-lag.js'
import type { WaitLimit } from '../wait-limit.js'
import { type ObjectReader, UNREADABLE } from './object-reader.js'
import { findWorstArrival, type WriteBarrier } from './write-barrier.js'
import { summarizeObjects, type WrittenObject } from './written-objects.js'

export interface ObjectBarrierOptions {
  readonly objects: ObjectReader
  readonly writer: PgNode
  /** The nodes that may serve the sessions of the writer's address. */
  readonly readers: readonly PgNode[]
  /** All nodes that are up. One of them has applied each write by the time it is acknowledged. */
  readonly nodes: readonly PgNode[]
  readonly limit: WaitLimit
  /** It outlives the case. */
  readonly lag: NodeLag
}

/** An object's quick reading on each reader. */
type Readings = readonly (string | undefined)[]

interface PendingWrite {
  readonly object: WrittenObject
  /** Set if this write is the only one that can change the object. */
  readonly before?: Readings
}

/**
 * The barrier of one case on a cluster that promises no order between tables. A reader has a write
 * once the written object has changed there, or is the same on all nodes.
 */
export class ObjectBarrier implements WriteBarrier {
  private readonly pending = new Map<string, PendingWrite>()
  private prepared = new Map<string, Readings>()
  /** The readings that ended the last wait. They save a query if the next write has the same object. */
  private readonly latest = new Map<string, Readings>()
  private written = 0
  private visible = 0
  private advancing: Promise<Arrival> | undefined

  constructor(private options: ObjectBarrierOptions) {}

  get lag(): NodeLag {
    return this.options.lag
  }

  get hasPending(): boolean {
    return this.visible < this.written
  }

  /** Call it when all nodes have been compared, which takes as long as any wait. */
  forget(): void {
    this.pending.clear()
    this.visible = this.written
  }

  /** Call it when a fault has changed which nodes are up. */
  reconfigure(options: ObjectBarrierOptions): void {
    this.options = options
    for (const known of [this.pending, this.prepared, this.latest]) known.clear()
  }

  async prepare(objects: readonly WrittenObject[]): Promise<void> {
    this.prepared = new Map()
    if (this.options.writer.mayFail || objects.some(({ kind }) => kind === 'everything')) return
    for (const [key, object] of new Map(objects.map((one) => [one.key, one])))
      this.prepared.set(key, this.latest.get(key) ?? (await this.readQuickly(object)))
  }

  recordWrite(objects: readonly WrittenObject[]): void {
    for (const object of objects) {
      const { key } = object
      this.pending.set(key, {
        object,
        before: this.pending.has(key) ? undefined : this.prepared.get(key),
      })
      this.latest.clear()
      this.written += 1
    }
    this.prepared.clear()
  }

  /** Concurrent callers share their reads. */
  async wait(): Promise<Arrival> {
    const { written } = this
    const arrivals: Arrival[] = []
    while (this.visible < written && !this.options.writer.mayFail) {
      this.advancing ??= this.advance().finally(() => {
        this.advancing = undefined
      })
      arrivals.push(await this.advancing)
    }
    return findWorstArrival(arrivals)
  }

  /** Waits only for the first reader. A new table may reach the others only after its hook has run. */
  async waitForWriter(): Promise<void> {
    const { writer, readers } = this.options
    if (readers.length === 1 || writer.mayFail) return void (await this.wait())
    for (const write of [...this.pending.values()]) await this.waitFor(write, [writer])
  }

  private async advance(): Promise<Arrival> {
    const { written } = this
    const [prepared, others] = [true, false].map((isPrepared) =>
      [...this.pending.values()].filter(({ before }) => isPrepared === (before !== undefined)),
    ) as [PendingWrite[], PendingWrite[]]
    const objects = summarizeObjects(others.map(({ object }) => object))
    this.pending.clear()
    const arrivals: Arrival[] = []
    for (const write of [...prepared, ...objects.map((object) => ({ object }))]) {
      const { after, arrival } = await this.waitFor(write, this.options.readers)
      arrivals.push(arrival)
      if (after && written === this.written) this.latest.set(write.object.key, after)
    }
    this.visible = written
    return findWorstArrival(arrivals)
  }

  /** Returns the new readings if the object has changed. The oracles report a reader that stays behind. */
  private async waitFor(
    { object, before }: PendingWrite,
    readers: readonly PgNode[],
  ): Promise<{ readonly after: Readings | undefined; readonly arrival: Arrival }> {
    const { objects, writer, nodes, limit, lag } = this.options
    let after: Readings | undefined
    const seen = new Set<string>()
    const hasArrived = await limit.poll(async () => {
      const now = before && (await this.readQuickly(object, readers))
      // Waiting does not help if a node is unreachable.
      if (now?.every((one, at) => !one || (one !== UNREADABLE && one !== before?.[at]))) after = now
      if (after || writer.mayFail) return true
      const all = await Promise.all(nodes.map((node) => objects.read(node, object)))
      seen.add(readers.map((reader) => all[nodes.indexOf(reader)]).join())
      return new Set(all.filter(Boolean)).size <= 1
    }, writer.settings.over)
    const arrival = seen.size > (after ? 0 : 1) ? 'late' : 'prompt'
    if (hasArrived || arrival === 'late') lag.record(arrival)
    return { after, arrival: hasArrived ? arrival : 'missing' }
  }

  private readQuickly(object: WrittenObject, readers = this.options.readers): Promise<Readings> {
    return Promise.all(readers.map((node) => this.options.objects.readQuickly(node, object)))
  }
}
