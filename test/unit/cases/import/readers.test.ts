import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { hasAtLeastBytes } from '../../../../src/core/files/stream-text.js'
import {
  auditLine,
  csvLine,
  dbtLine,
  listSql,
  loadContent,
  logLine,
  writeFolder,
  zip,
  zstd,
} from './inputs.js'

const SCRIPT = 'SELECT 1,\n2;\nSELECT 3;\n'
const [FIRST, SECOND] = [logLine('statement: SELECT 1,\n\t2'), logLine('statement: SELECT 3')]
const LOG = FIRST + SECOND
const STAMP = '2026-05-06T07:08:09.123456789Z'
const BOX = "┌────┐\n│ it's; │\n└────┘\n"
const TABLE = " update | b\n--------+---\n it's   | 2\n(1 row)\n\n"
const toJsonLines = (row: (sql: string) => object) =>
  ['SELECT 1,\n2', 'SELECT 3'].map((sql) => JSON.stringify(row(sql)))

test.each<[string, string | Uint8Array]>([
  ['gzip', gzipSync(LOG)],
  ['two zstd frames', Buffer.concat([zstd(FIRST), zstd(SECOND)])],
  ['zip', zip({ 'a.log': LOG, '__MACOSX/._a.log': 'x' })],
  ['a csvlog', csvLine('SELECT 1,\n2') + csvLine('SELECT 3')],
  ['a log with color codes', `${FIRST}\x1b[32m${SECOND.trim()}\x1b[0m`],
  ['a log with no-break spaces', LOG.replaceAll(' ', '\u00a0')],
  [
    'duckdb_logs with unreadable times',
    'timestamp,type,message\n8:09.000900,QueryLog,"SELECT 1,\n2"\n8:10.000100,QueryLog,SELECT 3\n',
  ],
  ['a verbose log', LOG.replaceAll('LOG:  ', '$&00000: ')],
  ['docker logs -t', `CREATE DATABASE\n${LOG}`.replaceAll(/.+/g, `${STAMP} $&`)],
  ['docker compose logs -t', LOG.replaceAll(/.+/g, `\x1b[36mdb-1  | \x1b[0m${STAMP} $&`)],
  ['interleaved services', LOG.replaceAll(/.+/g, 'db-1  | $&\napp-1 | \tat Main.run')],
  [
    'a CRI log with split lines',
    LOG.replaceAll(/(.)(.+)/g, `${STAMP} stderr P $1\n${STAMP} stderr F $2`),
  ],
  ["Docker's json-file", LOG.replaceAll(/.+/g, (line) => JSON.stringify({ log: `${line}\n` }))],
  ['a log with a stack trace', `${FIRST}Exception in main\n\tat Main.run\n${SECOND}`],
  ['a log with an indented stray line', `${FIRST}  42 files copied\n${SECOND}`],
  ['a log whose tabs became spaces', LOG.replace('\t', '    ')],
  [
    'pgAudit with an entry per table',
    auditLine(1, 'SELECT 1,\n\t2').repeat(2) + auditLine(2, 'SELECT 3'),
  ],
  ['pgAudit with log_statement', LOG + auditLine(1, 'SELECT 3;')],
  [
    'pgAudit with durations',
    FIRST + auditLine(1, 'SELECT 3') + logLine('duration: 1 ms  statement: SELECT 3;'),
  ],
  [
    'duckdb_logs as JSON',
    `[\n${toJsonLines((message) => ({ connection_id: 1, type: 'QueryLog', message })).join(',\n')}\n]\n`,
  ],
  [
    'dbt as JSON',
    toJsonLines((sql) => ({ info: { thread: 'T', msg: `On master: ${sql}` } })).join('\n'),
  ],
  [
    "DuckDB's prompts",
    `$ duckdb\nUse ".open FILE" to reopen.\nD SELECT 1,\n· 2;\n${BOX}memory D SELECT 3;\n3\nD`,
  ],
  ["zsh's prompt", `~/src % duckdb\nD SELECT 1,\n· 2;\n${BOX}D SELECT 3;\n`],
  ["macOS's prompt", `me@laptop src % duckdb\nD SELECT 1,\n· 2;\n${BOX}D SELECT 3;\n`],
  ["psql's prompts", `farm=# SELECT 1,\nfarm-# 2;\n${TABLE}BEGIN\nfarm=*# SELECT 3;\nTime: 1 ms\n`],
  ["psql's output", `SELECT 1,\n2;\n${TABLE}INSERT 0 1\nCREATE TABLE\nSELECT 3;\nERROR:  can't\n`],
  ['boxes without semicolons', `SELECT 1,\n2\n${BOX}SELECT 3\n${BOX}`],
  [
    'Markdown',
    "Select the farm's rows:\n```sql\nSELECT 1,\n2\n```\n```js\nimport a from 'a';\n```\n```\nSELECT 3;\n```\nWith thanks\n",
  ],
  [
    "Alembic's messages",
    `Loading env\nINFO  [alembic.runtime] it's static\n-- Running upgrade  -> a\n${SCRIPT}`,
  ],
  ['goose sections', `-- +goose Up\n${SCRIPT.slice(0, -2)}\n-- +goose Down\nDROP TABLE t;\n`],
])('reads the same statements from %s', async (_, content) => {
  expect(listSql(await loadContent(content))).toEqual(['SELECT 1,\n2', 'SELECT 3'])
})

test.each([
  'SELECT $$\n```sql\nD SELECT 1\n┌─┐\n-- migrate:down\n$$',
  `SELECT '\n${SECOND}'`,
  "SELECT a AS\nD FROM t WHERE j\n-> 'k'\n> 1",
  'CREATE TABLE\nt (\nquery TEXT\n)',
])('leaves SQL that resembles another format unchanged: %j', async (sql) => {
  expect(listSql(await loadContent(`${sql};\nSELECT 2;`))).toEqual([sql, 'SELECT 2'])
})

test('uses the parameters of pgAudit, unless one is missing or ambiguous', async () => {
  const lists = ['"a,""b,c"""', '"a,""b,c"""', '"a,"', '<not logged>']
  const loaded = await loadContent(
    lists.map((list, id) => auditLine(id, 'SELECT $1, $2', list)).join(''),
  )
  expect(listSql(loaded)).toEqual(["SELECT 'a', 'b,c'", "SELECT 'a', 'b,c'"])
  expect(loaded.skipped).toMatchObject([{ unit: 'statement', places: [{ line: 3 }, { line: 4 }] }])
})

test("moves dbt's tables into the case, and commits once", async () => {
  const sent = [
    'BEGIN',
    'create table "farm"."mart"."a" as select * from "farm"."main"."b"',
    'insert into b values (?)',
    'COMMIT',
    'COMMIT',
    'Close',
  ]
  const loaded = await loadContent(sent.map((sql) => dbtLine(`On model.a: ${sql}`)).join(''))
  expect(listSql(loaded)).toEqual([
    'CREATE SCHEMA IF NOT EXISTS "mart"',
    'BEGIN',
    'create table "mart"."a" as select * from "b"',
    'COMMIT',
  ])
  expect(loaded).toMatchObject({ found: 4, skipped: [{ places: [{ line: 3 }] }] })
})

test.each([
  ['1 + 2 * :n - :scale', '14'],
  ['-:n / 2', '-3'],
  ['int(:n / 2.0) << \\\n 1', '8'],
  ['CASE WHEN :n < 0 THEN 1 / 0 ELSE greatest(1, :n, 3) END', '7'],
  ['1 + abs(hash(random_zipfian(1, 9, 1.1))) % 1', '1'],
  ['1 / 0', undefined],
  [':missing', undefined],
])('evaluates the pgbench expression %j', async (expression, value) => {
  const loaded = await loadContent(
    `\\set n random(7, 7)\n\\set x ${expression}\n\\if :n > 6\nSELECT ':n';\n\\endif\nSELECT :x;`,
  )
  expect(listSql(loaded)).toEqual(["SELECT '7'", ...(value ? [`SELECT ${value}`] : [])])
  expect(loaded.found).toBe(2)
})

test('rejects archives that are too large, damaged or unsupported', async () => {
  const huge = zip({ 'a.sql': SCRIPT })
  huge.writeUInt32LE(2 ** 30, huge.indexOf('PK\x01\x02') + 24)
  await expect(loadContent(huge)).rejects.toThrow('zip file contains more than 64 million')
  const padded = zstd(SCRIPT, 10_000)
  await expect(loadContent(padded)).rejects.toThrow('zstd file contains more than 64 million')
  await expect(hasAtLeastBytes(join(writeFolder({ padded }), 'padded'), 2 ** 30)).rejects.toThrow(
    '500 times its size',
  )
  await expect(loadContent(zstd(SCRIPT).subarray(0, -3))).rejects.toThrow('zstd file is damaged')
  await expect(loadContent(Buffer.from('BZh91AY&SY\xc1', 'latin1'))).rejects.toThrow(
    'not UTF-8 text',
  )
})
