import type { MutantSides } from '../../bench/mutant-runs/mutant-sides.js'
import { contextOf } from '../../bench/mutant-runs/one-campaign.js'
import { INVESTIGATION } from '../../bench/sides.js'
import { assert } from '../../src/core/errors.js'
import type { History } from '../../src/core/history.js'
import type { Plan } from '../../src/core/plan.js'
import type { Mismatch } from '../../src/core/verdict.js'
import { executeOnTarget } from '../../src/execute/both-sides/one-side.js'
import { findFirstMismatch, judgeWithOracles } from '../../src/execute/both-sides/trial.js'
import type { Sides } from '../../src/execute/both-sides/trial-settings.js'
import { planOf } from '../../src/generate/sample.js'
import { caseSeed } from '../../src/generate/seed.js'
import type { MutantName } from '../../src/mutants/mutants.js'
import { WORKLOADS } from '../../src/runner/registry.js'
import type { Place } from './places.js'
import { PROGRAMS } from './programs.js'

const SEED = 1n

const { oracles } = INVESTIGATION
const settings = { ...INVESTIGATION.settings, programs: PROGRAMS }

/**
 * Runs individual campaign cases on the lab while switching its mutants. Caches the reference's
 * results for each case.
 */
export class KnownCases {
  private readonly answered = new Map<string, Promise<{ plan: Plan; reference: History }>>()

  constructor(private readonly mutants: MutantSides) {}

  /**
   * Runs the first `place.steps` steps of a case, with or without a mutant, and returns the first
   * mismatch.
   */
  async mismatchIn(place: Place, mutant?: MutantName): Promise<Mismatch | undefined> {
    const sides = await this.mutants.with(mutant)
    const key = `${place.workload} ${place.index} ${place.steps}`
    const known = this.answered.get(key) ?? this.answer(place, sides)
    this.answered.set(key, known)
    const { plan, reference } = await known
    const subject = await executeOnTarget(plan, sides.subject, {
      ...this.side(),
      profile: undefined,
    })
    return findFirstMismatch(judgeWithOracles({ plan, reference, subject }, sides, oracles))
      ?.mismatch
  }

  private async answer({ workload: name, index, steps }: Place, sides: Sides) {
    const workload = WORKLOADS.find((one) => one.name === name)
    assert(workload, `no workload ${name}`)
    const whole = planOf(workload, contextOf(sides), caseSeed(SEED, name, index))
    const plan = { ...whole, steps: whole.steps.slice(0, steps) }
    const { profile } = sides
    return {
      plan,
      reference: await executeOnTarget(plan, sides.reference, { ...this.side(), profile }),
    }
  }

  private side() {
    return { scope: settings.nextScope(), settings, oracles }
  }
}
