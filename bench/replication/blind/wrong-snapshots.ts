import type { EngineSession } from '../../../src/lab/engine.js'
import { quoteString } from '../../../src/sql/identifiers.js'
import { COMPACTION_AFTER, type Node } from '../node.js'
import type { ClusterState, Protocol } from '../protocol.js'
import { listKeyColumns, tryQuery } from '../tables.js'
import { listTables } from './catalog.js'

/** The rows of a table that a node must fetch to restore a snapshot. */
interface Fetch {
  readonly firstRowid: string
  readonly lastRowid: string
  /** A condition that finds the first row, even after an UPDATE has moved it. */
  readonly isFirst: string
}

/** A leader sends each snapshot to a node only once, even if that node is wiped afterwards. */
export function sendSnapshotOnce(cluster: ClusterState): Protocol {
  const sent = new Map<Node, string>()
  return {
    restore(node, store) {
      if (!cluster.leader) return
      const position = findSnapshotPosition(cluster)
      const snapshot = `${cluster.term}/${position}`
      if (sent.get(node) === snapshot) store.position = Math.max(store.position, position)
      sent.set(node, snapshot)
    },
  }
}

/** If the oldest row that a node must fetch was deleted after the snapshot, it fetches no row of that table. */
export function stopAtDeletedRow(cluster: ClusterState): Protocol {
  return {
    restore(node, store) {
      const position = findSnapshotPosition(cluster)
      if (position <= store.position) return
      let own: ReadonlyMap<string, Fetch> = new Map()
      let fetches = own
      store.administer(async (admin) => {
        own = await listFetches(admin, own)
      })
      node.receive(position)
      store.administer(async (admin) => {
        fetches = await listFetches(admin, own)
      })
      node.receive()
      store.administer((admin) => dropFailedFetches(admin, fetches))
    },
  }
}

/** The leader takes a snapshot after every `COMPACTION_AFTER` records. */
export function findSnapshotPosition({ log }: ClusterState): number {
  return log.length - (log.length % COMPACTION_AFTER)
}

/** Returns the rows that follow those in `own`, by the oid of their table. */
async function listFetches(
  admin: EngineSession,
  own: ReadonlyMap<string, Fetch>,
): Promise<Map<string, Fetch>> {
  const fetches = new Map<string, Fetch>()
  for (const { oid, path, hasKey } of await listTables(admin, 'NOT temporary')) {
    const key = hasKey ? await listKeyColumns(admin, path) : ['rowid']
    const identity = `row(${key.join(', ')})::VARCHAR`
    const rows = await tryQuery(
      admin,
      `SELECT min(rowid), max(rowid), arg_min(${identity}, rowid) FROM ${path}
       WHERE rowid > ${own.get(oid)?.lastRowid ?? -1} HAVING count(*) > 0`,
    )
    for (const [firstRowid = '', lastRowid = '', first = ''] of rows ?? [])
      fetches.set(oid, { firstRowid, lastRowid, isFirst: `${identity} = ${quoteString(first)}` })
  }
  return fetches
}

async function dropFailedFetches(
  admin: EngineSession,
  fetches: ReadonlyMap<string, Fetch>,
): Promise<void> {
  for (const { oid, path } of await listTables(admin, 'NOT temporary')) {
    const fetch = fetches.get(oid)
    if (!fetch) continue
    const { firstRowid, lastRowid, isFirst } = fetch
    const found = await tryQuery(
      admin,
      `SELECT 1 FROM ${path} WHERE rowid = ${firstRowid} OR ${isFirst}`,
    )
    if (found?.length === 0)
      await tryQuery(
        admin,
        `DELETE FROM ${path} WHERE rowid BETWEEN ${firstRowid} AND ${lastRowid}`,
      )
  }
}
