import { cpSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { writeFolder } from '../unit/cases/import/inputs.js'
import { expectExit, lab, read } from './check-project.js'
import { newPlace, type Place } from './cli.js'
import { writeFixedWorkloads } from './fixed-workloads.js'

const TEAM = {
  'migrations/V1__create.sql':
    'CREATE TABLE ropes (meters INTEGER);\nINSERT INTO ropes VALUES (20);\n',
  'migrations/V2__extend.sql': 'UPDATE ropes SET meters = meters + 5;\n',
  'migrations/notes.md': 'Notes',
  'nets.slt': [
    ...Array(5).fill('PRAGMA enable_verification'),
    'CREATE TABLE nets AS SELECT 1 AS holes',
    'UPDATE nets SET holes = holes + 1',
  ]
    .map((sql) => `statement ok\n${sql}\n\n`)
    .join(''),
}
const HEALTHY = ['--subject', 'lab:nodes=1']

function newTeam(more = {}): Place {
  const place = newPlace()
  cpSync(writeFolder({ ...TEAM, ...more }), join(place.folder, 'team'), { recursive: true })
  return place
}

test('check finds regressions in migrations and .slt files, and names what it skips', async () => {
  const place = newTeam({ 'map.test': 'require spatial\n\nstatement ok\nSELECT 1\n' })
  writeFixedWorkloads(place, { query: 'SELECT 1;' })
  const record = ['--update', '--workload', 'query', '--cases', '1', '--runs', '2']
  const recorded = await expectExit(place, ['check', ...HEALTHY, '--corpus', 'team', ...record], 0)
  const checked = await expectExit(
    place,
    ['check', ...lab('update-applied-twice'), '--reduce-budget', '0'],
    1,
  )
  expect(checked).toMatch(/corpus\/team-migrations-\w{6}\b/)
  expect(checked).toContain('corpus/team-nets-slt')
  for (const output of [recorded, checked]) {
    expect(output).toContain('team/migrations/notes.md')
    expect(output).toContain('1 skipped case, 1 skipped file, 5 skipped statements')
    expect(output).not.toContain('skipped workload')
  }
})

test.each([
  [['replay', 'team', '--subject', 'duckdb'], '2 cases'],
  [['corpus', 'check', 'team', '--subject', 'duckdb'], '0 differ, 2 agree'],
  [['corpus', 'list', 'team'], /team\/migrations +case +3 .*\nteam\/nets.slt/],
  [['corpus', 'minimize', 'team'], '2 → 2'],
])('%j sees the same cases, and names the skipped file', async (args, expected) => {
  const output = await expectExit(newTeam(), args, 0)
  expect(output).toMatch(expected)
  expect(output).toContain('team/migrations/notes.md')
})

test.each([
  ['follows "mode skip"', 'mode skip\n\nstatement ok\nDELETE FROM nets', '2 → 1'],
  ['has an expected syntax error', 'statement error\nDELETE nets nets\n----\nsyntax', '2 → 1'],
  ['does not parse unexpectedly', 'statement ok\nDELETE nets nets', '2 → 2'],
])('minimize reads two equal tests with a statement that %s', async (_, last, expected) => {
  const text = `statement ok\nCREATE TABLE nets AS SELECT 1 AS holes\n\n${last}\n`
  const folder = writeFolder({ 'a.test': text, 'b.test': text.replaceAll('holes', 'knots') })
  expect(await expectExit(newPlace(), ['corpus', 'minimize', folder], 0)).toContain(expected)
})

test('minimize reads the data of test files from --test-data, also before it deletes', async () => {
  const text = "query I\nSELECT count(*) FROM 'data/csv/nets.csv'\n----\n1\n"
  const folder = writeFolder({ 'a.test': text, 'b.test': `# A copy\n\n${text}` })
  const data = writeFolder({ 'data/csv/nets.csv': 'holes\n7\n' })
  const flags = ['--test-data', data, '--delete', '--yes']
  expect(await expectExit(newPlace(), ['corpus', 'minimize', folder, ...flags], 0)).toContain(
    '2 → 1',
  )
  expect(readdirSync(folder)).toHaveLength(1)
})

test('commands that take one case accept a migration folder', async () => {
  const place = newTeam()
  expect(await expectExit(place, ['corpus', 'add', 'team/migrations'], 0)).toContain('notes.md')
  expect(read(place, 'corpus/seeds/migrations.case.sql')).toMatch(/CREATE.*INSERT.*UPDATE/s)
  expect(await expectExit(place, ['reduce', 'team'], 2)).toContain('team is a folder with 2 cases')
})
