import type { DuckLakeVersion } from '../../../src/building-blocks.js'
import type { MetadataValue } from './value.js'

/**
 * A model of a DuckLake catalog. Rows are immutable and compared by identity: transactions that
 * write the same row object conflict.
 */
export interface Catalog {
  /** The DuckLake specification version. 1.1 has more columns and renames those of inlined tables. */
  readonly spec: DuckLakeVersion
  readonly snapshotId: number
  readonly schemaVersion: number
  readonly nextCatalogId: number
  readonly nextFileId: number
  readonly tables: ReadonlyMap<string, readonly MetadataRow[]>
}

/** A row, keyed by column name in column order. */
export type MetadataRow = Readonly<Record<string, MetadataValue>>

export type RowEffect =
  | { readonly kind: 'create'; readonly table: string }
  | { readonly kind: 'drop'; readonly table: string }
  | { readonly kind: 'insert'; readonly table: string; readonly rows: readonly MetadataRow[] }
  | { readonly kind: 'delete'; readonly table: string; readonly rows: readonly MetadataRow[] }
  | {
      readonly kind: 'update'
      readonly table: string
      readonly pairs: readonly (readonly [before: MetadataRow, after: MetadataRow])[]
    }

/** A statement that changes rows. `{M}` in its text stands for the metadata schema. */
export interface Change {
  readonly sql: string
  readonly effects: readonly RowEffect[]
}

export function getMetadataRows(catalog: Catalog, table: string): readonly MetadataRow[] {
  return catalog.tables.get(table) ?? []
}

export function listLiveRows(catalog: Catalog, table: string): readonly MetadataRow[] {
  return getMetadataRows(catalog, table).filter((row) => row.end_snapshot === null)
}

export function listLiveRowsForTable(
  catalog: Catalog,
  table: string,
  tableId: number,
): readonly MetadataRow[] {
  return listLiveRows(catalog, table).filter((row) => row.table_id === tableId)
}

export function pluckNumbers(rows: readonly MetadataRow[], column: string): readonly number[] {
  return rows.map((row) => Number(row[column]))
}

export function filterRowsByIds(
  rows: readonly MetadataRow[],
  column: string,
  ids: readonly unknown[],
): readonly MetadataRow[] {
  return rows.filter((row) => ids.includes(row[column]))
}

/** `DELETE FROM table WHERE column IN (ids)` */
export function buildDeleteByIds(
  catalog: Catalog,
  table: string,
  [column, ids]: readonly [column: string, ids: readonly number[]],
): Change {
  const rows = filterRowsByIds(getMetadataRows(catalog, table), column, ids)
  return {
    sql: `\nDELETE FROM {M}.${table}\nWHERE ${column} IN (${ids})`,
    effects: [{ kind: 'delete', table, rows }],
  }
}

export function applyCatalogChanges(
  catalog: Catalog,
  changes: readonly Partial<Change>[],
): Catalog {
  const tables = new Map(catalog.tables)
  for (const effect of changes.flatMap(({ effects = [] }) => effects)) {
    if (effect.kind === 'drop') tables.delete(effect.table)
    else tables.set(effect.table, applyRowEffect(tables, effect))
  }
  return { ...catalog, tables }
}

function applyRowEffect(tables: Catalog['tables'], effect: RowEffect): readonly MetadataRow[] {
  const rows = tables.get(effect.table) ?? []
  if (effect.kind === 'create' || effect.kind === 'drop') return rows
  if (effect.kind === 'insert') return [...rows, ...effect.rows]
  if (effect.kind === 'delete') {
    const gone = new Set(effect.rows)
    return rows.filter((row) => !gone.has(row))
  }
  const changed = new Map(effect.pairs)
  return rows.map((row) => changed.get(row) ?? row)
}

/**
 * Whether DuckDB fails the second statement immediately. An update and a delete of the same row
 * both succeed.
 */
export function conflictsImmediately(
  first: readonly RowEffect[],
  second: readonly RowEffect[],
): boolean {
  return TOUCHES.some((touchedBy) =>
    hasCommonElement(first.flatMap(touchedBy), second.flatMap(touchedBy)),
  )
}

/** True if two transactions update or delete the same row, or create or drop the same table. */
export function touchesSameObjects(
  first: readonly RowEffect[],
  second: readonly RowEffect[],
): boolean {
  const touchedBy = (effect: RowEffect) => TOUCHES.flatMap((touched) => touched(effect))
  return hasCommonElement(first.flatMap(touchedBy), second.flatMap(touchedBy))
}

function hasCommonElement(some: readonly unknown[], others: readonly unknown[]): boolean {
  const known = new Set(some)
  return others.some((one) => known.has(one))
}

const TOUCHES: readonly ((effect: RowEffect) => readonly (MetadataRow | string)[])[] = [
  (effect) => (effect.kind === 'create' || effect.kind === 'drop' ? [effect.table] : []),
  (effect) => (effect.kind === 'update' ? effect.pairs.map(([before]) => before) : []),
  (effect) => (effect.kind === 'delete' ? effect.rows : []),
]
