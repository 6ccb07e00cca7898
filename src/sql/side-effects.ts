import type { SqlText } from './sql-text.js'

const DESTRUCTIVE = ['expire_snapshots', 'cleanup_old_files', 'delete_orphaned_files', 'checkpoint']
const MAINTENANCE = [
  ...DESTRUCTIVE,
  'flush_inlined_data',
  'merge_adjacent_files',
  'rewrite_data_files',
]
const WRITING_FUNCTIONS = [
  ...MAINTENANCE,
  'force_checkpoint',
  'add_data_files',
  'set_option',
  'set_commit_message',
  ...['dbgen', 'dsdgen', 'postgres_execute', 'mysql_execute', 'dblink_exec'],
  'json_execute_serialized_sql',
]
const WRITING_CALL = new RegExp(
  String.raw`\b(?:ducklake_)?(?:${WRITING_FUNCTIONS.join('|')})\s*\(`,
  'i',
)
const WRITING_NAME = /\b(?:nextval|setval|store_rejects|rejects_table|rejects_scan)\b/i

/** Whether a text mentions a function or option that advances a sequence, stores rejected CSV rows, or maintains a database. */
export function mentionsWrite(text: string): boolean {
  return WRITING_NAME.test(text) || WRITING_CALL.test(text)
}

/** The functions that a statement calls, without the prefix `ducklake_`. */
export function listLakeCalls(sql: SqlText): readonly string[] {
  return sql.listCalls().map((name) => name.replace(/^ducklake_/, ''))
}

/** Names the statement's maintenance operation. Maintenance must not change any table at any remaining snapshot. */
export function findMaintenance(sql: SqlText): string | undefined {
  if (sql.word(sql.word(0) === 'FORCE' ? 1 : 0) === 'CHECKPOINT') return 'checkpoint'
  return listLakeCalls(sql).find((name) => MAINTENANCE.includes(name))
}

/** Whether a maintenance operation can remove snapshots or files that an open transaction still needs. */
export function isDestructiveMaintenance(operation: string): boolean {
  return DESTRUCTIVE.includes(operation)
}
