import { formatDiagnosis, printNoEffect } from '../../core/compat/diagnoses.js'
import { splitStatements } from '../../sql/split.js'
import { controlsTransaction, statementKind } from '../../sql/statement-kind.js'
import { isRejectedStep, type TypedFinding, type TypedStep } from './headline-input.js'
import type { Sentences } from './statement-format.js'

/** A cause that an experiment has confirmed says more than its symptom, unless the symptom is a crash or a hang. */
export function describeCause(finding: TypedFinding): Sentences {
  const { rootCause, diagnosis = '', mismatch } = finding
  if (finding.isInReference && mismatch.code === 'internal-error')
    return ['DuckDB itself has the same internal error']
  if (!rootCause || ['crash', 'hang'].includes(mismatch.mismatch)) return []
  return [refineNoEffect(finding), formatDiagnosis(diagnosis)]
}

const SETTING = /^(?:RE)?SET (?:SESSION |LOCAL |GLOBAL )?(?:TIME ZONE|\w+)/i

/**
 * Names the setting that is ignored, since others may work. For a failed statement, the missing
 * effect is the abort of its transaction.
 */
export function refineNoEffect({ noEffect, steps, mismatch }: TypedFinding): string | undefined {
  if (!noEffect) return undefined
  const { kind, isRepeated } = noEffect
  const earlier = steps
    .slice(0, mismatch.stepIndex)
    .map((step) => ({ ...step, text: splitStatements(step.text)[0]?.text ?? '' }))
  const meant = earlier.filter(
    ({ text }) => statementKind(text) === kind || (kind === 'SET' && SETTING.test(text)),
  )
  if (!isRepeated && meant.length > 0 && meant.every(isRejectedStep))
    return 'an error does not abort its transaction'
  const [setting = kind, ...others] = new Set(meant.flatMap(({ text }) => SETTING.exec(text) ?? []))
  const name = others.length > 0 ? kind : setting
  if (isRepeated) return printNoEffect(name, true)
  const isUndone = !controlsTransaction(kind) && meant.some((step) => isRolledBack(step, earlier))
  return `${name} has no effect${isUndone ? ' after a ROLLBACK' : ''}`
}

/** The experiment cannot tell an ignored statement from one that a ROLLBACK has undone. */
function isRolledBack(step: TypedStep, steps: readonly TypedStep[]): boolean {
  const later = steps.slice(steps.indexOf(step)).filter(({ session }) => session === step.session)
  return later.map(({ text }) => statementKind(text)).find(controlsTransaction) === 'ROLLBACK'
}
