import { cpSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { type Files, writeFolder } from '../unit/cases/import/inputs.js'
import { expectExit, lab, read, SMALL } from './check-project.js'
import { newPlace, type Place } from './cli.js'

const UNREDUCED = ['--reduce-budget', '0']

function createProject(files: Files): Place {
  const place = newPlace()
  cpSync(writeFolder(files), join(place.folder, 'app'), { recursive: true })
  return place
}

test('replay and check run data after its schema', async () => {
  const place = createProject({
    'data.sql': "INSERT INTO spices VALUES (1, '');",
    'schema.sql': 'CREATE TABLE spices (id integer, note text);',
  })
  const buggy = [...lab('empty-text-as-null'), ...UNREDUCED]
  await expectExit(place, ['replay', 'app', ...buggy], 1)
  const corpus = ['--corpus', 'app/data.sql', '--corpus', 'app/schema.sql']
  await expectExit(place, ['check', '--subject', 'lab:nodes=1', ...corpus, ...SMALL], 0)
  expect(await expectExit(place, ['check', ...buggy], 1)).toContain('corpus/app-data')
})

test('run --mutate gives a query the result of numbered files', async () => {
  const place = createProject({
    'db/1_desk.sql': 'CREATE TABLE desk (id integer, wing integer);',
    'db/2_rename.sql': 'ALTER TABLE desk RENAME TO desks; ALTER TABLE desks ADD seat integer;',
    // The outer join returns a row, and so shows the mutant, whatever data the table gets.
    'report.sql': `SELECT wing, seat, count(*) FROM range(1) LEFT JOIN desks ON id = seat
      GROUP BY ROLLUP (wing, seat);`,
  })
  const run = 'run --mutate app --seed 1 --cases 6 --max-findings 1 --workers 1'.split(' ')
  await expectExit(place, [...run, ...lab('rollup-as-cube'), ...UNREDUCED], 1)
})

test('reduce starts a state mismatch from the differing row', async () => {
  const noise = Array.from(
    { length: 20 },
    (_, id) => `BEGIN; INSERT INTO fees VALUES (${id}, 100); COMMIT;`,
  )
  const upsert =
    'INSERT INTO fees VALUES (7, 150) ON CONFLICT (id) DO UPDATE SET cents = excluded.cents;'
  const script = [
    'CREATE TABLE fees (id integer PRIMARY KEY, cents integer);',
    ...noise.toSpliced(12, 0, upsert),
  ]
  const place = createProject({ 'a.sql': script.join('\n') })
  const reduce = 'reduce app --workers 1 --max-executions 1 --output small.sql'.split(' ')
  await expectExit(place, [...reduce, ...lab('excluded-is-old-row')], 1)
  expect(read(place, 'small.sql').match(/INSERT/g)).toHaveLength(3)
})
