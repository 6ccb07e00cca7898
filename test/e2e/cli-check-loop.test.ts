import { appendFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { expectExit, lab, newProject, OLD, readSuite, SMALL } from './check-project.js'
import { goldeneye, newPlace } from './cli.js'

test('a regression can be rerun, fixed and accepted case by case', async () => {
  const place = newProject()
  writeFileSync(join(place.folder, 'corpus/b.sql'), "SELECT 'inf'::DOUBLE;\n")
  const recording = await expectExit(place, ['check', ...lab(OLD), ...SMALL], 0)
  expect(recording).toMatch(/^Accepted failures, most severe first:\n +1\. .*Wrong \w+ value/m)
  expect(recording).not.toContain('0 findings')
  const recorded = readSuite(place)
  const worse = [...lab(`${OLD}+plus-inf`), '--reduce-budget', '0']

  const first = await goldeneye(place, ['check', 'corpus', '--bail', ...worse])
  expect(first.code).toBe(1)
  expect(first.stderr).toMatch(/regression in corpus\/corpus-a-sql-\w+: Wrong DOUBLE value/)
  expect(first.stdout).toContain('1 of 2 cases')
  const [, name = ''] = /goldeneye check (corpus\/\S+) --subject/.exec(first.stdout) ?? []
  await expectExit(place, ['check', 'corpus/b.sql', ...worse], 1)
  expect(await expectExit(place, ['check', name, ...lab(OLD)], 0)).toContain(
    'no regressions; 1 case',
  )

  expect(await expectExit(place, ['check', '--last-failed', ...worse], 1)).toContain('corpus-b-sql')
  await expectExit(place, ['check', '--last-failed', '--update', ...worse], 0)
  const changed = Object.entries(readSuite(place)).filter(
    ([file, text]) => file.includes('/') && recorded[file] !== text,
  )
  expect(changed.map(([file]) => file)).toEqual([
    expect.stringMatching(/corpus-b-sql-\w+\.expected$/),
  ])
  await expectExit(place, ['check', 'corpus/b.sql', '--strict', ...worse], 0)
  expect(await expectExit(place, ['check', '--last-failed', ...worse], 2)).toContain(
    'nothing to run',
  )
  expect(await expectExit(place, ['check', 'smoke/999', ...worse], 2)).toContain('has no case')
  expect(
    await expectExit(place, ['check', ...worse], 2, { GOLDENEYE_BASELINE: 'duckdb' }),
  ).toContain('cannot use a baseline')
})

test('a corpus file or statement that was never recorded is expected to pass', async () => {
  const place = newProject()
  const check = ['check', ...lab(OLD), '--reduce-budget', '0']
  await expectExit(place, [...check, ...SMALL], 0)
  writeFileSync(join(place.folder, 'corpus/new.sql'), 'SELECT 1;\n')
  appendFileSync(join(place.folder, 'corpus/a.sql'), 'SELECT 2;\n')
  expect(await expectExit(place, check, 0)).toContain('no regressions; 3 cases')
  for (const file of ['corpus/new.sql', 'corpus/a.sql'])
    appendFileSync(join(place.folder, file), "SELECT '';\n")
  expect(await expectExit(place, check, 1)).toContain('2 checks regressed in 2 cases')
  await expectExit(place, [...check, 'corpus', '--update'], 0)
  expect(await expectExit(place, [...check, '--strict'], 0)).not.toContain('added or edited')
  writeFileSync(join(place.folder, 'corpus/skipped.sql'), 'GRANT ALL ON t TO somebody;\n')
  await expectExit(place, check, 3)
})

test('a worse anomaly fails the job, although it displaces a recorded one', async () => {
  const place = newPlace()
  await expectExit(
    place,
    [
      'check',
      '--update',
      '--workload',
      'transactions',
      '--cases',
      '1',
      ...lab('snapshot-per-statement'),
    ],
    0,
  )
  await expectExit(
    place,
    ['check', ...lab('snapshot-per-statement+rollback-ignored'), '--reduce-budget', '0'],
    1,
  )
})

test("a change of the server's DuckDB is named and is no regression, unlike a bug beside it", async () => {
  const place = newProject(
    "SELECT count(struct_keys(CASE WHEN i < 0 THEN {'a': i} END)) FROM range(3) AS r(i);\nSELECT '';\n",
  )
  await expectExit(place, ['check', '--subject', 'lab:nodes=1', ...SMALL], 0)
  const check = (settings: string) => [
    'check',
    'corpus',
    '--subject',
    `lab:nodes=1,duckdb=2.0.0${settings}`,
  ]
  const green = await expectExit(place, check(''), 0)
  expect(green).toContain('1 changed with the DuckDB version')
  expect(green).toMatch(
    /DuckDB version has changed since the suite was recorded: it was 1\.5\.\d+, and is 2\.0\.0/,
  )
  expect(await expectExit(place, check(',mutant=empty-text-as-null'), 1)).toContain(
    '1 check regressed',
  )
})
