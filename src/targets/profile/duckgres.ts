import { ENGINE_CAPABILITIES, type Profile } from '../../core/profile.js'
import { buildTypeSpellingMap, COMMON_TYPES } from '../../values/types/profile-oids.js'
import { ARRAY_OIDS, OID } from '../../values/types/sql-types.js'

/** Types that are sent as text without their DuckDB type: the value is kept, the type is not. */
const AS_TEXT = [OID.text, OID.varchar] as const

/**
 * Source: duckgres's code and documentation as of 21 August 2026, read but not run. Its portals
 * return the whole result. These count as bugs, not as accepted losses: raw bytes for a BLOB,
 * `+Inf`, 'NULL' in arrays, and an empty string for 0001-01-01 00:00:00.
 */
export const duckgres: Profile = {
  name: 'duckgres',
  summary: 'duckgres: one DuckDB process behind the PostgreSQL protocol.',
  capabilities: new Set([...ENGINE_CAPABILITIES, 'binary-results']),
  types: buildTypeSpellingMap({
    ...COMMON_TYPES,
    UTINYINT: OID.int4,
    UINTEGER: { oids: [OID.oid], textOnly: ['results'] },
    HUGEINT: OID.numeric,
    UHUGEINT: AS_TEXT,
    BIGNUM: AS_TEXT,
    BIT: AS_TEXT,
    TIME_NS: AS_TEXT,
    TIMESTAMP_S: AS_TEXT,
    TIMESTAMP_MS: AS_TEXT,
    TIMESTAMP_NS: AS_TEXT,
    ENUM: AS_TEXT,
    JSON: {
      oids: [OID.json],
      lossy: {
        as: 'json-value',
        because: 'JSON is written again: order of keys and form of numbers change',
      },
    },
    STRUCT: {
      oids: AS_TEXT,
      lossy: { as: 'any-field-order', because: 'the order of the fields of a struct is random' },
    },
    LIST: [...ARRAY_OIDS, ...AS_TEXT],
    ARRAY: AS_TEXT,
    MAP: AS_TEXT,
    UNION: AS_TEXT,
    VARIANT: AS_TEXT,
    GEOMETRY: AS_TEXT,
  }),
  statusAfterError: 'postgres',
  reads: 'linearizable',
  sessionSetup: [],
}
