import { quoteIdentifier, quoteString } from '../sql/identifiers.js'
import { anyDuckType, type DuckType } from '../values/types/duck-type.js'

export interface StoredColumn {
  readonly name: string
  /** The type name as DuckDB prints it. */
  readonly type: string
}

/**
 * Control characters for NULL, the column separator and the separator within nested values. Data
 * rarely contains them.
 */
export const NULL = 'chr(30)'
export const BETWEEN_COLUMNS = 'chr(29)'
const BETWEEN_PARTS = 'chr(31)'

/**
 * Builds a SQL expression that serializes a row. Nested values are serialized part by part, because
 * DuckDB's quoting of nested strings varies by version.
 */
export function buildRowTextSql(table: string, columns: readonly StoredColumn[]): string {
  const texts = columns.map(({ name, type }) =>
    buildValueTextSql(`${table}.${quoteIdentifier(name)}`, anyDuckType(type), 1),
  )
  return `concat_ws(${BETWEEN_COLUMNS}, ${texts.join(', ') || NULL})`
}

/** Splits the result of `buildRowTextSql` into readable cells. A list starts with its length. */
export function parseRowText(text: string): (string | null)[] {
  return text
    .split('\u001d')
    .map((cell) =>
      cell === '\u001e' ? null : cell.replaceAll('\u001e', 'NULL').replaceAll('\u001f', ', '),
    )
}

/** `depth` numbers the loop variables, so that nested lists use different ones. */
function buildValueTextSql(value: string, type: DuckType, depth: number): string {
  switch (type.id) {
    case 'DECIMAL':
    case 'ENUM':
    case 'SCALAR':
      return `coalesce(${value}::VARCHAR, ${NULL})`
    case 'LIST':
    case 'ARRAY':
      return listText(value, (item) => buildValueTextSql(item, type.child, depth + 1), depth)
    case 'MAP': {
      const pair = (item: string) =>
        buildConcatSql([
          buildValueTextSql(`struct_extract(${item}, 'key')`, type.key, depth + 1),
          buildValueTextSql(`struct_extract(${item}, 'value')`, type.value, depth + 1),
        ])
      return listText(`map_entries(${value})`, pair, depth)
    }
    case 'STRUCT': {
      const parts = type.fields.map(({ name, type: inner }, at) => {
        const field = name === '' ? at + 1 : quoteString(name)
        return buildValueTextSql(`struct_extract(${value}, ${field})`, inner, depth)
      })
      return wrapInNullCheck(value, buildConcatSql(parts))
    }
    case 'UNION': {
      const member = (name: string) => `union_extract(${value}, ${quoteString(name)})`
      const members = type.fields.map((one) => buildValueTextSql(member(one.name), one.type, depth))
      return wrapInNullCheck(value, buildConcatSql([`union_tag(${value})::VARCHAR`, ...members]))
    }
  }
}

function listText(list: string, textOfItem: (item: string) => string, depth: number): string {
  const item = `goldeneye_${depth}`
  const texts = `[${textOfItem(item)} FOR ${item} IN ${list}]`
  // The length distinguishes an empty list from a list of one empty string.
  return wrapInNullCheck(
    list,
    buildConcatSql([`len(${list})::VARCHAR`, `array_to_string(${texts}, ${BETWEEN_PARTS})`]),
  )
}

function buildConcatSql(parts: readonly string[]): string {
  return `concat('(', ${parts.join(`, ${BETWEEN_PARTS}, `)}, ')')`
}

function wrapInNullCheck(value: string, text: string): string {
  return `CASE WHEN ${value} IS NULL THEN ${NULL} ELSE ${text} END`
}
