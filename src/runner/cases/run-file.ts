import type { LoadedCase } from '../../cases/import/loaded-case.js'
import type { Step } from '../../core/plan.js'
import { IN_PROCESS } from '../../core/target.js'
import { hasCrashed } from '../../execute/both-sides/reference-crash.js'
import { findStepSkipReason, type SkipReason } from '../../execute/both-sides/step-skip-reason.js'
import type { Trial } from '../../execute/both-sides/trial.js'
import { abandonAttempt } from './abandoned-attempt.js'
import { Originals, type SentStep } from './originals.js'
import { findRefusedOriginals } from './refused-originals.js'
import { type CaseContext, runCase } from './run-case.js'
import { keepWholeCursors } from './whole-cursors.js'

/** Maximum number of reruns. Removing a statement can reveal that a later one is unsupported too. */
const RERUNS_MAX = 8

/** After this many runs with rejected originals, the server gets only translations. */
const ORIGINAL_RUNS_MAX = 3

/** Why each skipped step was skipped, by its index in the file's plan. */
export type SkippedSteps = Readonly<Record<number, SkipReason>>

export interface FileRun {
  readonly trial: Trial
  readonly skipped: SkippedSteps
  /** The steps of the trial. */
  readonly sent: readonly SentStep[]
  /** Why the server got the translation of a step in place of its original, by its index in the file's plan. */
  readonly findRejection: (index: number) => string | undefined
}

/**
 * Runs a user's case, and reruns it without the statements that either side does not support:
 * PostgreSQL-only syntax, and anything that the subject reports as unsupported. Such a statement
 * could otherwise abort a transaction and hide everything after it. The results decide what is
 * skipped, not the file format, so a comparison of two PostgreSQL servers keeps their SET statements.
 * In the same way, a server gets a translation only after it has rejected the original.
 * Nothing is skipped in a saved finding, where such a statement may be the bug.
 */
export async function runFile(
  { case: { header, plan }, sources }: LoadedCase,
  context: CaseContext,
  mustRun: (step: Step) => boolean = () => false,
): Promise<FileRun> {
  const { subject, profile } = context.sides
  const skipped: Record<number, SkipReason> = {}
  const originals = new Originals(plan.steps, keepWholeCursors(plan.steps, sources, mustRun))
  // Clients start at fixed step numbers.
  let originalRuns = subject.facts.address === IN_PROCESS || plan.clients ? 0 : ORIGINAL_RUNS_MAX
  for (let reruns = 0; ; reruns += 1) {
    const kept = [...plan.steps.keys()].filter((index) => !(index in skipped))
    const sent = originals.listSentSteps(kept, (step) => originalRuns > 0 && !mustRun(step))
    const steps = sent.map(({ step }) => step)
    const trial = await runCase({ header, plan: { ...plan, steps } }, context)
    const { evidence } = trial
    const finish = (): FileRun => ({
      trial,
      skipped,
      sent,
      findRejection: (index) => originals.findRejection(index),
    })
    const isLast = reruns === RERUNS_MAX || header.finding !== undefined
    if (isLast || evidence.concurrent || hasCrashed(evidence.reference)) return finish()
    const rejected = new Set<number>()
    for (const [at, because] of await findRefusedOriginals(evidence, context)) {
      const one = sent[at] as SentStep
      if (mustRun(one.step)) continue
      originals.reject(one, because)
      rejected.add(at)
    }
    const reasons = steps.map((step, at) => {
      const reason = findStepSkipReason(evidence, at, profile)
      return reason && !mustRun(step) ? reason : undefined
    })
    const excused = [...sent.keys()].filter((at) => reasons[at] || rejected.has(at))
    if (excused.length === 0) return finish()
    await abandonAttempt(trial, { steps: excused, reason: 'unsupported' }, context)
    // The other failures may only follow from a rejected original.
    if (rejected.size > 0) originalRuns -= 1
    else
      for (const at of excused)
        for (const index of sent[at]?.indexes ?? []) skipped[index] = reasons[at] as SkipReason
  }
}
