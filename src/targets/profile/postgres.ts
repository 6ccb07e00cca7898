import { type Profile, SYNTAX_CAPABILITIES } from '../../core/profile.js'
import { buildTypeSpellingMap } from '../../values/types/profile-oids.js'
import { ARRAY_OIDS, OID } from '../../values/types/sql-types.js'

/**
 * Source: PostgreSQL 15's pg_type, and how versions 15 and 18 respond in test/postgres/protocol-states.ts.
 * Its arrays are rectangular: `ARRAY[NULL::INTEGER[]]` is empty, and ragged lists are errors.
 */
export const postgres: Profile = {
  name: 'postgres',
  summary: 'PostgreSQL, for the SQL that it shares with DuckDB.',
  capabilities: new Set([
    'multi-session',
    'schemas',
    'transactions',
    'returning',
    'on-conflict',
    'binary-results',
    'binary-parameters',
    'portals',
    'cancel',
    'copy-to-stdout',
    'copy-binary',
    'copy-from-stdin',
    'copy-from-stdin-binary',
    ...SYNTAX_CAPABILITIES,
  ]),
  sql: 'postgres',
  types: buildTypeSpellingMap({
    BOOLEAN: OID.bool,
    SMALLINT: OID.int2,
    INTEGER: OID.int4,
    // In PostgreSQL, count() and sum() return different types: bigint and numeric.
    BIGINT: [OID.int8, OID.numeric],
    HUGEINT: [OID.int8, OID.numeric],
    DECIMAL: OID.numeric,
    FLOAT: OID.float4,
    DOUBLE: [OID.float8, OID.numeric],
    // PostgreSQL's catalog has special text types for names and for single characters.
    VARCHAR: [OID.text, OID.varchar, OID.unknown, OID.name, OID.char],
    BLOB: OID.bytea,
    DATE: OID.date,
    TIME: OID.time,
    'TIME WITH TIME ZONE': OID.timetz,
    TIMESTAMP: OID.timestamp,
    'TIMESTAMP WITH TIME ZONE': OID.timestamptz,
    INTERVAL: OID.interval,
    UUID: OID.uuid,
    JSON: OID.json,
    BIT: [OID.bit, OID.varbit],
    LIST: ARRAY_OIDS,
  }),
  statusAfterError: 'postgres',
  batches: 'transaction',
  followers: 'read-only',
  isComplete: true,
  reads: 'local',
  tables: 'shared',
  // A server may be configured with other output formats. These are the ones that goldeneye can parse.
  sessionSetup: [
    "SET DateStyle = 'ISO'",
    "SET IntervalStyle = 'postgres'",
    "SET bytea_output = 'hex'",
    'SET extra_float_digits = 1',
  ],
  leaderQuery: 'SELECT NOT pg_is_in_recovery()',
}
