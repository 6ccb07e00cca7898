import { type StepRecord, statusBefore } from '../core/history.js'
import { mismatchesIn } from '../core/verdict.js'
import { executeOnTarget, type OneSide } from '../execute/both-sides/one-side.js'
import { executeWithRejections } from '../execute/both-sides/permitted-rejections.js'
import { judgeWithOracles, type Trial } from '../execute/both-sides/trial.js'
import type { Sides } from '../execute/both-sides/trial-settings.js'
import { truncateEvidenceAfterStep } from '../triage/investigate/up-to-mismatch.js'

/** DuckDB's errors when another transaction has a snapshot of the database. */
const BLOCKED_BY_SNAPSHOT =
  /index with outstanding updates|Cannot CHECKPOINT: there are other|Unique file handle conflict/

function isBlocked(record: StepRecord | undefined): boolean {
  const outcome = record?.outcomes.at(-1)
  return outcome?.kind === 'error' && BLOCKED_BY_SNAPSHOT.test(outcome.message)
}

/** Lists the steps that found their database in use on the subject only, if any of them is a mismatch. */
export function listBlockedSteps({ evidence, verdicts }: Trial): readonly StepRecord[] {
  const blocked = evidence.subject.records.filter(
    (one) => isBlocked(one) && !isBlocked(evidence.reference.records[one.stepIndex]),
  )
  const wrong = verdicts.flatMap(({ verdict }) => mismatchesIn(verdict)).map((one) => one.stepIndex)
  return blocked.some(({ stepIndex }) => wrong.includes(stepIndex)) ? blocked : []
}

type JudgingContext = Pick<OneSide, 'settings' | 'oracles'> & { readonly sides: Sides }

/**
 * Judges an attempt without the steps that other cases disturbed. The reference runs again as if it
 * had rejected them too. If the effect of such a step is unclear, the comparison ends before it.
 */
export async function judgeUndisturbedSteps(
  { evidence }: Pick<Trial, 'evidence'>,
  disturbed: readonly StepRecord[],
  { sides, settings, oracles }: JudgingContext,
): Promise<Trial> {
  const unclear = disturbed.find(
    ({ stepIndex, outcomes }) =>
      outcomes[0]?.kind !== 'error' ||
      statusBefore(evidence.subject, stepIndex) !== statusBefore(evidence.reference, stepIndex),
  )
  const end = unclear?.stepIndex ?? evidence.plan.steps.length
  const rejected = [...(evidence.rejected ?? []), ...disturbed].filter((one) => one.stepIndex < end)
  const kept = { ...truncateEvidenceAfterStep(evidence, end - 1), rejected }
  const reference = await executeWithRejections(kept, (plan) =>
    executeOnTarget(plan, sides.reference, { settings, oracles, profile: sides.profile }),
  )
  return judgeWithOracles({ ...kept, reference }, sides, oracles)
}
