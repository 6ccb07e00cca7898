import type { Invariant } from './invariant.js'
import { INLINED_DELETES, INLINED_ROWS } from './invariants/inlined.js'

/**
 * Whether a table, such as `ducklake_inlined_delete_3`, holds deleted row positions of data files
 * rather than rows.
 */
export function isInlinedDeleteTable(name: string): boolean {
  return name.startsWith('ducklake_inlined_delete_')
}

/** The id of the lake table to which `ducklake_inlined_data_3_2` or `ducklake_inlined_delete_3` belongs. */
export function parseLakeTableId(name: string): string {
  return /\d+/.exec(name)?.[0] ?? '0'
}

export function listInlinedInvariants(table: string): readonly Invariant[] {
  const all = isInlinedDeleteTable(table) ? INLINED_DELETES : INLINED_ROWS
  return all.map((one) => ({ ...one, sql: substituteTableName(one.sql, table) }))
}

/** Replaces `{T}` with a table's name and `{t}` with the id of its lake table. */
export function substituteTableName(sql: string, table: string): string {
  return sql.replaceAll('{T}', table).replaceAll('{t}', parseLakeTableId(table))
}
