import { NOT_TRIAGED } from '../../report/findings.js'
import { spendBudget } from '../confirm/budget.js'
import { locateDelayedCrash } from '../confirm/delayed-crash.js'
import { investigateMismatch } from '../confirm/investigate.js'
import { tryOnBaseline } from '../excuse/baseline.js'
import { knownBatch } from '../excuse/known-batch.js'
import { knownCause, narrowedKnown } from '../excuse/known-cause.js'
import { buildUnreduced } from '../group/unreduced.js'
import { concurrentClients } from './concurrent-clients.js'
import { earlierWrite } from './earlier-write.js'
import { type Explanation, retryUntilReachable } from './explanation.js'
import { attachVariations } from './needed-variations.js'
import { ownSteps } from './own-steps.js'
import { requestCause } from './request-cause.js'
import { staleResult } from './stale-result.js'
import { blameCheckQueryIfWrong } from './wrong-check.js'
import { attachWrongWrite } from './wrong-write.js'

/** A regression is reduced with its own oracle, and nothing may excuse it. */
const regression: Explanation = {
  async explain({ waiting, found, context, investigation }) {
    if (waiting.difference.regressionGroup === undefined) return undefined
    const { origin: from, sides } = context
    if (waiting.difference.isMissingCheck) {
      const seen = { observed: 'in every run of its case', isRecurring: true }
      return { cause: context.conclude(waiting, buildUnreduced(waiting, { from, sides, ...seen })) }
    }
    // The check has decided the verdict, so even the confirmation is part of the budget.
    const result = await spendBudget(investigation, async (settings) => {
      const how = { ...investigation, settings, oracles: [found.oracle] }
      const one = await investigateMismatch(found, context.origin, context.sides, how)
      const search = { sides: context.sides, investigation: how }
      return one.kind === 'finding' ? attachWrongWrite(one, search) : one
    })
    const named =
      result?.kind === 'finding'
        ? await attachVariations(result, { found, sides, investigation })
        : result
    const unreduced = () => buildUnreduced(waiting, { from, sides, observed: NOT_TRIAGED })
    return { cause: context.conclude(waiting, named ?? unreduced()) }
  },
}

/** A server may exit after it has answered the statement that crashes it. */
const delayedCrash: Explanation = {
  async explain(task) {
    const { context, waiting } = task
    const ended = await retryUntilReachable(task, () => locateDelayedCrash(waiting, context))
    if (!ended) return undefined
    context.crashingSteps.add(ended.trial.evidence.plan.steps.at(-2))
    const cause = context.findCause(ended.difference)
    if (cause) context.again(cause, { ...ended, original: waiting.difference }, false)
    return { cause: cause ?? (await task.continueWith(ended)) }
  },
}

const wrongCheckQuery: Explanation = {
  refine: async (finding, { context }, how) =>
    (await spendBudget(how, (settings) =>
      blameCheckQueryIfWrong(finding, context.sides, { ...how, settings }),
    )) ?? finding,
}

const neededVariations: Explanation = {
  refine(finding, { waiting: { difference, original }, found, context: { sides }, investigation }) {
    // The statement that stands for a request has no variations. The case that first failed has them.
    const first = difference.request && original
    const varied = first ? { ...first, trial: { evidence: first.evidence, verdicts: [] } } : found
    return attachVariations(finding, { found: varied, sides, investigation })
  },
}

const alsoInBaseline: Explanation = {
  refine: (finding, { found }, how) => tryOnBaseline(finding, how, found),
}

/** Every stage of triage tries these in order. The order affects finding ids. */
export const EXPLANATIONS: readonly Explanation[] = [
  regression,
  narrowedKnown,
  delayedCrash,
  knownBatch,
  requestCause,
  concurrentClients,
  ownSteps,
  knownCause,
  staleResult,
  wrongCheckQuery,
  earlierWrite,
  neededVariations,
  alsoInBaseline,
]
