/** Syntax that only newer DuckDB releases have, with a query that probes for it. */
export const SYNTAX_PROBES = {
  'nearest-join': 'SELECT x FROM range(1) AS a(x) JOIN range(1) AS b(y) NEAREST 1 BY DISTANCE y',
  'join-by-type': 'SELECT x FROM range(1) AS a(x) JOIN BY (TYPE mark) range(1) AS b(y) ON x = y',
  'recursive-key-aggregate':
    'WITH RECURSIVE r(k, v) USING KEY (k, max(v)) AS (SELECT 1, 1 UNION ALL SELECT k, 2 FROM r WHERE v < 2) SELECT v FROM r',
  'tuple-type': 'SELECT (1, 2)::TUPLE(INTEGER, BIGINT) IS NULL',
  overlay: "SELECT OVERLAY('ab' PLACING 'c' FROM 1)",
  'regex-ignore-case': "SELECT 'A' ~* 'a'",
} as const

export type OptionalSyntax = keyof typeof SYNTAX_PROBES

/** The SQL that both sides of a run support, as probed at its start. */
export interface SharedSql {
  /** Column types that a side cannot create or return, as written in CREATE TABLE. */
  readonly missingTypes: ReadonlySet<string>
  readonly syntax: ReadonlySet<OptionalSyntax>
  /** Lowercase function names. Undefined if the functions of the bundled DuckDB apply. */
  readonly functions?: ReadonlySet<string>
}
