import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { type LocalEngine, openLocalEngine } from '../../../src/lab/local-engine.js'
import { Machine } from '../../../src/lab/machine.js'
import { ReadGate } from '../../../src/lab/read-gate.js'
import { type Snapshot, SnapshotTaker } from '../../../src/lab/snapshot.js'

const LOGIN = { user: 'u', database: 'd' }
let directory: string
const before = process.cwd()
const engines: LocalEngine[] = []

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'goldeneye-snapshot-'))
})

afterEach(async () => {
  process.chdir(before)
  for (const engine of engines.splice(0)) await engine.close()
  rmSync(directory, { recursive: true, force: true })
})

/** Starts a node in an empty folder, optionally from a snapshot. */
async function start(snapshot?: Snapshot) {
  process.chdir(mkdtempSync(join(directory, 'node-')))
  const engine = await openLocalEngine({ path: ':memory:' })
  engines.push(engine)
  const taker = await SnapshotTaker.open(await engine.open(), join(directory, 'snapshots'))
  const machine: Machine = new Machine({
    engine,
    gate: new ReadGate(),
    index: snapshot?.index ?? 0,
    log: (entry) => machine.push([entry]),
    readsEarly: () => false,
  })
  if (snapshot) await taker.load(snapshot)
  for (const session of snapshot?.sessions ?? []) await machine.restore(session)
  const run = async (sql: string) => {
    const leaves = /^(use|set)\b/i.test(sql) ? 'setting' : undefined
    const entry = { kind: 'execute', session: 's', login: LOGIN, sql, parameters: [] } as const
    return (await machine.submit({ ...entry, leaves })).rows
  }
  return { run, machine, take: () => taker.take(machine.index, machine.sessions) }
}

const SCHEMA = [
  "CREATE TYPE mood AS ENUM ('b', 'a')",
  'CREATE SEQUENCE seq START 5 INCREMENT BY 3',
  "CREATE TABLE p (id INT PRIMARY KEY DEFAULT nextval('seq'), m mood, CHECK (id > 0))",
  'CREATE TABLE q (id INT REFERENCES p(id), x DOUBLE NOT NULL, g INT GENERATED ALWAYS AS (1 + id))',
  'CREATE INDEX on_m ON p(m)',
  'CREATE VIEW v AS SELECT * FROM p',
  'CREATE MACRO add_one(x) AS x + 1',
  "COMMENT ON TABLE p IS 'a comment'",
  "INSERT INTO p(m) VALUES ('a'), ('b'), ('a')",
  'DELETE FROM p WHERE id = 8',
  'INSERT INTO q(id, x) VALUES (5, 1.5), (NULL, -0.0)',
  "ATTACH ':memory:' AS other",
  'CREATE TABLE other.t AS SELECT [1, NULL] AS l',
  "ATTACH 'below/a.duckdb' AS in_file",
  'CREATE TABLE in_file.f AS SELECT 7 AS i',
  "SET default_null_order = 'nulls_first'",
  'USE other',
]

const QUESTIONS = [
  'FROM memory.p',
  'FROM memory.q',
  'FROM memory.v',
  'FROM t',
  'FROM in_file.f',
  'SELECT memory.add_one(1)',
  "SELECT nextval('memory.seq')",
  'SELECT current_database()',
  "SELECT current_setting('default_null_order')",
  'SELECT index_name, sql FROM duckdb_indexes() ORDER BY ALL',
  'SELECT table_name, sql, comment FROM duckdb_tables() ORDER BY ALL',
  'SELECT constraint_text FROM duckdb_constraints() ORDER BY ALL',
]

test('a node restored from a snapshot returns the same results as the original', async () => {
  const first = await start()
  for (const sql of SCHEMA) await first.run(sql)
  const snapshot = await first.take()
  expect(snapshot?.index).toBe(SCHEMA.length)
  const answers = []
  for (const sql of QUESTIONS) answers.push(await first.run(sql))
  const second = await start(snapshot)
  const again = []
  for (const sql of QUESTIONS) again.push(await second.run(sql))
  expect(again).toEqual(answers)
})

test.each([
  ['an open transaction', 'BEGIN'],
  ['a database that is not listed', "ATTACH ':memory:' AS m (HIDDEN)"],
])('%s prevents a snapshot', async (_, sql) => {
  const { run, machine } = await start()
  expect(machine.isQuiet).toBe(true)
  await run(sql)
  expect(machine.isQuiet).toBe(false)
})

test('snapshots resume once every hidden database is detached', async () => {
  const { run, machine } = await start()
  await run(`ATTACH OR REPLACE ':memory:' AS "A" (HIDDEN true)`)
  await run("ATTACH ':memory:' AS b (HIDDEN)")
  await run('DETACH DATABASE IF EXISTS a;')
  expect(machine.isQuiet).toBe(false)
  // A rollback does not undo a DETACH.
  for (const sql of ['BEGIN', 'DETACH b', 'ROLLBACK']) await run(sql)
  await expect(run('USE b')).rejects.toThrow('No catalog')
  expect(machine.isQuiet).toBe(true)
})

test('takes no snapshot if DuckDB cannot copy the data', async () => {
  const { run, take } = await start()
  await run('CREATE TABLE parent (id INT PRIMARY KEY)')
  await run('CREATE TABLE child (id INT REFERENCES parent(id))')
  await run('INSERT INTO parent VALUES (1)')
  await run('INSERT INTO child VALUES (1)')
  expect(await take()).toBeUndefined()
  expect(readdirSync(join(directory, 'snapshots'))).toEqual([])
})

test('detects a corrupt snapshot', async () => {
  const { run, take } = await start()
  await run('CREATE TABLE t (i INT)')
  const snapshot = await take()
  const folder = join(directory, 'snapshots', String(snapshot?.index))
  const [file = ''] = readdirSync(folder).filter((name) => name.endsWith('.duckdb'))
  writeFileSync(join(folder, file), 'something else')
  await expect(start(snapshot)).rejects.toThrow('not a valid DuckDB database')
})
