import { mkdirSync, mkdtempSync, readdirSync, rmSync, truncateSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { type DuckDBConnection, DuckDBInstance } from '@duckdb/node-api'
import { afterAll, expect, test } from 'vitest'
import { parseCase, printCase } from '../../../../src/cases/case-file.js'
import { loadCase } from '../../../../src/cases/import/load.js'
import { UsageError } from '../../../../src/core/errors.js'
import { TEXT_LENGTH_MAX } from '../../../../src/core/limits.js'
import { statementsOf } from '../../../../src/core/plan.js'
import { classifyDuckDBError } from '../../../../src/sql/duckdb-error.js'
import { bindPlaceholders } from '../../../../src/sql/placeholders.js'

const folder = mkdtempSync(join(tmpdir(), 'goldeneye-load-'))
afterAll(() => rmSync(folder, { recursive: true }))

function file(name: string, content: string | Uint8Array): string {
  const path = join(folder, name)
  writeFileSync(path, content)
  return path
}

test('plain SQL loads without its shell commands', async () => {
  const path = file(
    'a.sql',
    '\ufeff.mode csv\n\\timing on\nCREATE TABLE t (i INT);\nFROM t;\n.quit',
  )
  const { case: loaded, found, skipped } = await loadCase(path)
  expect(statementsOf(loaded.plan).map(({ sql }) => sql)).toEqual([
    'CREATE TABLE t (i INT)',
    'FROM t',
  ])
  expect(found).toBe(5)
  expect(skipped).toMatchObject([{ reason: 'is a shell command', count: 3 }])
})

test('a case and a trace load by their extensions', async () => {
  const text = '-- goldeneye case 1\n-- @session b\nSELECT 1;\n'
  const { case: loaded } = await loadCase(file('b.case.sql', text))
  expect(printCase(loaded)).toBe(text)
  const trace =
    '{"kind":"sql","connection":1,"sql":"SELECT 1"}\n{"kind":"sql","connection":1,"sql":"FROM duckdb_secrets()"}'
  expect(await loadCase(file('c.jsonl', trace))).toMatchObject({
    found: 2,
    skipped: [{ count: 1 }],
  })
})

test('a sqllogictest file finds its data, and is a case even when all of it is skipped', async () => {
  mkdirSync(join(folder, 'suite/test/sql'), { recursive: true })
  mkdirSync(join(folder, 'suite/data'))
  const read = await loadCase(
    file('suite/test/sql/a.test', "statement ok\nSELECT 1\n\nquery I\nFROM 'data/a.csv'\n"),
  )
  expect(statementsOf(read.case.plan)[1]?.sql).toBe(`FROM '${join(folder, 'suite/data/a.csv')}'`)
  expect(read).toMatchObject({ lines: [1, 4], needs: { files: true, extensions: [] }, found: 2 })
  const left = await loadCase(file('b.test_slow', 'require windows\n\nstatement ok\nSELECT 1\n'))
  expect((await loadCase(file('empty.test', '# nothing\n'))).case.plan.steps).toEqual([])
  expect(left).toMatchObject({ found: 1, skipped: [{ reason: 'is for Windows', count: 1 }] })
})

test.each([
  [
    'bad.test',
    'statement ok\nSELECT 1\n\nquerry I\nSELECT 2\n',
    'bad.test:4: "querry" is not a sqllogictest directive',
  ],
  ['bad.csv', 'a,b\n', 'bad.csv:1: this record has 2 columns'],
  ['bad.json', '{}\n', 'bad.json:1: this line is not a PostgreSQL jsonlog entry'],
  ['missing.sql', undefined, 'there is no such file'],
  ['empty.sql', '', 'no statements to run: the file is empty'],
  ['empty.log', '', 'the file is empty'],
  ['blank.test', '\n\n', 'the file is empty'],
  [
    'quiet.log',
    '2026-01-02 03:04:05 UTC [1] LOG:  checkpoint starting: time\n',
    'no statements to run',
  ],
  ['comments.case.sql', '-- goldeneye case 1\n', 'no statements to run'],
  ['empty.jsonl', '\n\n', 'no statements to run'],
  ['x.txt', 'Dear diary', 'the format of this file is not recognized'],
  ['latin1.sql', new Uint8Array([0x27, 0xe9, 0x27]), 'this is not UTF-8 text'],
  ['bad.case.sql', "SELECT 1;\nSELECT 'a", 'bad.case.sql:2: a quote or comment opens here'],
])('%s is rejected with a message', async (name, content, message) => {
  const path = content === undefined ? join(folder, name) : file(name, content)
  await expect(loadCase(path)).rejects.toThrow(UsageError)
  await expect(loadCase(path)).rejects.toThrow(message)
})

test('a folder is rejected with a message', async () => {
  const path = join(folder, 'folder.sql')
  mkdirSync(path)
  await expect(loadCase(path)).rejects.toThrow('this is a folder')
})

const SEEDS = fileURLToPath(new URL('../../../../corpus/seeds/', import.meta.url))
const seeds = readdirSync(SEEDS).filter((name) => name.endsWith('.case.sql'))

test('the seed corpus is not empty', () => expect(seeds.length).toBeGreaterThan(3))

test.each(seeds)('%s expects what DuckDB does, and survives printing and parsing', async (name) => {
  const { case: seed } = await loadCase(join(SEEDS, name))
  expect(parseCase(printCase(seed), name)).toEqual(seed)
  const instance = await DuckDBInstance.create(':memory:', { threads: '1' })
  const sessions = new Map<string, DuckDBConnection>()
  for (const session of seed.plan.sessions) sessions.set(session.name, await instance.connect())
  for (const step of seed.plan.steps) {
    if (step.kind !== 'statement') continue
    const { sql, params, expect: expected } = step.statement
    const bound = bindPlaceholders(sql, ({ name: of }) => `s_${of}`)
    const outcome = await sessions
      .get(step.session)
      ?.run(
        bound,
        params.map(({ text }) => text),
      )
      .then(
        () => 'ok',
        (error: Error) => classifyDuckDBError(error.message),
      )
    if (expected !== undefined) expect(outcome, sql).toBe(expected)
  }
  for (const connection of sessions.values()) connection.closeSync()
  instance.closeSync()
})

test('rejects a NUL byte with its line, but accepts chr(0)', async () => {
  const path = file('nul.sql', 'SELECT 1;\nSELECT 2;\nSELECT \0 3;\n')
  await expect(loadCase(path)).rejects.toThrow(`${path}:3: this statement contains a NUL byte`)
  const { case: loaded } = await loadCase(file('chr.sql', "SELECT 'a' || chr(0);"))
  expect(loaded.plan.steps).toHaveLength(1)
})

test('rejects an oversized file before reading it, and names the limit', async () => {
  const path = file('dump.sql', 'SELECT 1;')
  truncateSync(path, TEXT_LENGTH_MAX + 1024 * 1024)
  await expect(loadCase(path)).rejects.toThrow(/is 65 MB or more, and the limit is 64 MB/)
})

const ENTRY = (text: string) =>
  `2026-01-02 03:04:05.678 UTC,me,shop,71,[local],6a.47,1,idle,2026-01-02 03:04:00 UTC,3/1,0,LOG,00000,"statement: ${text}",,,,,,,,,,client backend,,0\n`

test('a csvlog that begins in the middle of an entry is read from the next one on', async () => {
  const path = file('tail.csv', `  v text)",,,,,,,,,,,\n${ENTRY('SELECT\n 1')}${ENTRY('SELECT 2')}`)
  const { case: loaded, lines, skipped } = await loadCase(path)
  expect(statementsOf(loaded.plan).map(({ sql }) => sql)).toEqual(['SELECT\n 1', 'SELECT 2'])
  expect(lines).toEqual([2, 4])
  expect(skipped).toMatchObject([{ reason: 'is cut off at the beginning of the log', count: 1 }])
})

test.each(['pg-1  | ', '[pod/pg-0/postgres] '])(
  'reads a log with the container prefix %s',
  async (lead) => {
    const lines = ['LOG:  statement: SELECT', '\t1', 'LOG:  statement: SELECT 2'].map((text) =>
      text.startsWith('\t') ? text : `2026-01-02 03:04:05.678 UTC [71] ${text}`,
    )
    const path = file('compose.log', lines.map((line) => `${lead}${line}\n`).join(''))
    const { case: loaded } = await loadCase(path)
    expect(statementsOf(loaded.plan).map(({ sql }) => sql)).toEqual(['SELECT\n1', 'SELECT 2'])
  },
)

test('the load.sql of EXPORT DATABASE includes its schema and data files', async () => {
  mkdirSync(join(folder, 'export'))
  file('export/schema.sql', 'CREATE TABLE t (i INTEGER);;\n')
  file('export/t.csv', 'i\n1\n')
  const load = "COPY t FROM '/moved/since/t.csv' (FORMAT 'csv', header 1);\n"
  const { case: loaded } = await loadCase(file('export/load.sql', load))
  expect(statementsOf(loaded.plan)).toMatchObject([
    { sql: 'CREATE TABLE t (i INTEGER)' },
    { sql: "INSERT INTO t VALUES ('1')" },
  ])
  const text = `i\n${'123456789\n'.repeat(500_000)}`
  file('export/t.csv', text)
  const large = await loadCase(file('export/load.sql', load))
  expect(statementsOf(large.case.plan)[1]).toMatchObject({
    sql: "COPY t FROM STDIN (FORMAT 'csv', header 1)",
    copyData: { text },
  })
})

test('rejects a custom-format dump', async () => {
  await expect(loadCase(file('archive.sql', 'PGDMP\x01\x0e'))).rejects.toThrow(
    'this is a PostgreSQL custom-format dump',
  )
})
