import {
  type Mirror,
  ROW_ID,
  selectMissing,
  type TableVersion,
  Unmodelled,
  VISIBLE_COLUMNS,
} from './mirror.js'
import type { Snapshots } from './snapshots.js'

export interface FeedRequest {
  /** The table at the last snapshot. All changes are reported with its columns. */
  readonly table: TableVersion
  readonly firstId: number
  readonly lastId: number
}

/** Builds a query with the columns of `table_changes` from the differences between consecutive snapshots. */
export async function buildChangeFeed(
  mirror: Mirror,
  snapshots: Snapshots,
  { table, firstId, lastId }: FeedRequest,
): Promise<string> {
  const empty = `(FROM ${table.mirror} LIMIT 0)`
  const evolve = async (version: TableVersion | undefined): Promise<string> =>
    version ? mirror.evolve(version.mirror, table.log.slice(version.log.length)) : empty
  const parts = [selectChanges(0, [empty, empty], ADDED)]
  for (let id = Math.max(1, firstId); id <= lastId; id += 1) {
    const [before, after] = [id - 1, id].map((one) => snapshots.read(one).get(table.id))
    const writes = after?.log.slice(before?.log.length).filter(({ kind }) => kind !== 'alter') ?? []
    if (writes.length === 0) continue
    // DuckLake does not specify whether the feed lists a row version that never outlived its transaction.
    if (writes.slice(1).some(({ kind }) => kind === 'modify'))
      throw new Unmodelled('a transaction may have changed its own rows')
    const [older, newer] = [await evolve(before), await evolve(after)]
    parts.push(selectChanges(id, [newer, older], ADDED), selectChanges(id, [older, newer], REMOVED))
  }
  return parts.join(' UNION ALL ')
}

/** The change types of a row that exists in only one of two snapshots, and of one that exists in both. */
export const ADDED = "['insert', 'update_postimage']"
export const REMOVED = "['delete', 'update_preimage']"

function selectChanges(id: number, [table, other]: readonly [string, string], types: string) {
  const isUpdate = `${ROW_ID} IN (SELECT ${ROW_ID} FROM ${other})`
  return `SELECT ${id}::BIGINT AS snapshot_id, ${ROW_ID} AS rowid, ${types}[1 + (${isUpdate})::INTEGER] AS change_type,
    ${VISIBLE_COLUMNS} ${selectMissing(table, other)}`
}
