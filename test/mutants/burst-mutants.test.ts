import { afterAll, beforeAll, expect, test } from 'vitest'
import { MutantSides } from '../../bench/mutant-runs/mutant-sides.js'
import { INVESTIGATION } from '../../bench/sides.js'
import { acknowledgedWrites } from '../../oracles/acknowledged-writes/acknowledged-writes.js'
import { parseCase } from '../../src/cases/case-file.js'
import type { Plan } from '../../src/core/plan.js'
import { findFirstMismatch, tryPlan } from '../../src/execute/both-sides/trial.js'
import type { MutantName } from '../../src/mutants/mutants.js'
import { KnownDifferences } from '../../src/triage/excuse/known/known-differences.js'
import { replaySerially } from '../../src/triage/reduce/lockstep.js'
import { type Lie, lyingTarget } from '../unit/runner/lying-target.js'
import { PROGRAMS } from './programs.js'
import { readStoredCase } from './stored-case.js'

const { plan } = readStoredCase('group-half-committed')

let sides: MutantSides
beforeAll(async () => {
  sides = await MutantSides.open({ nodes: 1 })
})
afterAll(() => sides.close())

/** Which writes overlap depends on timing, so a single burst may miss a bug. */
const BURSTS_MAX = 30

/**
 * Counts the steps of the serial replay that reproduces a burst's mismatch. `lie` injects a second
 * bug into the replay.
 */
async function countSerialReplaySteps(mutant: MutantName, burst: Plan, lie: Lie = () => undefined) {
  const settings = { ...INVESTIGATION.settings, programs: PROGRAMS }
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

test('a short serial replay reproduces a single-client bug, but not a concurrency bug', {
  tags: 'slow',
}, async () => {
  const text = readStoredCase('group-half-committed').text.replaceAll('"writes":25', '"writes":135')
  const long = parseCase(text, 'long.sql').plan
  expect(await countSerialReplaySteps('returning-not-counted', long)).toBeLessThan(600)
  expect(await countSerialReplaySteps('group-half-committed', plan)).toBe('none')
})

test('a wrong tag in a serial replay does not count as reproducing a lost commit', async () => {
  const tagsUpdate: Lie = (_sql, outcome) =>
    outcome.kind === 'done' ? { ...outcome, tag: 'UPDATE' } : undefined
  expect(await countSerialReplaySteps('group-half-committed', plan, tagsUpdate)).toBe('none')
})
