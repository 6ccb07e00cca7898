import type { TypeSpelling } from '../model/profile.js'
import { OID, oidsOf } from './sql-types.js'

/** Builds a profile's table of types: the accepted OIDs for each DuckDB type. */
export function spellings(
  table: Readonly<Record<string, number | readonly number[] | TypeSpelling>>,
): ReadonlyMap<string, TypeSpelling> {
  return new Map(
    Object.entries(table).map(([type, spelling]) => {
      if (typeof spelling === 'number') return [type, { oids: [spelling] }]
      return [type, 'oids' in spelling ? spelling : { oids: spelling }]
    }),
  )
}

/**
 * The types for which all four examined servers use the same OIDs, according to their wire protocol
 * type tables.
 */
export const COMMON_TYPES = {
  ...oidsOf('BOOLEAN', 'TINYINT', 'SMALLINT', 'INTEGER', 'USMALLINT', 'BIGINT', 'UBIGINT'),
  ...oidsOf('DECIMAL', 'FLOAT', 'DOUBLE'),
  VARCHAR: [OID.text, OID.varchar],
  ...oidsOf('BLOB', 'DATE', 'TIME', 'TIME WITH TIME ZONE', 'TIMESTAMP'),
  ...oidsOf('TIMESTAMP WITH TIME ZONE', 'INTERVAL', 'UUID'),
}
