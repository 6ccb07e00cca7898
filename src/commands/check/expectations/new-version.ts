import { findDifferingSteps } from '../../../compare/differing-steps.js'
import { formatCheckId, parseStepIndex } from './check-result.js'
import { type Change, isRegression } from './compare.js'
import { type CaseVerdict, compareRun } from './compare-run.js'
import type { Recording } from './expectation.js'
import { type CheckContext, rerunReference } from './run-checks.js'
import { isUnrecorded } from './unrecorded.js'

/**
 * Judges the subject's results again with the DuckDB version to which the server has moved. Where
 * a check has regressed, that version decides. `context` has it as its reference.
 */
export async function judgeOnNewVersion(
  old: CaseVerdict,
  recording: Recording,
  context: CheckContext,
): Promise<CaseVerdict> {
  const { profile } = context.sides
  const { evidence } = old.run.trial
  const run = await rerunReference(old.run, context)
  const { reference } = run.trial.evidence
  const again = await compareRun(run, recording, context)
  const changedSteps = new Set(findDifferingSteps({ ...evidence, subject: reference }, profile))
  // A statement that fails in the new version has no rows to check, and creates no object.
  const isGone = (change: Change): boolean =>
    !change.result &&
    (change.section === 'state'
      ? changedSteps.size > 0 && evidence.subject.state[0]?.kind === 'state'
      : changedSteps.has(parseStepIndex(change) ?? -1))
  const sections = new Set(old.changes.filter(isRegression).map(({ section }) => section))
  const remaining = again.changes.filter(
    (one) => (isRegression(one) || isUnrecorded(one)) && sections.has(one.section) && !isGone(one),
  )
  const ids = new Set(remaining.map(formatCheckId))
  const others = old.changes
    .filter((one) => !ids.has(formatCheckId(one)))
    .map((one): Change => (isRegression(one) ? { ...one, kind: 'version' } : one))
  return { ...again, shared: old.shared, changes: [...remaining, ...others] }
}
