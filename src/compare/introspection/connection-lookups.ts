import { type Check, expectRows, expectValue, type Lookup, type LookupGroup } from './lookup.js'

const TEXT = expectValue('a text', /./)
const NUMBER = expectValue('a number', /^\d+$/)
const TRUE = expectValue('true', /^(?:t|true)$/)
const ISOLATION = expectValue(
  'an isolation level',
  /^(?:read (?:un)?committed|repeatable read|serializable|snapshot)$/i,
)

/** Values that keep the formats that goldeneye reads. */
const ASSIGNMENTS = [
  'extra_float_digits = 3',
  "application_name = 'goldeneye'",
  "client_encoding TO 'UTF8'",
  "DateStyle TO 'ISO'",
  'IntervalStyle = postgres',
  "TimeZone TO 'UTC'",
  "TIME ZONE 'UTC'",
  'standard_conforming_strings = on',
  'client_min_messages TO warning',
  "bytea_output = 'hex'",
  'statement_timeout = 0',
  'lock_timeout = 0',
  'idle_in_transaction_session_timeout = 0',
  'row_security = on',
  'xmloption = content',
  'jit = off',
  'geqo = on',
  "default_transaction_isolation = 'read committed'",
  'SESSION CHARACTERISTICS AS TRANSACTION ISOLATION LEVEL READ COMMITTED',
]

const SETTINGS: Readonly<Record<string, Check>> = {
  server_version: TEXT,
  server_version_num: NUMBER,
  server_encoding: TEXT,
  client_encoding: expectValue('UTF8', /^(?:utf-?8|unicode)$/i),
  standard_conforming_strings: expectValue('on'),
  integer_datetimes: expectValue('on'),
  max_identifier_length: NUMBER,
  DateStyle: expectValue('ISO', /^ISO\b/i),
  TimeZone: TEXT,
  search_path: expectValue('a path', /^/),
  transaction_isolation: ISOLATION,
  transaction_read_only: expectValue('off'),
}

export const CONNECTION_SETTINGS: LookupGroup = {
  call: 'connection settings',
  lookups: [
    ...ASSIGNMENTS.map((text) => ({ name: `set-${text.split(' ')[0]}`, sql: `SET ${text}` })),
    ...Object.entries(SETTINGS).flatMap(([name, check]) => [
      { name: `show-${name}`, sql: `SHOW ${name}`, check },
      { name: `read-${name}`, sql: `SELECT current_setting('${name}')`, check },
    ]),
    { name: 'show-isolation-level', sql: 'show transaction isolation level', check: ISOLATION },
  ],
}

function select(name: string, rest: string, check: Check): Lookup {
  return { name, sql: `SELECT ${rest}`, check }
}

/** A healthy server may lack these rows, so the query fails without them. Only losing them later is a regression. */
function requireRows(name: string, source: string): Lookup {
  const value = "CASE WHEN count(*) > 0 THEN '1' ELSE 'no row matches' END"
  return select(name, `CAST(${value} AS INTEGER) FROM ${source}`, expectValue('1'))
}

const NO_ROWS = expectRows(() => [])

export const CONNECTION_QUERIES: LookupGroup = {
  call: 'connection queries',
  lookups: [
    select('version', 'version()', TEXT),
    select('qualified-version', 'pg_catalog.version()', TEXT),
    select('database', 'current_database()', TEXT),
    select('catalog', 'current_catalog', TEXT),
    select('schema', 'current_schema()', TEXT),
    select('user', 'current_user', TEXT),
    select('session-user', 'session_user', TEXT),
    select(
      'several-functions',
      'current_schema(), session_user, 7',
      expectValue('two names and 7', /^(?=.* 7$).+ .+ 7$/),
    ),
    select('backend-pid', 'pg_backend_pid()', NUMBER),
    select('recovery', 'NOT pg_is_in_recovery()', TRUE),
    select('schema-privilege', "has_schema_privilege('${schema}', 'USAGE')", TRUE),
    select('regtype', "'int4'::regtype::oid", expectValue('23')),
    select(
      'type-by-oid',
      'DISTINCT typname FROM pg_catalog.pg_type WHERE oid = 23',
      expectValue('int4'),
    ),
    select(
      'type-by-name',
      "DISTINCT oid FROM pg_type WHERE typname = 'bool' AND oid < 10000",
      expectValue('16'),
    ),
    select('missing-type', "oid, typarray FROM pg_type WHERE typname = 'goldeneye_none'", NO_ROWS),
    select(
      'missing-database',
      "datname FROM pg_database WHERE datname = 'goldeneye_none'",
      NO_ROWS,
    ),
    select('missing-role', "rolname FROM pg_roles WHERE rolname = 'goldeneye_none'", NO_ROWS),
    select('missing-setting', "setting FROM pg_settings WHERE name = 'goldeneye_none'", NO_ROWS),
    requireRows('own-database', 'pg_catalog.pg_database WHERE datname = current_database()'),
    requireRows('public-namespace', "pg_catalog.pg_namespace n WHERE n.nspname = 'public'"),
    requireRows('public-schema', "information_schema.schemata WHERE schema_name = 'public'"),
    requireRows('type-namespaces', 'pg_type t JOIN pg_namespace n ON n.oid = t.typnamespace'),
    requireRows('array-types', 'pg_type a JOIN pg_type e ON a.typelem = e.oid WHERE e.oid = 23'),
    requireRows('range-types', 'pg_type t LEFT JOIN pg_range r ON r.rngtypid = t.oid'),
    requireRows('enum-types', 'pg_type t LEFT JOIN pg_enum e ON e.enumtypid = t.oid'),
  ],
}
