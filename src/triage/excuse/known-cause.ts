import type { Diagnosed } from '../../core/diagnosis.js'
import { isConclusiveWithoutRerun } from '../../execute/both-sides/unanswered.js'
import { findSimulatedBug } from '../explain/blame/diagnosis.js'
import {
  type Explanation,
  retryUntilReachable,
  runPlan,
  type TriageTask,
} from '../explain/explanation.js'
import { listCaseDifferences } from '../group/differences.js'
import { buildLiteralsPlan, buildSymptomSignature } from '../reduce/repro-templates.js'
import { truncateAtMismatch } from '../reduce/up-to-mismatch.js'
import type { KnownCase } from './known/known-case.js'

/** Recognizes a known difference by an experiment, which is cheaper than a reduction. */
export const knownCause: Explanation = {
  async explain(task) {
    const cause =
      (await retryUntilReachable(task, () => findKnownLiteral(task))) ??
      (await retryUntilReachable(task, () => findKnownDiagnosis(task)))
    if (cause) task.context.again(cause, task.waiting, true)
    return cause && { cause }
  },
}

/** Selects the wrong value as a literal, and returns the known difference that covers that query. */
async function findKnownLiteral(task: TriageTask): Promise<KnownCase | undefined> {
  const { known, sides } = task.context
  const { found } = task
  if (found.mismatch.mismatch !== 'value' || known.isEmpty) return undefined
  const literals = buildLiteralsPlan(found, sides.profile)
  if (literals.steps.length === 0) return undefined
  const trial = await runPlan(task, literals)
  const wanted = buildSymptomSignature(found, sides.profile)
  const same = listCaseDifferences(trial, sides.profile, known).all.find(
    (one) => buildSymptomSignature({ ...one, trial }, sides.profile) === wanted,
  )
  if (same?.known) known.learn(task.waiting.difference.key, same.known)
  return same?.known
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
