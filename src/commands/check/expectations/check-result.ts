import { VARYING_ASPECT } from '../../../compare/varying/results.js'
import type { MissingValue } from '../../../core/assertion.js'
import { isDataMismatch, isFatalMismatch } from '../../../core/severity.js'
import type { Mismatch } from '../../../core/verdict.js'

export interface CheckFailure {
  /** The mismatch to show. */
  readonly mismatch: Mismatch
  /** A column can have wrong values with several symptoms. */
  readonly all: readonly Mismatch[]
  /** How the check fails, without values or names: `wrong-value/sign`. */
  readonly symptoms: readonly string[]
  /** The wrong result without names, addresses and other details that vary between runs. */
  readonly observed: string
  /** The class of the error that the server should not have sent. */
  readonly errorClass?: string
  readonly isSecondary?: boolean
  readonly missing?: readonly MissingValue[]
  readonly parts?: ReadonlyMap<string, string>
  readonly columns?: readonly string[]
}

/** An assertion of an oracle, under the name that expectation files use for it. */
export interface CheckResult extends CheckLocation {
  readonly oracle: string
  readonly stepIndex?: number
  readonly sqlstate?: string
  /** A hash of an answer that only the server can give. */
  readonly snapshot?: string
  /** Undefined if the check passed. */
  readonly failure?: CheckFailure
}

/** The executed checks of one case, by `formatCheckId`. A check that did not execute is absent. */
export type CheckResults = ReadonlyMap<string, CheckResult>

export interface CheckLocation {
  /** `step 3`, `step 3.2` for the second statement of a batch, `state`, `startup` or `oracle NAME`. */
  readonly section: string
  readonly name: string
}

export function formatCheckId({ section, name }: CheckLocation): string {
  return `${section} ${name}`
}

/** The check that passes if an oracle reached a verdict. Its other checks are anomalies. */
export const JUDGED = 'judged'

export const SNAPSHOT = 'snapshot'

/** The snapshot of a query that only the server can run. Unlike that of a catalog query, it must not change. */
export const ANSWER = 'answer'

/** Listed only if it fails: a table that had to be compared within the case was not. */
export const UNCHECKED = { section: 'state', name: 'unchecked' } as const

/** A further symptom of any error that DuckDB calls internal, so that no ordinary recorded error excuses it. */
export const INTERNAL_SYMPTOM = 'INTERNAL'

/** An anomaly is listed only if it occurs, so its absence is a pass. */
export function isAnomaly({ section, name }: CheckLocation): boolean {
  return section.startsWith('oracle ') && name !== JUDGED
}

/** The name without its column, object or step: `value` for `value:2`. */
export function getAspect({ name }: Pick<CheckLocation, 'name'>): string {
  return name.replace(/:.*/, '')
}

/**
 * A dependent check covers what the other checks leave over, so it depends on their
 * results. Its absence is not a regression by itself.
 */
export function isDependent(check: CheckLocation): boolean {
  return ['rows', 'order', 'other', 'stable', SNAPSHOT, VARYING_ASPECT].includes(getAspect(check))
}

export function parseStepIndex({ section }: Pick<CheckLocation, 'section'>): number | undefined {
  const number = /^step (\d+)/.exec(section)?.[1]
  return number === undefined ? undefined : Number(number) - 1
}

/** A new crash, hang, internal error or lost commit fails the job even if it does not reproduce. */
export function isFatal(failure: CheckFailure | undefined): boolean {
  return (
    failure !== undefined &&
    (isFatalMismatch(failure.mismatch) || failure.mismatch.mismatch === 'lost-commit')
  )
}

export function hasWrongData(failure: CheckFailure | undefined): boolean {
  return failure !== undefined && isDataMismatch(failure.mismatch.mismatch)
}

/** Escapes every character that could separate words in an expectation file. */
export function escapeWord(text: string): string {
  return text.replaceAll(/[^\w:.${}"-]/gu, (char) =>
    Buffer.from(char).toString('hex').replaceAll(/../g, '%$&'),
  )
}

/** Shows the failure of a check that no oracle reports. */
export function buildCheckMismatch(
  mismatch: Mismatch['mismatch'],
  summary: string,
  [reference, subject]: readonly [string, string],
  stepIndex?: number,
): Mismatch {
  return { kind: 'mismatch', mismatch, stepIndex, summary, reference, subject, ignored: [] }
}
