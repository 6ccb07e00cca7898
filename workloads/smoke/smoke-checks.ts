import {
  type Capability,
  COLUMN_TYPES,
  LOGIN_TESTS,
  type Plan,
  planOfSessions,
  planOfStatements,
  ROUTINE_TESTS,
  type Statement,
  statement,
} from '../../src/building-blocks.js'
import { CLAUSES } from './examples/clauses.js'
import type { FeatureExample, FeatureExamples } from './examples/feature.js'
import { SESSIONS } from './examples/sessions.js'
import { FUNCTION_CALLS } from './function-checks.js'
import { formatTypedLiteral } from './values/literal.js'
import { PROBED_TYPES } from './values/types.js'

/** The maximum number of smoke checks per plan. They are reads, so they are independent. */
const CHECKS_PER_PLAN_MAX = 60

/** How many values of each type are checked first: the ordinary one and the first boundary values. */
const VALUES_OF_TYPE = 3

/**
 * Builds the smoke checks as plans, most important first. They reveal most server bugs. Some writes
 * are meant to fail and only a reference knows which, so without a reference only the reads run.
 */
export function buildSmokeChecks(
  has: (capability: Capability) => boolean,
  hasReference = true,
): readonly Plan[] {
  if (!has('duckdb-types')) return []
  const hasBasics = hasReference && has('schemas') && has('transactions') && has('multi-session')
  const reads = [
    planOfStatements(ERRORS),
    planOfStatements([DESCRIBED]),
    planOfStatements(LONG_RESULTS),
    planOfStatements(LATE_ERRORS),
    ...batchIntoPlans(buildTypeChecks()),
    ...batchIntoPlans(listComparableExamples(CLAUSES).map(({ sql }) => statement(sql))),
  ]
  const last = [
    ...batchIntoPlans(buildBoundaryChecks(hasBasics)),
    ...PREPARATIONS.map(planReuse),
    planOfStatements(COMMENTS),
    ...batchIntoPlans(FUNCTION_CALLS.map((call) => statement(`SELECT ${call} AS v`))),
    ...[ROUTINE_TESTS, LOGIN_TESTS].map((names) =>
      planOfStatements(
        names.map((name) => statement('SELECT 1', { protocolTest: { kind: 'valid', name } })),
      ),
    ),
  ]
  if (!has('schemas') || !hasReference)
    return [planOfStatements(PROTOCOL_CHECKS), ...reads, planOfStatements(TEXT_PARAMETERS), ...last]
  return [
    planOfStatements(PROTOCOL_CHECKS),
    ...TRANSACTIONS.map((texts) => planOfStatements(texts.map((sql) => statement(sql)))),
    ...(has('multi-session') && has('transactions') ? TWO_SESSIONS : []),
    ...(has('multi-session') && has('transactions') && has('optimistic-writes') ? RACES : []),
    planOfStatements(COPY_IN),
    planOfStatements(PREPARED),
    planOfStatements(TEXT_PARAMETERS),
    ...WRITES.map((one) => planOfStatements(one)),
    ...reads,
    planOfStatements(COUNTER),
    ...listComparableExamples(SESSIONS, IN_BASICS)
      .filter((one) => !attachesDatabase(one))
      .map(planOfExample),
    ...last,
  ]
}

const NODE_POSTGRES = { wire: { client: 'node-postgres' } } as const
const BINARY = { results: 'binary' } as const

/** pgx checks a connection with a query that has only a comment, and tracing libraries add comments to every statement. */
const COMMENTS: readonly Statement[] = [
  statement('-- ping'),
  statement('/* ping */', { delivery: 'extended' }),
  statement('-- first\nSELECT 7 AS i'),
  statement('SELECT 8 AS i; -- last'),
  statement("SELECT 9 AS i /* route='a;b' */", { delivery: 'extended' }),
]

/** Strings that change their meaning if a server pastes parameters into the SQL text. */
const TEXT_PARAMETERS: readonly Statement[] = ['NULL', '007', 'true', "it's", '$1', 'a\\b'].map(
  (text) =>
    statement('SELECT $1::VARCHAR AS v', {
      delivery: 'extended',
      params: [{ type: 'VARCHAR', text }],
    }),
)

const PROTOCOL_CHECKS: readonly Statement[] = [
  statement("SELECT 42 AS i, 'duck' AS v"),
  statement('SELECT 1; SELECT 2'),
  statement('/* by a person */ SELECT 3'),
  ...(['extended', 'prepared', 'copy'] as const).map((delivery) =>
    statement("SELECT 42 AS i, 'duck' AS v, 1.5::DOUBLE AS d", { delivery }),
  ),
  statement('SELECT 42 AS i', { delivery: 'extended', wire: BINARY }),
  statement('SELECT $1 + 1 AS i', {
    delivery: 'extended',
    params: [{ type: 'INTEGER', text: '41' }],
  }),
  statement('SELECT $1::VARCHAR IS NULL AS b', {
    delivery: 'extended',
    params: [{ type: 'VARCHAR', text: null }],
  }),
  statement('SELECT i FROM range(5) AS r(i)', { delivery: 'extended', wire: { fetchRows: 2 } }),
  // With one row per group, any_value has only one correct result.
  statement('SELECT i, any_value(i) AS v FROM range(2) AS r(i) GROUP BY i'),
  // A server that searches the SQL for `update ` mistakes this for a statement without rows.
  statement('SELECT 1 AS last_update FROM range(1)'),
  // PostgreSQL truncates names at 63 bytes, and a buffer may truncate a value at 1 MiB.
  statement(`SELECT 1 AS ${'long_name_'.repeat(7)}`),
  statement("SELECT repeat('a', 1100000) AS v"),
  statement('SELECT * FROM no_such_table', { delivery: 'extended' }),
  statement('SELECT 1; SELECT 2; SELECT 3', { delivery: 'pipeline' }),
  statement('SELECT 1; SELECT * FROM no_such_table; SELECT 2', { delivery: 'pipeline' }),
  // Drivers and pools send an empty query to see whether a connection is alive.
  statement(';'),
  statement(';', { delivery: 'extended' }),
  // A server that delays errors until Sync hangs here, as it would on any statement that it wrongly rejects.
  statement('SELECT * FROM no_such_table', { delivery: 'extended', wire: { messages: 'PDHBE' } }),
  // With the first one, these show whether the server accepts several statements in one text at all.
  statement('SELECT 1; SELECT 2; SELECT 3'),
  statement("SELECT 'a;b' AS v; SELECT 2"),
  statement('SELECT 4'),
]

/**
 * asyncpg's message sequence. It gets its own plan, because a server that rejects the Flush may
 * send the rest of its response late.
 */
const DESCRIBED = statement('SELECT 5 AS i', { delivery: 'extended', wire: { messages: 'PDHBE' } })

/** More than two of DuckDB's vectors of 2,048 rows, and more than a send buffer of 64 KiB. */
const MANY_ROWS = 'SELECT i, i * 1000003 AS n FROM range(4100) AS r(i)'

const LONG_RESULTS: readonly Statement[] = [
  ...(['simple', 'extended', 'prepared', 'pipeline', 'copy'] as const).map((delivery) =>
    statement(MANY_ROWS, { delivery }),
  ),
  statement(MANY_ROWS, { delivery: 'extended', wire: BINARY }),
  statement(MANY_ROWS, { delivery: 'copy', wire: BINARY }),
  statement(MANY_ROWS, { delivery: 'extended', wire: { fetchRows: 3000 } }),
]

/** DuckDB buffers about 1 MB of a streamed result, so a server has sent rows by the time this fails. */
const LATE_ERROR = `SELECT CAST(CASE WHEN i < 30000 THEN '1' ELSE 'duck' END AS INTEGER) AS i, \
'a' AS a, 'b' AS b, 'c' AS c, 'd' AS d FROM range(31000) AS r(i)`

const LATE_ERRORS: readonly Statement[] = (['simple', 'extended'] as const).map((delivery) =>
  statement(LATE_ERROR, { delivery }),
)

/** The message sequences with which the recorded drivers first send a named statement. */
const PREPARATIONS = ['PBDE', 'PDSBE', 'PDHBE', 'PSBDE'] as const

/** A driver that has cached the columns then sends only Bind and Execute, and expects no RowDescription. */
function planReuse(preparation: string): Plan {
  return planOfStatements(
    [preparation, 'BE'].map((messages) =>
      statement('SELECT 6 AS i', { delivery: 'prepared', wire: { messages } }),
    ),
  )
}

/**
 * These get their own plan, so that no other mismatch masks a server that uses one SQLSTATE for all
 * errors.
 */
const ERRORS: readonly Statement[] = [
  statement('SELECT * FROM no_such_table'),
  statement("SELECT CAST('duck' AS INTEGER)"),
  statement('SELEC 1'),
]

const TABLE = 'CREATE TABLE t (i INTEGER PRIMARY KEY, v VARCHAR)'
const ROWS = 'SELECT i, v FROM t'
const NO_UPSERT =
  "INSERT INTO t VALUES (1, 'b') ON CONFLICT (i) DO UPDATE SET v = 'c' WHERE t.v = 'z'"
const NOW = 'INSERT INTO t VALUES (now())'

const TRANSACTIONS: readonly (readonly string[])[] = [
  [TABLE, 'BEGIN', 'INSERT INTO t (i) VALUES (1)', 'SELECT * FROM no_such_table', 'COMMIT', ROWS],
  [TABLE, 'INSERT INTO t (i) VALUES (1), (1)', ROWS, "UPDATE t SET v = 'b' WHERE i = 7", ROWS],
  [TABLE, 'BEGIN', 'INSERT INTO t (i) VALUES (2)', 'INSERT INTO t (i) VALUES (2)', 'COMMIT', ROWS],
  [
    TABLE,
    'BEGIN',
    'INSERT INTO t (i) VALUES (2)',
    'INSERT INTO t (i) VALUES (2)',
    'ROLLBACK',
    ROWS,
  ],
  [TABLE, 'EXPLAIN INSERT INTO t (i) VALUES (1)', ROWS],
  [TABLE, "INSERT INTO t VALUES (1, 'a')", NO_UPSERT, ROWS],
  [
    'CREATE TABLE t (c TIMESTAMPTZ)',
    'BEGIN',
    NOW,
    NOW,
    'SELECT count(DISTINCT c) FROM t',
    'ROLLBACK',
  ],
  [TABLE, 'BEGIN; INSERT INTO t (i) VALUES (1); COMMIT', ROWS],
  // A server that ends the transaction at its error commits the later write.
  [
    TABLE,
    'BEGIN',
    "SELECT CAST('duck' AS INTEGER)",
    'INSERT INTO t (i) VALUES (1)',
    'ROLLBACK',
    ROWS,
  ],
]

/** Isolation checks: one session's changes must not reach another too early, or in some cases at all. */
const TWO_SESSIONS: readonly Plan[] = [
  planOfSessions([
    ['a', TABLE],
    ['a', 'BEGIN'],
    ['b', 'INSERT INTO t (i) VALUES (1)'],
    ['a', ROWS],
    ['a', 'ROLLBACK'],
    ['b', ROWS],
  ]),
  planOfSessions([
    ['a', TABLE],
    ['a', 'BEGIN'],
    ['a', 'INSERT INTO t (i) VALUES (1)'],
    ['b', ROWS],
    ['a', 'COMMIT'],
    ['b', ROWS],
  ]),
  planOfSessions([
    ['a', TABLE],
    ['a', 'BEGIN'],
    ['a', ROWS],
    ['b', 'INSERT INTO t (i) VALUES (1)'],
    ['a', ROWS],
    ['a', 'COMMIT'],
    ['a', ROWS],
  ]),
  // The reader opens first, or its own search path would hide a leaked one. It reads repeatedly, as
  // a pool may switch connections.
  planOfSessions([
    ['b', 'CREATE SCHEMA sales'],
    ['a', 'USE sales'],
    ...Array.from({ length: 4 }, () => ['b', 'SELECT current_schema() AS v'] as const),
  ]),
]

/** A transaction that loses a conflict must fail and leave none of its rows. */
const RACES: readonly Plan[] = [
  planOfSessions([
    ['a', 'CREATE TABLE t AS SELECT 0 AS i'],
    ['a', 'BEGIN'],
    ['a', 'INSERT INTO t VALUES (1)'],
    ['b', 'UPDATE t SET i = 2'],
    ['a', 'UPDATE t SET i = 3'],
    ['a', 'ROLLBACK'],
    ['a', 'SELECT i FROM t'],
  ]),
  planOfSessions([
    ['a', TABLE],
    ['a', 'CREATE TABLE u (i INTEGER)'],
    ['a', 'BEGIN'],
    ['a', 'INSERT INTO u VALUES (1)'],
    ['a', 'INSERT INTO t (i) VALUES (1)'],
    ['b', 'INSERT INTO t (i) VALUES (1)'],
    ['a', 'COMMIT'],
    ['a', 'SELECT i FROM u'],
  ]),
]

const COPY_IN: readonly Statement[] = [
  statement(TABLE),
  statement('COPY t FROM STDIN', { copyData: { text: '7\tx\n8\t\\N\n' } }),
  statement(ROWS),
  statement('COPY t FROM STDIN', { copyData: { text: '9\ty\n7\tz\n' } }),
  statement(ROWS),
]

const ALL_COLUMNS = statement('SELECT * FROM t', { delivery: 'prepared' })

const PREPARED: readonly Statement[] = [
  statement(TABLE),
  statement('INSERT INTO t (i) VALUES (1) RETURNING i', { delivery: 'prepared' }),
  ALL_COLUMNS,
  statement('ALTER TABLE t ADD COLUMN d DATE'),
  ALL_COLUMNS,
]

const KEYLESS = statement("CREATE TABLE t AS SELECT 1 AS i, 'a' AS v")

const TEXTS = statement('CREATE TABLE t (v VARCHAR)')

/** Like most drivers, it leaves the parameter's type to the server. */
function insertText(table: string, text: string): Statement {
  return statement(`INSERT INTO ${table} VALUES ($1)`, {
    delivery: 'extended',
    params: [{ type: 'VARCHAR', text }],
    wire: { declared: '0' },
  })
}

/** Each write can look right and have a wrong effect, so it gets its own plan and a read. */
const WRITES: readonly (readonly Statement[])[] = [
  // A server that executes a statement to describe it inserts the row twice.
  [KEYLESS, statement("INSERT INTO t VALUES (2, 'b')", { delivery: 'extended' }), statement(ROWS)],
  // A server that cuts the text at any semicolon loses the WHERE clause.
  [KEYLESS, statement('DELETE FROM t -- one row; not all\nWHERE i = 2'), statement(ROWS)],
  // A server that guesses a parameter's type from its text stores 7.
  [TEXTS, insertText('t', '007'), statement('SELECT v FROM t')],
  // A server that goes on after a failed Parse executes the previous statement with the new parameter.
  // Its response ends the connection, so only the final state can show that.
  [TEXTS, insertText('t', 'a'), insertText('no_such_table', 'b')],
  // No workaround changes a driver's statement, so this shows an error that `Profile.commands` avoids.
  [
    statement('CREATE TABLE u (i INTEGER)'),
    statement('SELECT 1 AS i', NODE_POSTGRES),
    statement('CREATE TABLE t (i INTEGER)', NODE_POSTGRES),
  ],
]

/** If one result in fifty is wrong, 150 reads catch it with 95% probability. */
const COUNTER_ROUNDS = 150

/** Detects a stale cache by repeating a query after its result has changed, which workloads rarely do. */
const COUNTER: readonly Statement[] = [
  statement('CREATE TABLE t AS SELECT 0 AS i'),
  ...Array.from({ length: COUNTER_ROUNDS }, () => [
    statement('UPDATE t SET i = i + 1'),
    statement('SELECT i FROM t'),
  ]).flat(),
]

function buildTypeChecks(): readonly Statement[] {
  return PROBED_TYPES.flatMap(({ type, edges }) => {
    const texts = edges
      .slice(0, VALUES_OF_TYPE)
      .map((value) => formatTypedLiteral(value, type, 'duckdb'))
    const [first = `SELECT NULL::${type.name} AS v`, ...others] = texts.map(
      (text) => `SELECT ${text} AS v`,
    )
    return [
      statement(first),
      statement(first, { delivery: 'extended', wire: BINARY }),
      ...others.map((sql) => statement(sql)),
    ]
  })
}

/** Checks the remaining boundary values, unless the basics read them. Those of lists are large, and are skipped. */
function buildBoundaryChecks(hasBasics: boolean): readonly Statement[] {
  return PROBED_TYPES.filter(({ type }) => type.id !== 'LIST').flatMap(({ type, edges }) => {
    const listed = hasBasics
      ? COLUMN_TYPES.find(({ name, nested }) => name === type.name && !nested)
      : undefined
    return edges
      .slice(VALUES_OF_TYPE)
      .filter((value) => !listed?.edges.some((edge) => edge === value))
      .map((value) => statement(`SELECT ${formatTypedLiteral(value, type, 'duckdb')} AS v`))
  })
}

/** The examples of sessions that the basics of `typed-mutations` cover. */
const IN_BASICS = [
  'BEGIN',
  'START TRANSACTION',
  'COMMIT',
  'ROLLBACK',
  'CREATE TABLE in a transaction',
  'PREPARE',
  'EXECUTE',
  'SET of a setting',
  'SET VARIABLE',
  'RESET VARIABLE',
  'USE of a schema',
  'RESET',
]

function listComparableExamples(
  examples: FeatureExamples,
  omitted: readonly string[] = [],
): readonly FeatureExample[] {
  return Object.entries(examples).flatMap(([name, one]) =>
    omitted.includes(name) || 'notAsked' in one || one.looseBecause !== undefined ? [] : [one],
  )
}

/** The basics of `attach-storm` cover these. */
function attachesDatabase({ setup = [], sql }: FeatureExample): boolean {
  return [...setup, sql].some((text) => text.startsWith('ATTACH'))
}

function planOfExample({ setup = [], sql, tries, shows, undo = [] }: FeatureExample): Plan {
  const texts = [...setup, sql, tries, shows, ...undo].filter((text) => text !== undefined)
  return planOfStatements(texts.map((text) => statement(text)))
}

function batchIntoPlans(all: readonly Statement[]): readonly Plan[] {
  const plans: Plan[] = []
  for (let at = 0; at < all.length; at += CHECKS_PER_PLAN_MAX)
    plans.push(planOfStatements(all.slice(at, at + CHECKS_PER_PLAN_MAX)))
  return plans
}
