import { type Catalog, liveOf, type MetadataRow } from './catalog.js'
import { type LakeType, lakeType } from './column-types.js'

/** A column of a new table. `children` are the fields of a struct or the element of a list. */
interface ColumnPlan {
  readonly name: string
  readonly type: string
  readonly notNull?: boolean
  readonly defaultValue?: string
  readonly children?: readonly ColumnPlan[]
}

/** Parses unconstrained columns from `name type, name type`. */
function plain(columns: string): readonly ColumnPlan[] {
  return columns.split(', ').map((column) => {
    const [name = '', type = ''] = column.split(' ')
    return { name, type }
  })
}

function nested(name: string, type: 'list' | 'map' | 'struct', ...children: readonly ColumnPlan[]) {
  return { name, type, children }
}

const TEMPLATES: readonly (readonly ColumnPlan[])[] = [
  [
    { name: 'id', type: 'int32', notNull: true },
    { name: 'v', type: 'varchar', defaultValue: "x'y" },
    { name: 'd', type: 'float64' },
  ],
  plain('k int32, dt date, ts timestamp'),
  [
    ...plain('id int64'),
    nested('st', 'struct', ...plain('a int32'), nested('b', 'list', ...plain('element varchar'))),
    nested('m', 'map', ...plain('key varchar, value int32')),
    nested('l', 'list', nested('element', 'list', ...plain('element int32'))),
  ],
  plain('a int32'),
  plain(`c'1 uint64, c"2 decimal(18,3), select varchar`),
  [
    ...plain('id int32, s varchar, d float64, bl blob, ts timestamp'),
    nested('l', 'list', ...plain('element int32')),
    nested('st', 'struct', ...plain('x int32, y varchar')),
  ],
  plain('id int64, g int64, s varchar'),
  // One column of every scalar type.
  [
    ...plain('b boolean, i8 int8, i16 int16, i32 int32, i64 int64, u8 uint8, u16 uint16'),
    ...plain('u32 uint32, u64 uint64, i128 int128, f4 float32, f8 float64, dec decimal(18,3)'),
    ...plain('s varchar, bl blob, dt date, t time, ts timestamp, tstz timestamptz'),
    ...plain('tss timestamp_s, tsms timestamp_ms, tsns timestamp_ns, iv interval, u uuid, j json'),
  ],
  plain('id int32, w int32'),
  plain('id int32, v varchar'),
  plain('id int32, v variant'),
]

export function templateOf(n: number): readonly ColumnPlan[] {
  return TEMPLATES[n % TEMPLATES.length] ?? []
}

/** The rows of ducklake_column for a new table, ids in depth-first order. */
export function columnRows(tableId: number, plans: readonly ColumnPlan[]): MetadataRow[] {
  const rows: MetadataRow[] = []
  const add = (plan: ColumnPlan, parent: number | null): void => {
    const row = columnRow({ tableId, columnId: rows.length + 1, parent, plan })
    rows.push(row)
    for (const child of plan.children ?? []) add(child, Number(row.column_id))
  }
  for (const plan of plans) add(plan, null)
  return rows
}

export function columnRow(made: {
  readonly tableId: number
  readonly columnId: number
  readonly parent: number | null
  readonly plan: ColumnPlan
}): MetadataRow {
  const { plan } = made
  return {
    column_id: made.columnId,
    table_id: made.tableId,
    column_order: made.columnId,
    column_name: plan.name,
    column_type: plan.type,
    initial_default: plan.defaultValue ?? null,
    default_value: plan.defaultValue ?? 'NULL',
    nulls_allowed: plan.notNull !== true,
    parent_column: made.parent,
    default_value_type: plan.children ? '' : 'literal',
    default_value_dialect: 'duckdb',
  }
}

export interface ScalarColumn {
  readonly row: MetadataRow
  readonly type: LakeType
}

export function liveColumns(catalog: Catalog, tableId: number): readonly MetadataRow[] {
  const rows = liveOf(catalog, 'ducklake_column', tableId)
  return [...rows].sort((a, b) => Number(a.column_order) - Number(b.column_order))
}

/** The columns with a scalar type, fields of nested columns included. */
export function scalarsIn(columns: readonly MetadataRow[]): readonly ScalarColumn[] {
  return columns.flatMap((row) => {
    const type = lakeType(String(row.column_type))
    return type ? [{ row, type }] : []
  })
}

export function scalarsOf(catalog: Catalog, tableId: number): readonly ScalarColumn[] {
  return scalarsIn(liveColumns(catalog, tableId))
}

export function rootScalarsOf(catalog: Catalog, tableId: number): readonly ScalarColumn[] {
  return scalarsOf(catalog, tableId).filter(({ row }) => row.parent_column === null)
}

/** Whether the table's rows can be inlined in the catalog. Every type except VARIANT allows this. */
export function isInlinable(columns: readonly MetadataRow[]): boolean {
  return columns.every((row) => row.column_type !== 'variant')
}

export function rootsOf(columns: readonly MetadataRow[]): readonly MetadataRow[] {
  return columns.filter((row) => row.parent_column === null)
}
