import { type FeatureExamples, T } from '../../../../workloads/smoke/examples/feature.js'

const MOODS = ["CREATE TYPE mood AS ENUM ('sad', 'ok', 'happy')"] as const
const IDS = ['CREATE SEQUENCE ids'] as const

/** Explicit calls for functions that need setup or special arguments. */
export const OWN_CALLS: FeatureExamples = {
  '<->': { sql: 'SELECT [1, 2, 3] <-> [1, 2, 5] AS v' },
  '<=>': { sql: 'SELECT [1, 2, 3] <=> [1, 2, 5] AS v' },
  ago: { sql: "SELECT ago(INTERVAL '2 days') IS NOT NULL AS v" },
  generate_subscripts: { sql: 'SELECT generate_subscripts([4, 5, 6], 1) AS v' },
  nextval: { setup: IDS, sql: "SELECT nextval('ids') AS v" },
  currval: { setup: [...IDS, "SELECT nextval('ids')"], sql: "SELECT currval('ids') AS v" },
  getvariable: { setup: ['SET VARIABLE answer = 42'], sql: "SELECT getvariable('answer') AS v" },
  enum_code: { setup: MOODS, sql: "SELECT enum_code('happy'::mood) AS v" },
  enum_first: { setup: MOODS, sql: 'SELECT enum_first(NULL::mood) AS v' },
  enum_last: { setup: MOODS, sql: 'SELECT enum_last(NULL::mood) AS v' },
  enum_range: { setup: MOODS, sql: 'SELECT enum_range(NULL::mood) AS v' },
  enum_range_boundary: {
    setup: MOODS,
    sql: "SELECT enum_range_boundary('ok'::mood, 'happy'::mood) AS v",
  },
}

/** On a server that ignores the search path, the table could belong to somebody else. */
const NAMES_A_TABLE = 'it takes a table name that cannot be schema-qualified'
const OF_THE_SERVER = 'its rows depend on the server'

/** Explicit calls for table functions. */
export const OWN_TABLE_CALLS: FeatureExamples = {
  check_peg_parser: { sql: "SELECT * FROM check_peg_parser('SELECT 42')" },
  duckdb_logs: { sql: 'SELECT * FROM duckdb_logs() LIMIT 0', looseBecause: OF_THE_SERVER },
  duckdb_logs_parsed: {
    sql: "SELECT * FROM duckdb_logs_parsed('FileSystem') LIMIT 0",
    looseBecause: OF_THE_SERVER,
  },
  duckdb_table_sample: {
    setup: T,
    sql: "SELECT * FROM duckdb_table_sample('t')",
    looseBecause: 'it is a sample',
  },
  histogram: { notAsked: NAMES_A_TABLE },
  histogram_values: { notAsked: NAMES_A_TABLE },
  pragma_show: { setup: T, sql: "SELECT * FROM pragma_show('t')" },
  pragma_storage_info: {
    setup: T,
    sql: "SELECT * FROM pragma_storage_info('t')",
    looseBecause: 'storage details depend on the server',
  },
  pragma_table_info: { setup: T, sql: "SELECT * FROM pragma_table_info('t')" },
  query_table: { setup: T, sql: "SELECT * FROM query_table('t')" },
  repeat_row: { sql: "SELECT * FROM repeat_row(1, 'a', num_rows = 2)" },
  sql_auto_complete: { sql: "SELECT * FROM sql_auto_complete('SEL')" },
  summary: { sql: 'SELECT * FROM summary((SELECT 42 AS i))' },
  test_all_types: { sql: 'SELECT * FROM test_all_types()' },
}
