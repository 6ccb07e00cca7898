import type { ExcuseReason } from '../../core/excuse.js'
import { type Evidence, isUnfinished, type StepRecord } from '../../core/history.js'
import { findMin } from '../../core/long-lists.js'
import { isInternalError, isSuccess } from '../../core/outcome.js'
import { statementAt } from '../../core/plan.js'
import { isFatalMismatch } from '../../core/severity.js'
import { listGaps, mismatchesIn, type Oracle, verdictOf } from '../../core/verdict.js'
import { followSubject, judgeWithOracles, type Trial } from '../../execute/both-sides/trial.js'
import type { Sides, TrialSettings } from '../../execute/both-sides/trial-settings.js'
import { unanswered } from '../../execute/both-sides/unanswered.js'
import { changesNothing } from '../../sql/effects.js'
import { isRead } from '../../sql/statement-kind.js'
import { excuseVanished } from '../../triage/excuse/excuses.js'
import { truncateEvidenceAfterStep } from '../../triage/reduce/up-to-mismatch.js'
import { NEVER_EXECUTED } from '../events/case-events.js'
import { findRejection } from '../refusals/rejection.js'

export interface Abandonment {
  readonly steps: readonly number[]
  readonly reason: Extract<ExcuseReason, 'unsupported' | 'failed-login' | 'disturbed'>
}

interface JudgingContext {
  readonly sides: Sides
  readonly oracles: readonly Oracle[]
  readonly settings: TrialSettings
}

/**
 * Judges an execution that is given up because of some steps, such as unsupported ones. The reference runs
 * again as if it had rejected them too, so they explain no mismatch that remains. If one of them got no
 * response, the comparison ends before it. What remains stays in the ledger.
 */
export async function abandonAttempt(
  attempt: Trial,
  { steps, reason }: Abandonment,
  context: JudgingContext,
): Promise<void> {
  const { execution, evidence } = attempt
  if (!execution) return
  // A cluster's retryable errors cause several executions of one plan.
  const others = execution.ledger
    .listOpen(execution.from)
    .filter((one) => one !== execution && one.trial?.evidence.plan === evidence.plan)
  const excuse = {
    reason,
    evidence: `the reference ran again without step ${steps.map((at) => at + 1).join(', ')}`,
  }
  for (const trial of [attempt, ...others.flatMap((one) => one.trial ?? [])])
    excuseVanished(trial, await judgeRun(trial, steps, context), excuse)
}

async function judgeRun(
  trial: Trial,
  excused: readonly number[],
  { sides, settings, oracles: all }: JudgingContext,
): Promise<Trial> {
  const lost = trial.evidence.subject.records.find(
    (one) => excused.includes(one.stepIndex) && isUnfinished(one),
  )
  const evidence = truncateEvidenceAfterStep(
    markRejections(trial, excused),
    lost && lost.stepIndex - 1,
  )
  const follows = (oracle: Oracle): boolean =>
    Boolean(oracle.judgeEachStep ?? (oracle.readsState && !oracle.checks))
  const oracles = all.some(({ judgeEachStep }) => judgeEachStep)
    ? all.filter(follows)
    : [unanswered, ...all.filter(follows)]
  const followed = await followSubject(evidence, sides, { settings, oracles })
  const judged = judgeWithOracles(followed.evidence, sides, oracles)
  // The other oracles assume that every statement ran, so only what they found earlier is certain.
  const first = findMin(excused)
  const earlier = trial.verdicts.flatMap(({ oracle, verdict }) => {
    const own = mismatchesIn(verdict).filter(
      (one) => (one.stepIndex ?? Infinity) < first || (!lost && isFatalMismatch(one)),
    )
    return follows(oracle) || own.length === 0 ? [] : { oracle, verdict: verdictOf(own) }
  })
  return { ...judged, verdicts: [...judged.verdicts, ...earlier] }
}

/** Marks the excused steps as rejected, and also the statements that could not start because of them. */
function markRejections({ evidence, verdicts }: Trial, excused: readonly number[]): Evidence {
  const { plan, subject } = evidence
  const masked = new Set(
    verdicts
      .flatMap(({ verdict }) => listGaps(verdict))
      .flatMap(({ reason, stepIndex }) =>
        reason === 'masked' || reason === 'unsupported' ? stepIndex : [],
      ),
  )
  const first = findMin(excused)
  const mark = (record: StepRecord): StepRecord => {
    const { stepIndex, outcomes } = record
    const last = outcomes.at(-1)
    const isConsequence =
      stepIndex > first &&
      last?.kind === 'error' &&
      !isInternalError(last) &&
      (findRejection(evidence, stepIndex) !== undefined ||
        (masked.has(stepIndex) &&
          (NEVER_EXECUTED.has(last.errorClass) || last.errorClass === 'not-implemented')))
    if (!excused.includes(stepIndex) && !isConsequence) return record
    const sql = statementAt(plan, stepIndex)?.sql ?? ''
    // A query that only the subject can run has no effect, just like a rejected one.
    const isHarmless = isSuccess(last) && isRead(sql) && changesNothing(sql)
    return { ...record, rejection: 'abandoned', ...(isHarmless && { outcomes: [SKIPPED] }) }
  }
  return { ...evidence, subject: { ...subject, records: subject.records.map(mark) } }
}

const SKIPPED = {
  kind: 'error',
  errorClass: 'not-sent',
  message: 'only the subject supports it',
} as const
