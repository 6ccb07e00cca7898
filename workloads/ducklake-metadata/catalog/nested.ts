import { quoteString } from '../../../src/building-blocks.js'
import type { MetadataRow } from './catalog.js'
import { findLakeType } from './column-types.js'
import { formatMetadataLiteral, type MetadataValue, quoteIdentifierIfNeeded } from './value.js'

function listChildColumns(
  columns: readonly MetadataRow[],
  parent: MetadataRow,
): readonly MetadataRow[] {
  return columns.filter((row) => row.parent_column === parent.column_id)
}

/** The DuckDB type of a column, such as `STRUCT(x INTEGER, y VARCHAR)`. */
export function formatColumnType(columns: readonly MetadataRow[], column: MetadataRow): string {
  const children = listChildColumns(columns, column)
  const types = children.map((child) => formatColumnType(columns, child))
  switch (column.column_type) {
    case 'list':
      return `${types[0] ?? 'INTEGER'}[]`
    case 'map':
      return `MAP(${types.join(', ')})`
    case 'struct':
      return `STRUCT(${children.map((child, i) => `${formatColumnName(child)} ${types[i]}`).join(', ')})`
    default:
      return findLakeType(String(column.column_type))?.ddl ?? 'VARCHAR'
  }
}

function formatColumnName(column: MetadataRow): string {
  return quoteIdentifierIfNeeded(String(column.column_name))
}

/** The n-th value of a column as the client writes it: `[1, 2]`, `{'x': 1, 'y': 'q'}`. */
export function buildNthColumnValue(
  columns: readonly MetadataRow[],
  column: MetadataRow,
  n: number,
): MetadataValue {
  const type = findLakeType(String(column.column_type))
  if (type) return type.value(n)
  const children = listChildColumns(columns, column)
  const cells = children.map((child) =>
    formatMetadataLiteral(buildNthColumnValue(columns, child, n)),
  )
  const plain = (spelled: string): MetadataValue => ({
    form: 'plain',
    type: formatColumnType(columns, column),
    text: spelled,
  })
  if (column.column_type === 'map') return plain(`MAP([${cells[0]}], [${cells[1]}])`)
  if (column.column_type === 'list') return plain(listOf(columns, children[0], n))
  const fields = children.map(
    (child, i) => `${quoteString(String(child.column_name))}: ${cells[i]}`,
  )
  return plain(`{${fields.join(', ')}}`)
}

function listOf(
  columns: readonly MetadataRow[],
  element: MetadataRow | undefined,
  n: number,
): string {
  if (!element) return '[]'
  const second = n % 4 === 3 ? null : buildNthColumnValue(columns, element, n + 1)
  return `[${formatMetadataLiteral(buildNthColumnValue(columns, element, n))}, ${formatMetadataLiteral(second)}]`
}
