import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { toArrayConstructor } from '../../../../../src/cases/import/postgres/expressions.js'
import { Translator } from '../../../../../src/cases/import/postgres/translator.js'
import { POSTGRES_FUNCTIONS } from '../../../../../src/cases/import/postgres/unsupported.js'
import { evaluateInDuckDB } from '../../../../../src/targets/duckdb/evaluate.js'

const OF_DUMP = { isPostgres: true }
const BY_HAND = { isPostgres: false }

/** Translates each statement to its SQL texts and skip reasons. */
function translated(origin: typeof OF_DUMP, ...statements: readonly string[]) {
  const translator = new Translator(origin)
  return statements.map((sql) =>
    translator
      .translate(sql)
      .map((text) => (typeof text === 'string' ? text : text.sql).replaceAll(/\s+/g, ' ')),
  )
}

test.each([
  ["SET default_tablespace = ''", 'these settings'],
  ["SELECT pg_catalog.setval('public.s', 3, true)", 'setval()'],
  [
    "SELECT * FROM pg_catalog.pg_restore_relation_stats('relname', 't')",
    'pg_restore_relation_stats()',
  ],
  ['COPY t FROM STDIN (ON_ERROR ignore, LOG_VERBOSITY verbose)', 'COPY with ON_ERROR'],
  ['ALTER TABLE public.t OWNER TO postgres', 'OWNER TO'],
  ['ALTER SEQUENCE public.s OWNED BY public.t.id', 'ALTER SEQUENCE'],
  ['GRANT SELECT ON TABLE public.t TO reader', 'GRANT'],
  ["COMMENT ON TABLE public.t IS 'x'", 'comments on all objects'],
  ['CREATE TRIGGER a BEFORE INSERT ON t EXECUTE FUNCTION f()', 'CREATE TRIGGER'],
  ['CREATE EXTENSION IF NOT EXISTS citext WITH SCHEMA public', 'CREATE EXTENSION'],
  ['CREATE INDEX i ON public.t USING gin (tags)', 'gin indexes'],
])('%s is skipped', (sql, what) => {
  expect(translated(OF_DUMP, sql)).toEqual([[`only PostgreSQL has ${what}`]])
})

test.each([
  ['t VALUES (1), (2)', 't (a) VALUES (1), (2)'],
  [
    'public.t AS x SELECT 1, 2 UNION SELECT 3, 4',
    'public.t AS x (a, "B c") SELECT 1, 2 UNION SELECT 3, 4',
  ],
  ['t (SELECT a FROM t)', 't (a) (SELECT a FROM t)'],
  ['t SELECT * FROM t', undefined],
  ['t VALUES (1, 2, 3, 4)', undefined],
  ['t (a, d) VALUES (1)', undefined],
  ['t DEFAULT VALUES', undefined],
  ['unknown VALUES (1)', undefined],
])('names the columns that PostgreSQL fills in INSERT INTO %s', (written, expected) => {
  const setup = ['CREATE TABLE t (a int, "B c" int, d int)', 'INSERT INTO t VALUES (1, 2, 3)']
  const translate = (origin: typeof OF_DUMP) =>
    translated(origin, ...setup, `INSERT INTO ${written}`).at(-1)
  expect(translate(OF_DUMP)).toEqual([`INSERT INTO ${expected ?? written}`])
  // In DuckDB's dialect, a missing value is an error that the server must report.
  expect(translate(BY_HAND)).toEqual([`INSERT INTO ${written}`])
})

test('rewrites types, defaults and constraints for DuckDB', () => {
  expect(
    translated(
      OF_DUMP,
      'CREATE DOMAIN public.email AS character varying(80) CHECK (true)',
      `CREATE UNLOGGED TABLE public.t (id integer NOT NULL, "a b" public.email COLLATE pg_catalog."C" DEFAULT 'x'::public.email,
        ip inet, j jsonb, n numeric, at timestamp(3) with time zone DEFAULT now(), tags text[] DEFAULT '{}'::text[],
        CONSTRAINT c CHECK ((id > 0)), CONSTRAINT d CHECK ((ip = ANY (ARRAY['a'::text])))) WITH (fillfactor='70')`,
      'CREATE TABLE public.u (more boolean) INHERITS (public.t)',
      'ALTER TABLE ONLY public.t ADD CONSTRAINT t_key UNIQUE (id)',
      'ALTER TABLE public.t ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (SEQUENCE NAME public.t_id_seq START WITH 1 NO MAXVALUE CACHE 1)',
      "ALTER TABLE ONLY public.t ALTER COLUMN id SET DEFAULT nextval('public.s'::regclass)",
      'CREATE MATERIALIZED VIEW public.v AS SELECT 1 AS one WITH NO DATA',
      'SET search_path = sales, pg_catalog',
    ),
  ).toMatchInlineSnapshot(`
    [
      [
        "only PostgreSQL has domains; columns use the base type",
      ],
      [
        "CREATE UNLOGGED TABLE public.t (id integer NOT NULL, "a b" character varying(80) DEFAULT 'x'::character varying(80), ip text, j json, n numeric(38,10), "at" timestamp with time zone DEFAULT '2000-01-01 00:00:00+00', tags text[] DEFAULT ARRAY[]::text[], CONSTRAINT c CHECK ((id > 0)))",
      ],
      [
        "CREATE TABLE public.u (id integer NOT NULL, "a b" character varying(80) DEFAULT 'x'::character varying(80), ip text, j json, n numeric(38,10), "at" timestamp with time zone DEFAULT '2000-01-01 00:00:00+00', tags text[] DEFAULT ARRAY[]::text[], more boolean, CHECK ((id > 0)))",
      ],
      [
        "CREATE UNIQUE INDEX t_key ON public.t (id)",
      ],
      [
        "CREATE SEQUENCE IF NOT EXISTS public.t_id_seq START WITH 1 NO MAXVALUE",
        "ALTER TABLE public.t ALTER COLUMN id SET DEFAULT nextval('public.t_id_seq')",
      ],
      [
        "ALTER TABLE public.t ALTER COLUMN id SET DEFAULT nextval('public.s')",
      ],
      [
        "CREATE VIEW public.v AS SELECT 1 AS one",
      ],
      [
        "SET search_path = 'sales'",
      ],
    ]
  `)
})

test('keeps DuckDB types in a dump, and reports only the substituted ones', () => {
  const translator = new Translator(OF_DUMP)
  const sql = 'CREATE TABLE t (a int, b varchar(5), c bool, d timestamp, e datetime, f hugeint)'
  expect(translator.translate(sql)).toEqual([{ sql }])
  translator.translate("CREATE TABLE u (id int DEFAULT nextval('s'::regclass), ip inet)")
  expect(translator.remarks()).toEqual(['types that DuckDB does not have: inet is text'])
})

test('rewrites array, bytea and bit values, and drops those of generated columns', () => {
  const translator = new Translator(OF_DUMP)
  translator.translate(
    'CREATE TABLE public.t (a integer[], b bytea, c bit(3), d integer GENERATED ALWAYS AS ((1)) STORED)',
  )
  const insert = "INSERT INTO public.t VALUES ('{1,NULL}', '\\x00ff', B'101', DEFAULT)"
  expect(translator.translate(insert)).toEqual([
    {
      sql: "INSERT INTO public.t VALUES (ARRAY['1',NULL]::integer[], '\\x00\\xff', '101')",
      postgres:
        "INSERT INTO public.t VALUES (ARRAY['1',NULL]::integer[], '\\x00ff', '101', DEFAULT)",
    },
  ])
})

test.each([
  ["UPDATE t SET b = '\\x00ff'", { sql: "UPDATE t SET b = '\\x00\\xff'" }],
  [
    "INSERT INTO t (b) SELECT p::BYTEA FROM (VALUES ('\\x00ff'), ('\\x0102'::bytea)) AS v(p)",
    {
      sql: "INSERT INTO t (b) SELECT p::BYTEA FROM (VALUES ('\\x00\\xff'), ('\\x01\\x02'::bytea)) AS v(p)",
    },
  ],
  ["UPDATE t SET a = '\\x00ff'", { sql: "UPDATE t SET a = '\\x00ff'" }],
  [
    'SELECT avg(n) OVER (), EXTRACT(month FROM d) AS m, round(avg(n), 2) FROM t',
    {
      postgres:
        'SELECT 1::float8 * avg(n) OVER (), EXTRACT(month FROM d)::int8 AS m, round(avg(n), 2) FROM t',
    },
  ],
])('in a log, %s means the same on both sides', (sql, texts) => {
  const translator = new Translator(OF_DUMP)
  translator.translate('CREATE TABLE t (a text, b bytea, n int, d date)')
  expect(translator.translate(sql)).toMatchObject([texts])
})

test('an array of arbitrary strings keeps its elements', () =>
  fc.assert(
    fc.property(fc.array(fc.option(fc.string())), (elements) => {
      const quoted = (text: string) => `"${text.replaceAll(/["\\]/g, '\\$&')}"`
      const text = elements.map((one) => (one === null ? 'NULL' : quoted(one))).join(',')
      const literals = elements.map((one) =>
        one === null ? 'NULL' : `'${one.replaceAll("'", "''")}'`,
      )
      expect(toArrayConstructor(`{${text}}`)).toBe(`ARRAY[${literals.join(',')}]`)
    }),
    { numRuns: 100 },
  ))

test('drops and recreates indexes around an ALTER TABLE, as DuckDB requires', () => {
  const statements = [
    'CREATE TABLE t (a integer NOT NULL, b integer)',
    'ALTER TABLE ONLY t ADD CONSTRAINT u UNIQUE (a)',
    'ALTER TABLE ONLY t ADD PRIMARY KEY (b)',
    'DROP INDEX u',
  ]
  expect(translated(OF_DUMP, ...statements).slice(1)).toEqual([
    ['CREATE UNIQUE INDEX u ON t (a)'],
    ['DROP INDEX u', 'ALTER TABLE t ADD PRIMARY KEY (b)', 'CREATE UNIQUE INDEX u ON t (a)'],
    ['DROP INDEX u'],
  ])
  expect(translated(BY_HAND, ...statements)).toEqual(translated(OF_DUMP, ...statements))
})

test('translates common application SQL even if the input is not a dump', () => {
  expect(
    translated(
      BY_HAND,
      'create table public.t (id serial primary key, at timestamp with time zone, n varchar(5), ok bool, ip inet)',
      "INSERT INTO t (at) VALUES ('2026-01-02 03:04:05 +00:00')",
      'CREATE TABLE s (id bigint GENERATED BY DEFAULT AS IDENTITY (START WITH 5 CACHE 1) NOT NULL, t int REFERENCES t (id) ON DELETE CASCADE)',
      'ALTER TABLE s ADD COLUMN a int DEFAULT 1 NOT NULL, DROP COLUMN t',
      "SELECT * FROM unnest('{a,b}'::text[], ARRAY[1,2]) FOR UPDATE",
      'DROP TABLE s, t CASCADE',
      'SET standard_conforming_strings = on',
      'SHOW TRANSACTION ISOLATION LEVEL',
    ),
  ).toMatchInlineSnapshot(`
    [
      [
        "CREATE SEQUENCE IF NOT EXISTS public.t_id_seq",
        "create table public.t (id integer DEFAULT nextval('public.t_id_seq') primary key, "at" timestamp with time zone, n varchar(5), ok bool, ip text)",
      ],
      [
        "INSERT INTO t ("at") VALUES ('2026-01-02 03:04:05+00:00')",
      ],
      [
        "CREATE SEQUENCE IF NOT EXISTS s_id_seq START WITH 5",
        "CREATE TABLE s (id bigint DEFAULT nextval('s_id_seq') NOT NULL, t int)",
      ],
      [
        "ALTER TABLE s ADD COLUMN a int DEFAULT 1",
        "ALTER TABLE s ALTER COLUMN a SET NOT NULL",
        "ALTER TABLE s DROP COLUMN t",
      ],
      [
        "SELECT * FROM (SELECT unnest(ARRAY['a','b']::text[]), unnest( ARRAY[1,2]))",
      ],
      [
        "DROP TABLE s CASCADE",
        "DROP SEQUENCE IF EXISTS s_id_seq",
        "DROP TABLE t CASCADE",
        "DROP SEQUENCE IF EXISTS public.t_id_seq",
      ],
      [
        "only PostgreSQL has these settings",
      ],
      [
        "only PostgreSQL shows these settings",
      ],
    ]
  `)
})

test.each([
  'SET threads = 2',
  'CREATE TABLE t (a int, b varchar(5), c numeric, d hugeint, e bit, f timestamp(3))',
  'FROM a SEMI JOIN b USING (x)',
  'SELECT * FROM a ANTI JOIN b USING (x)',
  'SHOW tables',
  'CREATE TABLE t (a text COLLATE NOCASE)',
  'SELECT 7 / 2 AS n ORDER BY n DESC',
  'CREATE INDEX i ON t (a)',
])('leaves DuckDB SQL unchanged: %s', (sql) => {
  expect(new Translator(BY_HAND).translate(sql)).toEqual([{ sql }])
})

test('the template cache does not change any translation', () => {
  const statements = [
    "INSERT INTO t VALUES (1, '{x}')",
    'CREATE TABLE t (id int, tags text[], at timestamptz)',
    "INSERT INTO t VALUES (1, '{x}')",
    "INSERT INTO t (id, at) VALUES (1, '2026-01-02 03:04:05')",
    "INSERT INTO t (id, at) VALUES (2, '2026-01-02 03:04:05 +00:00')",
    'SELECT 1::numeric(10,2)',
    'SELECT 1::numeric(50,2)',
    "SELECT '{{1},{2}}'::int[], 'it''s'",
    "SELECT '{1,2}'::int[], 'it''s'",
    `SELECT 1 AS "it's", 'a'`,
    `SELECT 1 AS "it's", '{a}'::text[]`,
  ]
  const [table, created] = [statements.slice(0, 2), statements.slice(2)]
  const alone = created.map((sql) => translated(BY_HAND, ...table.slice(1), sql).at(-1))
  expect(translated(BY_HAND, ...statements).slice(2)).toEqual(alone)
  expect(translated(BY_HAND, ...table, ...created.toReversed()).slice(2)).toEqual(
    alone.toReversed(),
  )
})

test.each([
  'SELECT v, n, count(*) FROM t GROUP BY v, ROLLUP(n)',
  'SELECT v, t.n AS m FROM t GROUP BY v, CUBE(m)',
  'SELECT v, n FROM t GROUP BY 1, GROUPING SETS (2, ())',
])('keeps the grouping sets of %s', (sql) => {
  expect(new Translator(OF_DUMP).translate(sql)).toEqual([{ sql }])
})

test('a script for DuckDB truncates seconds on both sides', () => {
  expect(
    new Translator(BY_HAND).translate('SELECT extract(second FROM d) AS s FROM t'),
  ).toMatchObject([{ postgres: 'SELECT trunc( extract(second FROM d))::int8 AS s FROM t' }])
})

test.each([
  [
    'BEGIN; SAVEPOINT s; DELETE FROM a; ROLLBACK TO s; DELETE FROM b; COMMIT',
    'BEGIN; DELETE FROM a; ROLLBACK; BEGIN; DELETE FROM b; COMMIT',
    /SAVEPOINT$/,
  ],
  [
    'BEGIN; DELETE FROM a; SAVEPOINT s; SELECT 1; ROLLBACK TO s; COMMIT',
    'BEGIN; DELETE FROM a; SELECT 1; COMMIT',
    /ROLLBACK TO$/,
  ],
  [
    'BEGIN; DELETE FROM a; SAVEPOINT s; DELETE FROM b; ROLLBACK TO s; DELETE FROM c; COMMIT; SELECT 1',
    'BEGIN; DELETE FROM a; DELETE FROM b; ROLLBACK; SELECT 1',
    /whole transaction is rolled back/,
  ],
  [
    'BEGIN; SET LOCAL search_path = b; COMMIT',
    "BEGIN; SET search_path = 'b'; COMMIT; RESET search_path",
    /^$/,
  ],
  [
    'SET search_path = a; BEGIN; SET LOCAL search_path = b; ROLLBACK',
    "SET search_path = 'a'; BEGIN; SET search_path = 'b'; ROLLBACK; SET search_path = 'a'",
    /^$/,
  ],
  ['TRUNCATE a RESTART IDENTITY', 'TRUNCATE a', /sequences continue/],
])('%s is translated exactly, or the difference is reported', (script, expected, reason) => {
  const all = translated(OF_DUMP, ...script.split('; ')).flat()
  const reasons = all.filter((text) => text.startsWith('only PostgreSQL'))
  expect(all.filter((text) => !reasons.includes(text)).join('; ')).toBe(expected)
  expect(reasons.join()).toMatch(reason)
})

test.each([
  ["UPDATE t SET a = to_char(now(), 'YYYY')", 'only PostgreSQL has to_char()'],
  ["UPDATE t SET doc = doc - 'key'", 'only PostgreSQL has jsonb operators'],
  ['SELECT slug(a) FROM t', 'only PostgreSQL has slug()'],
  [
    "DELETE FROM t WHERE a ~ 'x'",
    'matches a regular expression, which DuckDB interprets differently',
  ],
  [
    'UPDATE t SET a = gen_random_uuid()',
    'stores a random value in each row, so the sides would differ',
  ],
  ["CREATE TABLE u (a text DEFAULT slug('') CHECK (a ~ '^x'))", 'CREATE TABLE u (a text)'],
])('skips SQL without an exact translation: %s', (sql, expected) => {
  const setup = [
    'CREATE TABLE t (a text, doc jsonb)',
    "CREATE FUNCTION slug(text) RETURNS text AS 'SELECT $1' LANGUAGE sql",
  ]
  expect(translated(OF_DUMP, ...setup, sql).at(-1)).toEqual([expected])
})

test('omitted and replaced clauses are reported', () => {
  const translator = new Translator(OF_DUMP)
  translator.translate('CREATE TABLE t (a int REFERENCES u, b date DEFAULT current_date)')
  expect(translator.remarks()).toEqual([
    'on both sides, foreign keys are omitted (1), clock defaults are fixed at 2000-01-01 (1)',
  ])
})

test('no function that DuckDB has is skipped', async () => {
  const outcome = await evaluateInDuckDB('SELECT DISTINCT function_name FROM duckdb_functions()')
  const names = outcome.kind === 'rows' ? outcome.rows.flat().map(String) : []
  expect(names).toContain('md5')
  expect(names.filter((name) => POSTGRES_FUNCTIONS.test(name))).toEqual([])
})
