/** Syntax that only newer DuckDB releases have, with the statements that probe for it. */
export const SYNTAX_PROBES = {
  'nearest-join': 'SELECT x FROM range(1) AS a(x) JOIN range(1) AS b(y) NEAREST 1 BY DISTANCE y',
  'join-by-type': 'SELECT x FROM range(1) AS a(x) JOIN BY (TYPE mark) range(1) AS b(y) ON x = y',
  'recursive-key-aggregate':
    'WITH RECURSIVE r(k, v) USING KEY (k, max(v)) AS (SELECT 1, 1 UNION ALL SELECT k, 2 FROM r WHERE v < 2) SELECT v FROM r',
  'tuple-type': 'SELECT (1, 2)::TUPLE(INTEGER, BIGINT) IS NULL',
  overlay: "SELECT OVERLAY('ab' PLACING 'c' FROM 1)",
  'regex-ignore-case': "SELECT 'A' ~* 'a'",
  trigger:
    'CREATE TABLE fired (i INTEGER); CREATE TABLE audit (i INTEGER); CREATE TRIGGER g AFTER INSERT ON fired DELETE FROM audit; DROP TRIGGER g ON fired',
  'write-in-cte':
    'CREATE TABLE moved (i INTEGER); WITH d AS (DELETE FROM moved RETURNING i) SELECT i FROM d',
  'nested-schema': 'CREATE SCHEMA ${schema}.inner_schema',
  'secure-view': 'CREATE SECURE VIEW hidden AS SELECT 1 AS i',
  setval: "CREATE SEQUENCE counter; SELECT setval('counter', 2)",
} as const

export type OptionalSyntax = keyof typeof SYNTAX_PROBES

/** The SQL that both sides of a run support, as probed at its start. */
export interface SharedSql {
  /** Column types that a side cannot create or return, as written in CREATE TABLE. */
  readonly missingTypes: ReadonlySet<string>
  readonly syntax: ReadonlySet<OptionalSyntax>
  /** Both sides run DuckDB 2.0 or newer, in which every error aborts the transaction. */
  readonly abortsOnEveryError?: boolean
  /** The library of the reference's DuckDB, on which a walk is drawn. Undefined for the bundled one. */
  readonly library?: string
  /** Lowercase function names. Undefined if the functions of the bundled DuckDB apply. */
  readonly functions?: ReadonlySet<string>
}
