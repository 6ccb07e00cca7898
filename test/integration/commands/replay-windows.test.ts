import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, onTestFinished, test } from 'vitest'
import type { WindowOptions } from '../../../src/commands/replay/files/large-file.js'
import { replayInputs } from '../../../src/commands/replay/replay.js'
import type { Gap } from '../../../src/core/gap.js'
import { startLab } from '../../../src/lab/lab.js'
import { OTHER_LIBRARY } from '../../other-library.js'

const folder = mkdtempSync(join(tmpdir(), 'goldeneye-windows-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

/** Replays a file and returns the run's events. */
async function eventsOf(file: string, subject: string, windows?: WindowOptions, more = {}) {
  const flags = { subject, out: join(folder, 'reports'), reporter: 'json', quiet: true }
  const small = { ...windows, windowSteps: 7, pieceLength: 400 }
  const asked = { ...flags, ...more, reduceBudget: '2m' }
  const { exitCode, report } = await replayInputs([file], asked, windows ? small : {})
  const lines = readFileSync(join(report?.folder ?? '', 'events.ndjson'), 'utf8')
    .trim()
    .split('\n')
  const events = lines.map((line) => JSON.parse(line))
  const all = (type: string) => events.filter((event) => event.type === type)
  return { exitCode, all, ids: all('finding-closed').map(({ id }) => id) }
}

/** Sessions that see each other's writes, and a table that is filled long before it is read. */
const LINES = [
  ['a', 'CREATE TABLE t (k INTEGER, b BLOB)'],
  ['a', "INSERT INTO t VALUES (1, 'abc'::BLOB)"],
  ...Array.from({ length: 12 }, (_, at) => ['b', `SELECT ${at} + count(*) FROM t`]),
  ['a', 'BEGIN'],
  ['a', "INSERT INTO t VALUES (2, 'xyz'::BLOB)"],
  ...Array.from({ length: 9 }, () => ['b', 'SELECT max(k) FROM t']),
  ['a', 'SELECT k, b FROM t ORDER BY k'],
  ['a', 'ROLLBACK'],
  ...Array.from({ length: 9 }, () => ['b', 'SELECT b FROM t']),
]

test('a file gives the same findings in windows as in one plan', async () => {
  const file = join(folder, 'app.jsonl')
  const lines = LINES.map(([session, sql]) => JSON.stringify({ kind: 'sql', session, sql }))
  writeFileSync(file, `${lines.join('\n')}\n`)
  const subject = 'lab:mutant=blob-as-raw-text,nodes=1'
  const whole = await eventsOf(file, subject)
  const windows = await eventsOf(file, subject, { fromBytes: 0 })
  expect(whole.ids.length).toBeGreaterThan(0)
  expect(windows.ids).toEqual(whole.ids)
  expect(windows.exitCode).toBe(1)
  const seenAt = whole.all('finding-opened').map(({ line }) => line)
  expect(seenAt[0]).toBe(LINES.findIndex(([, sql]) => sql?.startsWith('SELECT k, b')) + 1)
  expect(windows.all('finding-opened').map(({ line }) => line)).toEqual(seenAt)
  expect(windows.all('finding-closed')[0]).toMatchObject({ status: 'confirmed' })
  expect(windows.all('case-finished')).toMatchObject([{ statements: LINES.length }])
  expect(JSON.stringify(windows.all('incident'))).toMatch(
    /GE-\w+ occurs in \d+ statements, first at line/,
  )
  const same = await eventsOf(file, 'duckdb', { fromBytes: 0 })
  expect(same.ids).toEqual([])
  expect(same.exitCode).toBe(0)
}, 300_000)

test('a closed session leaks no state to the next one, across window boundaries', async () => {
  const visit = (id: number) => [
    [`visitor ${id}`, `SET search_path TO ${id % 2 ? 'odd' : 'even'}`],
    [`visitor ${id}`, `CREATE TEMP TABLE stage (c${id} INTEGER)`],
    [`visitor ${id}`, `INSERT INTO stage VALUES (${id})`],
    [`visitor ${id}`, 'BEGIN'],
    [`visitor ${id}`, `INSERT INTO seen SELECT c${id} FROM stage`],
    ...(id % 3 === 0 ? [] : [[`visitor ${id}`, 'COMMIT']]),
  ]
  const lines = [
    ...['CREATE SCHEMA odd', 'CREATE SCHEMA even'].map((sql) => ['first', sql]),
    ...['odd', 'even'].map((schema) => ['first', `CREATE TABLE ${schema}.seen (id INTEGER)`]),
    ...Array.from({ length: 9 }, (_, id) => visit(id)).flat(),
  ]
  const file = join(folder, 'visitors.jsonl')
  const records = lines.map(([session, sql]) => JSON.stringify({ kind: 'sql', session, sql }))
  writeFileSync(file, `${records.join('\n')}\n`)
  const { all, exitCode } = await eventsOf(file, 'duckdb', { fromBytes: 0 })
  expect(exitCode).toBe(0)
  expect(all('case-finished')).toMatchObject([
    { statements: lines.length, executedOnBoth: lines.length, failedOnBoth: 0 },
  ])
}, 300_000)

/** Replays a script in windows. */
function scriptEvents(name: string, lines: readonly string[], subject: string, more = {}) {
  const file = join(folder, name)
  writeFileSync(file, `${lines.join('\n')}\n`)
  return eventsOf(file, subject, { fromBytes: 0, ...more })
}

test('reports a final state mismatch with the statements that caused it', async () => {
  const rows = ['CREATE TABLE other (k INTEGER);', 'CREATE TABLE t (k INTEGER);']
  const copy = ['COPY t FROM stdin;', '1', '2', '\\.', 'INSERT INTO other VALUES (1);']
  const { all } = await scriptEvents(
    'last-row.sql',
    [...rows, ...copy],
    'lab:mutant=copy-in-last-row-lost,nodes=1',
  )
  expect(all('finding-closed')).toMatchObject([{ status: 'confirmed' }])
  const [{ case: reduced }] = all('finding-closed')
  expect(reduced).toContain('COPY t FROM stdin')
  expect(reduced).not.toContain('other')
}, 300_000)

test.each([
  ['every-oid-text', 'SELECT 1;', 'type'],
  ['status-always-idle', 'BEGIN;', 'status'],
])(
  '%s does not mask wrong final rows in a streamed file',
  async (mutant, first, kind) => {
    const lab = await startLab({ nodes: 1, mutations: new Set(['default-as-null']) })
    onTestFinished(() => lab.close())
    const file = join(folder, `${mutant}.sql`)
    // The query prevents a sample of the table, so only the final state shows the bug.
    const writes =
      'CREATE TABLE t (k INTEGER DEFAULT 4); INSERT INTO t VALUES (DEFAULT); SELECT 1::TEXT AS x FROM t; COMMIT;'
    writeFileSync(file, `${first} ${writes}`)
    const subject = `postgres://me@127.0.0.1:${lab.endpoints[0]?.port}/lab`
    const { all } = await eventsOf(file, subject, { fromBytes: 0 }, { mutant })
    expect(all('finding-closed').map(({ mismatch }) => mismatch.mismatch)).toEqual([kind, 'state'])
  },
  300_000,
)

test('reports an unreproduced mismatch with its line, the reason and a runnable case', async () => {
  const lines = [
    'CREATE TABLE t (k INTEGER PRIMARY KEY);',
    'INSERT INTO t VALUES (1), (2), (1);',
    'CREATE TABLE other (k INTEGER);',
    ...Array.from({ length: 2_010 }, () => 'INSERT INTO other VALUES (1);'),
    'SELECT k FROM t;',
  ]
  const subject = 'lab:mutant=half-applied-statement,nodes=1'
  // A comparison of the states would find the row while its INSERT is still available.
  const file = join(folder, 'half.sql')
  writeFileSync(file, `${lines.join('\n')}\n`)
  const { all, exitCode } = await eventsOf(
    file,
    subject,
    { fromBytes: 0 },
    { oracle: ['differential'] },
  )
  expect(exitCode).toBe(1)
  const [{ status, observed, case: shown }] = all('finding-closed')
  expect(status).toBe('unconfirmed')
  expect(observed).toMatch(
    /seen at line 2014 of .*half\.sql, not reduced, because it did not reproduce after the 1 statement .* earlier ones are no longer available/,
  )
  expect(shown).toMatch(/CREATE TABLE t [^;]*;\nSELECT k FROM t;/)
})

test('upgrade groups the changed lines by cause', async () => {
  const version = 'SELECT library_version FROM pragma_version();'
  const lines = Array.from({ length: 30 }, (_, at) => (at % 10 === 4 ? version : `SELECT ${at};`))
  const more = { upgrade: { speed: false } }
  const { all } = await scriptEvents('upgrade.sql', lines, `duckdb:${OTHER_LIBRARY}`, more)
  expect(all('version-change')).toMatchObject([
    { because: 'different values with pragma_version; lines 5, 15, 25', count: 3 },
  ])
}, 300_000)

test('Ctrl-C names the last line that was compared', async () => {
  const lines = Array.from({ length: 40 }, (_, at) => `SELECT ${at};`)
  const onWindow = ({ line }: { readonly line: number }) => {
    if (line === 14) process.emit('SIGINT')
  }
  const { all, exitCode } = await scriptEvents('stopped.sql', lines, 'duckdb', { onWindow })
  expect(exitCode).toBe(130)
  expect(JSON.stringify(all('incident'))).toMatch(
    /stopped\.sql: stopped after line 14; everything up to there was compared/,
  )
  expect(all('case-finished')).toMatchObject([{ statements: 14 }])
}, 300_000)

test('a session that lost its connection continues with a new one, which has its settings', async () => {
  const commits = Array.from({ length: 3 }, (_, k) => [
    'BEGIN;',
    `INSERT INTO ducklake_snapshot VALUES (${k});`,
    'COMMIT;',
  ])
  const lines = [
    'CREATE TABLE ducklake_snapshot (k INTEGER);',
    "SET TimeZone = 'Asia/Tokyo';",
    ...commits.flat(),
    ...Array.from({ length: 12 }, (_, at) => `SELECT ${at}, current_setting('TimeZone');`),
  ]
  const { all } = await scriptEvents('closed.sql', lines, 'lab:mutant=closes-at-commit,nodes=1')
  expect(all('finding-closed').map(({ mismatch }) => mismatch.mismatch)).toEqual(['crash'])
  const [{ statements, executedOnBoth }] = all('case-finished')
  expect(statements).toBe(lines.length)
  expect(executedOnBoth).toBe(statements - 1)
}, 300_000)

test('a streamed file logs the line of a result that was not compared', async () => {
  const file = join(folder, 'gap.sql')
  const lines = [
    'CREATE TABLE t AS FROM range(9) AS r (k);',
    ...Array.from({ length: 10 }, (_, at) => `SELECT k + ${at} FROM t;`),
    'BEGIN;',
    'SELECT k + 1 FROM t LIMIT 2;',
    'COMMIT;',
  ]
  writeFileSync(file, lines.join('\n'))
  const { exitCode, all } = await eventsOf(file, 'duckdb', { fromBytes: 0 })
  expect(exitCode).toBe(0)
  const gaps = all('case-finished')[0].ignored.filter(({ extent }: Gap) => extent === 'statement')
  expect(gaps).toMatchObject([{ what: 'row contents', count: 1, lines: [13] }])
})
