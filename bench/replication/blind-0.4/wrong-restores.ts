import type { EngineSession } from '../../../src/lab/engine.js'
import { quoteString } from '../../../src/sql/identifiers.js'
import { listTables } from '../blind/catalog.js'
import { findSnapshotPosition } from '../blind/wrong-snapshots.js'
import type { Change, ChangedNode } from '../mistake.js'
import { COMPACTION_AFTER, type Node } from '../node.js'
import type { ClusterState, Protocol } from '../protocol.js'
import type { Store } from '../store.js'
import { listKeyColumns, tryQuery } from '../tables.js'
import type { Act } from './acts.js'
import { tryChange } from './rows.js'

/** A node that needs the leader's snapshot does not install it, and applies only the log after it. */
export function ignoreSnapshots(cluster: ClusterState, act: Act): Protocol {
  return {
    restore(_, store) {
      const position = findSnapshotPosition(cluster)
      if (position <= store.position) return
      store.position = position
      act()
    },
  }
}

/** A node that takes over has none of the rows that were written before. */
export async function emptyNewLeader(
  change: Change,
  { admin }: ChangedNode,
  act: Act,
): Promise<void> {
  if (change !== 'elected') return
  const tables = await listTables(admin, 'NOT temporary')
  let rowCount = 0
  // A table with a foreign key is newer than the one that it references, and must be emptied first.
  for (const { path } of tables.toSorted((a, b) => Number(b.oid) - Number(a.oid)))
    rowCount += await tryChange(admin, `DELETE FROM ${path}`)
  if (rowCount > 0) act()
}

/**
 * A node that restarts restores its own last snapshot, if the leader has changed since. This deletes
 * every row whose primary key the snapshot lacks, including the newer ones.
 */
export function deleteRowsAfterSnapshot(cluster: ClusterState, act: Act): Protocol {
  const stopped = new Set<Node>()
  const snapshotTerms = new WeakMap<Store, number>()
  let latest = 0
  return {
    buildRecord(entry) {
      const { term, log } = cluster
      const position = log.length
      if (position - latest < COMPACTION_AFTER) return undefined
      latest = position
      return (store) => {
        store.machine.push([entry])
        if (position !== latest) return
        snapshotTerms.set(store, term)
        store.administer(saveKeys)
      }
    },
    beforeFault(fault, node) {
      if (fault === 'kill' || fault === 'drain') stopped.add(node)
      const { store } = node
      if (fault !== 'start' || !stopped.delete(node) || !store) return
      if ((snapshotTerms.get(store) ?? cluster.term) !== cluster.term)
        store.administer((admin) => deleteUnsavedKeys(admin, act))
    },
  }
}

async function saveKeys(admin: EngineSession): Promise<void> {
  await tryQuery(admin, 'CREATE OR REPLACE TEMP TABLE saved_keys (digest UBIGINT)')
  for (const { path, digest } of await listKeyDigests(admin))
    await tryQuery(admin, `INSERT INTO temp.saved_keys SELECT ${digest} FROM ${path}`)
}

async function deleteUnsavedKeys(admin: EngineSession, act: Act): Promise<void> {
  let rowCount = 0
  for (const { path, digest } of await listKeyDigests(admin))
    rowCount += await tryChange(
      admin,
      `DELETE FROM ${path} WHERE ${digest} NOT IN (FROM temp.saved_keys)`,
    )
  if (rowCount > 0) act()
}

/** For each table with a primary key, an expression that identifies a row among those of all tables. */
async function listKeyDigests(admin: EngineSession): Promise<{ path: string; digest: string }[]> {
  const digests = []
  for (const { path } of await listTables(admin, 'has_primary_key AND NOT temporary')) {
    const key = await listKeyColumns(admin, path)
    digests.push({ path, digest: `hash(${[quoteString(path), ...key].join(', ')})` })
  }
  return digests
}
