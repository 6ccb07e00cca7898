import { mkdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { openBoth } from '../../bench/sides.js'
import { parseCase } from '../../src/cases/case-file.js'
import { tryPlan } from '../../src/execute/both-sides/trial.js'
import { buildTrialSettings } from '../../src/runner/build-trial-settings.js'
import { createProject, toUrl, useLab } from '../cluster/project.js'
import { expectExit } from '../e2e/check-project.js'
import { newPlace } from '../e2e/cli.js'
import { writeFixedWorkloads } from '../e2e/fixed-workloads.js'

const counter = (step: string) => `CREATE TABLE "pages" ("views" INTEGER);
INSERT INTO "pages" VALUES (10); UPDATE "pages" SET "views" = ${step}; SELECT "views" FROM "pages";`

test('a mutant in front of a URL finds quoted names, and a run in which it never acts is inconclusive', async () => {
  const { hosts } = await useLab()
  const project = createProject(toUrl(hosts))
  const flags = '--mutant update-applied-twice --reduce-budget 0s'
  await project.replay(counter('"views" + 1'), 0)
  expect(await project.replay(counter('"views" + 1'), 1, flags)).not.toContain('never acted')
  await project.replay(counter('"views" + 0'), 3, flags)
  expect(project.report().claims).toContainEqual(
    expect.objectContaining({ what: '"update-applied-twice" is detected', verified: 0 }),
  )
  const place = newPlace()
  writeFixedWorkloads(place, { pages: counter('"views" + 1') })
  const record = ['check', '--update', '--workload', 'pages', '--cases', '1', '--runs', '1']
  const subject = ['--subject', toUrl(hosts), '--mutant', 'merge-deletes-nothing']
  expect(await expectExit(place, [...record, ...subject], 3)).toContain('never acted')
})

test('a resumed recording knows that its mutant acted before', async () => {
  const place = newPlace()
  writeFixedWorkloads(place, { pages: counter('"views" + 1') })
  const subject = ['--subject', toUrl((await useLab()).hosts), '--mutant', 'update-applied-twice']
  const record = [
    'check',
    '--update',
    '--regenerate',
    '--workload',
    'pages',
    '--cases',
    '1',
    '--runs',
    '1',
    ...subject,
  ]
  await expectExit(place, record, 0)
  // A folder in the place of a suite's file stops the command after it has recorded every case.
  const obstacle = join(place.folder, 'corpus/expected/.gitattributes')
  rmSync(obstacle)
  mkdirSync(obstacle)
  await expectExit(place, record, 2)
  rmSync(obstacle, { recursive: true })
  expect(await expectExit(place, [...record, '--resume'], 0)).toContain('resuming the recording')
})

test.each([
  ['nan-as-null+plus-inf', "SELECT 'nan'::DOUBLE;", "SELECT 'inf'::DOUBLE;"],
  [
    'volatile-per-node+rebuild-loses-views',
    'CREATE TABLE t AS SELECT uuid() AS id;',
    'CREATE VIEW v AS SELECT 1;\n-- @fault rebuild n3',
  ],
])('the lab tells which of %s have acted', async (mutants, first, second) => {
  const opened = await openBoth(`lab:mutant=${mutants}`)
  onTestFinished(() => opened.close())
  const run = async (sql: string) => {
    await tryPlan(parseCase(sql, 'case').plan, opened.sides, [], buildTrialSettings(600_000))
    return opened.listMutantClaims().map(({ verified }) => verified)
  }
  expect(await run('SELECT 1.5::DOUBLE;')).toEqual([0, 0])
  expect(await run(first)).toEqual([1, 0])
  expect(await run(second)).toEqual([1, 1])
})
