import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { convertSqlLogicTest } from '../../../../../src/cases/import/sqllogictest/convert.js'
import { type Plan, statementsOf } from '../../../../../src/core/plan.js'

const convert = (text: string, repository?: string) =>
  convertSqlLogicTest(text, 'suite/test/sql/a.test', { repository })
const texts = (text: string, repository?: string) =>
  statementsOf(convert(text, repository).case.plan).map(({ sql }) => sql)

/** Abbreviates the steps: `a SELECT 1`, `open b`. */
function inShort({ steps }: Plan): readonly string[] {
  return steps.map((step) =>
    step.kind === 'statement'
      ? `${step.session} ${step.statement.sql}`
      : `${step.kind} ${step.session}`,
  )
}

const ok = (sql: string, connection = '') => `statement ok ${connection}\n${sql}\n\n`

test('unrolls loops, with conditions, continue and both variable syntaxes', () => {
  const text = `foreach a,b 1,x 2,y

loop i 0 2

skipif i=1
statement ok
SELECT {a}, '\${b}', {i}

onlyif b=y
continue

statement ok
SELECT 'behind {b}'

endloop

endloop
`
  expect(texts(text)).toEqual([
    ...["SELECT 1, 'x', 0", "SELECT 'behind x'", "SELECT 'behind x'"],
    "SELECT 2, 'y', 0",
  ])
})

test('runs the iterations of a concurrent loop as interleaved sessions, and closes them', () => {
  const text = `concurrentloop id 0 2\n\n${ok('BEGIN')}onlyif id=1\n${ok('INSERT INTO t VALUES ({id})')}endloop\n\n${ok('FROM t')}`
  expect(inShort(convert(text).case.plan)).toEqual([
    ...['id_0 BEGIN', 'id_1 BEGIN', 'id_1 INSERT INTO t VALUES (1)'],
    ...['close id_0', 'close id_1', 'a FROM t'],
  ])
})

test('runs excess iterations in batches on the same sessions', () => {
  const { plan } = convert(`concurrentloop i 0 20\n\n${ok('SELECT {i}')}endloop\n`).case
  expect(plan.sessions).toHaveLength(16)
  expect(inShort(plan).slice(16, 36)).toEqual([
    ...Array.from({ length: 16 }, (_, i) => `close i_${i}`),
    ...['open i_0', 'open i_1', 'open i_2', 'open i_3'],
  ])
})

test('connections are sessions, and a restart of a file database closes them all', () => {
  const text = `load __TEST_DIR__/x.db\n\n${ok('SELECT 1')}${ok('SELECT 2', 'con1')}restart\n\n${ok('SELECT 3', 'con1')}`
  expect(inShort(convert(text).case.plan)).toEqual([
    ...['a SELECT 1', 'con1 SELECT 2', 'close a', 'close con1', 'open con1', 'con1 SELECT 3'],
  ])
})

test('an unsupported record ends the file, and the skipped statements are counted', () => {
  const { skipped, case: left } = convert(
    `${ok('SELECT 1')}restart\n\n${ok('SELECT 2')}${ok('SELECT 3')}`,
  )
  expect(statementsOf(left.plan)).toHaveLength(1)
  expect(skipped).toMatchObject([
    { reason: 'restarts a database that is only in memory', count: 2 },
  ])
})

test.each([
  ['require windows', 'is for Windows'],
  ['require vector_size 4096', 'needs vectors of 4096 values'],
  ['require-env NOT_SET', 'needs the environment variable NOT_SET'],
])('%s skips the whole file', (line, reason) => {
  const { skipped, case: left } = convert(`${ok('SELECT 1')}${line}\n\n${ok('SELECT 2')}`)
  expect(left.plan.steps).toEqual([])
  expect(skipped).toMatchObject([{ reason, count: 2 }])
})

test('records the extensions and files that the targets must provide', () => {
  const text = `require skip_reload\n\nrequire JSON\n\n${ok("COPY t TO '__TEST_DIR__/t.json'")}`
  const { needs, case: plain } = convert(text)
  expect(needs).toEqual({ extensions: ['json'], files: true })
  expect(statementsOf(plain.plan)[0]?.sql).toBe("COPY t TO '${dir:test}/t.json'")
  expect(convert(ok("FROM 'data/x'"), '/suite').needs.files).toBe(true)
  expect(convert(ok("SELECT '/'"), '/suite').needs).toEqual({ extensions: [], files: false })
})

test('test data files are read from their folder, and never written', () => {
  const reads = ok("FROM 'data/a.csv'") + ok(`FROM "./data/b.csv", 'x/y', '{DATA_DIR}/c'`)
  expect(texts(reads, '/suite')).toEqual([
    ...["FROM '/suite/data/a.csv'", `FROM "/suite/data/b.csv", 'x/y', '/suite/data/c'`],
  ])
  expect(convert(reads).skipped).toMatchObject([
    { reason: 'reads test data files; pass their folder with --test-data', count: 2 },
  ])
  for (const sql of ["ATTACH 'data/a.db'", "COPY t TO 'data/a.csv'", "EXPORT DATABASE 'data/x'"]) {
    expect(texts(ok(sql), '/suite')).toEqual([])
  }
  expect(texts(ok("ATTACH 'data/a.db' (READ_ONLY)"), '/suite')).toHaveLength(1)
})

test('queries of server-wide state only have to succeed', () => {
  const { plan } = convert(
    ['SHOW DATABASES', 'FROM duckdb_tables()', 'SHOW TABLES'].map((sql) => ok(sql)).join(''),
  ).case
  expect(statementsOf(plan).map(({ compare }) => compare?.rows)).toEqual([
    'none',
    'none',
    undefined,
  ])
})

test('resets settings in a separate session', () => {
  const sqls = ['SET GLOBAL default_order = DESC', 'PRAGMA threads=2', 'SET VARIABLE x = 1']
  const calls = ["CALL enable_logging('QueryLog')", 'CALL enable_peg_parser()']
  const { case: made, skipped } = convert([...sqls, ...calls].map((sql) => ok(sql)).join(''))
  expect(inShort(made.plan).slice(4)).toEqual([
    ...['settings_back RESET default_order', 'settings_back RESET threads'],
    'settings_back CALL disable_logging()',
  ])
  expect(skipped).toMatchObject([{ reason: 'changes the parser of every session', count: 1 }])
})

test('an error has the class that the file names', () => {
  const text =
    'statement error\nSELECT x\n----\nBinder Error: no x\n\nstatement error\nSELECT y\n----\nno y\n'
  expect(statementsOf(convert(text).case.plan).map(({ expect: expected }) => expected)).toEqual([
    ...['binder', undefined],
  ])
})

test('uses integer division only for files of the SQLite suite', () => {
  const text = `onlyif mysql\n${ok('SELECT 1')}${ok('SELECT 7 / 2')}`
  expect(texts(text).slice(0, 2)).toEqual(['SET integer_division = true', 'SELECT 7 / 2'])
  expect(texts(ok('SELECT 7 / 2'))).toEqual(['SELECT 7 / 2'])
})

test('skips oversized loops without unrolling them first', () => {
  const text = `${ok('SELECT 1')}loop i 0 1000000000\n\nloop j 0 1000000000\n\n${ok('SELECT 2')}endloop\n\nendloop\n`
  const { skipped, found } = convert(text)
  expect(found).toBe(2)
  expect(skipped).toMatchObject([
    { reason: 'its loops have more than 20,000 statements and iterations', count: 1 },
  ])
})

test('any file is converted or rejected with a line number', async () => {
  const line = fc.constantFrom(
    ...['statement ok', 'statement error', 'query II rowsort', 'SELECT {i}', '----', '1\t2', ''],
    ...['loop i 0 3', 'concurrentloop i 0 2', 'endloop', 'continue', 'restart', 'halt', '# x'],
    ...['skipif i>1', 'onlyif mysql', 'mode skip', 'mode unskip', 'load', 'load __TEST_DIR__/a.db'],
  )
  await fc.assert(
    fc.property(fc.array(line, { maxLength: 30 }), (lines) => {
      try {
        const { case: made, lines: placed } = convert(lines.join('\n'))
        expect(placed).toHaveLength(made.plan.steps.length)
      } catch (error) {
        expect((error as Error).message).toMatch(/^suite\/test\/sql\/a\.test:\d+: /)
      }
    }),
    { numRuns: 200 },
  )
})

test('a COPY may read test data if it writes to the test folder', () => {
  const copy = (to: string) => `COPY (FROM 'data/a.csv') TO '${to}'`
  expect(texts(ok(copy('{TEMP_DIR}/b')), '/suite')).toHaveLength(1)
  expect(texts(ok(`${copy('{TEMP_DIR}/b')}; ${copy('data/b')}`), '/suite')).toEqual([])
})

test('continues after a load that follows only settings, or that reopens the database read-only', () => {
  const load = 'load __TEST_DIR__/x.db'
  const start = `${ok('SET VARIABLE x = 1')}${load}\n\n${ok('CREATE TABLE t (k INT)')}`
  const rest = `statement error\nDROP TABLE t\n----\n\n${ok('FROM t')}`
  expect(texts(`${start}${load} readonly\n\n${rest}`).slice(1)).toEqual([
    'CREATE TABLE t (k INT)',
    'FROM t',
  ])
  expect(convert(`${start}${load} readonly\n\n${rest}`)).toMatchObject({
    found: 4,
    skipped: [{ count: 1 }],
  })
  expect(convert(`${start}${load}\n\n${rest}`)).toMatchObject({ found: 4, skipped: [{ count: 2 }] })
})

test('a system view is server-wide like its function, but a table with a similar name is compared', () => {
  const { plan } = convert(ok('FROM duckdb_logs') + ok('FROM duckdb_logs_copy')).case
  expect(statementsOf(plan).map(({ compare }) => compare?.rows)).toEqual(['none', undefined])
})

test('counts a skipped statement once if its loop or file is skipped later', () => {
  const body = `onlyif mysql\n${ok('SELECT 1')}${ok('SELECT 2')}`
  expect(convert(`${body}require windows\n`).found).toBe(2)
  expect(convert(`loop i 0 2\n\n${body}restart\n\nendloop\n`).found).toBe(2)
})
