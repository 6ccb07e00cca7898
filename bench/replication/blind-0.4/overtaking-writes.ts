import type { Execute } from '../../../src/lab/entry.js'
import { normalizeQualifiedName } from '../../../src/sql/identifiers.js'
import type { ClusterState, Protocol } from '../protocol.js'
import { findWrittenTable } from '../statements.js'
import type { Store } from '../store.js'
import type { Act } from './acts.js'

/** An autocommit write that a node has received and not yet started. */
interface Waiting {
  readonly position: number
  readonly origin: Store
  readonly table: string
  /** The node's own copy of the entry, which a later one can replace. */
  readonly queued: Execute
}

/** While a write from one node waits on a second, a third node's write to that table overtakes it. */
export function overtakeWaitingWrites(cluster: ClusterState, act: Act): Protocol {
  const waiting = new WeakMap<Store, Waiting>()
  return {
    buildRecord(entry, origin) {
      if (entry.kind !== 'execute') return undefined
      if (origin.machine.sessions.get(entry.session)?.engine.status() !== 'I') return undefined
      const name = findWrittenTable(entry.sql)
      if (!name) return undefined
      const write = { position: cluster.log.length, origin, table: normalizeQualifiedName(name) }
      return (store) => {
        const { machine } = store
        if (store === origin) return machine.push([entry])
        const earlier = waiting.get(store)
        const isAdjacent = earlier?.position === write.position - 1
        if (isAdjacent && earlier.origin !== origin && earlier.table === write.table) {
          act()
          machine.push([{ ...earlier.queued }])
          Object.assign(earlier.queued, entry)
          return
        }
        const own = { ...write, queued: { ...entry } }
        waiting.set(store, own)
        void machine.betweenEntries(async () => waiting.get(store) === own && waiting.delete(store))
        machine.push([own.queued])
      }
    },
  }
}
