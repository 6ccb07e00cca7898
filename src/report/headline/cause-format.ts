import { DIAGNOSES, diagnoseNoEffect } from '../../core/diagnosis.js'
import { splitStatements } from '../../sql/split.js'
import { controlsTransaction, statementKind } from '../../sql/statement-kind.js'
import { isRejectedStep, type TypedFinding, type TypedStep } from './headline-input.js'
import type { Sentences } from './statement-format.js'

/** How headlines show the stored diagnoses that are unclear, or that claim more than goldeneye has tested. */
const IN_HEADLINE: Readonly<Record<string, string>> = {
  // A pool that assigns a connection per statement gives the same result in this experiment.
  [DIAGNOSES.sharedConnection]: 'sessions do not have a dedicated connection',
  // goldeneye closes sessions with Terminate, like drivers do. The server may handle a broken
  // socket differently.
  [DIAGNOSES.commitsAtEnd]: 'an open transaction is committed when its client sends Terminate',
  [DIAGNOSES.node]: 'a node returns stale reads',
  [DIAGNOSES.repeated]: 'a prepared statement keeps returning its first result',
  [DIAGNOSES.onlyFirst]: 'only the first statement of a batch is executed',
  [DIAGNOSES.onlyLast]: 'only the last statement of a batch is executed',
  [DIAGNOSES.keyword]: 'a keyword inside a statement is mistaken for its command',
  [DIAGNOSES.searchPath]: 'the search path leaks between sessions',
  [DIAGNOSES.olderTransaction]: "the server behaves as if another client's transaction were open",
  [DIAGNOSES.earlySnapshot]: 'the snapshot is taken at BEGIN instead of at the first read',
  [DIAGNOSES.nullParameter]: 'a NULL parameter is treated as an empty string',
  [DIAGNOSES.parameterText]: 'the text of a parameter is altered',
  [DIAGNOSES.binaryParameter]: 'a binary parameter is decoded incorrectly',
}

export function formatDiagnosis(diagnosis: string): string {
  return IN_HEADLINE[diagnosis] ?? diagnosis
}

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
  if (isRepeated) return diagnoseNoEffect(name, true).diagnosis
  const isUndone = !controlsTransaction(kind) && meant.some((step) => isRolledBack(step, earlier))
  return `${name} has no effect${isUndone ? ' after a ROLLBACK' : ''}`
}

/** The experiment cannot tell an ignored statement from one that a ROLLBACK has undone. */
function isRolledBack(step: TypedStep, steps: readonly TypedStep[]): boolean {
  const later = steps.slice(steps.indexOf(step)).filter(({ session }) => session === step.session)
  return later.map(({ text }) => statementKind(text)).find(controlsTransaction) === 'ROLLBACK'
}
