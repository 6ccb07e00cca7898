import type { Scope } from '../../../core/target.js'
import type { ClusterNodes } from '../cluster-nodes.js'
import { hasObjectHooks, ObjectHooks } from '../hooks/object-hooks.js'
import type { PgNode } from '../pg-node.js'
import type { PgSessionHost } from '../pg-session.js'
import type { OpenedOptions } from '../pg-target-options.js'
import { needsBarrier, WriteBarrier } from './write-barrier.js'

/** Creates a target's write barriers and object hooks. Each needs the other: hooks wait for a barrier, whose table gets the hooks. */
export class ReplicationSupport {
  private readonly barriers = new Map<PgNode, WriteBarrier>()
  private readonly markerHooks: ObjectHooks[] = []

  constructor(
    private readonly nodes: ClusterNodes,
    private readonly options: OpenedOptions,
  ) {}

  findBarrier(writer: PgNode): WriteBarrier | undefined {
    const {
      layout: { topology },
      probeName,
      profile,
    } = this.options
    if (!topology || !needsBarrier(topology) || !profile.capabilities.has('schemas'))
      return undefined
    const known = this.barriers.get(writer)
    if (known) return known
    const schema = `${probeName}_lag${this.barriers.size}`
    const hooks = this.createHooksFor(schema, async () => writer)
    if (hooks) this.markerHooks.push(hooks)
    const readers = topology.hasEntry ? this.nodes.all : [writer]
    const barrier = new WriteBarrier({
      schema,
      writer,
      readers,
      hooks,
      maxLagMs: topology.maxLagMs,
    })
    this.barriers.set(writer, barrier)
    return barrier
  }

  /**
   * A barrier slows concurrent clients down, which can hide races. They use it only if their node has
   * been seen to lag, or if an entry point may spread them over several nodes.
   */
  findSessionBarrier(node: PgNode, isConcurrent: boolean): PgSessionHost['barrier'] {
    const barrier = this.barriers.get(node)
    if (!barrier || !isConcurrent || this.options.layout.topology?.hasEntry) return barrier
    return {
      recordWrite: () => barrier.recordWrite(),
      wait: async () => (barrier.hasLagged ? barrier.wait() : undefined),
    }
  }

  /** Returns a case's home once it shows every write that it has acknowledged. */
  async awaitHome(scope: Scope): Promise<PgNode> {
    const home = await this.nodes.homeOf(scope)
    await this.barriers.get(home)?.wait()
    return home
  }

  createHooks(scope: Scope): ObjectHooks | undefined {
    return this.createHooksFor(scope.schema, () => this.awaitHome(scope))
  }

  /** Call it before the marker tables are dropped. */
  async releaseMarkers(): Promise<void> {
    for (const hooks of this.markerHooks) await hooks.releaseAll()
  }

  private createHooksFor(scope: string, findNode: () => Promise<PgNode>): ObjectHooks | undefined {
    const { hooks, reader, profile } = this.options
    const hasDuckDBCatalog = profile.capabilities.has('duckdb-catalog')
    return hasObjectHooks(hooks)
      ? new ObjectHooks({ hooks, scope, reader, hasDuckDBCatalog, findNode })
      : undefined
  }
}
