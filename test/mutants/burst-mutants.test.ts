import { afterAll, beforeAll, expect, test } from 'vitest'
import { MutantSides } from '../../bench/mutant-runs/mutant-sides.js'
import { INVESTIGATION } from '../../bench/sides.js'
import { acknowledgedWrites } from '../../oracles/acknowledged-writes/acknowledged-writes.js'
import type { Plan } from '../../src/core/plan.js'
import type { MismatchKind } from '../../src/core/verdict.js'
import { findFirstMismatch, tryPlan } from '../../src/execute/both-sides/trial.js'
import { planOf } from '../../src/generate/sample.js'
import { MUTANTS, type MutantName } from '../../src/mutants/mutants.js'
import { KnownDifferences } from '../../src/triage/accepted/known-differences.js'
import { replaySerially } from '../../src/triage/investigate/lockstep.js'
import { writeBursts } from '../../workloads/write-bursts/write-bursts.js'
import { type Lie, lyingTarget } from '../unit/runner/lying-target.js'

const BURST_MUTANTS = MUTANTS.filter(({ area }) => area === 'writes')

const programs = new Map(writeBursts.programs?.map((one) => [one.name, one]))
const plan = planOf(writeBursts, { supports: () => true, maxSteps: 80 }, 1n)

let sides: MutantSides
beforeAll(async () => {
  sides = await MutantSides.open({ nodes: 1 })
})
afterAll(() => sides.close())

async function kindIn(mutant: MutantName | undefined): Promise<MismatchKind | undefined> {
  const settings = { ...INVESTIGATION.settings, programs }
  const trial = await tryPlan(plan, await sides.with(mutant), [acknowledgedWrites], settings)
  return findFirstMismatch(trial)?.mismatch.mismatch
}

const EXPECTED_KINDS: Readonly<Partial<Record<MutantName, MismatchKind>>> = {
  'group-half-committed': 'lost-commit',
  'count-of-another-write': 'affected-rows',
  'returning-of-another-write': 'value',
  'refused-write-undoes-others': 'lost-commit',
  'write-lost': 'lost-commit',
  'write-done-twice': 'double-commit',
}

/** Which writes overlap depends on timing, so a single burst may miss a bug. */
const BURSTS_MAX = 30

test.each(BURST_MUTANTS)('write bursts detect $name', async ({ name }) => {
  const shown: (MismatchKind | undefined)[] = []
  while (shown.length < BURSTS_MAX && !shown.includes(EXPECTED_KINDS[name]))
    shown.push(await kindIn(name))
  expect(shown).toContain(EXPECTED_KINDS[name])
})

/**
 * Counts the steps of the serial replay that reproduces a burst's mismatch. `lie` injects a second
 * bug into the replay.
 */
async function countSerialReplaySteps(mutant: MutantName, burst: Plan, lie: Lie = () => undefined) {
  const settings = { ...INVESTIGATION.settings, programs }
  const all = { ...INVESTIGATION, settings, confirm: 1, reduceBudgetMs: 0 }
  const on = await sides.with(mutant)
  const lying = { ...on, subject: lyingTarget(on.subject, lie) }
  for (let left = BURSTS_MAX; left > 0; left -= 1) {
    const trial = await tryPlan(burst, on, [acknowledgedWrites], settings)
    const found = findFirstMismatch(trial)
    if (!found) continue
    const alone = await replaySerially(
      { ...found, trial },
      { sides: lying, known: new KnownDifferences([]), investigation: all },
    )
    return alone?.trial.evidence.plan.steps.length ?? 'none'
  }
  return undefined
}

test('a short serial replay reproduces a single-client bug, but not a concurrency bug', async () => {
  const clients = { writers: undefined, sessions: undefined, commits: 800 }
  const long = planOf(writeBursts, { supports: () => true, maxSteps: 80, clients }, 1n)
  expect(await countSerialReplaySteps('returning-not-counted', long)).toBeLessThan(600)
  expect(await countSerialReplaySteps('group-half-committed', plan)).toBe('none')
})

test('a wrong tag in a serial replay does not count as reproducing a lost commit', async () => {
  const tagsUpdate: Lie = (_sql, outcome) =>
    outcome.kind === 'done' ? { ...outcome, tag: 'UPDATE' } : undefined
  expect(await countSerialReplaySteps('group-half-committed', plan, tagsUpdate)).toBe('none')
})

test('a burst finds nothing without a mutant', async () => {
  expect(await kindIn(undefined)).toBeUndefined()
})
