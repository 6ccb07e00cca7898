import { type Catalog, getMetadataRows, listLiveRows, type MetadataRow } from './catalog/catalog.js'
import type { Draft } from './catalog/draft.js'
import { buildDeterministicNow } from './catalog/value.js'
import type { ClientQuery, ClientQueryMaker, QueryChoices } from './read.js'

/**
 * One transactional client operation with fixed targets. A retry applies it to a newer catalog,
 * with new ids.
 */
export interface Operation {
  readonly features: readonly string[]
  /** Whether the targets still exist. If not, the client cannot commit the operation. */
  readonly applies: (catalog: Catalog) => boolean
  readonly write: (draft: Draft) => void
  /** The statements before the commit, which depend on the snapshot that was read. A retry does not send them again. */
  readonly prelude?: (catalog: Catalog) => readonly ClientQuery[]
  /** The statements after the COMMIT, sent outside any transaction. */
  readonly aftermath?: (catalog: Catalog) => readonly ClientQuery[]
}

export interface OperationChoices extends QueryChoices {
  readonly flag: boolean
}

/**
 * Builds an operation that is valid for the catalog. Returns undefined if the catalog has no
 * suitable target.
 */
export type OperationMaker = (catalog: Catalog, pick: OperationChoices) => Operation | undefined

/** Makes `choose` return the last element, which is the newest row. */
export const NEWEST = -1

export function pickByIndex<T>(from: readonly T[], n: number): T | undefined {
  if (n === NEWEST) return from.at(-1)
  return from.length === 0 ? undefined : from[n % from.length]
}

export type ObjectKind = 'schema' | 'table' | 'view' | 'macro' | 'data_file'

export function requireLive(kind: ObjectKind, id: number): Operation['applies'] {
  return (catalog) =>
    listLiveRows(catalog, `ducklake_${kind}`).some((row) => row[`${kind}_id`] === id)
}

interface TableInCatalog {
  readonly catalog: Catalog
  readonly table: MetadataRow
  readonly tableId: number
}

function chooseTable<T extends QueryChoices>(catalog: Catalog, pick: T) {
  const table = pickByIndex(listLiveRows(catalog, 'ducklake_table'), pick.target)
  return table && { ...pick, catalog, table, tableId: Number(table.table_id) }
}

/** Defines an operation on a live table. The table must still exist when the operation commits. */
export function defineTableOperation(
  plan: (chosen: TableInCatalog & OperationChoices) => Omit<Operation, 'applies'>,
): OperationMaker {
  return (catalog, pick) => {
    const chosen = chooseTable(catalog, pick)
    return chosen && { applies: requireLive('table', chosen.tableId), ...plan(chosen) }
  }
}

export function defineTableQueries(
  make: (chosen: TableInCatalog & QueryChoices) => readonly ClientQuery[],
): ClientQueryMaker {
  return (catalog, pick) => {
    const chosen = chooseTable(catalog, pick)
    return chosen ? make(chosen) : []
  }
}

/**
 * Builds the row that schedules a data or delete file for deletion. Its path is relative to the
 * lake's data path.
 */
export function buildScheduledDeletionRow(
  catalog: Catalog,
  file: MetadataRow,
  key: string,
): MetadataRow {
  const directory = file.path_is_relative ? getFileDirectory(catalog, file) : ''
  return {
    data_file_id: Number(file[key]),
    path: directory + String(file.path),
    path_is_relative: file.path_is_relative ?? true,
    schedule_start: buildDeterministicNow(catalog.snapshotId + 1),
  }
}

function getFileDirectory(catalog: Catalog, file: MetadataRow): string {
  const table = getMetadataRows(catalog, 'ducklake_table').find(
    (row) => row.table_id === file.table_id,
  )
  const schemas = getMetadataRows(catalog, 'ducklake_schema')
  const schema = schemas.find((row) => row.schema_id === table?.schema_id)
  return (schema ? String(schema.path) : '') + (table ? String(table.path) : '')
}
