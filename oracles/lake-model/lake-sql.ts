import type { SqlText } from '../../src/building-blocks.js'
import { readAttach } from '../../src/building-blocks.js'

/** The functions that a statement calls, without the prefix `ducklake_`. */
export function listLakeCalls(sql: SqlText): readonly string[] {
  return sql.listCalls().map((name) => name.replace(/^ducklake_/, ''))
}

export interface Attachment {
  readonly path: string
  readonly alias: string
}

/** Reads `ATTACH 'ducklake:...' AS alias`. */
export function readAttachment(sql: SqlText): Attachment | undefined {
  const { path = '', alias } = readAttach(sql.text) ?? {}
  return alias && /^ducklake:/i.test(path) ? { path: path.toLowerCase(), alias } : undefined
}

/** Operations that can remove snapshots or files that an open transaction still needs. */
export const DESTRUCTIVE: readonly string[] = [
  'expire_snapshots',
  'cleanup_old_files',
  'delete_orphaned_files',
  'checkpoint',
]
const MAINTENANCE = [
  ...DESTRUCTIVE,
  'flush_inlined_data',
  'merge_adjacent_files',
  'rewrite_data_files',
]

/** Names the statement's maintenance operation. Maintenance must not change any table at any remaining snapshot. */
export function findMaintenance(sql: SqlText): string | undefined {
  if (sql.word(sql.word(0) === 'FORCE' ? 1 : 0) === 'CHECKPOINT') return 'checkpoint'
  return listLakeCalls(sql).find((name) => MAINTENANCE.includes(name))
}
