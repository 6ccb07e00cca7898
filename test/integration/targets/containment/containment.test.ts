import * as fc from 'fast-check'
import { beforeAll, expect, test } from 'vitest'
import type { StatementReader } from '../../../../src/sql/names/statement-facts.js'
import { Containment } from '../../../../src/targets/containment/containment.js'
import { FunctionCatalog } from '../../../../src/targets/containment/functions.js'
import { getSharedStatementReader } from '../../../../src/targets/containment/reader.js'
import type { ContainmentRules } from '../../../../src/targets/containment/rules.js'
import { NEW_SESSION } from '../../../../src/targets/containment/session-namespace.js'

const functions = new FunctionCatalog()
const SHARED_SERVER: ContainmentRules = { isOwnServer: false, hasFiles: false, functions }
const WITH_FILES: ContainmentRules = { ...SHARED_SERVER, hasFiles: true }
const OWN: ContainmentRules = { isOwnServer: true, hasFiles: true }

let reader: StatementReader
beforeAll(async () => {
  reader = await getSharedStatementReader()
  await functions.learnFrom(undefined, reader)
})

/** Returns one session's statements as they would be sent, assuming that each succeeds. */
function sent(statements: readonly string[], rules = SHARED_SERVER): readonly string[] {
  const containment = new Containment(reader, rules)
  let place = NEW_SESSION
  return statements.map((sql) => {
    const contained = containment.contain(sql, place, 'temp')
    if (contained.kind === 'refuse') return `not sent: ${contained.because}`
    place = contained.after.at(-1) ?? place
    return contained.unqualified ?? contained.sql
  })
}

test.each([
  [
    'CREATE OR REPLACE TABLE main.products (id INT)',
    'CREATE OR REPLACE TABLE ${schema}.products (id INT)',
  ],
  ['INSERT INTO public.t SELECT * FROM u', 'INSERT INTO ${schema}.t SELECT * FROM ${schema}.u'],
  ['DROP TABLE lake.main.t, "Odd".x', 'DROP TABLE ${schema}.t, ${schema:odd}.x'],
  [
    'UPDATE t SET a = (SELECT max(a) FROM t)',
    'UPDATE ${schema}.t SET a = (SELECT max(a) FROM ${schema}.t)',
  ],
  [
    'DELETE FROM t USING u WHERE t.a = u.a',
    'DELETE FROM ${schema}.t USING ${schema}.u WHERE t.a = u.a',
  ],
  [
    'MERGE INTO t USING u ON t.a = u.a WHEN MATCHED THEN DELETE',
    'MERGE INTO ${schema}.t USING ${schema}.u ON t.a = u.a WHEN MATCHED THEN DELETE',
  ],
  ['CREATE TABLE "${schema:lake}".t (a INT)', 'CREATE TABLE "${schema:lake}".t (a INT)'],
  [
    'SELECT * FROM "__ducklake_metadata_${db:lake}".${schema}.ducklake_table',
    'SELECT * FROM "__ducklake_metadata_${db:lake}".${schema}.ducklake_table',
  ],
  [
    'ATTACH \':memory:\' AS "${db:meta}"; DETACH "${db:meta}"',
    'ATTACH \':memory:\' AS "${db:meta}"; DETACH "${db:meta}"',
  ],
  ['TRUNCATE t', 'TRUNCATE ${schema}.t'],
  ['SELECT main.list_value(1), main.round(2)', 'SELECT list_value(1), round(2)'],
  ['DROP FUNCTION main.wipe', 'DROP FUNCTION ${schema}.wipe'],
  ['DROP MACRO main.m', 'DROP MACRO ${schema}.m'],
  ["COMMENT ON MACRO main.m IS 'x'", "COMMENT ON MACRO ${schema}.m IS 'x'"],
  ['RESET search_path', "SET search_path = '${schema}'"],
  ["SET SCHEMA 'public'", "SET SCHEMA '${schema}'"],
  ["SELECT nextval('public.ids'::regclass)", "SELECT nextval('${schema}.ids'::regclass)"],
  ['ALTER TABLE t RENAME TO u', 'ALTER TABLE ${schema}.t RENAME TO u'],
  ['COPY t FROM STDIN', 'COPY ${schema}.t FROM STDIN'],
  ['EXPLAIN ANALYZE DELETE FROM t', 'EXPLAIN ANALYZE DELETE FROM ${schema}.t'],
  ['PREPARE p AS DELETE FROM t', 'PREPARE p AS DELETE FROM ${schema}.t'],
  ['DROP SCHEMA sales CASCADE', 'DROP SCHEMA ${schema:sales} CASCADE'],
  ['DROP VIEW IF EXISTS v', 'DROP VIEW IF EXISTS ${schema}.v'],
  [
    'CREATE RECURSIVE VIEW main.v (i) AS SELECT i FROM t UNION SELECT i + 1 FROM v',
    'CREATE RECURSIVE VIEW ${schema}.v (i) AS SELECT i FROM ${schema}.t UNION SELECT i + 1 FROM v',
  ],
  [
    'CREATE UNIQUE INDEX i ON t (a); DROP INDEX i',
    'CREATE UNIQUE INDEX i ON ${schema}.t (a); DROP INDEX ${schema}.i',
  ],
  ["SELECT nextval('public.ids')", "SELECT nextval('${schema}.ids')"],
  ['COMMENT ON COLUMN t.a IS NULL', 'COMMENT ON COLUMN ${schema}.t.a IS NULL'],
  ['DETACH crm', 'DETACH ${db:crm}'],
  ['SELECT public.t.a FROM public.t', 'SELECT ${schema}.t.a FROM ${schema}.t'],
  [
    'WITH t AS (SELECT * FROM t) SELECT * FROM t, main.t',
    'WITH t AS (SELECT * FROM ${schema}.t) SELECT * FROM t, ${schema}.t',
  ],
  [
    'SELECT * FROM pg_catalog.pg_class, duckdb_tables()',
    'SELECT * FROM pg_catalog.pg_class, duckdb_tables()',
  ],
  ["SELECT * FROM 'here.csv'", "SELECT * FROM 'here.csv'"],
  ['BEGIN ISOLATION LEVEL REPEATABLE READ', 'BEGIN ISOLATION LEVEL REPEATABLE READ'],
  ["SET SESSION default_order = 'desc'", "SET SESSION default_order = 'desc'"],
  ['SELECT * FROM ${schema:x}.t, ${db:y}.t', 'SELECT * FROM ${schema:x}.t, ${db:y}.t'],
  ['SELEC 1', 'SELEC 1'],
  ['INSERT INTO a VALUES (1); SELEC 1', 'INSERT INTO ${schema}.a VALUES (1); SELEC 1'],
])('%s', (sql, expected) => {
  expect(sent([sql])).toEqual([expected])
})

test.each([
  ['ALTER SEQUENCE s OWNED BY t', 'ALTER SEQUENCE ${schema}.s OWNED BY ${schema}.t'],
  ['ALTER SEQUENCE s OWNED BY sales.t', 'ALTER SEQUENCE ${schema}.s OWNED BY ${schema:sales}.t'],
  ['ALTER SEQUENCE s OWNED BY main.t', 'ALTER SEQUENCE ${schema}.s OWNED BY ${schema}.t'],
  ['ALTER SEQUENCE s OWNED BY lake.main.t', 'ALTER SEQUENCE ${schema}.s OWNED BY ${schema}.t'],
  ['ALTER SEQUENCE s OWNED BY public.t.id', 'ALTER SEQUENCE ${schema}.s OWNED BY ${schema}.t.id'],
  [
    'ALTER SEQUENCE s OWNED BY sales.t.id',
    'ALTER SEQUENCE ${schema}.s OWNED BY ${schema:sales}.t.id',
  ],
  [
    'CREATE TABLE t (id INT); ALTER SEQUENCE s OWNED BY t.id',
    'CREATE TABLE ${schema}.t (id INT); ALTER SEQUENCE ${schema}.s OWNED BY ${schema}.t.id',
  ],
  ['ALTER SEQUENCE s OWNED BY NONE', 'ALTER SEQUENCE ${schema}.s OWNED BY NONE'],
  ['CREATE SEQUENCE s OWNED BY public.t.id', 'CREATE SEQUENCE ${schema}.s OWNED BY ${schema}.t.id'],
  [
    'CREATE TABLE t (a INT REFERENCES sales.p (a))',
    'CREATE TABLE ${schema}.t (a INT REFERENCES ${schema:sales}.p (a))',
  ],
  [
    'CREATE TABLE t (a INT, FOREIGN KEY (a) REFERENCES public.p)',
    'CREATE TABLE ${schema}.t (a INT, FOREIGN KEY (a) REFERENCES ${schema}.p)',
  ],
  [
    'ALTER TABLE t ADD FOREIGN KEY (a) REFERENCES sales.p (a)',
    'ALTER TABLE ${schema}.t ADD FOREIGN KEY (a) REFERENCES ${schema:sales}.p (a)',
  ],
  [
    "CREATE TABLE t (a public.e DEFAULT nextval('sales.s'))",
    "CREATE TABLE ${schema}.t (a ${schema}.e DEFAULT nextval('${schema:sales}.s'))",
  ],
  ['CREATE TABLE t AS TABLE public.u', 'CREATE TABLE ${schema}.t AS TABLE ${schema}.u'],
  [
    'CREATE TYPE e AS ENUM (SELECT a FROM sales.t)',
    'CREATE TYPE ${schema}.e AS ENUM (SELECT a FROM ${schema:sales}.t)',
  ],
  [
    'CREATE MACRO m() AS TABLE FROM public.t',
    'CREATE MACRO ${schema}.m() AS TABLE FROM ${schema}.t',
  ],
  ['CREATE INDEX i ON sales.t (a)', 'CREATE INDEX i ON ${schema:sales}.t (a)'],
  ['ALTER SCHEMA sales RENAME TO crm', 'ALTER SCHEMA ${schema:sales} RENAME TO ${schema:crm}'],
  [
    "ATTACH ':memory:' AS crm; ALTER DATABASE crm SET ALIAS TO prod; DROP TABLE prod.t",
    "ATTACH ':memory:' AS ${db:crm}; ALTER DATABASE ${db:crm} SET ALIAS TO ${db:prod}; DROP TABLE ${db:prod}.t",
  ],
  [
    `ATTACH ':memory:' AS "a""b"; DETACH "A""b"`,
    "ATTACH ':memory:' AS ${db:a_22_b}; DETACH ${db:a_22_b}",
  ],
  ['COPY FROM DATABASE crm TO prod', 'COPY FROM DATABASE ${db:crm} TO ${db:prod}'],
])('also maps the second object in a statement: %s', (sql, expected) => {
  expect(sent([sql])).toEqual([expected])
})

test.each([
  'CREATE TABLE t (LIKE public.u)',
  'CREATE TABLE t (a INT) INHERITS (public.u)',
  'CREATE TABLE t PARTITION OF public.u FOR VALUES IN (1)',
  'ALTER TABLE t INHERIT public.u',
  'ALTER TABLE t ATTACH PARTITION public.u FOR VALUES IN (1)',
  'ALTER TABLE t SET SCHEMA public',
  'ALTER TABLE t RENAME TO public.u',
  'ALTER TABLE t OWNER TO me',
  'ALTER FUNCTION f() DEPENDS ON EXTENSION x',
  'CREATE TRIGGER g AFTER INSERT ON public.t FOR EACH ROW EXECUTE FUNCTION public.f()',
  'CREATE RULE r AS ON INSERT TO public.t DO INSTEAD NOTHING',
  'CREATE POLICY p ON public.t',
  'COMMENT ON CONSTRAINT c ON public.t IS NULL',
  'ALTER SEQUENCE s OWNED BY pg_catalog.pg_class',
  'DROP COLLATION c',
])('rejects a statement whose second object cannot be mapped: %s', (sql) => {
  expect(sent([sql])[0]).toMatch(/^not sent: /)
})

test.each([
  ['INSERT INTO', 'INSERT'],
  ['ALTER ROLE me SUPERUSER', 'ALTER'],
  ['DO $$ BEGIN DELETE FROM t; END $$', 'DO'],
  ['DROP TABLE pg_catalog.pg_class', 'belongs to the server'],
  ['SET GLOBAL threads = 1', 'for all sessions'],
  ['SET threads = 1', 'for all sessions'],
  ["SET default_null_order = 'nulls_first'", 'for all sessions'],
  ['PRAGMA memory_limit=1', 'for all sessions'],
  [
    'SELECT pg_terminate_backend(1)',
    'the side effects of the function pg_terminate_backend are unknown',
  ],
  [
    "SELECT postgres_execute('crm', 'DROP TABLE t')",
    'the side effects of the function postgres_execute are unknown',
  ],
  ['SELECT main.wipe()', 'the side effects of the function wipe are unknown'],
  ['VACUUM FULL', 'all tables'],
  ['VACUUM (ANALYZE, VERBOSE)', 'all tables'],
  ['ANALYZE VERBOSE', 'all tables'],
  ['PREPARE p AS VACUUM', 'all tables'],
  ['VACUUM FULL pg_catalog.pg_class', 'belongs to the server'],
  ["PREPARE TRANSACTION 'x'", 'does not take this PREPARE'],
  ["ROLLBACK PREPARED 'x'", 'does not take this ROLLBACK'],
  ["COMMIT PREPARED 'x'", 'does not take this COMMIT'],
  ['KILL 5', 'does not take this KILL'],
  ['SELECT * INTO public.t FROM u', 'does not take this SELECT'],
  ["PRAGMA import_database('/x')", 'import_database may change state outside the case'],
  [
    'CREATE TABLE t AS CALL force_checkpoint()',
    'force_checkpoint may change state outside the case',
  ],
  ["SET client_encoding = 'SJIS'", 'parses string literals differently'],
  ['SET standard_conforming_strings = off', 'parses string literals differently'],
  ['VACUUM', 'all tables'],
  ['FORCE CHECKPOINT', 'transactions of other sessions'],
  ["COPY t TO '/etc/x'", 'writes a file'],
  ["ATTACH 'prod.db' AS p", 'writes a file'],
  ["ATTACH 'postgres:dbname=x' AS p", 'writes to postgres'],
  ['INSTALL httpfs', 'permanently'],
  ['LOAD httpfs', 'extensions'],
  ['CREATE PERSISTENT SECRET s (TYPE s3)', 'permanently'],
])('does not send %s to a shared server', (sql, why) => {
  expect(sent([sql])).toEqual([expect.stringContaining('not sent: ')])
  expect(sent([sql])[0]).toContain(why)
})

test.each([
  "SELECT ('main.ids').nextval()",
  "SELECT {'a': 'main.ids'}.a.nextval()",
  "SELECT nextval(name := 'main.ids')",
  "SELECT nextval(''::text || 'main.ids')",
  "SELECT nextval(U&'main.ids')",
  'SELECT nextval(16385)',
  'CREATE MACRO m(x) AS nextval(x)',
  "CREATE VIEW v AS SELECT ('main.ids').nextval()",
  "CREATE TABLE t (a INT DEFAULT ('main.ids').nextval())",
  "FROM query('SELECT nextval(''main.ids'')')",
  "SELECT * FROM json_execute_serialized_sql('x')",
  'CREATE MACRO m(x) AS TABLE FROM query(x)',
  'EXECUTE p(pg_terminate_backend(1))',
  'EXPLAIN ANALYZE SELECT pg_terminate_backend(1)',
  "FROM ducklake_expire_snapshots('lake', older_than => now())",
])('rejects a call that may reach objects outside the case: %s', (sql) => {
  expect(sent([sql])[0]).toMatch(/^not sent: /)
})

test.each([
  ['SELECT nextval($$main.ids$$)', "SELECT nextval('${schema}.ids')"],
  ["SELECT nextval(E'main.ids')", "SELECT nextval('${schema}.ids')"],
  [
    "ATTACH ':memory:' AS lake; FROM ducklake_snapshots('lake')",
    "ATTACH ':memory:' AS ${db:lake}; FROM ducklake_snapshots('${db:lake}')",
  ],
  ["CALL ${db:lake}.set_option('a', '1')", "CALL ${db:lake}.set_option('a', '1')"],
])('%s refers to an object of the case', (sql, expected) => {
  expect(sent([sql])).toEqual([expected])
})

test.each([
  ['CREATE MACRO m() AS 1', 'SELECT ${schema}.m()'],
  ['CREATE TEMP MACRO m() AS 1', 'SELECT m()'],
])('allows calls to macros that the case created: %s', (made, expected) => {
  expect(sent([made, 'SELECT m()'])[1]).toBe(expected)
})

test('does not confuse a string literal with a cached column named string', () => {
  expect(sent(['SELECT nextval(string)', "SELECT nextval('main.ids')"])[1]).toBe(
    "SELECT nextval('${schema}.ids')",
  )
})

test.each([
  ["COPY t TO ('/u/' || 'a.csv')", 'only known at run time'],
  ["COPY t TO (getvariable('target'))", 'only known at run time'],
  ['COPY t TO "/u/c.csv"', 'only known at run time'],
  ['PREPARE p AS COPY t TO $1', 'only known at run time'],
  ["COPY t TO 'x' (FILENAME_PATTERN '../y')", 'cannot tell which files FILENAME_PATTERN'],
  ["COPY t TO 'x' (FILENAME_PATTERN ('.' || './y'))", 'cannot tell which files FILENAME_PATTERN'],
  ["ATTACH '' AS p (TYPE postgres)", 'cannot tell which files TYPE postgres affects'],
  ["ATTACH ':memory:' AS p (TYPE 'post' || 'gres')", 'cannot tell which files TYPE'],
  ["ATTACH 'x.ducklake' AS l (DATA_PATH '/u')", 'cannot tell which files DATA_PATH'],
])("never writes a file outside the case's folder, on any server: %s", (sql, why) => {
  expect(sent([sql], WITH_FILES)[0]).toContain(why)
  expect(sent([sql], OWN)[0]).toContain(why)
})

test.each([
  [
    "ATTACH '/u/books.db' AS b (READ_ONLY false)",
    "ATTACH '${dir:files}/books.db' AS ${db:b} (READ_ONLY false)",
  ],
  [
    "ATTACH '/u/books.db' AS b (READ_ONLY)",
    "ATTACH '${dir:files}/books.db' AS ${db:b} (READ_ONLY)",
  ],
  [
    'COPY t TO $$/u/x.csv$$ (FORMAT csv, FORCE_QUOTE (a, b))',
    "COPY ${schema}.t TO '${dir:files}/x.csv' (FORMAT csv, FORCE_QUOTE (a, b))",
  ],
  ["COPY t TO ':memory:x.csv'", "COPY ${schema}.t TO '${dir:files}/_memory_x.csv'"],
  ["COPY t TO '/u/..'", "COPY ${schema}.t TO '${dir:files}/_'"],
])("redirects %s to the case's folder", (sql, expected) => {
  expect(sent([sql], WITH_FILES)).toEqual([expected])
})

test("keeps the path of a read-only database on goldeneye's own DuckDB, which reads a copy", () => {
  const sql = "ATTACH '/u/books.db' AS b (READ_ONLY)"
  expect(sent([sql], OWN)).toEqual(["ATTACH '/u/books.db' AS ${db:b} (READ_ONLY)"])
})

test("exports only a database of the case, unless the server is goldeneye's own", () => {
  const statements = [
    "ATTACH ':memory:' AS crm",
    "EXPORT DATABASE crm TO 'x'",
    "EXPORT DATABASE 'y'",
  ]
  expect(sent([...statements, "EXPORT DATABASE memory TO 'z'"], WITH_FILES).slice(1)).toEqual([
    expect.stringMatching(/^EXPORT DATABASE \$\{db:crm\} TO '\$\{dir:/),
    expect.stringMatching(/^not sent: it would write all of the server's tables/),
    expect.stringMatching(/^not sent|^EXPORT DATABASE \$\{db:/),
  ])
  expect(sent(statements, OWN)[2]).toMatch(/^EXPORT DATABASE '/)
})

test('a rejection names the flag that would allow the statement, if any', () => {
  expect(sent(['VACUUM', "ATTACH 'x.db'"])).toEqual([
    expect.stringMatching(/--unprotected <database> allows it/),
    expect.stringMatching(/--subject-files allows it/),
  ])
  expect(sent(['INSTALL httpfs'], OWN)[0]).not.toContain('--')
})

test("maps the search path to the case's schemas and resolves tables through it", () => {
  expect(
    sent([
      'CREATE SCHEMA sales',
      'CREATE TABLE sales.t (a INT)',
      'CREATE TABLE u (a INT)',
      "SET search_path = 'sales,public'",
      'INSERT INTO t SELECT * FROM u',
      'SET search_path TO DEFAULT',
      'DROP TABLE u',
    ]).slice(3),
  ).toEqual([
    "SET search_path = '${schema:sales},${schema}'",
    'INSERT INTO ${schema:sales}.t SELECT * FROM ${schema}.u',
    "SET search_path TO '${schema}'",
    'DROP TABLE ${schema}.u',
  ])
})

test('after USE, a write keeps only the names that are unique to the run', () => {
  const statements = [
    'DELETE FROM t',
    'FROM t',
    'DELETE FROM ${schema:u}',
    'CREATE TABLE ${schema:u} (a INT)',
  ]
  expect(sent(["ATTACH ':memory:' AS crm", 'USE crm', ...statements]).slice(2)).toEqual([
    'DELETE FROM ${db:crm}.main.t',
    'FROM t',
    'DELETE FROM ${schema:u}',
    'CREATE TABLE ${db:crm}.main.${schema:u} (a INT)',
  ])
})

test("with --scratch, leaves names unqualified inside one of the case's databases", () => {
  expect(
    sent(
      [
        "ATTACH ':memory:' AS crm",
        'USE crm',
        'DELETE FROM t',
        'DROP TABLE main.t',
        'USE memory; DROP TABLE t',
        'DROP TABLE t',
      ],
      { ...SHARED_SERVER, isDisposable: true },
    ),
  ).toEqual([
    "ATTACH ':memory:' AS ${db:crm}",
    'USE ${db:crm}',
    'DELETE FROM t',
    'DROP TABLE ${db:crm}.main.t',
    'USE "memory".${schema}; DROP TABLE ${schema}.t',
    'DROP TABLE ${schema}.t',
  ])
})

test("resolves a name to the session's temporary table", () => {
  const statements = ['CREATE TEMP TABLE t (a INT)', 'INSERT INTO t VALUES (1)', 'DROP TABLE t']
  expect(sent(statements).slice(1)).toEqual(['INSERT INTO temp.t VALUES (1)', 'DROP TABLE temp.t'])
})

test("writes files to the case's folder and reads them back from there", () => {
  const statements = [
    "COPY t TO '/data/x.csv'",
    "SELECT * FROM '/data/x.csv', 'y.csv'",
    "ATTACH 'a/b.db'",
    'FROM b.t',
  ]
  expect(sent(statements, OWN)).toEqual([
    "COPY ${schema}.t TO '${dir:files}/x.csv'",
    "SELECT * FROM '${dir:files}/x.csv', 'y.csv'",
    "ATTACH '${dir:files2}/b.db' AS ${db:b}",
    'FROM ${db:b}.t',
  ])
})

/** A name as it appears in inputs: qualified or not, quoted or not. */
const anyName = fc
  .array(fc.constantFrom('main', 'public', 'memory', 'sales', '"Odd one"', 't', 'crm'), {
    minLength: 1,
    maxLength: 3,
  })
  .map((parts) => parts.join('.'))

const anyWrite = fc.tuple(
  fc.constantFrom(
    (name: string) => `DROP TABLE ${name}`,
    (name: string) => `CREATE OR REPLACE TABLE ${name} AS SELECT 1 AS a`,
    (name: string) => `INSERT INTO ${name} VALUES (1)`,
    (name: string) => `UPDATE ${name} SET a = 1`,
    (name: string) => `DELETE FROM ${name}`,
    (name: string) => `ALTER TABLE ${name} ADD COLUMN b INT`,
    (name: string) => `CREATE INDEX i ON ${name} (a)`,
    (name: string) => `TRUNCATE ${name}`,
    (name: string) => `ALTER SEQUENCE s OWNED BY ${name}`,
  ),
  anyName,
)

test("every write that is sent targets one of the case's schemas or databases", async () => {
  await fc.assert(
    fc.property(fc.array(anyWrite, { minLength: 1, maxLength: 5 }), (writes) => {
      for (const text of sent(writes.map(([write, name]) => write(name)))) {
        const { tokens, facts } = reader.read(text)
        for (const { use, start } of facts?.names ?? [])
          if (use !== 'reads') expect(tokens[start]?.text).toMatch(/^\$\{(?:schema|db)/)
      }
    }),
    { seed: 7, numRuns: 300 },
  )
})

test('any text is either sent or rejected, without an exception', async () => {
  const piece = fc.constantFrom(
    'SELECT',
    'FROM',
    't',
    '.',
    ';',
    "'",
    '"',
    '(',
    ')',
    ',',
    '--\n',
    '1',
    ' ',
    '$1',
    'DROP TABLE',
    '${schema}',
  )
  await fc.assert(
    fc.property(fc.array(piece, { maxLength: 12 }), (pieces) => {
      expect(sent([pieces.join(' ')])).toHaveLength(1)
    }),
    { seed: 7, numRuns: 500 },
  )
})

test.each([
  'SELECT nextval($1)',
  "SELECT setval('public.' || 'ids', 5)",
  "SELECT set_config('search_path', 'public', false)",
  'RESET ALL',
])('rejects a statement with an unknown reach only on a shared server: %s', (sql) => {
  expect(sent([sql])[0]).toMatch(/^not sent: /)
  expect(sent([sql], OWN)[0]).not.toMatch(/^not sent: /)
})

test('keeps only the kind and names of a parsed statement, not its syntax tree', async () => {
  const { facts } = (await getSharedStatementReader()).read('EXPLAIN ANALYZE SELECT a FROM t')
  const kept = new Set(facts?.statements.flatMap((statement) => Object.keys(statement)))
  expect([...kept]).toEqual(['rule', 'start', 'end'])
})

test('quotes a search path entry before using it in later statements', () => {
  const [, text] = sent([
    "ATTACH ':memory:' AS crm",
    "SET search_path = 'crm.a; DROP TABLE u; --'; FROM t",
  ])
  expect(text).toContain('FROM ${db:crm}."a; DROP TABLE u; --".t')
})

test.each([
  ['USE shop', 'USE ${db:crm}.shop'],
  ['SET schema = shop', "SET schema = '${db:crm}.shop'"],
  ["SET search_path = 'shop,main'", "SET search_path = '${db:crm}.shop,${db:crm}.main'"],
  ['USE shop.main', 'USE "memory".${schema}'],
  ['DROP TABLE shop.t', 'DROP TABLE ${db:crm}.shop.t'],
  ['DROP SCHEMA shop', 'DROP SCHEMA ${db:crm}.shop'],
])('inside an attached database, %s cannot reach another database on the server', (sql, text) => {
  expect(sent(["ATTACH ':memory:' AS crm", 'USE crm', sql]).at(-1)).toBe(text)
})

const TRIGGER = 'CREATE TRIGGER g AFTER INSERT ON'

test.each([
  [
    `${TRIGGER} main.t DELETE FROM sales.u`,
    `${TRIGGER} \${schema}.t DELETE FROM \${schema:sales}.u`,
  ],
  [
    `${TRIGGER} n REFERENCING NEW TABLE AS n INSERT INTO n SELECT nextval('s') FROM n, u`,
    `${TRIGGER} \${schema}.n REFERENCING NEW TABLE AS n INSERT INTO \${schema}.n SELECT nextval('\${schema}.s') FROM n, \${schema}.u`,
  ],
  ['DROP TRIGGER g ON public.t', 'DROP TRIGGER g ON ${schema}.t'],
  ['DROP TRIGGER IF EXISTS g ON crm.main.t', 'DROP TRIGGER IF EXISTS g ON ${schema}.t'],
  ['CREATE SECURE VIEW v AS FROM t', 'CREATE SECURE VIEW ${schema}.v AS FROM ${schema}.t'],
  ['DROP SCHEMA crm.sales.eu CASCADE', 'DROP SCHEMA ${schema:eu} CASCADE'],
  ['DELETE FROM crm.sales.eu.t', 'DELETE FROM ${schema:eu}.t'],
  ['DROP SEQUENCE crm.sales.eu.s', 'DROP SEQUENCE ${schema:eu}.s'],
])('confines the syntax of DuckDB 2.0: %s', (sql, expected) => {
  expect(sent([sql])).toEqual([expected])
})

test.each([
  `${TRIGGER} t INSERT INTO u FROM query('FROM main.t')`,
  `${TRIGGER} t INSERT INTO u SELECT nextval('main.' || 's')`,
  `${TRIGGER} t DELETE FROM system.main.u`,
  `${TRIGGER} system.main.t DELETE FROM u`,
  `${TRIGGER} t WITH c AS (COPY t TO 'a.csv') DELETE FROM u`,
  `${TRIGGER} t DROP TABLE u`,
  "SELECT a `'` FROM t; DROP TABLE main.t; --'",
  'CONNECT other',
  'DROP EXTENSION REPOSITORY r',
])('does not send %s', (sql) => {
  expect(sent([sql])[0]).toMatch(/^not sent: /)
})

test('keeps nested schemas of the same name apart', () => {
  const schemas = ['sales', 'hr', 'sales.eu', 'hr.eu', 'hr.eu.de'].map(
    (name) => `CREATE SCHEMA ${name}`,
  )
  const uses = ['INSERT INTO sales.eu.t FROM crm.hr.eu.de.t', 'USE hr.eu', 'DROP TABLE t']
  expect(sent([...schemas, ...uses]).slice(2)).toEqual([
    'CREATE SCHEMA ${schema:sales}.eu',
    'CREATE SCHEMA ${schema:hr}.eu',
    'CREATE SCHEMA ${schema:hr}.eu.de',
    'INSERT INTO ${schema:sales}.eu.t FROM ${schema:hr}.eu.de.t',
    'USE ${schema:hr}.eu',
    'DROP TABLE ${schema:hr}.eu.t',
  ])
})

test('dropping a trigger keeps its temporary table', () => {
  const script = ['CREATE TEMP TABLE t (i INT)', 'DROP TRIGGER IF EXISTS g ON t', 'FROM t']
  expect(sent(script).at(-1)).toBe('FROM temp.t')
})

const SCRATCH: ContainmentRules = { ...SHARED_SERVER, isDisposable: true }

test.each([
  'CREATE TABLE t (a INT) USING columnstore',
  'CREATE TEMP TABLE t USING "ducklake" AS SELECT 1',
  "CREATE TABLE t (a INT) USING heap WITH (fillfactor = 70, format = 'parquet')",
  'EXPLAIN ANALYZE CREATE TABLE t USING iceberg AS SELECT 1',
  'SELECT 1; CREATE TABLE t (a INT) WITH (timescaledb.hypertable)',
  "ALTER TABLE t SET (format = 'parquet')",
  'SET default_table_access_method = columnstore',
  "SET SESSION default_table_access_method TO 'ducklake'",
])('a table that may leave files behind needs --scratch: %s', (sql) => {
  expect(sent([sql])[0]).toMatch(/^not sent: .*--scratch/)
  for (const rules of [SCRATCH, OWN]) expect(sent([sql], rules)[0]).not.toMatch(/^not sent: /)
})

test.each([
  "CREATE TABLE t (a INT) USING iceberg WITH (location = 's3://bucket/sales')",
  "CREATE TABLE t WITH (load_from = E'\\x2fetc') AS SELECT 1",
  "ALTER TABLE t SET (data_path = 'sales')",
])('a table never gets a location of its own: %s', (sql) => {
  for (const rules of [SHARED_SERVER, SCRATCH, OWN])
    expect(sent([sql], rules)[0]).toMatch(/^not sent: .*location/)
})

test.each([
  'CREATE TABLE ${schema}.t (a INT) USING heap WITH (fillfactor = 70, toast.vacuum_truncate = true)',
  'CREATE TABLE ${schema}.t AS WITH c AS (SELECT 1 a) FROM c JOIN c d USING (a)',
  'SET default_table_access_method = heap',
  'SELECT 1 = SOME (SELECT a FROM ${schema}.t), 1 <> SOME ([1, 2])',
])('sends %s', (sql) => {
  expect(sent([sql.replace('${schema}.', '')])).toEqual([sql])
})
