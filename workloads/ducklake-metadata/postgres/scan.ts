import { type Comparison, quoteIdentifier } from '../../../src/building-blocks.js'
import type { StatementTexts } from './changes.js'
import { type CreatedTables, isInlinedDataTable, mapToPostgresType } from './changes.js'

/** A query that the client sends to the server: columns of one table, and conditions on single columns. */
export interface Scan {
  readonly table: string
  /** The columns that the conditions or the client need. If empty, only the row count matters. */
  readonly columns: readonly string[]
  readonly conditions: readonly string[]
  /** `LIMIT 1` */
  readonly limit?: string | undefined
}

export function scanTexts(scan: Scan, tables: CreatedTables): StatementTexts {
  if (scan.columns.length === 0)
    return {
      sql: selectText(scan, ['NULL::VARCHAR AS "?column?"']),
      postgres: selectText(scan, ['NULL']),
    }
  const types = isInlinedDataTable(scan.table) ? tables.get(scan.table) : undefined
  const mapped = scan.columns.map((name) =>
    toReferenceExpression(quoteIdentifier(name), types?.get(name)),
  )
  const sql = selectText(scan, mapped)
  const postgres = selectText(scan, scan.columns.map(quoteIdentifier))
  return sql === postgres ? { sql } : { sql, postgres }
}

function selectText({ table, conditions, limit }: Scan, columns: readonly string[]): string {
  const from = `SELECT ${columns.join(', ')} FROM "\${schema:lake}".${quoteIdentifier(table)}`
  const where = conditions.length > 0 ? `WHERE ${conditions.join(' AND ')}` : undefined
  return [from, where, limit].filter((part) => part !== undefined).join(' ')
}

/**
 * The expression that makes the reference return a user column the way PostgreSQL does. `type` is
 * undefined for system columns.
 */
function toReferenceExpression(column: string, type: string | undefined): string {
  if (type === undefined) return column
  const targetType = mapToPostgresType(type)
  if (targetType === 'BYTEA')
    return type.toUpperCase() === 'BLOB' ? column : `encode(${column}) AS ${column}`
  if (targetType === type || targetType === 'DOUBLE PRECISION' || targetType === 'REAL')
    return column
  return `CAST(${column} AS ${targetType}) AS ${column}`
}

/** PostgreSQL stores nested values as text in the client's own format, so they are compared only for NULL. */
export function chooseScanComparison({ table, columns }: Scan, tables: CreatedTables): Comparison {
  if (columns.length === 0)
    return { rows: 'count', because: 'the type of a bare NULL is not determined' }
  const isNested = (name: string) =>
    /^(?:STRUCT|MAP)\b|\]$/i.test(tables.get(table)?.get(name) ?? '')
  const nested = columns.flatMap((name, index) =>
    isNested(name) ? [{ index, rule: 'presence' as const }] : [],
  )
  return { rows: 'bag', because: 'a scan has no ORDER BY', ...(nested[0] && { columns: nested }) }
}
