import type { LoadedCase } from '../../cases/import/loaded-case.js'
import type { Step } from '../../core/plan.js'
import { keepOtherRuns } from '../../execute/both-sides/other-runs.js'
import { hasCrashed } from '../../execute/both-sides/reference-crash.js'
import { findStepSkipReason, type SkipReason } from '../../execute/both-sides/step-skip-reason.js'
import type { Trial } from '../../execute/both-sides/trial.js'
import { judgeAbandonedAttempt } from './abandoned-attempt.js'
import { type CaseContext, runCase } from './run-case.js'

/** Maximum number of reruns. Removing a statement can reveal that a later one is unsupported too. */
const RERUNS_MAX = 8

/** Why each skipped step was skipped, by its index in the file's plan. */
export type SkippedSteps = Readonly<Record<number, SkipReason>>

/**
 * Runs a user's case, and reruns it without the statements that either side does not support:
 * PostgreSQL-only syntax, and anything that the subject reports as unsupported. Such a statement
 * could otherwise abort a transaction and hide everything after it. The results decide what is
 * skipped, not the file format, so a comparison of two PostgreSQL servers keeps their SET statements.
 * Nothing is skipped in a saved finding, where such a statement may be the bug.
 */
export async function runFile(
  { case: { header, plan } }: LoadedCase,
  context: CaseContext,
  mustRun: (step: Step) => boolean = () => false,
): Promise<{ readonly trial: Trial; readonly skipped: SkippedSteps }> {
  const skipped: Record<number, SkipReason> = {}
  const abandoned: Trial[] = []
  let kept = [...plan.steps.entries()]
  for (let reruns = 0; ; reruns += 1) {
    const steps = kept.map(([, step]) => step)
    const trial = await runCase({ header, plan: { ...plan, steps } }, context)
    const { evidence } = trial
    const isLast = reruns === RERUNS_MAX || header.finding !== undefined
    if (isLast || evidence.concurrent || hasCrashed(evidence.reference))
      return { trial: keepOtherRuns(trial, abandoned), skipped }
    for (const [at, [index, step]] of kept.entries()) {
      const reason = findStepSkipReason(evidence, at, context.sides.profile)
      if (reason !== undefined && !mustRun(step)) skipped[index] = reason
    }
    const excused = kept.flatMap(([index], at) => (index in skipped ? at : []))
    if (excused.length === 0) return { trial: keepOtherRuns(trial, abandoned), skipped }
    abandoned.push(...(await judgeAbandonedAttempt(trial, excused, context)))
    kept = kept.filter(([index]) => !(index in skipped))
  }
}
