import { expect, test } from 'vitest'
import { WALK } from '../../../src/core/plan.js'
import { dropUselessLists, getCaseList } from '../../../src/generate/combinations/sequence.js'
import { planOfCase } from '../../../src/generate/sample.js'
import { Agenda } from '../../../src/runner/agenda.js'
import { WORKLOADS } from '../../../src/runner/registry.js'
import { RunLimits } from '../../../src/runner/run-limits.js'
import {
  buildCaseKey,
  countOpeningCases,
  Schedule,
  type Shard,
} from '../../../src/runner/schedule.js'
import { TimeShares } from '../../../src/runner/time-shares.js'
import { MAIN_WORKLOADS } from '../../../src/runner/tracks.js'
import { TriageTurns } from '../../../src/runner/triage-turns.js'
import { typedMutations } from '../../../workloads/typed-mutations/typed-mutations.js'
import { EVERYTHING } from '../workloads/samples.js'

function takeCases(length: number, faults?: readonly string[]) {
  const budget = { durationMs: 60_000 }
  const context = faults ? { ...EVERYTHING, faults } : EVERYTHING
  const shares = new TimeShares(budget.durationMs)
  const agenda = new Agenda({ workloads: SELECTED, seed: 1n, budget, context }, shares)
  // The main workloads are far beyond their share.
  shares.charge('main', 50_000)
  return Array.from(
    { length },
    () => agenda.take(({ id }) => (id.workload === 'failover' ? 1000 : 1))?.id,
  )
}

const listFirstWorkloads = (faults: readonly string[] | undefined) =>
  takeCases(7, faults).map((id) => id?.workload)

const SELECTED = dropUselessLists(WORKLOADS)
const BASICS = SELECTED.flatMap((one) =>
  getCaseList(one, EVERYTHING).basics.map((_, index) => ({ workload: one.name, seed: '1', index })),
)

test('a timed run finishes the basics before other cases, with the main workloads in turn', () => {
  const taken = takeCases(BASICS.length + 2)
  expect(taken).toEqual(expect.arrayContaining(BASICS))
  expect(taken.slice(5, 8).map((id) => id?.workload)).toEqual(MAIN_WORKLOADS)
})

test('shards divide the same cases, and --cases limits them', () => {
  const count = countOpeningCases(SELECTED, EVERYTHING) + 30
  const take = (shard?: Shard) =>
    new Schedule(SELECTED, 1n, count, { context: EVERYTHING, shard })
      .take(1000)
      .map(({ id }) => buildCaseKey(id))
  expect(new Set(take()).size).toBe(count)
  expect(take().slice(0, -30)).toEqual(expect.arrayContaining(BASICS.map(buildCaseKey)))
  expect([1, 2, 3].flatMap((part) => take({ part, of: 3 })).sort()).toEqual(take().sort())
})

test('the faults that the user named go first, although their case is large', () => {
  expect(listFirstWorkloads(['kill-leader'])).toEqual([
    'typed-mutations',
    'failover',
    'replication-concurrent',
    ...MAIN_WORKLOADS.map(() => expect.toBeOneOf([...MAIN_WORKLOADS])),
    'write-bursts',
  ])
  expect(listFirstWorkloads(undefined)).not.toContain('failover')
})

test('triage waits for the basics, unless the run is about to end', () => {
  const shares = new TimeShares(60_000)
  const isDue = (elapsedMs: number, waitingBasics: readonly unknown[], isStretching = false) =>
    new TriageTurns({
      findings: { waitingCount: 1, triagedMs: 0 },
      masked: { waitingCount: 0 },
      agenda: { smokeChecks: [], waitingBasics },
      options: { budget: {} },
      limits: { elapsedMs, isStretching },
      shares,
    } as never).isDue()
  expect([isDue(30_000, []), isDue(55_000, BASICS)]).toEqual([true, true])
  expect([isDue(30_000, BASICS), isDue(55_000, BASICS, true)]).toEqual([false, false])
})

test('the walk gets half of a timed run, and no case is taken twice', () => {
  const budget = { durationMs: 60_000 }
  const shares = new TimeShares(budget.durationMs)
  const agenda = new Agenda({ workloads: SELECTED, seed: 1n, budget, context: EVERYTHING }, shares)
  const taken = Array.from({ length: 240 }, () => {
    const one = agenda.take(() => 1) ?? expect.unreachable()
    shares.charge(agenda.findTrack(one), 250)
    return one
  })
  const walks = taken.filter((one) => agenda.findTrack(one) === 'walk')
  expect(walks.length / taken.length).toBeCloseTo(0.5, 1)
  for (const { id } of walks.slice(0, 1))
    expect(planOfCase(typedMutations, EVERYTHING, { ...id, seed: 1n }).features).toContain(WALK)
  expect(new Set(taken.map(({ id }) => buildCaseKey(id))).size).toBe(taken.length)
})

/** Simulates a default run whose smoke checks took 30 s. Returns the tracks of its cases. */
function runOnSlowServer(caseMs: number, hasOvertime: boolean) {
  const budget = { durationMs: 60_000 }
  const shares = new TimeShares(budget.durationMs)
  const agenda = new Agenda({ workloads: SELECTED, seed: 1n, budget, context: EVERYTHING }, shares)
  let [nowMs, isExtended] = [30_000, false]
  shares.charge('smoke', nowMs)
  const allowOvertime = () => {
    isExtended = true
  }
  const limits = new RunLimits({
    findings: { count: 0 },
    agenda,
    options: {
      budget,
      context: EVERYTHING,
      nowMs: () => nowMs,
      ...(hasOvertime && { allowOvertime }),
    },
    startedMs: 0,
  } as never)
  const tracks = []
  for (; limits.find() === undefined; nowMs += caseMs) {
    const track = agenda.findTrack(agenda.take(() => 1) ?? expect.unreachable())
    tracks.push(track)
    shares.charge(track, caseMs)
  }
  const walks = tracks.filter((one) => one === 'walk').length
  return { endMs: nowMs, basicsLeft: agenda.waitingBasics.length, walks, isExtended }
}

test('on a slow server, the default duration stretches until the basics and the walk are done', () => {
  const run = runOnSlowServer(1_000, true)
  expect(run).toMatchObject({ basicsLeft: 0, walks: 30, isExtended: true })
  // The other workloads keep their shares beside the walk.
  expect(run.endMs - (30_000 + (BASICS.length + 2 + 30) * 1_000)).toBeLessThanOrEqual(10_000)
  expect(runOnSlowServer(5_000, true)).toMatchObject({ endMs: 120_000, walks: 0 })
})

test('a duration that the user gave does not stretch', () => {
  expect(runOnSlowServer(1_000, false)).toMatchObject({
    endMs: 60_000,
    walks: 0,
    isExtended: false,
  })
})

test.each([
  [60_000, false],
  [600_000, true],
])('in a run of %i ms, a walk may take another along: %s', (durationMs, isTaken) => {
  const shares = new TimeShares(durationMs)
  const options = { workloads: SELECTED, seed: 1n, budget: { durationMs }, context: EVERYTHING }
  const agenda = new Agenda(options, shares)
  while (agenda.isOpening || agenda.waitingBasics.length > 0) agenda.take(() => 1)
  const walk = { id: { workload: typedMutations.name }, isWalk: true } as const
  expect(agenda.takeAlong(walk, () => 1) !== undefined).toBe(isTaken)
})
