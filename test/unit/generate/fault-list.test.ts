import { expect, test } from 'vitest'
import { parseCase, printCase } from '../../../src/cases/case-file.js'
import { runRequest } from '../../../src/commands/run/run-request.js'
import { hasFaultSteps, printFault } from '../../../src/core/fault-step.js'
import { listCombinations, type Plan, statementAt } from '../../../src/core/plan.js'
import type { Workload } from '../../../src/core/workload.js'
import { getCaseList } from '../../../src/generate/combinations/sequence.js'
import { STEP_SCENARIOS } from '../../../src/generate/faults/scenarios.js'
import { withFaults } from '../../../src/generate/faults/with-faults.js'
import { LAB_ACTIONS } from '../../../src/lab/lab-control.js'
import { Agenda } from '../../../src/runner/agenda.js'
import { TimeShares } from '../../../src/runner/time-shares.js'
import { ducklakeMetadata } from '../../../workloads/ducklake-metadata/ducklake-metadata.js'
import { rareStatements } from '../../../workloads/typed-mutations/presets.js'
import { EVERYTHING } from '../workloads/samples.js'

const faults = ['kill-follower', 'rebuild-follower']
const context = { ...EVERYTHING, nodeActions: LAB_ACTIONS, nodeCount: 3, faults }
const { workloads } = runRequest({ faults: faults.join(), subject: 'lab' })
const carrier = workloads.find(({ name }) => name === 'typed-mutations') as Workload
const PLAN = getCaseList(carrier, context).basics[0] as Plan
const COMBINATIONS = [...listCombinations(PLAN)]

function listFaults({ steps }: Plan): readonly string[] {
  return steps.flatMap((step) => (step.kind === 'fault' ? printFault(step.fault) : []))
}

/** Names the last fault step before each statement of a combination, and the statement's first word. */
function describePlaces(name: string): readonly string[] {
  const [, steps = []] = COMBINATIONS.find(([label]) => label.name === name) ?? []
  return steps.map((at) => {
    const last = listFaults({ ...PLAN, steps: PLAN.steps.slice(0, at) }).at(-1)
    return `${last ?? 'start'}: ${statementAt(PLAN, at)?.sql.split(' ')[0]}`
  })
}

test('a default run sends hundreds of combinations through a pair of faults, and compares between them', () => {
  expect(listFaults(PLAN).join()).toBe(
    'kill follower,fill-log,recover,recover,use-recovered,recover,rebuild follower,recover,recover,use-recovered',
  )
  expect(new Set(COMBINATIONS.map(([{ name }]) => name)).size).toBe(COMBINATIONS.length)
  expect(COMBINATIONS.length).toBeGreaterThan(400)
  expect(COMBINATIONS.map(([{ family }]) => family)).toContain('attached databases')
  expect(listCombinations(parseCase(printCase({ header: {}, plan: PLAN }), 'case').plan)).toEqual(
    listCombinations(PLAN),
  )
})

test.each([
  [
    'insert / then delete / primary key / autocommit / across kill-follower',
    ['start: INSERT', 'kill follower: DELETE'],
  ],
  [
    'replace / view / autocommit / across kill-follower',
    ['start: CREATE', 'kill follower: CREATE', 'use-recovered: SELECT', 'use-recovered: SELECT'],
  ],
  [
    'drop-column / no key / autocommit / across kill-follower',
    [
      ...['start: CREATE', 'start: INSERT', 'kill follower: ALTER'],
      ...['recover: UPDATE', 'use-recovered: INSERT', 'recover: UPDATE', 'use-recovered: UPDATE'],
    ],
  ],
  [
    'insert / then insert / primary key / committed transaction / open at the start of kill-follower',
    ['start: BEGIN', 'start: INSERT', 'kill follower: INSERT', 'kill follower: COMMIT'],
  ],
  [
    'temporary table / INSERT VALUES / autocommit / open at the start of kill-follower',
    ['start: CREATE', 'start: INSERT', 'kill follower: INSERT', 'kill follower: DROP'],
  ],
  ['sequence position / through a peer after kill-follower', ['recover: INSERT']],
])('the steps of %s surround the fault', (name, places) => {
  expect(describePlaces(name)).toEqual(places)
})

test('each scenario is the first of a basic case', () => {
  const names = [...STEP_SCENARIOS.keys()].filter((name) => name !== 'storage-outage')
  const workload = withFaults(rareStatements, { names, listLasting: () => [] })
  const firsts = getCaseList(workload, context).basics.map((plan) =>
    [...listCombinations(plan).keys()][0]?.name.replace(/.* across /, ''),
  )
  expect(firsts.toSorted()).toEqual(names.toSorted())
})

test('the basics of a DuckLake catalog get faults between their operations', () => {
  const workload = withFaults(ducklakeMetadata, { names: ['kill-leader'], listLasting: () => [] })
  expect(new Set(getCaseList(workload, context).basics.map(hasFaultSteps))).toEqual(new Set([true]))
})

test.each([
  [0, [0, 1]],
  [100_000, [0]],
])('after %d ms of three minutes, the cases %j precede the series', (elapsedMs, indexes) => {
  const budget = { durationMs: 180_000 }
  const shares = new TimeShares(budget.durationMs)
  shares.charge('main', elapsedMs)
  const chosen = workloads.filter((one) => one === carrier || one.name === 'failover')
  const agenda = new Agenda({ workloads: chosen, seed: 1n, budget, context }, shares)
  const taken = Array.from({ length: indexes.length + 1 }, () => agenda.take(() => 1)?.id)
  expect(taken.map((id) => (id?.workload === 'failover' ? 'series' : id?.index))).toEqual([
    ...indexes,
    'series',
  ])
})
