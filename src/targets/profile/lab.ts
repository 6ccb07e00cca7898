import { CAPABILITIES, isSyntaxCapability, type Profile } from '../../core/profile.js'
import { buildTypeSpellingMap, COMMON_TYPES } from '../../values/types/profile-oids.js'
import { ARRAY_OIDS, OID } from '../../values/types/sql-types.js'

/**
 * The lab uses PostgreSQL's binary formats. It sends types without one as text, and rejects a DATE
 * before 4714 BC.
 */
export const lab: Profile = {
  name: 'lab',
  summary: 'The local cluster of goldeneye: DuckDB with a replicated log.',
  capabilities: new Set(
    CAPABILITIES.filter((one) => one === 'cursors' || !isSyntaxCapability(one)),
  ),
  types: buildTypeSpellingMap({
    ...COMMON_TYPES,
    UTINYINT: OID.int2,
    UINTEGER: OID.int8,
    HUGEINT: OID.numeric,
    UHUGEINT: OID.numeric,
    BIGNUM: OID.numeric,
    BIT: OID.varbit,
    TIME_NS: OID.text,
    TIMESTAMP_S: OID.timestamp,
    TIMESTAMP_MS: OID.timestamp,
    TIMESTAMP_NS: OID.text,
    ENUM: OID.text,
    JSON: OID.json,
    LIST: [...ARRAY_OIDS, OID.text],
    ARRAY: [...ARRAY_OIDS, OID.text],
    STRUCT: OID.text,
    MAP: OID.text,
    UNION: OID.text,
    VARIANT: OID.text,
    GEOMETRY: OID.text,
  }),
  statusAfterError: 'duckdb',
  batches: 'each',
  isComplete: true,
  reads: 'linearizable',
  tables: 'shared',
  sessionSetup: ["SET goldeneye_lab.reads = 'linearizable'"],
}
