import { isDeepStrictEqual } from 'node:util'
import type { SessionEffect } from '../../core/fault-kinds.js'
import { getEffect } from '../../core/fault-step.js'
import type { Evidence, History } from '../../core/history.js'
import type { Plan } from '../../core/plan.js'
import type { Profile } from '../../core/profile.js'
import { isCloser, measureDistances } from './run-distance.js'

/**
 * Reruns the reference so that it loses the sessions that the subject's faults took away. If a node
 * died during a COMMIT, the subject must match the run with that transaction or the run without it.
 */
export async function followFaults(
  asRun: Evidence,
  profile: Profile,
  runReference: (plan: Plan) => Promise<History>,
): Promise<Evidence> {
  const effects = asRun.subject.records.map(({ effect }) => effect)
  const rerun = async (): Promise<Evidence> => {
    const plan = addEffects(asRun.plan, effects)
    return plan === asRun.plan ? asRun : { ...asRun, plan, reference: await runReference(plan) }
  }
  let evidence = await rerun()
  for (const [at, effect] of effects.entries()) {
    if (!effect?.hasUnknownCommit) continue
    effects[at] = { ...effect, commits: (effect.commits ?? 0) + 1 }
    const applied = await rerun()
    if (isCloser(measureDistances(applied, profile), measureDistances(evidence, profile)))
      evidence = applied
    else effects[at] = effect
  }
  return evidence
}

/** Returns the same plan if it has these effects already. */
function addEffects(plan: Plan, effects: readonly (SessionEffect | undefined)[]): Plan {
  const steps = plan.steps.map((step, at) =>
    step.kind === 'fault' && !isDeepStrictEqual(getEffect(step), effects[at])
      ? { ...step, effect: effects[at] }
      : step,
  )
  return steps.every((step, at) => step === plan.steps[at]) ? plan : { ...plan, steps }
}
