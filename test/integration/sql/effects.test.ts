import { type DuckDBConnection, DuckDBInstance } from '@duckdb/node-api'
import * as fc from 'fast-check'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { readEffects } from '../../../src/sql/effects.js'
import { quoteIdentifier } from '../../../src/sql/identifiers.js'

const SETUP = `CREATE SCHEMA s; CREATE SEQUENCE q; CREATE TYPE e AS ENUM ('x');
CREATE TABLE a (n INT PRIMARY KEY, m INT); CREATE TABLE s.b (n INT, m INT); CREATE TABLE "We""ird" (n INT, m INT);
CREATE TABLE update (n INT, m INT); CREATE VIEW v AS SELECT 1 AS n;
INSERT INTO a VALUES (1, 1); INSERT INTO s.b VALUES (2, 2); INSERT INTO "We""ird" VALUES (3, 3); INSERT INTO update VALUES (4, 4)`

/** `T` stands for a table, `N` for a new name and `X` for a number. Each of these is valid with any of them. */
const FORMS = [
  'SELECT X FROM T',
  'INSERT INTO T VALUES (X + 100, 0)',
  'INSERT INTO T BY NAME SELECT X + 100 AS n FROM T',
  'INSERT OR REPLACE INTO a VALUES (1, X)',
  'INSERT INTO a VALUES (1, 0) ON CONFLICT DO UPDATE SET m = X',
  'WITH c AS (SELECT X + 100, 0) INSERT INTO T FROM c',
  'WITH c AS MATERIALIZED (FROM T) UPDATE T SET m = X RETURNING *',
  'DELETE FROM T AS x USING T AS y WHERE x.n < X',
  'MERGE INTO T AS x USING (SELECT X AS k) ON true WHEN MATCHED THEN UPDATE SET m = k',
  'TRUNCATE T',
  'TRUNCATE TABLE T',
  'CREATE TABLE N AS SELECT X FROM T',
  'CREATE OR REPLACE TABLE T AS SELECT X AS n, 0 AS m',
  'CREATE TEMP TABLE IF NOT EXISTS N (n INT)',
  'CREATE OR REPLACE VIEW v AS SELECT X FROM T',
  'CREATE UNIQUE INDEX N ON T (m)',
  'CREATE SEQUENCE N',
  'CREATE TYPE N AS ENUM (SELECT n::TEXT FROM T)',
  'CREATE SCHEMA N',
  'ALTER TABLE T ADD COLUMN k INT DEFAULT 5',
  'ALTER TABLE IF EXISTS T ALTER m TYPE BIGINT USING X',
  'ALTER TABLE T RENAME TO N',
  'ALTER TABLE T RENAME m TO k',
  'ALTER VIEW v RENAME TO N',
  "COMMENT ON TABLE T IS 'x'",
  "COMMENT ON COLUMN s.b.m IS 'x'",
  "COMMENT ON SEQUENCE q IS 'x'",
  'DROP TABLE T',
  'DROP VIEW IF EXISTS v',
  'DROP TYPE e',
  'DROP SEQUENCE q',
  'DROP SCHEMA s CASCADE',
  'SET VARIABLE N = (SELECT max(X) FROM T)',
  'PIVOT (FROM T) ON n USING sum(m)',
  'PREPARE p AS DELETE FROM T; EXECUTE p',
  "ATTACH ':memory:' AS N; CREATE TABLE N.t (n INT)",
]

const PIECES: Readonly<Record<string, readonly string[]>> = {
  T: ['a', 'A', "'a'", 'main.a', 's.b', 'memory . /* x */ "s"."B"', '"We""ird"', 'update'],
  N: ['n1', '"N 2"', 'truncate'],
  X: [
    ...['7', "nextval('q')", `main."NEXTVAL"('main."Q"')`, "nextval('q' || '')", "('q').nextval()"],
    ...['nextval($$q$$)', "(FROM query('SELECT nextval(''q'')'))", "(SELECT 7 FROM 'a' LIMIT 1)"],
  ],
}

const anyStatement = fc
  .tuple(
    fc.constantFrom('', '', '', '-- DELETE FROM a\n', 'EXPLAIN ', 'EXPLAIN (ANALYZE) '),
    fc.constantFrom(...FORMS),
    fc.array(fc.nat(), { minLength: 3, maxLength: 3 }),
  )
  .map(([prefix, form, choices]) => prefix + fill(form, choices))

function fill(form: string, choices: readonly number[]): string {
  let count = 0
  return form.replaceAll(/\b[TNX]\b/g, (slot) => {
    const pieces = PIECES[slot] ?? []
    const choice = choices[slot === 'N' ? 0 : count++] ?? 0
    return pieces[choice % pieces.length] ?? ''
  })
}

const CATALOG = `SELECT table_name, concat(sql, comment), database_name, schema_name FROM duckdb_tables()
UNION ALL BY NAME SELECT unnest(x) FROM (
  SELECT {table_name: view_name, value: concat(sql, comment)} AS x FROM duckdb_views() WHERE NOT internal
  UNION ALL SELECT (table_name, comment) FROM duckdb_columns() WHERE comment IS NOT NULL
  UNION ALL SELECT (index_name, sql) FROM duckdb_indexes()
  UNION ALL SELECT (sequence_name, concat(sql, last_value, comment)) FROM duckdb_sequences()
  UNION ALL SELECT (type_name, labels::TEXT) FROM duckdb_types() WHERE NOT internal AND type_name NOT LIKE '__pivot%'
  UNION ALL SELECT (schema_name, '') FROM duckdb_schemas() WHERE NOT internal
  UNION ALL SELECT (name, value) FROM duckdb_variables())`

/** The definition and the contents of each object, by its name in lower case. */
async function readState(connection: DuckDBConnection): Promise<ReadonlyMap<string, string>> {
  const read = async (sql: string) => (await connection.runAndReadAll(sql)).getRowsJson()
  const state = new Map<string, string>()
  for (const entry of await read(`FROM (${CATALOG}) ORDER BY ALL`)) {
    const [name, , database, schema] = entry
    const path = [database, schema, name].map((part) => quoteIdentifier(`${part}`)).join('.')
    const rows = database === null ? [] : await read(`FROM ${path} ORDER BY ALL`)
    const key = `${name}`.toLowerCase()
    state.set(key, `${state.get(key)} ${JSON.stringify([entry, rows])}`)
  }
  return state
}

let instance: DuckDBInstance
let initial: ReadonlyMap<string, string>

async function withDatabase<T>(use: (connection: DuckDBConnection) => Promise<T>): Promise<T> {
  const connection = await instance.connect()
  try {
    await connection.run(`ATTACH ':memory:' AS memory; USE memory; ${SETUP}`)
    return await use(connection)
  } finally {
    await connection.run(
      'USE idle; DETACH memory; DETACH DATABASE IF EXISTS n1; DETACH DATABASE IF EXISTS "N 2"; DETACH DATABASE IF EXISTS truncate',
    )
    connection.closeSync()
  }
}

beforeAll(async () => {
  instance = await DuckDBInstance.create(':memory:', { threads: '1' })
  const connection = await instance.connect()
  await connection.run("ATTACH ':memory:' AS idle; USE idle; DETACH memory")
  connection.closeSync()
  initial = await withDatabase(readState)
})
afterAll(() => instance.closeSync())

/** Returns whether DuckDB accepted the text. */
function expectChangesWithinEffects(sql: string): Promise<boolean> {
  return withDatabase(async (connection) => {
    const isValid = await connection.run(sql).then(Boolean, () => false)
    const state = await readState(connection)
    const { writes, writesAnything } = readEffects(sql)
    const unexpected = [...new Set([...initial.keys(), ...state.keys()])].filter(
      (name) => initial.get(name) !== state.get(name) && !writes.some((one) => one.name === name),
    )
    if (!writesAnything) expect(unexpected, sql).toEqual([])
    return isValid
  })
}

test('each form changes in DuckDB only what its effects name', async () => {
  for (const sql of FORMS.map((form) => fill(form, [0, 0, 0]))) {
    expect(await expectChangesWithinEffects(sql), sql).toBe(true)
    expect(readEffects(sql).writesAnything, sql).toBe(/CASCADE|EXECUTE|ATTACH/.test(sql))
  }
})

test('whatever a text changes in DuckDB is within its effects', { tags: 'slow' }, async () => {
  const anyText = fc.array(anyStatement, { minLength: 1, maxLength: 2 })
  await fc.assert(
    fc.asyncProperty(
      anyText,
      async (all) => void (await expectChangesWithinEffects(all.join(';'))),
    ),
    { numRuns: 150 },
  )
})
