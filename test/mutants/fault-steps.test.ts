import { afterAll, beforeAll, expect, test } from 'vitest'
import { parseCase } from '../../src/cases/case-file.js'
import type { Fault } from '../../src/core/fault-kinds.js'
import { type Plan, planOfStatements, statementsOf } from '../../src/core/plan.js'
import { findFirstMismatch, tryPlan } from '../../src/execute/both-sides/trial.js'
import { insertFaults } from '../../src/generate/faults/insert-faults.js'
import { splitFamilies } from '../../src/generate/faults/with-faults.js'
import { type Lab, startLab } from '../../src/lab/lab.js'
import { createLabNodeControl } from '../../src/lab/lab-control.js'
import { LOST_OBJECTS } from '../../src/mutants/lost-objects.js'
import type { MutantName } from '../../src/mutants/mutants.js'
import { buildTrialSettings } from '../../src/runner/build-trial-settings.js'
import { selectOracles } from '../../src/runner/registry.js'
import { openPgTarget } from '../../src/targets/postgres-protocol/open-pg-target.js'
import type { PgTarget } from '../../src/targets/postgres-protocol/pg-target.js'
import { reduceCase } from '../../src/triage/reduce/plans/reduce.js'
import { listLastingObjects } from '../../workloads/typed-mutations/list/lasting-objects.js'
import { twoDuckDBs } from '../unit/runner/two-duckdbs.js'
import { EVERYTHING } from '../unit/workloads/samples.js'

const two = twoDuckDBs('faults')
let lab: Lab
let subject: PgTarget

beforeAll(async () => {
  lab = await startLab()
  subject = await openPgTarget({
    name: 'lab',
    profile: 'lab',
    endpoints: lab.endpoints.map(({ host, port }) => ({
      host,
      port,
      user: 'me',
      database: 'lab',
      sslMode: 'disable',
    })),
    files: { kind: 'endpoint', directory: '.' },
    control: () => createLabNodeControl(lab),
  })
})
afterAll(async () => {
  await subject.close()
  await lab.close()
})

/** The lab's reads are linearizable, so the nodes need no time to agree. */
async function run(plan: Plan, mutant?: string, oracles = ['differential', 'state', 'failover']) {
  await lab.mutate(new Set(mutant ? [mutant as MutantName] : []))
  const sides = { reference: two.reference, subject, profile: subject.profile }
  const settings = { ...buildTrialSettings(600_000), isLagWaitShort: true }
  return tryPlan(plan, sides, selectOracles(oracles), settings)
}

const OBJECTS = splitFamilies(listLastingObjects(EVERYTHING), EVERYTHING)
const buildPlan = (fault: Fault, objects: Partial<typeof OBJECTS> = OBJECTS): Plan => ({
  ...insertFaults(planOfStatements([]), [fault], { starts: [0], end: 0 }, objects),
  volatileColumns: ['vol'],
})
const REBUILD = buildPlan({ action: 'rebuild', node: 'follower' })
const COMMIT = buildPlan({ action: 'kill-in-commit' })

test.each([
  ['a rebuild', REBUILD],
  ['the loss of a coordinator', COMMIT],
])('a healthy cluster keeps every kind of object through %s', { tags: 'slow' }, async (_, plan) => {
  const { verdicts, evidence } = await run(plan)
  expect(verdicts.map(({ verdict }) => verdict.kind)).toEqual(Array(4).fill('agree'))
  const errors = evidence.subject.records
    .flatMap(({ outcomes }) => outcomes)
    .flatMap((one) => (one.kind === 'error' ? one.errorClass : []))
  expect(errors).toContain('constraint')
  expect(errors).toEqual(
    statementsOf(plan).flatMap((one) => (one.expect === 'ok' ? [] : (one.expect ?? []))),
  )
  // The first state is that of the node on which the case ended.
  expect(evidence.subject.state[0]?.node).toBe(evidence.subject.faults?.at(-1)?.nodes[0]?.address)
})

test('only the sessions of a killed node lose their transactions, and a wrong value is still found', async () => {
  const { plan } = parseCase(
    `-- @session a
    -- @node 1
    CREATE TABLE t (c VARCHAR); BEGIN; INSERT INTO t VALUES ('');
    -- @session b
    -- @node 2
    SET VARIABLE x = 7; BEGIN; INSERT INTO t VALUES ('lost');
    -- @fault kill n3
    -- @session a
    COMMIT;
    -- @session b
    SELECT c, getvariable('x') AS x FROM t;`,
    'case',
  )
  await lab.promote('n1')
  const trial = await run(plan, undefined, ['differential', 'state', 'table-model'])
  expect(findFirstMismatch(trial)).toBeUndefined()
  expect(trial.evidence.reference.records.at(-1)?.outcomes).toMatchObject([{ rows: [['', '7']] }])
  expect(findFirstMismatch(await run(plan, 'empty-text-as-null'))?.mismatch.code).toBe(
    'wrong-value',
  )
})

test('half of a transaction matches neither run of the reference', async () => {
  const plan = buildPlan({ action: 'kill-in-commit' }, {})
  expect(findFirstMismatch(await run(plan, 'commit-half-applied'))?.mismatch.code).toBe(
    'wrong-value',
  )
})

test('a lost object is reduced to its CREATE and the fault', { tags: 'slow' }, async () => {
  const find = async (plan: Plan) =>
    findFirstMismatch(await run(plan, 'rebuild-loses-macros', ['node-agreement']))?.mismatch
  const reduction = await reduceCase(
    { header: {}, plan: REBUILD },
    async ({ plan }) => ({ fails: (await find(plan)) !== undefined }),
    { maxExecutions: 100, onlySteps: true, shouldStop: () => false, mismatch: await find(REBUILD) },
  )
  // The macro is created while the node is away, and the end of the case rebuilds the node.
  expect(reduction.case.plan.steps).toMatchObject([
    { fault: { action: 'rebuild', node: 'follower' } },
    { statement: { sql: expect.stringMatching(/^CREATE MACRO /) } },
  ])
})

test.each([
  ['views', 'view:'],
  ['indexes', 'index:'],
  ['macros', 'macro:'],
  ['types', 'type:'],
  ['sequences', 'sequence:'],
  ['comments', 'view:'],
  ['alters', 't_c'],
  ['databases', 'database:'],
])('one rebuild shows that a node loses %s', { tags: 'slow' }, async (what, key) => {
  expect(LOST_OBJECTS).toHaveProperty(`rebuild-loses-${what}`)
  const trial = await run(REBUILD, `rebuild-loses-${what}`, ['node-agreement'])
  expect(findFirstMismatch(trial)?.mismatch.subject).toContain(key)
})
