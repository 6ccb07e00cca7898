import {
  buildSingleStatementExamples,
  buildTableExamples,
  type FeatureExamples,
  T,
} from './feature.js'

const ATTACHED = ["ATTACH ':memory:' AS crm"]
/** Some servers can attach a database but do not understand `DETACH crm`. */
const DETACHED = ['DETACH DATABASE crm']
const IN_CRM = {
  undo: DETACHED,
  tries: 'CREATE TABLE crm.main.t (i INTEGER)',
  shows: 'SELECT * FROM crm.main.t',
}
/** The current schema cannot be seen from the tables, because the guard adds the schema to their names. */
const SCHEMA = 'SELECT current_schema() AS v'
const TOKYO = "SET TimeZone = 'Asia/Tokyo'"
const ANSWER = "SELECT getvariable('answer') AS v"

export const SESSIONS: FeatureExamples = {
  ...buildTableExamples(T, {
    BEGIN: 'BEGIN; DELETE FROM t',
    'BEGIN TRANSACTION READ ONLY': 'BEGIN TRANSACTION READ ONLY; DELETE FROM t',
    'START TRANSACTION': 'START TRANSACTION; DELETE FROM t',
    'VACUUM of a table': 'VACUUM t',
    'ANALYZE of a table': 'ANALYZE t',
  }),
  ...buildTableExamples([...T, 'BEGIN', 'DELETE FROM t WHERE i = 1'], {
    COMMIT: 'COMMIT',
    ROLLBACK: 'ROLLBACK',
  }),
  ...buildTableExamples(['BEGIN', 'CREATE TABLE t (i INTEGER)'], {
    'CREATE TABLE in a transaction': 'ROLLBACK',
  }),
  PREPARE: {
    sql: 'PREPARE plus AS SELECT CAST($1 AS INTEGER) + 1 AS v',
    shows: 'EXECUTE plus(41)',
  },
  EXECUTE: { setup: ['PREPARE answer AS SELECT 42 AS v'], sql: 'EXECUTE answer' },
  'EXECUTE with named parameters': {
    setup: ['PREPARE minus AS SELECT CAST($a AS INTEGER) - CAST($b AS INTEGER) AS v'],
    sql: 'EXECUTE minus(b := 1, a := 43)',
  },
  DEALLOCATE: {
    setup: ['PREPARE answer AS SELECT 42 AS v'],
    sql: 'DEALLOCATE answer',
    shows: 'EXECUTE answer',
  },
  'SET of a setting': {
    sql: 'SET integer_division = true',
    shows: 'SELECT 7 / 2 AS v',
    undo: ['RESET integer_division'],
  },
  // Servers that rewrite SQL may drop SESSION from SET, and ignore RESET SESSION. So this example
  // uses a setting that never affects other sessions, and that a plain RESET undoes.
  'SET SESSION': {
    sql: 'SET SESSION order_by_non_integer_literal = true',
    shows: "SELECT 1 AS v ORDER BY 'text'",
    undo: ['RESET order_by_non_integer_literal'],
  },
  'SET TimeZone': {
    sql: TOKYO,
    shows: "SELECT CAST(TIMESTAMPTZ '2024-02-29 12:00:00+00' AS VARCHAR) AS v",
    undo: ['RESET TimeZone'],
  },
  RESET: { setup: [TOKYO], sql: 'RESET TimeZone' },
  'SET search_path': {
    setup: ['CREATE SCHEMA sales'],
    sql: 'SET search_path = sales',
    shows: SCHEMA,
  },
  'SET VARIABLE': {
    sql: 'SET VARIABLE answer = 42',
    shows: ANSWER,
    undo: ['RESET VARIABLE answer'],
  },
  'RESET VARIABLE': {
    setup: ['SET VARIABLE answer = 42'],
    sql: 'RESET VARIABLE answer',
    shows: ANSWER,
  },
  "ATTACH ':memory:'": { sql: "ATTACH ':memory:' AS crm", ...IN_CRM },
  'ATTACH IF NOT EXISTS': {
    setup: ATTACHED,
    sql: "ATTACH IF NOT EXISTS ':memory:' AS crm",
    undo: DETACHED,
  },
  'ATTACH of a file': { sql: "ATTACH 'crm.db' AS crm", ...IN_CRM },
  DETACH: { setup: ATTACHED, sql: 'DETACH crm', ...IN_CRM },
  'USE of a database': {
    setup: ATTACHED,
    sql: 'USE crm',
    undo: DETACHED,
    shows: 'SELECT current_database() AS v',
  },
  'USE of a schema': { setup: ['CREATE SCHEMA sales'], sql: 'USE sales', shows: SCHEMA },
  'COPY FROM DATABASE': {
    setup: [
      ...ATTACHED,
      'CREATE TABLE crm.main.t AS SELECT 42 AS i',
      "ATTACH ':memory:' AS archive",
    ],
    sql: 'COPY FROM DATABASE crm TO archive',
    undo: [...DETACHED, 'DETACH DATABASE archive'],
    shows: 'SELECT * FROM archive.main.t',
  },
  CHECKPOINT: {
    setup: T,
    sql: 'CHECKPOINT',
    shows: 'SELECT * FROM t',
    looseBecause: 'DuckDB returns an empty result for it',
  },
  ...buildSingleStatementExamples(
    {
      PRAGMA: "PRAGMA table_info('t')",
      CALL: "CALL pragma_table_info('t')",
      EXPLAIN: 'EXPLAIN SELECT * FROM t',
      'EXPLAIN ANALYZE': 'EXPLAIN ANALYZE SELECT * FROM t',
      'DESCRIBE of a table': 'DESCRIBE t',
      'SUMMARIZE of a table': 'SUMMARIZE t',
      'SHOW of a table': 'SHOW t',
    },
    T,
  ),
  ...buildSingleStatementExamples({
    'DESCRIBE of a query': "DESCRIBE SELECT 42 AS i, 'duck' AS v",
    'SUMMARIZE of a query': "SUMMARIZE SELECT 42 AS i, 'duck' AS v",
  }),
  'SHOW TABLES': {
    setup: T,
    sql: 'SHOW TABLES',
    looseBecause: 'each server has different tables',
  },
  'SHOW ALL TABLES': {
    sql: 'SHOW ALL TABLES',
    looseBecause: 'each server has different tables',
  },
  'SHOW DATABASES': {
    sql: 'SHOW DATABASES',
    looseBecause: 'each server has different databases',
  },
  INSTALL: { notAsked: 'it would install an extension permanently' },
  LOAD: { notAsked: 'it would change the extensions of the server' },
  'CREATE SECRET': { notAsked: 'it would change the secrets of the server' },
  'EXPORT DATABASE': { notAsked: 'it would write all tables of the server to files' },
  'IMPORT DATABASE': { notAsked: 'it would run statements from a file' },
}
