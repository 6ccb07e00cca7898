import type { Diagnosed } from '../../core/diagnosis.js'
import { tryPlan } from '../../execute/both-sides/trial.js'
import { isConclusiveWithoutRerun } from '../../execute/both-sides/unanswered.js'
import { findSimulatedBug } from '../explain/blame/diagnosis.js'
import {
  type Explanation,
  retryUntilReachable,
  runPlan,
  type TriageTask,
} from '../explain/explanation.js'
import { listCaseDifferences } from '../group/differences.js'
import type { FoundMismatch } from '../key/culprit.js'
import { buildKeyOf } from '../key/key.js'
import { getStandInNeeds, hasNeeds } from '../key/needs.js'
import { buildLiteralsPlan } from '../reduce/repro-templates.js'
import { truncateAtMismatch } from '../reduce/up-to-mismatch.js'
import type { KnownCase } from './known/known-case.js'

/** Recognizes a known difference by an experiment, which is cheaper than a reduction. */
export const knownCause: Explanation = {
  async explain(task) {
    const cause =
      (await retryUntilReachable(task, () => findKnownLiteral(task, task.found)))?.known ??
      (await retryUntilReachable(task, () => findKnownDiagnosis(task)))
    if (cause) task.context.again(cause, task.waiting, true)
    return cause && { cause }
  },
  // The reduced case may have a simpler value than the original.
  async refine(finding, task) {
    const { trial, mismatch, reduction, write } = finding
    const found = { ...task.found, trial, mismatch }
    const same = reduction && !write && (await findKnownLiteral(task, found))
    return same ? { ...finding, trial: same.trial, mismatch: same.mismatch } : finding
  },
}

/** A race may need several runs, but an entry's crash should not stop the server more often than needed. */
const OWN_CASE_RUNS = { steps: 1, clients: 10 }

/** An entry that lacks a code or `lost` covers a mismatch only if its own case has the same. */
export const narrowedKnown: Explanation = {
  async explain(task) {
    const { known, sides } = task.context
    const { key } = task.waiting.difference
    if (!key.code && key.lost !== 'server') return undefined
    const { oracles, settings } = task.context.investigation
    await known.narrow(key, async ({ case: { header, plan } }) => {
      const runs = Math.max(header.repeat ?? 1, OWN_CASE_RUNS[plan.clients ? 'clients' : 'steps'])
      const run = () => tryPlan(plan, sides, oracles, { ...settings, onTrial: undefined })
      for (let left = runs; left > 0; left -= 1) {
        const { all } = listCaseDifferences(await retryUntilReachable(task, run), sides.profile)
        if (all.some((own) => own.key.code === key.code && own.key.lost === key.lost)) return true
      }
      return false
    })
    const cause = known.find(key)
    if (cause) task.context.again(cause, task.waiting, true)
    return cause && { cause }
  },
}

/** Selects the wrong value as a literal, and returns the mismatch of that query if a known difference covers it. */
async function findKnownLiteral(task: TriageTask, found: FoundMismatch) {
  const { known, sides } = task.context
  if (found.mismatch.mismatch !== 'value' || known.isEmpty) return undefined
  const literals = buildLiteralsPlan(found, sides.profile)
  if (literals.steps.length === 0) return undefined
  const trial = await runPlan(task, literals)
  const needs = getStandInNeeds(buildKeyOf(found, sides.profile))
  const { all } = listCaseDifferences(trial, sides.profile, known)
  const same = all.find(({ key }) => hasNeeds(needs, key))
  if (!same?.known) return undefined
  known.learn(task.waiting.difference.key, same.known)
  return { ...same, trial }
}

/** Returns the known difference with `cause=` whose bug makes the reference give the same wrong result. */
async function findKnownDiagnosis(task: TriageTask): Promise<KnownCase | undefined> {
  const { known, sides } = task.context
  const { evidence, mismatch, oracle } = task.waiting.difference
  if (!known.hasDiagnosis || isConclusiveWithoutRerun(mismatch) || oracle.judgesSubjectAlone)
    return undefined
  const found = truncateAtMismatch({ trial: { evidence, verdicts: [] }, oracle, mismatch }, sides)
  const isKnown = (one: Diagnosed) => known.diagnosed(one) !== undefined
  const diagnosis = await findSimulatedBug(found, sides, task.investigation, isKnown)
  return diagnosis === undefined ? undefined : known.diagnosed(diagnosis)
}
