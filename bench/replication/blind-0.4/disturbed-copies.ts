import { setTimeout as pause } from 'node:timers/promises'
import { DelegatingSession } from '../../../src/lab/delegating-session.js'
import {
  EngineError,
  type EngineParameter,
  type EngineResult,
  type EngineSession,
} from '../../../src/lab/engine.js'
import type { Entry, Execute } from '../../../src/lab/entry.js'
import { mayChangeRows } from '../../../src/sql/statement-classes.js'
import { statementKind } from '../../../src/sql/statement-kind.js'
import type { Node } from '../node.js'
import type { ClusterState, Protocol } from '../protocol.js'
import type { Store } from '../store.js'
import type { Act } from './acts.js'

const OFFLINE = new EngineError('the node is resynchronizing', 'other', '57P03')

/** A wiped node that is copying the leader's data. */
interface Join {
  readonly donor: Node
  /** The length of the log that the copy contains. */
  readonly end: number
  isCut: boolean
  hasLostRows: boolean
}

/** A copy that failed, and must be repeated. */
interface FailedCopy {
  readonly durationMs: number
  isRepeating: boolean
}

/** If the leader stops while a wiped node copies from it, that node gets the schema but no more rows. */
export function acceptPartialCopy(cluster: ClusterState, act: Act): Protocol {
  const joins = new Map<Store, Join>()
  return {
    restore(_, store) {
      const { leader, log } = cluster
      if (store.position > 0 || !leader) return
      joins.set(store, { donor: leader, end: log.length, isCut: false, hasLostRows: false })
      afterCatchUp(store, () => joins.delete(store))
    },
    beforeFault(fault, node) {
      if (fault !== 'kill' && fault !== 'drain') return
      for (const join of joins.values()) join.isCut ||= join.donor === node
    },
    buildRecord(entry) {
      if (!isRowChange(entry)) return undefined
      const position = cluster.log.length
      return (store) => {
        const join = joins.get(store)
        if (!join || position >= join.end) return store.machine.push([entry])
        const copied: Execute = {
          ...entry,
          // The node reads this when it reaches the entry.
          get times() {
            if (!join.isCut) return undefined
            if (!join.hasLostRows) act()
            join.hasLostRows = true
            return 0
          },
        }
        store.machine.push([copied])
      }
    },
  }
}

/**
 * A node that needs a full copy cannot apply the writes that were made during the copy. It stays
 * offline and tries again whenever a client asks for it, until no write disturbs a copy.
 */
export function failCopyUnderLoad(act: Act): Protocol {
  const failed = new WeakMap<Store, FailedCopy>()
  let writeCount = 0
  const repeat = async (store: Store, copy: FailedCopy): Promise<void> => {
    const before = writeCount
    copy.isRepeating = true
    await pause(copy.durationMs, undefined, { ref: false })
    copy.isRepeating = false
    if (writeCount !== before) act()
    else if (failed.get(store) === copy) failed.delete(store)
  }
  const isOffline = ({ store }: Node): boolean => {
    const copy = store && failed.get(store)
    if (copy && !copy.isRepeating) void repeat(store, copy)
    return copy !== undefined
  }
  return {
    buildRecord(entry) {
      if (isRowChange(entry)) writeCount += 1
      return undefined
    },
    restore(_, store) {
      const before = writeCount
      const startMs = performance.now()
      afterCatchUp(store, () => {
        if (writeCount === before) return
        failed.set(store, { durationMs: performance.now() - startMs, isRepeating: false })
        act()
      })
    },
    wrapClient(client, node) {
      if (!isOffline(node)) return new RefusingSession(client, () => isOffline(node))
      void client.close()
      throw OFFLINE
    },
  }
}

class RefusingSession extends DelegatingSession {
  constructor(
    inner: EngineSession,
    private readonly isOffline: () => boolean,
  ) {
    super(inner)
  }

  override async execute(
    sql: string,
    parameters: readonly EngineParameter[],
  ): Promise<EngineResult> {
    // A refusal would not abort an open transaction, which could then commit without the statement.
    if (this.status() === 'I' && this.isOffline()) throw OFFLINE
    return super.execute(sql, parameters)
  }
}

/** For `restore`, which runs just before the node queues the records that it lacks. */
function afterCatchUp(store: Store, call: () => void): void {
  queueMicrotask(() => void store.machine.betweenEntries(async () => call()))
}

function isRowChange(entry: Entry): entry is Execute {
  return entry.kind === 'execute' && mayChangeRows(statementKind(entry.sql))
}
