import type { Mismatch, MismatchKind } from '../../model/verdict.js'

/** Why a check failed. */
export interface CheckFailure {
  readonly kind: MismatchKind
  /** What is wrong, without values: `Wrong DATE value`. */
  readonly title: string
  readonly expected: string
  readonly actual: string
  /** The wrong result without names, addresses and other details that vary between runs. */
  readonly observed: string
  /** For the values of a column: each reference value that the subject did not return, the most ordinary first. */
  readonly cells?: readonly WrongCell[]
  /** The mismatch as its oracle reported it, if it describes exactly this failure. */
  readonly mismatch?: Mismatch
}

export interface WrongCell {
  /** The position among the reference's sorted values, from 1. Row order does not affect it. */
  readonly position: number
  readonly expected: string
  readonly actual: string
}

/** One executed check of a step, such as `tag` or `value:2`. */
export interface NamedCheck {
  readonly name: string
  /** Undefined if the check passed. */
  readonly failure?: CheckFailure
}

export interface CheckResult extends NamedCheck {
  /** `step 3`, `step 3.2` for the second statement of a batch, `state` or `oracle NAME`. */
  readonly section: string
  readonly oracle: string
  readonly stepIndex?: number
}

/** The executed checks of one case, by `formatCheckId`. A check that did not execute is absent. */
export type CheckResults = ReadonlyMap<string, CheckResult>

export interface CheckLocation {
  readonly section: string
  readonly name: string
}

export function formatCheckId({ section, name }: CheckLocation): string {
  return `${section} ${name}`
}

/** The check that passes if an oracle reached a verdict. Its other checks are anomalies. */
export const JUDGED = 'judged'

/** An anomaly is listed only if it occurs, so its absence is a pass. */
export function isAnomaly({ section, name }: CheckLocation): boolean {
  return section.startsWith('oracle ') && name !== JUDGED
}

/** The name without its column, object or step: `value` for `value:2`. */
export function getAspect({ name }: Pick<CheckLocation, 'name'>): string {
  return name.replace(/:.*/, '')
}

/**
 * A dependent check covers what the step's other checks leave over, so it depends on their
 * results. Its absence is not a regression by itself.
 */
export function isDependent(check: CheckLocation): boolean {
  return ['rows', 'order', 'other'].includes(getAspect(check))
}

export function parseStepIndex({ section }: Pick<CheckLocation, 'section'>): number | undefined {
  const number = /^step (\d+)/.exec(section)?.[1]
  return number === undefined ? undefined : Number(number) - 1
}

const FATAL_KINDS: ReadonlySet<MismatchKind> = new Set([
  'crash',
  'hang',
  'lost-commit',
  'server-report',
])

/** A new failure of these kinds fails the job even if it does not reproduce. */
export function isFatal(failure: CheckFailure | undefined): boolean {
  return failure !== undefined && FATAL_KINDS.has(failure.kind)
}

type FailureText = Omit<CheckFailure, 'observed'> & Partial<Pick<CheckFailure, 'observed'>>

export function buildNamedCheck(name: string, isPassed: boolean, failure: FailureText): NamedCheck {
  return isPassed ? { name } : { name, failure: { observed: failure.actual, ...failure } }
}
