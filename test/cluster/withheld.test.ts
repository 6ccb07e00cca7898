import { existsSync, mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { openBoth } from '../../bench/sides.js'
import { parseCase } from '../../src/cases/case-file.js'
import { tryPlan } from '../../src/execute/both-sides/trial.js'
import { buildTrialSettings } from '../../src/runner/build-trial-settings.js'
import { selectOracles } from '../../src/runner/registry.js'
import { nameNodes } from './fault-commands.js'
import { createProject, toUrl, useLab } from './project.js'

const parse = (sql: string) => parseCase(sql, 'case').plan

async function useTrials() {
  const opened = await openBoth('lab:nodes=1')
  onTestFinished(() => opened.close())
  const oracles = selectOracles(['differential', 'partitioning'])
  return (sql: string, timeoutMs: number, features: readonly string[] = []) =>
    tryPlan({ ...parse(sql), features }, opened.sides, oracles, buildTrialSettings(timeoutMs))
}

const ENDLESS = 'FROM range(1000000000000000) AS r(i) WHERE i % 7 = 3'

test('the filter of a comma join is checked without a cross product', async () => {
  const names = [...'abcdefgh']
  const joins = names.slice(1).map((name, at) => `${names[at]}.id = ${name}.id`)
  const run = await useTrials()
  const { evidence, verdicts } = await run(
    `CREATE TABLE p AS FROM range(200) AS r(id);
SELECT a.id FROM ${names.map((name) => `p ${name}`)} WHERE ${joins.join(' AND ')} AND a.id < 3;`,
    600_000,
  )
  expect(evidence.subject.checks?.map(({ outcome }) => outcome?.kind)).toEqual(['rows'])
  expect(verdicts.map(({ verdict }) => verdict.kind)).toEqual(['agree', 'agree'])
})

test('a server gets only those queries of ours that the reference has finished', async () => {
  const run = await useTrials()
  // The LIMIT bounds the second query, but not the oracle's count of its rows.
  const sql = `SELECT i FROM range(9) AS r(i) WHERE i > 3;\nSELECT i ${ENDLESS} LIMIT 1;`
  const { evidence, verdicts } = await run(sql, 5_000)
  expect(evidence.subject.checks?.map(({ check }) => check.about)).toEqual(['range(9) AS r(i)'])
  expect(verdicts.at(-1)?.verdict).toMatchObject({
    kind: 'agree',
    ignored: [{ reason: 'reference-failed', extent: 'statement' }],
  })
  const generated = await run(`SELECT count(*) ${ENDLESS.replace(/ WHERE.*/, '')};`, 500, ['any'])
  expect(generated.evidence.subject.records[0]?.outcomes).toMatchObject([
    { errorClass: 'not-sent' },
  ])
  expect(generated.verdicts[0]?.verdict.kind).toBe('inconclusive')
})

test('the corrupt command runs only with --faults corrupt-follower', async () => {
  const { hosts } = await useLab()
  const faults = {
    nodes: nameNodes(hosts),
    kill: 'touch killed #{node}',
    start: 'true {node}',
    reseed: 'true {node}',
    corrupt: 'touch damaged #{node}',
    verify: { kill: 'true', corrupt: 'true' },
  }
  const project = createProject(toUrl(hosts), { faults })
  const hasRun = (file: string) => existsSync(join(project.place.folder, file))
  await project.record('SELECT 1;')
  mkdirSync(join(project.place.folder, 'corpus'), { recursive: true })
  project.write('corpus/saved.case.sql', 'CREATE VIEW v AS SELECT 1;\n-- @fault corrupt n3\n')
  for (const command of [
    'replay corpus/saved.case.sql',
    'corpus check',
    'check corpus/saved.case.sql',
  ])
    expect(await project.run(command, 3)).toContain('--faults corrupt-follower')
  expect(['killed', 'damaged'].filter(hasRun)).toEqual([])
  await project.run('replay corpus/saved.case.sql --faults corrupt-follower', 0)
  expect(hasRun('damaged')).toBe(true)
})
