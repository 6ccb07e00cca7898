import { formatDiagnosis, printNoEffect } from '../../core/compat/diagnoses.js'
import { splitStatements } from '../../sql/split.js'
import { statementKind } from '../../sql/statement-kind.js'
import { isRejectedStep, type TypedFinding } from './headline-input.js'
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
  const meant = steps
    .slice(0, mismatch.stepIndex)
    .map((step) => ({ ...step, text: splitStatements(step.text)[0]?.text ?? '' }))
    .filter(({ text }) => statementKind(text) === kind || (kind === 'SET' && SETTING.test(text)))
  if (!isRepeated && meant.length > 0 && meant.every(isRejectedStep))
    return 'an error does not abort its transaction'
  const [setting = kind, ...others] = new Set(meant.flatMap(({ text }) => SETTING.exec(text) ?? []))
  const name = others.length > 0 ? kind : setting
  return isRepeated ? printNoEffect(name, true) : `${name} has no effect`
}
