import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type DuckDBConnection, DuckDBInstance } from '@duckdb/node-api'
import { describe, expect, test } from 'vitest'
import { parseCase, printCase } from '../../../../../src/cases/case-file.js'
import { convertRecords, type TracePlan } from '../../../../../src/cases/import/trace/trace.js'
import type { ErrorClass } from '../../../../../src/core/error-class.js'
import { UsageError } from '../../../../../src/core/errors.js'
import { statementsOf } from '../../../../../src/core/plan.js'
import { classifyDuckDBError } from '../../../../../src/sql/duckdb-error.js'
import { bindPlaceholders, resolvePlaceholder } from '../../../../../src/sql/placeholders.js'
import { skeleton } from '../../../../../src/sql/skeleton.js'
import { splitStatements } from '../../../../../src/sql/split.js'
import { readTrace } from '../../../../traces/read-trace.js'
import { convertTrace } from '../../../../unit/cases/import/trace/convert-trace.js'

const catalogTrace = readTrace('ducklake-catalog')
const wireTrace = readTrace('ducklake-postgres')

const lines = (...records: readonly object[]) =>
  records.map((one) => JSON.stringify(one)).join('\n')
const sqls = ({ plan }: TracePlan) =>
  plan.steps.map(
    (step) => `${step.session}: ${step.kind === 'statement' ? step.statement.sql : step.kind}`,
  )

test('converts connections, transactions, names and values', () => {
  const trace = convertTrace(
    lines(
      { kind: 'client', sql: 'FROM t' },
      { kind: 'txn', connection: 7, sql: 'BEGIN TRANSACTION /*retry*/', ts_us: 1795343987609123 },
      {
        kind: 'sql',
        connection: 7,
        sql: '\nFROM "__ducklake_metadata_lake"."main".t\n',
        ts_us: 1795343987700000,
      },
      {
        kind: 'sql',
        connection: 8,
        sql: "SELECT uuid(), UUID (), 'NOW()'",
        ts_us: 1795343987800000,
      },
      {
        kind: 'sql',
        connection: 7,
        sql: "INSERT INTO t VALUES (NOW());INSERT INTO t VALUES ('x;')",
        ts_us: 1,
      },
      { kind: 'txn', connection: 7, sql: 'COMMIT /*loop*/', ts_us: 1795343987900000 },
      { kind: 'sql', connection: 9, sql: 'SELECT now()' },
    ),
    'x',
  )
  expect(sqls(trace)).toMatchInlineSnapshot(`
    [
      "a: BEGIN TRANSACTION",
      "a: FROM \${db:lake}."main".t",
      "b: SELECT UUID '00000000-0000-4000-8000-000000040001', UUID '00000000-0000-4000-8000-000000040002', 'NOW()'",
      "a: INSERT INTO t VALUES (TIMESTAMPTZ '2026-11-22 10:39:47.609123+00');
    INSERT INTO t VALUES ('x;');",
      "a: COMMIT",
      "a: SELECT TIMESTAMPTZ '2000-01-01 00:00:07.000000+00'",
    ]
  `)
  expect(trace).toMatchObject({ statements: 4, skipped: [] })
  expect(trace.plan.sessions).toEqual([
    { name: 'a', node: 'any' },
    { name: 'b', node: 'any' },
  ])
})

const ofSession = (session: string, ...sqls: readonly string[]) =>
  sqls.map((sql) => ({ kind: 'sql', session, sql }))

describe('a session that has ended', () => {
  test('leaks neither settings nor temporary tables to the next one', async () => {
    const trace = convertTrace(
      lines(
        ...ofSession('morning', "SET TimeZone = 'Asia/Tokyo'", 'CREATE TEMP TABLE mine (i INT)'),
        ...ofSession('noon', 'CREATE TEMP TABLE mine (i INT, j INT)', 'SELECT j FROM mine'),
        ...ofSession('evening', "SELECT strftime('2026-01-01'::TIMESTAMPTZ, '%Z')"),
      ),
      'x',
    )
    expect(trace.plan.sessions).toHaveLength(1)
    expect(trace.plan.steps.map(({ kind }) => kind).join(' ')).toBe(
      'statement statement close open statement statement close open statement',
    )
    expect((await replay(trace)).errors.size).toBe(0)
  })

  test('needs no new connection if it left no state', () => {
    const { plan } = convertTrace(
      lines(
        ...ofSession('a', 'SELECT 1', 'BEGIN', 'INSERT INTO t VALUES (1)', 'COMMIT'),
        ...ofSession('b', 'SELECT 2'),
      ),
      'x',
    )
    expect(plan.steps.every(({ kind, session }) => kind === 'statement' && session === 'a')).toBe(
      true,
    )
  })

  test('is not reused by a statement that waits for the one before it', () => {
    const record = { kind: 'statement', timeUs: undefined, failed: undefined } as const
    const { plan } = convertRecords([
      { ...record, line: 1, connection: 'old', sql: "SET TimeZone = 'UTC'" },
      { ...record, line: 2, connection: 'first', sql: 'COMMIT' },
      { ...record, line: 3, connection: 'second', sql: 'UPDATE t SET i = 1', waits: true },
      { ...record, line: 4, connection: 'first', sql: 'SELECT 1' },
    ])
    expect(plan.steps.map(({ kind, session }) => `${session} ${kind}`)).toEqual([
      'a statement',
      'a close',
      'a open',
      'a statement',
      'b statement',
      'a statement',
    ])
  })

  test.each([
    ['DISCARD ALL'],
    ['SELECT pg_advisory_unlock_all();\nCLOSE ALL;\nUNLISTEN *;\nRESET ALL;'],
  ])('is assumed if a pool resets the connection: %s', (reset) => {
    const { plan, skipped } = convertTrace(
      lines(...ofSession('pooled', "SET TimeZone = 'Asia/Tokyo'", reset, 'SELECT 1', reset)),
      'x',
    )
    expect(plan.steps.map(({ kind }) => kind)).toEqual(['statement', 'close', 'open', 'statement'])
    expect(skipped).toMatchObject([{ reason: 'returns a connection to its pool', count: 2 }])
  })
})

describe('a temporary table', () => {
  test('is replayed, as are the inserts that read from it', async () => {
    const trace = convertTrace(
      lines(
        ...ofSession('a', 'CREATE TABLE s.cart (i INT)', 'CREATE TEMP TABLE stage (i INT)'),
        ...ofSession('a', 'INSERT INTO stage VALUES (1)', 'INSERT INTO s.cart FROM stage'),
        ...ofSession('b', "SELECT CASE count(*) WHEN 1 THEN 1 ELSE error('lost') END FROM s.cart"),
      ),
      'x',
    )
    expect(trace.skipped).toEqual([])
    expect((await replay(trace)).errors.size).toBe(0)
  })

  test('is dropped or emptied at the end of a transaction, according to ON COMMIT', async () => {
    const trace = convertTrace(
      lines(
        ...ofSession('a', 'BEGIN', 'CREATE TEMP TABLE stage (i INT) ON COMMIT DROP', 'COMMIT'),
        ...ofSession(
          'a',
          'CREATE TEMPORARY TABLE IF NOT EXISTS hits ON COMMIT DELETE ROWS AS SELECT 1 AS i',
        ),
        ...ofSession('a', 'BEGIN', 'CREATE TEMP TABLE stage (j INT) ON COMMIT DROP', 'ROLLBACK'),
        ...ofSession('a', 'CREATE TEMP TABLE kept (i INT) ON COMMIT PRESERVE ROWS'),
      ),
      'x',
    )
    expect(sqls(trace)).toMatchInlineSnapshot(`
      [
        "a: BEGIN",
        "a: CREATE TEMP TABLE stage (i INT)",
        "a: COMMIT",
        "a: DROP TABLE IF EXISTS temp.stage",
        "a: CREATE TEMPORARY TABLE IF NOT EXISTS hits AS SELECT 1 AS i",
        "a: DELETE FROM temp.hits",
        "a: BEGIN",
        "a: CREATE TEMP TABLE stage (j INT)",
        "a: ROLLBACK",
        "a: CREATE TEMP TABLE kept (i INT)",
      ]
    `)
    expect((await replay(trace)).errors.size).toBe(0)
  })
})

test.each([
  ['PREPARE q (numeric(8,2), int) AS SELECT $1 * ($2)', 'PREPARE q AS SELECT $1 * ($2)'],
  ['BEGIN ISOLATION LEVEL SERIALIZABLE', 'BEGIN'],
])('sends PostgreSQL-only syntax only to PostgreSQL: %s', (postgres, sql) => {
  const { plan } = convertTrace(lines(...ofSession('a', postgres)), 'x')
  expect(statementsOf(plan)).toMatchObject([{ sql, postgres }])
})

test.each([
  ['TRUNCATE TABLE a, s.b RESTART IDENTITY', ['TRUNCATE a', 'TRUNCATE s.b']],
  [
    'drop table if exists a, s.b cascade',
    ['drop table if exists a CASCADE', 'drop table if exists s.b CASCADE'],
  ],
])('a list of tables becomes a list of statements: %s', (list, texts) => {
  const { plan } = convertTrace(lines(...ofSession('a', list)), 'x')
  expect(statementsOf(plan).map(({ sql }) => sql)).toEqual(texts)
})

test.each([
  'PREPARE r AS SELECT ($1)',
  'CREATE TABLE t AS WITH x AS (SELECT 1) FROM x',
  'TRUNCATE t',
])('sends SQL that both sides accept unchanged: %s', (sql) => {
  const { plan } = convertTrace(lines(...ofSession('a', sql)), 'x')
  const [sent] = statementsOf(plan)
  expect(sent?.sql).toBe(sql)
  expect(sent?.postgres).toBeUndefined()
})

test('skips and counts statements that need the client, and keeps the rest of a batch', () => {
  const trace = convertTrace(
    lines(
      { kind: 'sql', connection: 1, sql: 'FROM duckdb_secrets()' },
      { kind: 'sql', connection: 1, sql: 'CREATE OR REPLACE TEMPORARY TABLE "tmp x"(i INT)' },
      { kind: 'sql', connection: 1, sql: 'SELECT * FROM "tmp x"' },
      { kind: 'sql', connection: 1, sql: "FROM read_blob('${dir:lake}/**')" },
      { kind: 'simple', session: 's', sql: 'DISCARD ALL' },
      {
        kind: 'simple',
        session: 's',
        sql: 'BEGIN TRANSACTION ISOLATION LEVEL REPEATABLE READ;\nSELECT oid FROM pg_class;',
      },
      {
        kind: 'simple',
        session: 's',
        sql: 'COPY (SELECT "a" FROM "public"."t" WHERE ")" = \'x\') TO STDOUT (FORMAT "binary");',
      },
      { kind: 'simple', session: 's', sql: 'COPY "public"."t" FROM STDIN (FORMAT BINARY)' },
      { kind: 'simple', session: 's', sql: 'DELETE FROM t' },
      { kind: 'error', session: 's', sql: 'DELETE FROM t', sqlstate: '42P01', error: 'no t' },
    ),
    'x',
  )
  expect(sqls(trace)).toMatchInlineSnapshot(`
    [
      "a: CREATE OR REPLACE TEMPORARY TABLE "tmp x"(i INT)",
      "a: SELECT * FROM "tmp x"",
      "a: close",
      "a: open",
      "a: BEGIN TRANSACTION",
      "a: SELECT "a" FROM \${schema}."t" WHERE ")" = 'x'",
      "a: DELETE FROM t",
      "a: close",
      "a: open",
    ]
  `)
  expect(trace.skipped.map(({ reason, count }) => `${count} ${reason}`)).toMatchInlineSnapshot(`
    [
      "1 reads the client’s secrets",
      "1 reads data files that are not in the recording",
      "1 returns a connection to its pool",
      "1 reads PostgreSQL system information",
      "1 copies rows or files that are not in the recording",
    ]
  `)
  expect(statementsOf(trace.plan).at(-1)?.expect).toBe('catalog')
  expect(trace.plan.steps.slice(-2).map((step) => step.kind)).toEqual(['close', 'open'])
})

test.each([
  ['{"kind":"sql","connection":1,"sql":"SELECT 1"}\nnonsense', 'x:2: this line is not valid JSON.'],
  ['[1]', 'x:1: this line is not a JSON object.'],
  [
    '\n{"kind":"sql","sql":"SELECT 1"}',
    'x:2: the record has no "sql", or no "connection" or "session".',
  ],
  ['{"kind":"zip"}', 'x:1: unknown record kind "zip".'],
])('malformed: %s', (text, message) => {
  expect(() => convertTrace(text, 'x')).toThrow(UsageError)
  expect(() => convertTrace(text, 'x')).toThrow(message)
})

const NAMES = { schema: 's', directory: () => '/nowhere', secret: () => undefined }

interface Replayed {
  readonly errors: ReadonlyMap<number, { readonly is: ErrorClass; readonly message: string }>
}

/** Runs a plan's statements on an in-process DuckDB, with one connection per session. */
async function replay({ plan }: TracePlan): Promise<Replayed> {
  const folder = mkdtempSync(join(tmpdir(), 'goldeneye-trace-'))
  const instance = await DuckDBInstance.create(':memory:', { threads: '1' })
  const sessions = new Map<string, DuckDBConnection>()
  for (const { name } of plan.sessions) sessions.set(name, await instance.connect())
  const names = { ...NAMES, directory: () => folder }
  const errors = new Map<number, { is: ErrorClass; message: string }>()
  await sessions.values().next().value?.run('CREATE SCHEMA s')
  for (const [index, step] of plan.steps.entries()) {
    if (step.kind === 'close') sessions.get(step.session)?.closeSync()
    if (step.kind === 'open') sessions.set(step.session, await instance.connect())
    if (step.kind !== 'statement') continue
    const sql = bindPlaceholders(step.statement.sql, (one) => resolvePlaceholder(one, names))
    try {
      await sessions.get(step.session)?.runAndReadAll(sql)
    } catch (error) {
      const message = String((error as Error).message)
      errors.set(index, { is: classifyDuckDBError(message), message })
    }
  }
  for (const connection of sessions.values()) connection.closeSync()
  instance.closeSync()
  rmSync(folder, { recursive: true })
  return { errors }
}

/** In the recording, these errors came from races between concurrent writers, so a replay may not repeat them. */
const isConflict = (errorClass: ErrorClass | undefined) =>
  errorClass === 'transaction' || errorClass === 'constraint'

function unexplained(
  trace: ReturnType<typeof convertTrace>,
  { errors }: Replayed,
): readonly string[] {
  const failed = new Set([...errors.keys(), ...trace.failures.keys()])
  return [...failed].flatMap((index) => {
    const [is, was] = [errors.get(index), trace.failures.get(index)]
    if (is?.is === was) return []
    const step = trace.plan.steps[index]
    const isSure = step?.kind === 'statement' && step.statement.expect !== undefined
    const isRace = !isSure && (!is || isConflict(is.is)) && isConflict(was)
    return isRace ? [] : [`step ${index}: was ${was}, is ${is?.is}: ${is?.message}`]
  })
}

test('a recorded DuckLake catalog replays without new errors, and 90% of its statements run', async () => {
  const trace = convertTrace(catalogTrace, 'catalog')
  expect(trace.statements).toBe(231)
  expect(trace.skipped.map(({ reason, count }) => `${count} ${reason}`)).toMatchInlineSnapshot(`
      [
        "1 reads the client’s secrets",
      ]
    `)
  const replayed = await replay(trace)
  expect(unexplained(trace, replayed)).toEqual([])
  const errors = [...replayed.errors].map(([index, { is }]) => [index, is])
  expect(errors).toEqual([...trace.failures])
  expect(errors).toHaveLength(6)
  const left = trace.skipped.reduce((sum, { count }) => sum + count, 0)
  expect(left / trace.statements).toBeLessThan(0.1)
})

test('a recorded PostgreSQL session replays without new errors', async () => {
  const trace = convertTrace(wireTrace, 'wire')
  // A text counts as a skipped statement only if no part of it runs. Its other parts are clauses.
  expect(trace.skipped.map(({ count, unit, reason }) => [count, unit, reason])).toEqual([
    [7, 'statement', 'returns a connection to its pool'],
    [5, 'clause', 'reads PostgreSQL system information'],
    [4, 'statement', 'copies rows or files that are not in the recording'],
    [3, 'statement', 'reads PostgreSQL system information'],
  ])
  expect(unexplained(trace, await replay(trace))).toEqual([])
})

test('splits every recorded text as DuckDB does, and round-trips a trace through a case file', async () => {
  const instance = await DuckDBInstance.create(':memory:', { threads: '1' })
  const connection = await instance.connect()
  for (const text of [catalogTrace, wireTrace]) {
    const { plan } = convertTrace(text, 'trace')
    const texts = new Map(statementsOf(plan).map(({ sql }) => [skeleton(sql), sql]))
    expect(texts.size).toBeGreaterThan(30)
    for (const text of texts.values()) {
      const sql = bindPlaceholders(text, (one) => resolvePlaceholder(one, NAMES))
      const { count } = await connection.extractStatements(sql)
      expect(splitStatements(sql), sql).toHaveLength(count)
    }
    const printed = printCase({ header: {}, plan })
    expect(parseCase(printed, 'trace.case.sql').plan).toEqual(plan)
  }
  connection.closeSync()
  instance.closeSync()
})
