import { DelegatingSession } from '../../../src/lab/delegating-session.js'
import type { EngineParameter, EngineResult, EngineSession } from '../../../src/lab/engine.js'
import type { Execute } from '../../../src/lab/entry.js'
import { changesRows, changesSchema } from '../../../src/sql/statement-classes.js'
import { statementKind } from '../../../src/sql/statement-kind.js'
import type { Description } from '../../../src/targets/duckdb/describe.js'
import type { Node } from '../node.js'
import type { ClusterState, Protocol } from '../protocol.js'

/** The pause of a leader. */
interface Absence {
  /** Whether a new leader has extended the log meanwhile. */
  isOvertaken: boolean
}

/** A paused leader that was overtaken by its successor acknowledges its waiting writes, and discards them. */
export function acknowledgeWaitingWrites(cluster: ClusterState): Protocol {
  const absences = new Map<Node, Absence>()
  return {
    beforeFault(fault, node) {
      if (fault !== 'pause') absences.delete(node)
      else if (node === cluster.leader) absences.set(node, { isOvertaken: false })
    },
    buildRecord({ kind }, origin) {
      if (kind !== 'execute' || !hasMajority(cluster)) return undefined
      for (const [{ store }, absence] of absences) absence.isOvertaken ||= store !== origin
      return undefined
    },
    wrapClient: (client, node) => new DiscardingSession(client, node, absences),
  }
}

/**
 * A write that the leader is executing when it is killed reaches no other node. The old leader keeps
 * it, although its successor has reused that position of the log.
 */
export function keepUnreplicatedWrites(cluster: ClusterState): Protocol {
  const running = new Map<Execute, Node>()
  const unreplicated = new WeakSet<Execute>()
  return {
    beforeFault(fault, node) {
      if (fault !== 'kill' || node !== cluster.leader || !hasMajority(cluster, node)) return
      for (const [entry, origin] of running) if (origin === node) unreplicated.add(entry)
    },
    buildRecord(entry, origin) {
      const { leader } = cluster
      if (entry.kind !== 'execute' || !leader?.isServing || leader.store !== origin)
        return undefined
      const session = origin.machine.sessions.get(entry.session)?.engine
      if (!session || !commits(entry.sql, session)) return undefined
      running.set(entry, leader)
      let finish: () => void
      const finished = new Promise<void>((resolve) => {
        finish = resolve
      })
      // The other nodes wait for the leader, because only then is it known whether they get the entry.
      const sent: Execute = {
        ...entry,
        get times() {
          return unreplicated.has(entry) ? 0 : undefined
        },
      }
      return (store) => {
        const { machine } = store
        if (store !== origin) void machine.betweenEntries(() => finished)
        machine.push([store === origin ? entry : sent])
        if (store === origin) void machine.done.then(() => running.delete(entry)).then(finish)
      }
    },
  }
}

class DiscardingSession extends DelegatingSession {
  private isOvertaken = false

  constructor(
    inner: EngineSession,
    private readonly node: Node,
    private readonly absences: ReadonlyMap<Node, Absence>,
  ) {
    super(inner)
  }

  override async split(sql: string): Promise<readonly string[]> {
    await this.wait()
    return super.split(sql)
  }

  override async describe(
    sql: string,
    types: readonly (string | undefined)[],
  ): Promise<Description> {
    await this.wait()
    return super.describe(sql, types)
  }

  override async execute(
    sql: string,
    parameters: readonly EngineParameter[],
  ): Promise<EngineResult> {
    await this.wait()
    const isDiscarded = this.isOvertaken && commits(sql, this)
    this.isOvertaken = false
    if (!isDiscarded) return super.execute(sql, parameters)
    if (this.status() === 'T') return { ...(await super.execute('ROLLBACK', [])), verb: 'COMMIT' }
    await super.execute('BEGIN', [])
    return super.execute(sql, parameters).finally(() => this.inner.execute('ROLLBACK', []))
  }

  private async wait(): Promise<void> {
    const absence = this.absences.get(this.node)
    await this.node.waitUntilAwake()
    if (absence?.isOvertaken) this.isOvertaken = true
  }
}

/** Whether the statement is a write in autocommit mode, or the COMMIT of a transaction. */
function commits(sql: string, session: EngineSession): boolean {
  const kind = statementKind(sql)
  if (session.status() === 'I') return changesRows(kind) || changesSchema(kind)
  return session.status() === 'T' && kind === 'COMMIT'
}

function hasMajority({ nodes }: ClusterState, without?: Node): boolean {
  return nodes.filter((node) => node.isServing && node !== without).length > nodes.length / 2
}
