import { clipLine } from '../../core/clip.js'
import type { History } from '../../core/history.js'
import type { Plan } from '../../core/plan.js'
import { splitStatements } from '../../sql/split.js'
import { statementKind } from '../../sql/statement-kind.js'
import { getAgreementMessage } from '../../targets/absent.js'
import { findFirstMismatch, type Trial } from './trial.js'

/** Maximum length of a description, in characters. */
const SHOWN_MAX = 160

/** Briefly describes a trial that did not reproduce a finding, such as `both sides agree`. */
export function describeOutcomeOf(trial: Trial): string {
  const shown = findFirstMismatch(trial)
  if (shown) {
    const { mismatch, summary, stepIndex } = shown.mismatch
    const where = stepIndex === undefined ? 'at the end' : `at step ${stepIndex + 1}`
    return clipLine(`a different mismatch ${where}: ${mismatch}, ${summary}`, SHOWN_MAX)
  }
  const unclear = trial.verdicts.find(({ verdict }) => verdict.kind === 'inconclusive')?.verdict
  if (unclear?.kind === 'inconclusive')
    return clipLine(`inconclusive: ${unclear.because}`, SHOWN_MAX)
  return trial.verdicts.length > 0
    ? getAgreementMessage(trial.evidence.reference.target)
    : 'no oracle applies'
}

/**
 * Explains why a reduction candidate is not run on the subject: the reference rejects a statement
 * of one of `kinds` (any kind if omitted), or no remaining statement could reproduce the finding.
 */
export function describeReferenceRejection(
  plan: Plan,
  { records }: History,
  kinds?: ReadonlySet<string>,
): string {
  for (const { stepIndex, outcomes } of records) {
    const step = plan.steps[stepIndex]
    const error = outcomes.find((outcome) => outcome.kind === 'error')
    if (step?.kind !== 'statement' || error?.kind !== 'error') continue
    const { sql } = step.statement
    if (kinds && !kinds.has(statementKind(sql))) continue
    const kind = statementKind(splitStatements(sql)[outcomes.indexOf(error)]?.text ?? sql)
    const [firstLine] = error.message.trimStart().split('\n', 1)
    return clipLine(`the reference rejects ${kind}: ${firstLine}`, SHOWN_MAX)
  }
  return 'no remaining statement could reproduce it'
}
