import type { Parameter, Statement } from '../../src/building-blocks.js'

/** Qualifiers before a table name: `"schema".` or `"database"."schema".` */
const QUALIFIED = '((?:(?:"[^"]*(?:""[^"]*)*"|\\w+)\\.)*)'
const SNAPSHOT_TABLE = `${QUALIFIED}"?ducklake_snapshot"?`

const CLAIM = new RegExp(`^\\s*insert\\s+into\\s+${SNAPSHOT_TABLE}(?![\\w"])`, 'i')
const FIRST_VALUE = /\bvalues\s*\(\s*(?:(\d+)|\$(\d+))/i
const LATEST = new RegExp(
  `^\\s*select\\s+snapshot_id\\b[^;]*?\\bfrom\\s+${SNAPSHOT_TABLE}\\s+` +
    'where\\s+snapshot_id\\s*=\\s*\\(\\s*select\\s+max\\(snapshot_id\\)[^;]*\\)\\s*;?\\s*$',
  'i',
)
const MAKES = new RegExp(
  `^\\s*(?:create|drop)\\s+table\\s+(?:if\\s+(?:not\\s+)?exists\\s+)?${SNAPSHOT_TABLE}(?![\\w"])`,
  'i',
)
const DELETES = new RegExp(`^\\s*delete\\s+from\\s+${SNAPSHOT_TABLE}(?![\\w"])`, 'i')

/** A snapshot id that a commit writes. `catalog` is the qualifier of the catalog's table names. */
export interface SnapshotIdClaim {
  readonly catalog: string
  readonly id: bigint
}

/** Returns the id that an INSERT into ducklake_snapshot writes, or undefined for any other statement. */
export function parseSnapshotIdClaim(
  sql: string,
  params: readonly Parameter[],
): SnapshotIdClaim | undefined {
  const catalog = CLAIM.exec(sql)?.[1]
  const value = FIRST_VALUE.exec(sql)
  if (catalog === undefined || !value) return undefined
  const text = value[1] ?? params[Number(value[2]) - 1]?.text
  return text && /^\d+$/.test(text) ? { catalog, id: BigInt(text) } : undefined
}

export function isSnapshotInsert(sql: string): boolean {
  return CLAIM.test(sql)
}

export function parseLatestSnapshotQuery(sql: string): string | undefined {
  return LATEST.exec(sql)?.[1]
}

/**
 * Returns the catalog whose snapshot table the statement creates, drops or deletes from, after
 * which ids may be reused.
 */
export function findResetCatalog(sql: string): string | undefined {
  return (MAKES.exec(sql) ?? DELETES.exec(sql))?.[1]
}

/** Whether a statement copies from or to metadata tables, as DuckDB's postgres extension does. */
export function isCatalogCopy({ sql, delivery }: Statement): boolean {
  const isCopy = delivery === 'copy' || /^\s*copy\b/i.test(sql)
  return isCopy && /\bducklake_\w+/i.test(sql)
}

export function isProbe(sql: string): boolean {
  return /^\s*select\s+null\b[^;]*\bfrom\s+\S*ducklake_\w+"?\s+limit\s+1\s*(?:;\s*)?$/i.test(sql)
}
