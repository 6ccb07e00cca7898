import type { TypeSpelling } from '../../core/profile.js'
import { mapNamesToOids, OID } from './sql-types.js'

/** Builds a profile's table of types: the accepted OIDs for each DuckDB type. */
export function buildTypeSpellingMap(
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
  ...mapNamesToOids('BOOLEAN', 'TINYINT', 'SMALLINT', 'INTEGER', 'USMALLINT', 'BIGINT', 'UBIGINT'),
  ...mapNamesToOids('DECIMAL', 'FLOAT', 'DOUBLE'),
  VARCHAR: [OID.text, OID.varchar],
  ...mapNamesToOids('BLOB', 'DATE', 'TIME', 'TIME WITH TIME ZONE', 'TIMESTAMP'),
  ...mapNamesToOids('TIMESTAMP WITH TIME ZONE', 'INTERVAL', 'UUID'),
}
