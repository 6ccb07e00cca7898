import { expect, test } from 'vitest'
import { parseCase, printCase } from '../../../src/cases/case-file.js'
import { generateFaultCases } from '../../../src/commands/check/fault-cases.js'
import { runRequest } from '../../../src/commands/run/run-request.js'
import { STEP_SCENARIOS } from '../../../src/core/fault-scenarios.js'
import { hasFaultSteps, printFault } from '../../../src/core/fault-step.js'
import { listCombinations, type Plan, statementAt } from '../../../src/core/plan.js'
import type { Workload } from '../../../src/core/workload.js'
import { getCaseList } from '../../../src/generate/combinations/sequence.js'
import { listIdlePositions } from '../../../src/generate/faults/positions.js'
import { withFaults } from '../../../src/generate/faults/with-faults.js'
import { LAB_ACTIONS } from '../../../src/lab/lab-control.js'
import { Agenda } from '../../../src/runner/agenda.js'
import type { ScheduledCase } from '../../../src/runner/schedule.js'
import { TimeShares } from '../../../src/runner/time-shares.js'
import { ducklakeMetadata } from '../../../workloads/ducklake-metadata/ducklake-metadata.js'
import { listLastingObjects } from '../../../workloads/typed-mutations/list/lasting-objects.js'
import { rareStatements } from '../../../workloads/typed-mutations/presets.js'
import { typedMutations } from '../../../workloads/typed-mutations/typed-mutations.js'
import { EVERYTHING, listSql } from '../workloads/samples.js'

const faults = ['kill-follower', 'rebuild-follower']
const context = { ...EVERYTHING, nodeActions: LAB_ACTIONS, nodeCount: 3, faults }
const { workloads } = runRequest({ faults: faults.join(), subject: 'lab' })
const carrier = workloads.find(({ name }) => name === 'typed-mutations') as Workload
const LIST = getCaseList(carrier, context)
const [PLAN, SERIES] = LIST.basics as [Plan, Plan]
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

test('a default run sends hundreds of combinations through one rebuild', () => {
  expect(listFaults(PLAN).join()).toBe('rebuild follower,fill-log,recover,recover,use-recovered')
  expect(new Set(COMBINATIONS.map(([{ name }]) => name)).size).toBe(COMBINATIONS.length)
  expect(COMBINATIONS.length).toBeGreaterThan(400)
  expect(COMBINATIONS.map(([{ family }]) => family)).toContain('attached databases')
  expect(listCombinations(parseCase(printCase({ header: {}, plan: PLAN }), 'case').plan)).toEqual(
    listCombinations(PLAN),
  )
})

test.each([
  [
    'insert / then delete / primary key / autocommit / across rebuild-follower',
    ['start: INSERT', 'rebuild follower: DELETE'],
  ],
  [
    'replace / view / autocommit / across rebuild-follower',
    ['start: CREATE', 'rebuild follower: CREATE', 'use-recovered: SELECT'],
  ],
  [
    'drop-column / no key / autocommit / across rebuild-follower',
    [
      ...['start: CREATE', 'start: INSERT', 'rebuild follower: ALTER'],
      ...['recover: UPDATE', 'use-recovered: INSERT', 'use-recovered: UPDATE'],
    ],
  ],
  [
    'insert / then insert / primary key / committed transaction / open at the start of rebuild-follower',
    ['start: BEGIN', 'start: INSERT', 'rebuild follower: INSERT', 'rebuild follower: COMMIT'],
  ],
  [
    'temporary table / INSERT VALUES / autocommit / open at the start of rebuild-follower',
    ['start: CREATE', 'start: INSERT', 'rebuild follower: INSERT', 'rebuild follower: DROP'],
  ],
  ['sequence position / through a peer after rebuild-follower', ['recover: INSERT']],
])('the steps of %s surround the fault', (name, places) => {
  expect(describePlaces(name)).toEqual(places)
})

test('only the lasting objects go through the further faults, with a comparison before each', () => {
  expect(LIST.basics.filter(hasFaultSteps)).toEqual([PLAN, SERIES])
  const recovery = 'recover,recover,use-recovered'
  expect(listFaults(SERIES).join()).toBe(
    `kill follower,fill-log,${recovery},recover,rebuild follower,${recovery},recover,kill follower,${recovery}`,
  )
  const names = [...listCombinations(SERIES).keys()].map(({ name }) => name)
  expect(names.join()).toMatch(/temporary table[^,]* open at the start of kill-follower as fault 1/)
  expect(names.filter((name) => name.includes(' across ')).length).toBeLessThan(100)
  expect(new Set([...names, ...COMBINATIONS.map(([{ name }]) => name)]).size).toBe(
    names.length + COMBINATIONS.length,
  )
})

test('each scenario is in a basic case', () => {
  const names = [...STEP_SCENARIOS.keys()].filter((name) => name !== 'storage-outage')
  const workload = withFaults(rareStatements, { names, listLasting: listLastingObjects })
  const labels = getCaseList(workload, context)
    .basics.flatMap((plan) => [...listCombinations(plan).keys()])
    .map(({ name }) => /through a peer after (\S+)/.exec(name)?.[1])
  expect(new Set(labels)).toEqual(new Set([...names, undefined]))
})

test('a suite has the basics through one rebuild, and each scenario three times in a row', () => {
  const cases = generateFaultCases(faults, [typedMutations], { seed: 1n, context })
  expect(
    cases.map(({ name, plan }) => [name, listFaults(plan).filter((one) => one.includes(' '))]),
  ).toEqual([
    ['faults/typed-mutations-basics', ['rebuild follower']],
    ['faults/typed-mutations-kill-follower', Array(3).fill('kill follower')],
    ['faults/typed-mutations-rebuild-follower', Array(3).fill('rebuild follower')],
  ])
})

test('a walk has two rebuilds and three more faults, between its transactions, and writes during each recovery', () => {
  const walk = LIST.drawLonger?.(0, 0) as Plan
  const later = Array(3).fill('kill follower,start-recovery')
  expect(listFaults(walk).join()).toBe(
    ['rebuild follower,fill-log,rebuild follower,start-recovery', ...later, 'use-recovered'].join(),
  )
  const places = walk.steps.flatMap((step, at) => (step.kind === 'fault' ? at : []))
  expect(listIdlePositions(walk)).toEqual(expect.arrayContaining(places))
  for (const [at, place] of [0, ...places.slice(1)].entries()) {
    const steps = walk.steps.slice(place, places[at === 0 ? 0 : at + 1])
    expect(listSql({ ...walk, steps }).join()).toMatch(/INSERT|UPDATE|DELETE/)
  }
})

test('the basics of a DuckLake catalog get faults between their operations', () => {
  const workload = withFaults(ducklakeMetadata, { names: ['kill-leader'], listLasting: () => [] })
  expect(new Set(getCaseList(workload, context).basics.map(hasFaultSteps))).toEqual(new Set([true]))
})

function openAgenda(durationMs: number): { agenda: Agenda; shares: TimeShares } {
  const shares = new TimeShares(durationMs)
  const chosen = workloads.filter((one) => one === carrier || one.name === 'failover')
  const options = { workloads: chosen, seed: 1n, budget: { durationMs }, context }
  return { agenda: new Agenda(options, shares), shares }
}

test('a walk and a series go first, and the series ends after two fifths of the run only while basics wait', () => {
  const { agenda } = openAgenda(180_000)
  expect(agenda.take(() => 1)).toMatchObject({ isWalk: true })
  expect(agenda.take(() => 1)?.id.workload).toBe('failover')
  expect([70_000, 75_000].map((ms) => agenda.endsSeries(ms))).toEqual([false, true])
  expect(LIST.basics.map(() => agenda.take(() => 1)?.id.index)).toEqual([...LIST.basics.keys()])
  expect(agenda.endsSeries(100_000)).toBe(false)
})

test('failover gets a third of a timed run, and the walks get half', () => {
  const { agenda, shares } = openAgenda(600_000)
  const tracks = Array.from({ length: 600 }, () => {
    const track = agenda.findTrack(agenda.take(() => 1) as ScheduledCase)
    shares.charge(track, 1_000)
    return track
  })
  expect(tracks.filter((one) => one === 'faults').length / 600).toBeCloseTo(1 / 3)
  expect(tracks.filter((one) => one === 'walk').length / 600).toBeCloseTo(1 / 2)
})

test('with faults, a walk that is behind its share goes before the basics', () => {
  const { agenda, shares } = openAgenda(180_000)
  while (agenda.isOpening) agenda.take(() => 1)
  shares.charge('faults', 40_000)
  expect(agenda.take(() => 1)).toMatchObject({ isWalk: true })
  shares.charge('walk', 40_000)
  expect(agenda.take(() => 1)).toMatchObject({ isBasic: true })
})
