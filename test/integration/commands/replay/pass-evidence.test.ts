import { describe, expect, test } from 'vitest'
import { formatFinalSummary } from '../../../../src/report/console/final.js'
import { logLine, writeFolder } from '../../../unit/cases/import/inputs.js'
import { replayInput } from '../../../unit/commands/replay/replay-input.js'

const SETUP = [
  'CREATE TABLE t (k integer)',
  'CREATE TABLE other (k integer)',
  'INSERT INTO t VALUES (1), (1)',
]
const QUERY = 'SELECT DISTINCT k FROM t'
const ARRAY_QUERY = "SELECT '{1,2}'::integer[] FROM t"

const toScript = (all: readonly string[]): string =>
  all.map((sql) => (sql.includes('\\') ? `${sql}\n` : `${sql};\n`)).join('')
const FORMS = {
  sql: toScript,
  md: (all: readonly string[]): string => `\`\`\`sql\n${toScript(all)}\`\`\`\n`,
  log: (all: readonly string[]): string => all.map((sql) => logLine(`statement: ${sql}`)).join(''),
}

type Form = keyof typeof FORMS
/** The statements after the setup, and the kind of gap that the first of them leaves. */
type Row = readonly [form: Form, gap: string | undefined, ...statements: string[]]

const SKIPPED_WRITE = "UPDATE t SET k = length(to_char(k, '9'))"
const TRIGGER = 'CREATE TRIGGER g BEFORE UPDATE ON t FOR EACH ROW EXECUTE FUNCTION f()'
const FUNCTION =
  "CREATE FUNCTION wipe() RETURNS void LANGUAGE plpgsql AS 'BEGIN DELETE FROM t; END'"

const ROWS: readonly Row[] = [
  // A result of its own was compared.
  ['sql', 'result', 'SELECT k FROM t WHERE rowid > 0', 'SELECT 1'],
  ['sql', 'result', 'SELECT k FROM t WHERE random() < 0.5'],
  ['sql', 'result', `EXPLAIN ${QUERY}`],
  ['sql', 'result', "SELECT to_char(1, '9')"],
  ['sql', undefined, 'SELECT k FROM t WHERE rowid > 0', QUERY],
  ['sql', undefined, "SELECT to_char(k, '9') FROM t", QUERY],
  ['sql', undefined, '\\dt'],
  ['md', 'result', '\\d t'],
  ['md', 'result', "SELECT to_char(k, '9') FROM t", QUERY],
  ['md', 'invalid', 'SELECT k FROM nowhere', QUERY],
  ['md', 'invalid', 'CREATE TABLE t (k bigint)', QUERY],
  ['md', undefined, 'create table t(k integer)', QUERY],
  ['md', 'dependency', 'CREATE ROUTING RULE r FOR t', QUERY],
  ['md', undefined, 'CREATE ROUTING RULE r FOR other', QUERY],
  ['md', undefined, 'SET enable_hashagg = off', `EXPLAIN (COSTS OFF) ${QUERY}`, QUERY],
  ['md', 'invalid', `EXPLAIN (memory) ${QUERY}`],
  ['md', 'result', ARRAY_QUERY],
  ['md', undefined, ARRAY_QUERY, QUERY],
  ['sql', undefined, ARRAY_QUERY],
  ['md', undefined, 'SET duckdb.force_execution = true', QUERY],
  ['md', undefined, 'SET duckdb.execution = false', QUERY, 'SET duckdb.execution TO on', QUERY],
  ['md', 'setting', 'SET duckdb.force_execution = false', QUERY],
  ['md', 'setting', 'SET duckdb.convert_unsupported_numeric_to_double = true', QUERY],
  ['md', undefined, 'EXPLAIN ANALYZE UPDATE t SET k = 2'],
  ['md', undefined, `EXPLAIN ${QUERY}`, '\\d t', 'SELECT version()', QUERY],
  ['log', 'load', 'COPY other FROM STDIN', 'SELECT sum(k) FROM other'],
  // Nothing depends on a skipped statement.
  ['sql', 'dependency', SKIPPED_WRITE, QUERY],
  ['log', 'dependency', SKIPPED_WRITE, QUERY],
  ['sql', 'dependency', SKIPPED_WRITE],
  ['sql', 'dependency', SKIPPED_WRITE, 'CREATE VIEW v AS SELECT k FROM t', 'SELECT k FROM v'],
  ['sql', 'dependency', 'DO $$ BEGIN DELETE FROM t; END $$', QUERY],
  ['sql', 'dependency', "DO $$ BEGIN EXECUTE 'DROP ' || 'x'; END $$", QUERY],
  ['sql', 'dependency', TRIGGER, 'UPDATE t SET k = 2', QUERY],
  ['sql', 'dependency', `${FUNCTION}; SELECT wipe()`, QUERY],
  ['sql', 'dependency', 'SET default_table_access_method = columnstore', QUERY],
  ['sql', 'dependency', "SET datestyle = 'German'; CREATE EXTENSION x", QUERY],
  ['sql', 'dependency', "SELECT set_config('search_path', k::text, false) FROM t", QUERY],
  ['sql', 'dependency', '\\! ./load.sh', QUERY],
  ['sql', 'dependency', "SELECT 'DELETE FROM t' \\gexec", QUERY],
  ['sql', 'dependency', 'ALTER TABLE t INHERIT other', QUERY],
  [
    'md',
    'dependency',
    'ALTER TABLE t ADD FOREIGN KEY (k) REFERENCES other',
    'INSERT INTO t VALUES (2)',
    QUERY,
  ],
  ['sql', undefined, "INSERT INTO other VALUES (length(to_char(1, '9')))", QUERY],
  ['sql', undefined, 'DO $$ BEGIN DELETE FROM other; END $$', QUERY],
  ['sql', undefined, QUERY, SKIPPED_WRITE],
  ['md', undefined, QUERY, '\\timing off', 'DROP FUNCTION f'],
  ['sql', undefined, TRIGGER, FUNCTION, 'INSERT INTO t VALUES (2)', QUERY],
  // Ordinary migrations and logs.
  [
    'sql',
    undefined,
    "UPDATE other SET k = length(to_char(k, '9'))",
    'ALTER TABLE other ADD v text',
  ],
  [
    'sql',
    undefined,
    'CREATE EXTENSION pgcrypto',
    "SET lock_timeout = '5s'",
    "SELECT pg_catalog.set_config('search_path', '', false)",
    'ALTER TABLE t OWNER TO app',
    'ALTER TABLE t ADD CONSTRAINT f FOREIGN KEY (k) REFERENCES other',
    'DO $$ BEGIN ALTER TABLE t ADD FOREIGN KEY (k) REFERENCES other ON DELETE CASCADE ON UPDATE SET NULL; END $$',
    'CREATE INDEX i ON t (k) WHERE k > 0',
    'CREATE DOMAIN k AS integer',
    'LOCK TABLE t',
    '\\timing on',
    'INSERT INTO t VALUES (2)',
    QUERY,
  ],
  [
    'log',
    undefined,
    'SET intervalstyle = iso_8601',
    'SET SESSION CHARACTERISTICS AS TRANSACTION ISOLATION LEVEL READ COMMITTED',
    'SELECT oid FROM pg_type',
    'BEGIN',
    'SAVEPOINT a',
    'INSERT INTO t VALUES (2)',
    'RELEASE SAVEPOINT a',
    'COMMIT',
    QUERY,
  ],
]

const toFiles = (rows: readonly Row[]) =>
  Object.fromEntries(
    rows.map(([form, , ...all], at) => [
      `${at}/a.${form === 'md' ? 'txt' : form}`,
      FORMS[form]([...SETUP, ...all]),
    ]),
  )

test.each([
  ['whole', {}],
  ['streamed', { fromBytes: 0 }],
])(
  'a pass needs evidence, and a gap names its line (%s)',
  async (_, windows) => {
    const folder = writeFolder(toFiles(ROWS))
    const { input, exitCode } = await replayInput(folder, { oracle: ['differential'] }, windows)
    const actual = ROWS.map(([form, , ...all], at) => {
      const gap = input.gaps.find(({ file }) => file.startsWith(`${folder}/${at}/`))
      return [
        form,
        gap && `${gap.kind} at ${gap.line - SETUP.length - Number(form === 'md')}`,
        ...all,
      ]
    })
    expect(actual).toEqual(ROWS.map(([form, gap, ...all]) => [form, gap && `${gap} at 1`, ...all]))
    expect(exitCode).toBe(3)
  },
  300_000,
)

test('a report that ends with a skipped command has lost its point', async () => {
  const { input } = await replayInput(writeFolder(toFiles([['md', '', QUERY, '\\! ./load.sh']])))
  expect(input.gaps).toMatchObject([{ kind: 'result', line: SETUP.length + 3 }])
})

test('a bug beside harmless skips, or beside a gap, is still found', async () => {
  const rows: readonly Row[] = [
    ['sql', undefined, 'GRANT ALL ON t TO me', QUERY],
    ['sql', 'dependency', SKIPPED_WRITE, QUERY],
    ['md', undefined, 'SET duckdb.force_execution = true', QUERY],
  ]
  for (const row of rows) {
    const run = await replayInput(writeFolder(toFiles([row])), {
      subject: 'lab:nodes=1,mutant=distinct-keeps-duplicates',
    })
    expect(run.exitCode).toBe(1)
  }
})

test('a later migration is no reason to doubt an earlier one', async () => {
  const files = {
    'V1__a.sql': toScript([...SETUP, QUERY]),
    'V2__b.sql': toScript([SKIPPED_WRITE, 'DROP TABLE other']),
  }
  expect((await replayInput(writeFolder(files))).exitCode).toBe(0)
  const run = await replayInput(writeFolder({ ...files, 'V3__c.sql': QUERY }))
  expect(run.reason).toMatch(/may depend on it: .*V2__b\.sql:1/)
})

test('a report that only checks the connection has its point elsewhere', async () => {
  const replay = (...all: string[]) => replayInput(writeFolder({ 'a.txt': FORMS.md(all) }))
  expect((await replay('SELECT version()', 'SELECT 1')).input.gaps).toMatchObject([
    { kind: 'result', line: 2 },
  ])
  expect((await replay('SELECT 1', 'SELECT 7 % 3')).exitCode).toBe(0)
})

test("a bug after a report's crash, in its inline code or in its second example is found", async () => {
  const reports = [
    FORMS.md([...SETUP, 'SET jit = off', 'SELECT sum(true, 2)']) +
      `panic: index out of range\n${FORMS.md([QUERY])}`,
    `${FORMS.md(SETUP)}Then \`${QUERY}\` has two rows.`,
    FORMS.md(['CREATE TABLE t (v text)']) + FORMS.md([[...SETUP, QUERY].join('\n')]),
  ]
  for (const report of reports) {
    const folder = writeFolder({ 'a.txt': report })
    const subject = 'lab:nodes=1,mutant=distinct-keeps-duplicates'
    expect((await replayInput(folder)).exitCode).toBe(0)
    expect((await replayInput(folder, { subject })).exitCode).toBe(1)
  }
})

test.each([
  ['numeric(70,2)', 'It is wrong.', 3],
  ['inet', 'It is wrong.', 3],
  ['jsonb', 'A JSONB column is wrong.', 3],
  ['jsonb', 'It is wrong.', 0],
])('a report with the replaced type %s and the words %j exits %i', async (type, words, code) => {
  const sql = ['CREATE EXTENSION x', `CREATE TABLE w (v ${type})`, 'SELECT count(v) FROM w']
  const run = await replayInput(writeFolder({ 'a.txt': `${words}\n${FORMS.md(sql)}` }))
  expect(run.exitCode).toBe(code)
})

test.each([
  ['SELECT sum(true, 2)', 0],
  ['SELECT k FROM nowhere', 3],
])('after a crash at %s, the same error on both sides exits %i', async (sql, code) => {
  const paste = `db=# SELECT 2;\ndb=# SELECT 3;\ndb=# ${sql};\nserver closed the connection unexpectedly\n`
  expect((await replayInput(writeFolder({ 'a.txt': paste }))).exitCode).toBe(code)
})

test.each([
  [ARRAY_QUERY, 'result'],
  ['PREPARE q (int) AS SELECT $1', 'result'],
  ['SET duckdb.force_execution = true', 'setting'],
])('the server must get and accept %s if the report shows it failing', async (sql, kind) => {
  const paste = `${FORMS.md([...SETUP, sql])}ERROR:  not supported\n${FORMS.md([QUERY])}`
  const { input } = await replayInput(writeFolder({ 'a.txt': paste }))
  expect(input.gaps).toMatchObject([{ kind, line: SETUP.length + 2 }])
})

test('a report may show the error that both sides return', async () => {
  const paste = (error: string): string =>
    `db=# SELECT k FROM nowhere;\nERROR:  ${error}\ndb=# SELECT 1;\ndb=# SELECT 2;\n`
  const replay = (error: string) => replayInput(writeFolder({ 'a.txt': paste(error) }))
  expect((await replay('relation "nowhere" does not exist')).exitCode).toBe(0)
  expect((await replay('out of memory')).exitCode).toBe(3)
})

test('a case without an executed statement has no correct results', async () => {
  const { claims } = await replayInput(writeFolder({ 'a.sql': 'DEPOT (1);' }))
  expect(claims.filter(({ verified }) => verified > 0)).toEqual([])
})

describe('a test file', () => {
  const RECORDS = [
    ['statement count 1', 'CREATE TABLE t AS SELECT 1 AS k'],
    ['query', 'SELECT k AS total FROM t\n----\ntotal\n1'],
    ['query IIII', "SELECT true, 1/3, '', NULL\n----\n1\t0.333\t(empty)\tNULL"],
    ['query I', 'SELECT random() > 2\n----\n1'],
    ['query I', 'SELECT k FROM t\n----\n1 values hashing to 0123'],
    ['query error', 'SELECT nope'],
    ['query I', 'SELECT count(*) + 100 FROM t\n----\n100'],
    ['statement error', 'SELECT 1'],
  ]
  const text = RECORDS.map((record) => record.join('\n')).join('\n\n')

  test('may mix the dialects, and gets a remark where both sides contradict it', async () => {
    const run = await replayInput(writeFolder({ 'a.test': text }))
    expect(run).toMatchObject({ exitCode: 0, input: { compared: 7, failedAsExpected: 1 } })
    expect(run.input.contradictions?.map(({ error }) => error)).toEqual([
      'the file expects 100, but both sides return 101',
      'the file expects an error, but the statement succeeds',
    ])
    const terminal = formatFinalSummary(run, { color: false, folder: '', columns: 1000 }).join('\n')
    expect(terminal).toMatch(/both sides contradict .*a\.test:28: the file expects 100/)
  })

  test('needs a compared query, too', async () => {
    const rowid = `statement ok\n${SETUP.join(';')}\n\nquery I\nSELECT k FROM t WHERE rowid > 0\n----\n1\n`
    expect((await replayInput(writeFolder({ 'a.test': rowid }))).exitCode).toBe(3)
  })
})
