import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { openBoth } from '../../bench/sides.js'
import { parseCase } from '../../src/cases/case-file.js'
import { findFinalDrops } from '../../src/compare/required/table-reads.js'
import { findFirstMismatch, tryPlan } from '../../src/execute/both-sides/trial.js'
import { buildTrialSettings } from '../../src/runner/build-trial-settings.js'
import { explainUnverifiedFault } from '../../src/runner/events/fault-evidence.js'
import { selectOracles } from '../../src/runner/registry.js'
import { expectExit } from '../e2e/check-project.js'
import { newPlace } from '../e2e/cli.js'
import { createProject, toUrl, useLab } from './project.js'

const VIEW = 'CREATE TABLE t (i INT); CREATE VIEW v AS FROM t; INSERT INTO t VALUES (1);'
const DROPS = 'DROP VIEW IF EXISTS v; DROP TABLE t;'
const COUNTER = `CREATE TABLE t (n INT); INSERT INTO t VALUES (1); UPDATE t SET n = n + 1; SELECT 42;
BEGIN; DROP TABLE t; COMMIT;`

const parse = (...lines: string[]) => parseCase(lines.join('\n'), 'case').plan

/** Returns a function that runs a script on the subject, and judges its states and faults. */
async function useSubject(subject: string) {
  const opened = await openBoth(subject)
  onTestFinished(() => opened.close())
  const oracles = selectOracles(['state', 'node-agreement', 'failover'])
  const settings = { ...buildTrialSettings(600_000), isLagWaitShort: subject.includes('mutant') }
  return async (...lines: string[]) => {
    const trial = await tryPlan(parse(...lines), opened.sides, oracles, settings)
    const { faults = [] } = trial.evidence.subject
    return {
      found: findFirstMismatch(trial)?.mismatch.facts,
      counted: faults.map((one) => explainUnverifiedFault(one, trial) === undefined),
      gaps: trial.verdicts.flatMap(({ verdict }) => verdict.ignored.map(({ what }) => what)),
    }
  }
}

test.each([
  [`${VIEW} FROM v; ${DROPS} SELECT 1;`, 4],
  [COUNTER, 4],
  [`${VIEW} ${DROPS} CREATE TABLE u (i INT);`, undefined],
  ['DROP TABLE IF EXISTS t; SELECT 1;', undefined],
])('finds the final DROPs of %s', (sql, at) => {
  expect(findFinalDrops(parse(sql))).toBe(at)
})

test('a fault counts only if an object went through it and was then compared', async () => {
  const run = await useSubject('lab:nodes=1')
  const passed = { found: undefined, gaps: [] }
  expect(await run('SELECT 1;', '-- @fault kill all')).toEqual({ ...passed, counted: [false] })
  expect(await run('-- @fault kill all', VIEW, '-- @fault kill all', DROPS)).toEqual({
    ...passed,
    counted: [false, true],
  })
  expect(await run(VIEW, 'BEGIN; INSERT INTO t VALUES (2);', DROPS, 'COMMIT;')).toMatchObject({
    gaps: ['the tables before the final DROPs'],
  })
})

test('DROPs during a fault leave it nothing to prove, but the other nodes are compared first', async () => {
  const run = await useSubject('lab')
  expect(await run(VIEW, '-- @fault pause n3', DROPS)).toEqual({
    found: undefined,
    counted: [false],
    gaps: [],
  })
})

test('a view that a rebuild loses is found even if the script replaces it afterward', async () => {
  const run = await useSubject('lab:mutant=rebuild-loses-views')
  const again = 'CREATE OR REPLACE VIEW v AS FROM t;'
  const { found } = await run(VIEW, '-- @fault rebuild n3', '-- @fault recover', again, DROPS)
  expect(found).toMatchObject({ variant: 'view', name: '${schema}.v' })
})

test('nodes that replicate nothing differ before the final DROPs', async () => {
  const run = await useSubject('lab:mutant=nothing-replicated')
  expect((await run(VIEW, DROPS)).found).toMatchObject({ name: '${schema}.t' })
})

test('replay repeats a restart before the final DROPs', async () => {
  const place = newPlace()
  writeFileSync(join(place.folder, 'a.sql'), `${VIEW} FROM v; ${DROPS}`)
  const command = 'replay a.sql --subject lab:nodes=1 --faults kill-all'
  expect(await expectExit(place, command.split(' '), 0)).toContain('2 of 2 faults')
})

test('a wrong write before a DROP fails replay and check', async () => {
  const { lab, hosts } = await useLab()
  const project = createProject(toUrl(hosts))
  mkdirSync(join(project.place.folder, 'corpus'))
  project.write('corpus/counter.sql', COUNTER)
  await project.record('SELECT 1;')
  await project.run('check corpus/counter.sql', 0)
  await lab.mutate(new Set(['update-applied-twice']))
  await project.run('replay corpus/counter.sql --reduce-budget 0s', 1)
  await project.run('check corpus/counter.sql --reduce-budget 0s', 1)
})
