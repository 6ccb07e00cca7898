import type { DuckLakeVersion } from '../../../src/building-blocks.js'
import {
  type Catalog,
  type Change,
  filterRowsByIds,
  listLiveRows,
  type MetadataRow,
} from './catalog.js'
import type { SnapshotChange } from './change.js'
import { getOmittedColumnValue, TABLES } from './tables.js'
import { formatValuesTuple, quoteIdentifierIfNeeded } from './value.js'

export const SECTION = {
  snapshot: 1,
  migration: 1.5,
  drops: 2,
  schemas: 3,
  tables: 4,
  macros: 5,
  mappings: 6,
  compactionDeletes: 6.5,
  data: 7,
  flushes: 8,
  wholeFileDeletes: 9,
  partialDeletes: 10,
  inlinedDeletes: 11,
  rewrites: 13,
  schemaVersions: 14,
  changes: 15,
} as const

export type BatchSection = keyof typeof SECTION

export interface BatchStatement extends Change {
  readonly section: BatchSection
}

/** A commit under construction. New ids continue from the counters of the base snapshot. */
export interface Draft {
  readonly base: Catalog
  /** The operation's number. UUIDs and paths are derived from it, so they stay the same on a retry. */
  readonly operation: number
  readonly snapshotId: number
  /** The specification that the catalog follows after the commit. */
  spec: DuckLakeVersion
  schemaVersion: number
  nextCatalogId: number
  nextFileId: number
  readonly statements: BatchStatement[]
  readonly changes: SnapshotChange[]
}

/**
 * Increments the schema version, as all DDL does. Pass `tableId` if a table's columns or keys
 * change, to record the version for that table too.
 */
export function bumpSchemaVersion(draft: Draft, tableId?: number): void {
  draft.schemaVersion = draft.base.schemaVersion + 1
  if (tableId === undefined) return
  const row = { schema_version: draft.schemaVersion, table_id: tableId }
  addMetadataInserts(draft, 'schemaVersions', { ducklake_schema_versions: [row] })
}

/**
 * Adds an INSERT for each table that has rows in `into`. `begin_snapshot` defaults to this
 * snapshot, and other omitted columns to NULL.
 */
export function addMetadataInserts(
  draft: Draft,
  section: BatchSection,
  into: Readonly<Record<string, readonly MetadataRow[]>>,
): void {
  for (const [table, given] of Object.entries(into)) {
    if (given.length === 0) continue
    const rows = given.map((row) => fillOmittedColumns(draft, table, row))
    // The client writes this keyword in lowercase when it creates macros.
    const keyword = section === 'macros' ? 'values' : 'VALUES'
    const values = rows.map((row) => formatValuesTuple(Object.values(row)))
    const sql = `INSERT INTO {M}.${table} ${keyword} ${values.join(', ')}`
    draft.statements.push({ section, sql, effects: [{ kind: 'insert', table, rows }] })
  }
}

export function fillOmittedColumns({ base, snapshotId }: Draft, table: string, row: MetadataRow) {
  const columns = TABLES[base.spec].get(table)
  if (!columns) return row
  const usual: MetadataRow = { begin_snapshot: snapshotId, ...row }
  return Object.fromEntries(
    columns.map(([name]): [string, MetadataRow[string]] => [
      name,
      usual[name] ?? getOmittedColumnValue(name, row),
    ]),
  )
}

export function addEndSnapshotUpdate(
  draft: Draft,
  section: BatchSection,
  ended: { readonly table: string; readonly rows: readonly MetadataRow[]; readonly sql: string },
): void {
  const { table, rows, sql } = ended
  const pairs = rows.map((row) => [row, { ...row, end_snapshot: draft.snapshotId }] as const)
  draft.statements.push({ section, sql, effects: [{ kind: 'update', table, pairs }] })
}

/** `UPDATE table SET end_snapshot = S WHERE end_snapshot IS NULL AND column IN (ids)` */
export function endRowsById(
  draft: Draft,
  table: string,
  ended: {
    readonly column: string
    readonly ids: readonly number[]
    readonly section?: BatchSection
  },
): void {
  const { column, ids, section = 'drops' } = ended
  const rows = filterRowsByIds(listLiveRows(draft.base, table), column, ids)
  const where = `end_snapshot IS NULL AND ${column} IN (${ids})`
  const sql = `UPDATE {M}.${table} SET end_snapshot = ${draft.snapshotId} WHERE ${where}`
  addEndSnapshotUpdate(draft, section, { table, rows, sql })
}

/** Adds `CREATE TABLE IF NOT EXISTS {M}.table(...)`, for a table that the client creates when it first needs it. */
export function createIfMissing(
  draft: Draft,
  section: BatchSection,
  made: { readonly table: string; readonly columns: readonly (readonly [string, string])[] },
): void {
  const { table } = made
  const columns = made.columns
    .map(([name, type]) => `${quoteIdentifierIfNeeded(name)} ${type}`)
    .join(', ')
  const sql = `CREATE TABLE IF NOT EXISTS {M}.${table}(${columns})`
  const isNew = !draft.base.tables.has(table)
  draft.statements.push({ section, sql, effects: isNew ? [{ kind: 'create', table }] : [] })
}
