import { type Catalog, listLiveRowsForTable, type MetadataRow } from './catalog.js'
import { findLakeType, type LakeType } from './column-types.js'

/** A column of a new table. `children` are the fields of a struct or the element of a list. */
interface ColumnPlan {
  readonly name: string
  readonly type: string
  readonly notNull?: boolean
  readonly defaultValue?: string
  readonly children?: readonly ColumnPlan[]
}

/** Parses unconstrained columns from `name type, name type`. */
function parseColumnPlans(columns: string): readonly ColumnPlan[] {
  return columns.split(', ').map((column) => {
    const [name = '', type = ''] = column.split(' ')
    return { name, type }
  })
}

function defineNestedColumn(
  name: string,
  type: 'list' | 'map' | 'struct',
  ...children: readonly ColumnPlan[]
) {
  return { name, type, children }
}

const TEMPLATES: readonly (readonly ColumnPlan[])[] = [
  [
    { name: 'id', type: 'int32', notNull: true },
    { name: 'v', type: 'varchar', defaultValue: "x'y" },
    { name: 'd', type: 'float64' },
  ],
  parseColumnPlans('k int32, dt date, ts timestamp'),
  [
    ...parseColumnPlans('id int64'),
    defineNestedColumn(
      'st',
      'struct',
      ...parseColumnPlans('a int32'),
      defineNestedColumn('b', 'list', ...parseColumnPlans('element varchar')),
    ),
    defineNestedColumn('m', 'map', ...parseColumnPlans('key varchar, value int32')),
    defineNestedColumn(
      'l',
      'list',
      defineNestedColumn('element', 'list', ...parseColumnPlans('element int32')),
    ),
  ],
  parseColumnPlans('a int32'),
  parseColumnPlans(`c'1 uint64, c"2 decimal(18,3), select varchar`),
  [
    ...parseColumnPlans('id int32, s varchar, d float64, bl blob, ts timestamp'),
    defineNestedColumn('l', 'list', ...parseColumnPlans('element int32')),
    defineNestedColumn('st', 'struct', ...parseColumnPlans('x int32, y varchar')),
  ],
  parseColumnPlans('id int64, g int64, s varchar'),
  // One column of every scalar type.
  [
    ...parseColumnPlans(
      'b boolean, i8 int8, i16 int16, i32 int32, i64 int64, u8 uint8, u16 uint16',
    ),
    ...parseColumnPlans(
      'u32 uint32, u64 uint64, i128 int128, u128 uint128, f4 float32, f8 float64, dec decimal(18,3)',
    ),
    ...parseColumnPlans('s varchar, bl blob, dt date, t time, ts timestamp, tstz timestamptz'),
    ...parseColumnPlans(
      'tss timestamp_s, tsms timestamp_ms, tsns timestamp_ns, iv interval, u uuid, j json',
    ),
  ],
  parseColumnPlans('id int32, w int32'),
  parseColumnPlans('id int32, v varchar'),
  parseColumnPlans('id int32, v variant'),
]

export function getColumnTemplate(n: number): readonly ColumnPlan[] {
  return TEMPLATES[n % TEMPLATES.length] ?? []
}

/** The rows of ducklake_column for a new table, ids in depth-first order. */
export function buildColumnRows(tableId: number, plans: readonly ColumnPlan[]): MetadataRow[] {
  const rows: MetadataRow[] = []
  const add = (plan: ColumnPlan, parent: number | null): void => {
    const row = buildColumnRow({ tableId, columnId: rows.length + 1, parent, plan })
    rows.push(row)
    for (const child of plan.children ?? []) add(child, Number(row.column_id))
  }
  for (const plan of plans) add(plan, null)
  return rows
}

export function buildColumnRow(made: {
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

export function listLiveColumns(catalog: Catalog, tableId: number): readonly MetadataRow[] {
  const rows = listLiveRowsForTable(catalog, 'ducklake_column', tableId)
  return [...rows].sort((a, b) => Number(a.column_order) - Number(b.column_order))
}

/** The columns with a scalar type, fields of nested columns included. */
export function filterScalarColumns(columns: readonly MetadataRow[]): readonly ScalarColumn[] {
  return columns.flatMap((row) => {
    const type = findLakeType(String(row.column_type))
    return type ? [{ row, type }] : []
  })
}

export function listScalarColumns(catalog: Catalog, tableId: number): readonly ScalarColumn[] {
  return filterScalarColumns(listLiveColumns(catalog, tableId))
}

export function listTopLevelScalarColumns(
  catalog: Catalog,
  tableId: number,
): readonly ScalarColumn[] {
  return listScalarColumns(catalog, tableId).filter(({ row }) => row.parent_column === null)
}

/** Whether the table's rows can be inlined in the catalog. Every type except VARIANT allows this. */
export function isInlinable(columns: readonly MetadataRow[]): boolean {
  return columns.every((row) => row.column_type !== 'variant')
}

export function filterTopLevelColumns(columns: readonly MetadataRow[]): readonly MetadataRow[] {
  return columns.filter((row) => row.parent_column === null)
}
