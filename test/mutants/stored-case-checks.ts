import { expect } from 'vitest'
import { INVESTIGATION } from '../../bench/sides.js'
import { mismatchesIn, type Oracle } from '../../src/core/verdict.js'
import { type Trial, tryPlan } from '../../src/execute/both-sides/trial.js'
import type { Sides } from '../../src/execute/both-sides/trial-settings.js'
import { buildCaseFinishedEvent } from '../../src/runner/events/case-events.js'
import { PROGRAMS } from './programs.js'
import type { StoredCase } from './stored-case.js'

/** A slow machine must not look like a hang. */
const TIMEOUT_MS = 300_000

/** These measure time or memory. As in a run, their mismatch counts only if reruns confirm it. */
const MEASURING = ['no-stall', 'leaks']
const MEASURING_RUNS_MAX = 5

export function runStoredCase(
  { plan, symptom }: StoredCase,
  sides: Sides,
  oracles: readonly Oracle[],
): Promise<Trial> {
  const timeout = symptom === 'hang' ? {} : { timeoutMs: TIMEOUT_MS, isTimeoutFixed: true }
  return tryPlan(plan, sides, oracles, {
    ...INVESTIGATION.settings,
    programs: PROGRAMS,
    // The lab's reads are linearizable, so its nodes need no time to agree.
    isLagWaitShort: true,
    ...timeout,
  })
}

/** Asserts that the case gives a mismatch, from the oracle and with the symptom that it names. */
export async function expectCaseFails(stored: StoredCase, sides: Sides): Promise<void> {
  const { oracle, symptom } = stored
  const oracles = oracle
    ? INVESTIGATION.oracles.filter(({ name }) => name === oracle)
    : listOracles(stored)
  const seen = new Set<string>()
  for (let run = 0; run < stored.runsMax; run += 1) {
    const trial = await runStoredCase(stored, sides, oracles)
    const found = trial.verdicts.flatMap(({ verdict }) => mismatchesIn(verdict))
    const shown = found.find(
      ({ mismatch, code }) => !symptom || [mismatch, code].some((one) => one === symptom),
    )
    // The report must not say "none lost" beside such a finding.
    if (stored.plan.clients && ['wrong-backup', 'damaged-node-serves'].includes(shown?.code ?? ''))
      expect(hasWrongData(trial)).toBe(true)
    if (shown) return
    for (const one of describeProblems(trial, stored)) seen.add(one)
  }
  expect.fail(`expected ${symptom ?? 'a mismatch'}, got ${[...seen].join('; ') || 'a pass'}`)
}

/** Asserts that no oracle finds a mismatch, and that the server is healthy afterward. */
export async function expectCasePasses(stored: StoredCase, sides: Sides): Promise<void> {
  const run = () => runStoredCase(stored, sides, listOracles(stored))
  let trial = await run()
  const runsMax = MEASURING.includes(stored.oracle ?? '') ? MEASURING_RUNS_MAX : 1
  for (let count = 1; count < runsMax && describeProblems(trial, stored).length > 0; count += 1)
    trial = await run()
  const problems = describeProblems(trial, stored)
  expect(problems, problems.join('; ')).toEqual([])
  const judges = trial.verdicts.map(({ oracle }) => oracle.name)
  expect(judges).toContain(stored.oracle ?? 'differential')
  expect(hasWrongData(trial)).toBeUndefined()
  if (trial.evidence.subject.faults || stored.plan.clients)
    expect(await sides.subject.control?.whyUnhealthy()).toBeUndefined()
}

function listOracles({ oracle }: StoredCase): readonly Oracle[] {
  return INVESTIGATION.oracles.filter(({ name }) => name === oracle || !MEASURING.includes(name))
}

function describeProblems({ verdicts }: Trial, stored: StoredCase): readonly string[] {
  return verdicts.flatMap(({ oracle: { name }, verdict }) => {
    if (verdict.kind !== 'inconclusive')
      return mismatchesIn(verdict).map(({ code, summary }) => `${name}: ${code}: ${summary}`)
    // On a slow machine, `failover` is inconclusive if no write was acknowledged just before a fault.
    // If the case names its oracle, it need not give the others anything to judge.
    const isNeeded = name !== 'failover' && (stored.oracle ?? name) === name
    return isNeeded ? [`${name} is inconclusive: ${verdict.because}`] : []
  })
}

function hasWrongData(trial: Trial): boolean | undefined {
  const id = { workload: 'stored', index: 0, seed: '0' }
  return buildCaseFinishedEvent(id, trial, { elapsedMs: 0, newFeatures: [] }).hasWrongData
}
