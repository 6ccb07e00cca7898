import { readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { expectExit, lab, newProject, read } from './check-project.js'

const WHY = ['--issue', 'a', '--reason', 'b']

function useProject() {
  const place = newProject()
  const replay = (script: string, mutants: string, code: number, budget = '10m') => {
    writeFileSync(join(place.folder, 'a.sql'), `-- goldeneye case 1\n${script}`)
    return expectExit(place, ['replay', 'a.sql', ...lab(mutants), '--reduce-budget', budget], code)
  }
  const accept = async (...flags: string[]) => {
    const { findings } = JSON.parse(read(place, 'reports/latest/report.json'))
    const output = await expectExit(place, ['known', 'add', findings[0].id, ...WHY, ...flags], 0)
    const [file] = readdirSync(join(place.folder, 'corpus/known'))
    return { output, entry: read(place, `corpus/known/${file}`) }
  }
  return { place, replay, accept }
}

const TABLE = 'CREATE TABLE t (k INTEGER, d DECIMAL(9,4));\n'
const DECIMALS = `${TABLE}INSERT INTO t VALUES (1, 1.5);\nSELECT k, d FROM t ORDER BY k;`

test('known add reduces a finding that its run had no time for', async () => {
  const { replay, accept } = useProject()
  const script =
    "CREATE TABLE t (k INTEGER, d DOUBLE);\nINSERT INTO t VALUES (1, 'nan');\nSELECT k, d FROM t;"
  await replay(script, 'nan-as-null', 1, '1ms')
  const { entry } = await accept('--reduce-budget', '10m')
  expect(entry).not.toContain('CREATE TABLE')
  await replay("SELECT 2 AS i, 'nan'::DOUBLE + 1 AS d;", 'nan-as-null', 0)
  await replay("SELECT 'nan'::DOUBLE AS d, '' AS v;", 'nan-as-null+empty-text-as-null', 1)
})

test('known add accepts a finding as it was recorded if its server is gone', async () => {
  const { replay, accept } = useProject()
  await replay(DECIMALS, 'decimal-zeros-lost', 1, '1ms')
  const { output, entry } = await accept('--subject', 'postgres://me@127.0.0.1:1/lab')
  expect(output).toContain('1 finding could not be rerun')
  expect(entry).toContain('CREATE TABLE')
  await replay(DECIMALS, 'decimal-zeros-lost', 0)
})

test('an entry covers the types that fail in the same way, and no others', async () => {
  const { replay, accept } = useProject()
  await replay('SELECT [NULL]::INTEGER[] AS l;', 'list-nulls-dropped', 1)
  const { output, entry } = await accept()
  expect(output).toContain('accepts the same failure with')
  expect(entry).toMatch(/alike="[^\n]*DATE\[\]/)
  await replay('SELECT [NULL]::DATE[] AS l;', 'list-nulls-dropped', 0)
  await replay('SELECT []::DATE[] AS l;', 'list-nulls-dropped+empty-list-as-null', 1)
})

test('a second known add widens an entry that got no experiment', async () => {
  const { replay, accept } = useProject()
  await replay('SELECT [NULL]::INTEGER[] AS l;', 'list-nulls-dropped', 1)
  expect((await accept('--reduce-budget', '0s')).entry).not.toContain('alike=')
  expect((await accept()).output).toContain('accepts the same failure with')
  expect((await accept()).output).toContain('already a known difference')
})

test('an entry covers the settings that the server ignores too, and no others', async () => {
  const variable = "SET VARIABLE v = 1;\nSELECT getvariable('v') AS v;"
  const division = 'SET integer_division = true;\nSELECT (7 / 2)::VARCHAR AS v;'
  const collation = "SET default_collation = 'nocase';\nSELECT ('a' = 'A')::VARCHAR AS v;"
  const all = useProject()
  await all.replay(division, 'settings-ignored', 1)
  await all.accept()
  await all.replay(collation, 'settings-ignored', 0)
  const one = useProject()
  await one.replay(variable, 'variables-lost', 1)
  await one.accept()
  await one.replay(variable, 'variables-lost', 0)
  await one.replay(collation, 'settings-ignored', 1)
})

test('accepting the missing responses of any batch hides no lost write', async () => {
  const { replay, accept } = useProject()
  const batch = (sql: string) => `${TABLE}-- @batch\n${sql}\n-- @end\n;`
  await replay(batch('SELECT 1; INSERT INTO t VALUES (1, 1)'), 'batch-answered-once', 1)
  expect((await accept()).entry).toContain('request="simple batch"')
  await replay(batch('INSERT INTO t VALUES (1, 1); UPDATE t SET k = 2'), 'batch-answered-once', 0)
  const lost = batch('BEGIN; INSERT INTO t VALUES (1, 1); COMMIT')
  expect(await replay(lost, 'batch-answered-once', 1)).toContain('LOST OR CORRUPTED DATA')
})

test('accepting the missing responses of any batch hides no lost TRUNCATE or DDL', async () => {
  const { replay, accept } = useProject()
  const batch = (sql: string) =>
    `${TABLE}INSERT INTO t VALUES (1, 1);\n-- @batch\n${sql}\n-- @end\n;`
  await replay(batch('SELECT 1; SELECT 2'), 'batch-answered-once', 1)
  await accept()
  for (const sql of ['TRUNCATE t', 'CREATE VIEW v AS SELECT 1', 'DROP TABLE t']) {
    await replay(batch(`SELECT 1; ${sql}`), 'batch-answered-once', 0)
    await replay(batch(`BEGIN; ${sql}; COMMIT`), 'batch-answered-once', 1)
  }
})

test('an accepted batch is not reported again because another bug has damaged its table', async () => {
  const { place, replay, accept } = useProject()
  const batch = (sql: string) => `-- @batch\n${sql}\n-- @end\n;\n`
  const harmless = batch('SELECT 1; INSERT INTO t VALUES (1, 1)')
  await replay(`${TABLE}${harmless}`, 'batch-answered-once', 1)
  await accept()
  const lost = batch('BEGIN; INSERT INTO t VALUES (2, 2); COMMIT')
  for (const end of ['', 'DROP TABLE t;']) {
    await replay(`${TABLE}${harmless}${lost}${end}`, 'batch-answered-once', 1)
    const { findings } = JSON.parse(read(place, 'reports/latest/report.json'))
    expect(findings).toHaveLength(1)
    expect(read(place, `reports/latest/findings/${findings[0].id}/case.sql`)).toContain('BEGIN')
  }
})

test('an entry for a batch that loses its writes covers that batch', async () => {
  const { replay, accept } = useProject()
  const lost = `${TABLE}-- @batch\nBEGIN; INSERT INTO t VALUES (1, 1); COMMIT\n-- @end\n;`
  await replay(lost, 'batch-answered-once', 1)
  await accept()
  await replay(lost.replace('(1, 1)', '(2, 2)'), 'batch-answered-once', 0)
})
