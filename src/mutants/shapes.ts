import { statementKind } from '../sql/statement-kind.js'

/** Matches the qualifiers before a table name: `"schema".` or `"database"."schema".` */
const QUALIFIED = '(?:"[^"]*(?:""[^"]*)*"\\.|\\w+\\.)*'
const METADATA_TABLE = `${QUALIFIED}"?(ducklake_\\w+)"?`

const INSERTED = new RegExp(`^\\s*insert\\s+into\\s+${METADATA_TABLE}`, 'i')
const UPDATED = new RegExp(`\\bupdate\\s+${METADATA_TABLE}\\s+set\\b`, 'i')
const CREATED = new RegExp(
  `^\\s*create\\s+table\\s+(?:if\\s+not\\s+exists\\s+)?${METADATA_TABLE}`,
  'i',
)
const LATEST = new RegExp(
  `^\\s*select\\s+snapshot_id\\b[^;]*\\bfrom\\s+${QUALIFIED}"?ducklake_snapshot"?\\s+` +
    'where\\s+snapshot_id\\s*=\\s*\\(\\s*select\\s+max\\(snapshot_id\\)[^;]*\\)\\s*;?\\s*$',
  'i',
)

/** The metadata table into which a statement inserts; undefined for any other statement. */
export function findInsertedTable(sql: string): string | undefined {
  return INSERTED.exec(sql)?.[1]?.toLowerCase()
}

/** The metadata table that an UPDATE changes, even if the statement begins with WITH. */
export function findUpdatedTable(sql: string): string | undefined {
  const kind = statementKind(sql)
  return kind === 'UPDATE' ? UPDATED.exec(sql)?.[1]?.toLowerCase() : undefined
}

export function findCreatedTable(sql: string): string | undefined {
  return CREATED.exec(sql)?.[1]?.toLowerCase()
}

/** Whether this is the query for the latest snapshot, which a client sends first. */
export function isLatestSnapshot(sql: string): boolean {
  return LATEST.test(sql)
}

/** The metadata tables that have a primary key. */
const WITH_KEY: ReadonlySet<string> = new Set([
  'ducklake_snapshot',
  'ducklake_snapshot_changes',
  'ducklake_schema',
  'ducklake_data_file',
  'ducklake_delete_file',
])

export function isInsertIntoKeylessTable(sql: string): boolean {
  const table = findInsertedTable(sql)
  return table !== undefined && !WITH_KEY.has(table)
}

export const CHANGES_ROWS = /^\s*(insert|update|delete|merge)\b/i
