import { buildAnsweredPlan, listUndeterminedObjects } from '../../compare/answers/answered-plan.js'
import { compareWithReference } from '../../compare/state-mismatch.js'
import { findNondeterministicResults } from '../../compare/unrepeated.js'
import {
  type AsAnswered,
  type Evidence,
  type History,
  isUnfinished,
  summarizeAnswers,
} from '../../core/history.js'
import type { Plan } from '../../core/plan.js'
import type { Profile } from '../../core/profile.js'
import { executeWithRejections } from './permitted-rejections.js'

/**
 * After a wrong outcome, the two sides may rightly have different rows. So the reference runs again and does what
 * the subject answered. A table that still differs has lost or gained rows behind the client's back.
 */
export async function followAnswers(
  evidence: Evidence,
  profile: Profile,
  runReference: (plan: Plan) => Promise<History>,
): Promise<Evidence> {
  const { reference, subject, concurrent, isWindow } = evidence
  if (concurrent || isWindow || subject.faults || ![reference, subject].every(isComplete))
    return evidence
  const answered = buildAnsweredPlan(evidence, profile)
  if (!answered) return evidence
  const { plan, diverged } = answered
  const execute = () => executeWithRejections({ ...evidence, plan }, runReference)
  const run = await execute()
  const undetermined =
    isComplete(run) && listUndeterminedObjects(evidence, { answered, run, profile })
  if (!undetermined) return evidence
  const answers = summarizeAnswers(subject)
  const attach = (more?: Partial<AsAnswered>): Evidence => ({
    ...evidence,
    reference: { ...reference, asAnswered: { run, answers, diverged, undetermined, ...more } },
  })
  if (!compareWithReference(attach())?.keys.length) return attach()
  // This run may store a random value that the reference's own run has rolled back.
  const again = await execute()
  return attach({ unrepeated: findNondeterministicResults(plan, { first: run, again }, profile) })
}

function isComplete({ state, records }: History): boolean {
  return state[0]?.kind === 'state' && !records.some(isUnfinished)
}
