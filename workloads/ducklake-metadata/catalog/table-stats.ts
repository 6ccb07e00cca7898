import { type Change, filterRowsByIds, getMetadataRows, type MetadataRow } from './catalog.js'
import { mergeMinMaxBounds } from './column-types.js'
import type { ScalarColumn } from './columns.js'
import { addMetadataInserts, type BatchSection, type Draft, fillOmittedColumns } from './draft.js'
import { formatMetadataLiteral, formatValuesTuple } from './value.js'

const COLUMN_STATS = 'ducklake_table_column_stats'

interface AddedRowStats {
  readonly tableId: number
  readonly scalars: readonly ScalarColumn[]
  readonly dataFiles: readonly MetadataRow[]
  readonly stats: readonly MetadataRow[]
  /**
   * The rows are already counted in the table's statistics, as in a flush, so only the file sizes
   * are added.
   */
  readonly areCounted?: boolean
}

/**
 * Adds new files to a table's statistics. Updates write absolute values, so two writers that do not
 * see each other would lose an update.
 */
export function mergeTableStats(draft: Draft, added: AddedRowStats): void {
  const { tableId, dataFiles, scalars, stats } = added
  const old = getPreviousStats(draft, tableId)
  const records = added.areCounted ? 0 : sumColumn(dataFiles, 'record_count')
  const before = old.table ?? { record_count: 0, next_row_id: 0, file_size_bytes: 0 }
  const table: MetadataRow = {
    table_id: tableId,
    record_count: records + Number(before.record_count),
    next_row_id: records + Number(before.next_row_id),
    file_size_bytes: sumColumn(dataFiles, 'file_size_bytes') + Number(before.file_size_bytes),
  }
  const columns = scalars.map(({ row, type }) => {
    const known = old.columns.find((one) => one.column_id === row.column_id)
    const added = stats.filter((one) => one.column_id === row.column_id)
    const all = known ? [known, ...added] : added
    const nan = all.some((one) => one.contains_nan === true)
    // New files cannot restore bounds that a migration has cleared.
    const isUnknown = draft.base.spec !== '1.0' && known !== undefined && !hasBounds(known)
    return {
      table_id: tableId,
      column_id: Number(row.column_id),
      contains_null:
        known?.contains_null === true || added.some((one) => Number(one.null_count) > 0),
      contains_nan: type.hasNan ? nan : null,
      ...(!nan && !isUnknown && mergeMinMaxBounds(type, all.filter(hasBounds))),
    }
  })
  if (old.table) updateStats(draft, 'data', { table, columns })
  else addMetadataInserts(draft, 'data', { ducklake_table_stats: [table], [COLUMN_STATS]: columns })
}

function hasBounds(row: MetadataRow): boolean {
  return typeof row.min_value === 'string'
}

function sumColumn(rows: readonly MetadataRow[], column: string): number {
  return rows.reduce((total, row) => total + Number(row[column]), 0)
}

function getPreviousStats({ base }: Draft, tableId: number) {
  const [table] = filterRowsByIds(getMetadataRows(base, 'ducklake_table_stats'), 'table_id', [
    tableId,
  ])
  return {
    table,
    columns: filterRowsByIds(getMetadataRows(base, COLUMN_STATS), 'table_id', [tableId]),
  }
}

/**
 * Updates a table's statistics for replaced files. The bounds stay unchanged, because they still
 * cover all remaining rows.
 */
export function replaceInStats(
  draft: Draft,
  tableId: number,
  files: { readonly gone: readonly MetadataRow[]; readonly made: readonly MetadataRow[] },
): void {
  const { table: old, columns } = getPreviousStats(draft, tableId)
  if (!old) return
  const [made, gone] = [files.made, files.gone].map((all) =>
    filterRowsByIds(all, 'table_id', [tableId]),
  )
  const [records, bytes] = ['record_count', 'file_size_bytes'].map(
    (column) => Number(old[column]) + sumColumn(made ?? [], column) - sumColumn(gone ?? [], column),
  )
  const table = { ...old, record_count: records ?? 0, file_size_bytes: bytes ?? 0 }
  updateStats(draft, 'rewrites', { table, columns })
}

/**
 * Overwrites statistics rows. A column that was added later has no row, and the client does not
 * insert one.
 */
function updateStats(
  draft: Draft,
  section: BatchSection,
  made: { readonly table: MetadataRow; readonly columns: readonly MetadataRow[] },
): void {
  const { table } = made
  const old = getPreviousStats(draft, Number(table.table_id))
  const set = ['record_count', 'file_size_bytes', 'next_row_id'].map((c) => `${c}=${table[c]}`)
  const sql = `UPDATE {M}.ducklake_table_stats SET ${set.join(', ')} WHERE table_id=${table.table_id}`
  const pairs = old.table ? [[old.table, table] as const] : []
  const ofTable: Change = {
    sql,
    effects: [{ kind: 'update', table: 'ducklake_table_stats', pairs }],
  }
  const rows = made.columns.map((row) => fillOmittedColumns(draft, COLUMN_STATS, row))
  // The 1.0 client updates all columns in one statement. The 1.1 client uses one statement per column.
  const groups = draft.base.spec === '1.0' ? [rows] : rows.map((row) => [row])
  const ofColumns = groups
    .filter(({ length }) => length > 0)
    .map((group): Change => {
      const changed = group.flatMap((row) => {
        const before = old.columns.find((one) => one.column_id === row.column_id)
        return before ? [[before, row] as const] : []
      })
      const text =
        draft.base.spec === '1.0'
          ? updateAllColumnsSql(group)
          : group.map(updateOneColumnSql).join()
      return { sql: text, effects: [{ kind: 'update', table: COLUMN_STATS, pairs: changed }] }
    })
  draft.statements.push(...[ofTable, ...ofColumns].map((change) => ({ section, ...change })))
}

function updateAllColumnsSql(rows: readonly MetadataRow[]): string {
  const values = rows.map((row) => formatValuesTuple(Object.values(row))).join(',')
  return `
WITH new_values(tid, cid, new_contains_null, new_contains_nan, new_min, new_max, new_extra_stats) AS (
VALUES ${values}
)
UPDATE {M}.${COLUMN_STATS}
SET contains_null=CAST(new_contains_null AS BOOLEAN), contains_nan=CAST(new_contains_nan AS BOOLEAN), \
min_value=new_min, max_value=new_max, extra_stats=new_extra_stats
FROM new_values
WHERE table_id=tid AND column_id=cid`
}

function updateOneColumnSql({ table_id, column_id, ...values }: MetadataRow): string {
  const set = Object.entries(values).map(([name, value]) => {
    const text = formatMetadataLiteral(value)
    return `${name}=${/^contains|exact$/.test(name) ? `CAST(${text} AS BOOLEAN)` : text}`
  })
  const where = `table_id=${table_id} AND column_id=${column_id}`
  return `UPDATE {M}.${COLUMN_STATS} SET ${set.join(', ')} WHERE ${where}`
}
