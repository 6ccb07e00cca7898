import type { Profile } from '../../../core/profile.js'
import { isInScope, OWN_PREFIX } from '../../own-names.js'
import type { ClusterNodes } from '../cluster-nodes.js'
import { describeFailureReason, type PgNode } from '../pg-node.js'
import { pollUntil, spreadWaits } from '../poll.js'
import { dropLeftovers, findLeftovers, type QueryableNode } from './leftovers.js'

const RETRY_WAITS_MS = [100, 500]
const LOCK_WAIT = "SET LOCAL lock_timeout = '500ms'"
const SLOW_DROP_MS = 10_000

/** Drops the scopes of one target, and checks at the end that they are gone. */
export class DroppedScopes {
  /** For each scope's schema: whether it may contain altered tables. */
  private readonly all = new Map<string, boolean>()
  /** For each name that was searched for: why objects were, or may have been, left behind. */
  private readonly failures = new Map<string, readonly string[]>()

  /** The scopes in which a statement never ended, and may still hold its locks. */
  private readonly locked = new Set<string>()

  /** Filled by finish(): the addresses of the nodes that still have objects. */
  readonly uncleanNodes: string[] = []

  constructor(
    private readonly profile: Profile,
    private readonly maxLagMs = 0,
  ) {}

  /** What could not be dropped or checked, with the reason. */
  get leftovers(): readonly string[] {
    return [...this.failures.values()].flat()
  }

  dropAtEnd(schema: string): void {
    this.all.set(schema, this.all.get(schema) ?? false)
  }

  /** Keeps the DROP of this scope from waiting for a statement that hangs. DuckDB never waits for a lock. */
  markLocked(schema: string): void {
    if (this.profile.sql === 'postgres') this.locked.add(schema)
  }

  /** Returns true if the whole scope was dropped. */
  async drop(
    node: QueryableNode,
    schema: string,
    hasAltered: boolean,
    isOnlySchema = false,
  ): Promise<boolean> {
    const isRisky = hasAltered || this.all.get(schema) === true
    const { kept } = await dropLeftovers(
      this.locked.has(schema) ? limitLockWait(node) : node,
      schema,
      {
        profile: this.profile,
        isRisky,
        isOnlySchema,
      },
    )
    this.all.set(schema, isRisky)
    if (kept.length > 0) this.failures.set(schema, kept)
    else this.failures.delete(schema)
    return kept.length === 0
  }

  /**
   * Drops whatever still exists. An earlier obstacle, such as an aborted transaction, may be gone
   * by now. Also, a server with a connection pool may have run a DROP inside another client's open
   * transaction, which was later rolled back. And a node of a cluster may have missed a DROP,
   * so every node is checked, including those that goldeneye must not write to.
   */
  async finish(cluster: ClusterNodes): Promise<void> {
    if (this.all.size === 0) return
    for (const node of await cluster.listWriters())
      await pollUntil(
        () => this.dropRemaining(node),
        Boolean,
        this.maxLagMs > 0 ? RETRY_WAITS_MS : [],
      )
    const remaining = await Promise.all(cluster.all.map((node) => this.describeRemaining(node)))
    this.failures.clear()
    this.failures.set(OWN_PREFIX, remaining.flat())
    this.all.clear()
  }

  /** Returns false if a retry may help. On a lagging node, a scope can outlive its DROP for a moment. */
  private async dropRemaining(node: PgNode): Promise<boolean> {
    const left = await this.findRemaining(node)
    let isClean = true
    for (const schema of typeof left === 'string' ? [] : left) {
      const startedMs = performance.now()
      if (await this.drop(node, schema, false)) continue
      // Give up on a single server, and after a slow failure, because each further attempt can be as slow.
      if (this.maxLagMs === 0 || performance.now() - startedMs > SLOW_DROP_MS) return true
      isClean = false
    }
    return isClean
  }

  private async describeRemaining(node: PgNode): Promise<readonly string[]> {
    const left = await pollUntil(
      () => this.findRemaining(node),
      (found) => typeof found === 'string' || found.length === 0,
      spreadWaits(this.maxLagMs),
    )
    if (typeof left === 'string') return [`${OWN_PREFIX}: ${left}`]
    if (left.length > 0) this.uncleanNodes.push(node.address)
    return left.flatMap(
      (schema) => this.failures.get(schema) ?? `${schema}: it still exists on ${node.address}`,
    )
  }

  /** Returns the scopes that still have objects on a node, or the reason why that is unknown. */
  private async findRemaining(node: QueryableNode): Promise<readonly string[] | string> {
    const found = await findLeftovers(node, this.profile, OWN_PREFIX)
    if (found.kind !== 'rows') return describeFailureReason(found)
    return [...this.all.keys()].filter((schema) =>
      found.rows.some(([, name]) => isInScope(name ?? '', schema)),
    )
  }
}

function limitLockWait(node: QueryableNode): QueryableNode {
  return {
    query: (sql, ...rest) =>
      node.query(sql.startsWith('DROP ') ? `${LOCK_WAIT}; ${sql}` : sql, ...rest),
  }
}
