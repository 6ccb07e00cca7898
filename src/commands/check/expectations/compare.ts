import { buildMissingValue } from '../../../compare/rows/row-differences.js'
import { isShapePart } from '../../../compare/table-columns.js'
import type { MissingValue } from '../../../core/assertion.js'
import type { Damage } from '../../../core/excuse.js'
import { LOCATION } from '../../../core/mismatch-location.js'
import { isDataMismatch, severityRank } from '../../../core/severity.js'
import type { MismatchKind } from '../../../core/verdict.js'
import { rankUnusual } from '../../../values/ordinary.js'
import { renameFailures, repeatsRecordedOutcome } from './broken-responses.js'
import {
  ANSWER,
  type CheckFailure,
  type CheckLocation,
  type CheckResult,
  type CheckResults,
  formatCheckId,
  isAnomaly,
  isDependent,
  isFatal,
  JUDGED,
  parseStepIndex,
} from './check-result.js'
import { digestFailure, digestValue, type Expectation, type Expectations } from './expectation.js'

/**
 * A difference between a check's recorded and current result.
 *
 * - `regression`: the check fails in a way that was not recorded, or no longer executes.
 * - `fixed`: the check failed, and now passes.
 * - `changed`: a snapshot or a detail of a failure changed, or a fix exposed a milder failure. None is wrong data.
 * - `exposed`: an old failure that a fix has uncovered.
 * - `flaky`: a regression that needed confirmation and did not reproduce.
 * - `version`: the result is correct for the DuckDB version to which the server has moved.
 * - `unrecorded`: a failure for which an outdated recording has no result.
 */
export interface Change extends CheckLocation {
  readonly kind: 'regression' | 'fixed' | 'changed' | 'exposed' | 'flaky' | 'version' | 'unrecorded'
  /** Undefined if the check did not execute. The mismatch of a regression shows what is new. */
  readonly result?: CheckResult
  /** The check executes for the first time, because a more severe failure was fixed. */
  readonly isBehindFix?: true
  /** The recording has no line for this failure, or only an incomplete one. */
  readonly lacksRecord?: true
  /** The experiment or recording that shows why it is no regression. */
  readonly evidence?: string
  /** For flaky wrong data: where the recorded bug that explains it can cause any. */
  readonly damage?: Damage
}

/** The regression rule. It is a pure function of the expectations and the results. */
export function compareResults(recorded: Expectations, results: CheckResults): Change[] {
  const expectations = renameFailures(recorded, results)
  const changes = [...expectations].flatMap(([id, expectation]) => {
    const result = results.get(id)
    if (!result) return compareAbsent(expectation, results)
    return compareCheck(expectation, result).map(
      (one): Change =>
        expectation.isIncomplete && isRegression(one) ? { ...one, lacksRecord: true } : one,
    )
  })
  const fixes = changes.filter(({ kind, name }) => kind === 'fixed' && BLOCKING_CHECKS.has(name))
  for (const [id, result] of results) {
    if (!result.failure || expectations.has(id)) continue
    if (isExposedByFix(result, fixes) || repeatsRecordedOutcome(result, expectations, results))
      changes.push({ ...toChange('changed', result), lacksRecord: true, isBehindFix: true })
    else changes.push({ ...toChange('regression', result), lacksRecord: true })
  }
  // A check that is listed only if it fails may be absent because a regression kept it from executing.
  const regressed = new Set(changes.filter(isRegression).map(({ section }) => section))
  return changes.filter(
    (one) => one.kind !== 'fixed' || one.result || isAnomaly(one) || !regressed.has(one.section),
  )
}

/** The checks whose failure keeps other checks from executing. */
const BLOCKING_CHECKS: ReadonlyMap<string, MismatchKind> = new Map([
  ['no-crash', 'crash'],
  ['no-hang', 'hang'],
  ['protocol', 'protocol'],
  ['succeeds', 'outcome'],
  ['outcome', 'outcome'],
])

/** A failure may be gone only because a regression keeps its step from executing as it did. */
export function dropUnreachedFixes(changes: readonly Change[]): readonly Change[] {
  const locate = (one: Change): number => parseStepIndex(one) ?? Number.MAX_SAFE_INTEGER
  const blockedAt = changes
    .filter(
      (one) =>
        isRegression(one) &&
        (!one.result || BLOCKING_CHECKS.has(one.name) || one.name.startsWith('other:protocol')),
    )
    .reduce((first, one) => Math.min(first, locate(one)), Infinity)
  return changes.filter((one) => one.kind !== 'fixed' || locate(one) < blockedAt)
}

/** Whether a check executes for the first time because a more severe failure was fixed. */
function isExposedByFix(result: CheckResult, fixes: readonly Change[]): boolean {
  const { failure, stepIndex } = result
  if (!failure || stepIndex === undefined || isAnomaly(result) || isFatal(failure)) return false
  return fixes.some((fix) => {
    const [kind = '', at = Infinity] = [BLOCKING_CHECKS.get(fix.name), parseStepIndex(fix)]
    const wasBlocked =
      at === stepIndex || (at < stepIndex && kind !== 'outcome' && !isDependent(result))
    return wasBlocked && severityRank(kind) < severityRank(failure.mismatch.mismatch)
  })
}

function toChange(kind: Change['kind'], result: CheckResult): Change {
  return { kind, section: result.section, name: result.name, result }
}

function compareAbsent(expectation: Expectation, results: CheckResults): Change[] {
  const { section, name, status } = expectation
  // These checks are listed only if they fail. Another check shows whether they executed.
  const witness = isAnomaly(expectation) ? JUDGED : name.startsWith('other:') && 'outcome'
  if (witness) {
    // The outcomes of a batch belong to its statements.
    const hasExecuted = [section, `${section}.1`].some((one) =>
      results.has(formatCheckId({ section: one, name: witness })),
    )
    return status === 'fail' && hasExecuted ? [{ kind: 'fixed', section, name }] : []
  }
  return status === 'pass' && !isDependent(expectation)
    ? [{ kind: 'regression', section, name }]
    : []
}

function compareCheck(expectation: Expectation, result: CheckResult): Change[] {
  const { status, positions = [], sqlstate, note } = expectation
  const { failure } = result
  if (expectation.snapshot && expectation.snapshot !== result.snapshot)
    return [toChange(result.name === ANSWER ? 'regression' : 'changed', result)]
  if (!failure) return status === 'fail' ? [toChange('fixed', result)] : []
  const regress = (shown: CheckFailure, previous?: string): Change[] => [
    toChange('regression', { ...result, failure: previous ? addPrevious(shown, previous) : shown }),
  ]
  if (status === 'pass' || status === 'optional')
    return regress(
      failure,
      sqlstate && sqlstate !== result.sqlstate ? `SQLSTATE ${sqlstate}` : undefined,
    )
  const recorded = new Set(positions)
  const added = failure.missing?.filter(({ position }) => !recorded.has(position)) ?? []
  if (added.length > 0) return regress(focusOnValues(failure, added))
  const kind = classifyFailure(expectation, failure)
  if (kind === 'regression')
    return regress(focusOnValues(failure, listNewValues(expectation, failure)), note)
  return kind && status === 'fail' ? [toChange(kind, result)] : []
}

/** Compares a failure with the recorded failure of the same check. Undefined if nothing has changed. */
function classifyFailure(
  expectation: Expectation,
  failure: CheckFailure,
): Change['kind'] | undefined {
  const { digest, symptoms, values, positions = [] } = expectation
  const isSameResult = digest === digestFailure(failure)
  // Which rows are paired, and so the symptom of the same wrong values, can depend on the row order.
  if (isSameResult && !isFatal(failure)) return undefined
  const hasNewSymptom = symptoms && !failure.symptoms.every((one) => symptoms.includes(one))
  if (failure.missing && failure.missing.length < positions.length)
    return (values ? listNewValues(expectation, failure).length > 0 : hasNewSymptom)
      ? 'regression'
      : 'fixed'
  if (hasNewSymptom) return 'regression'
  if (digest === undefined) return classifyParts(expectation, failure)
  if (isSameResult) return undefined
  return isDataMismatch(failure.mismatch.mismatch) || isFatal(failure) ? 'regression' : 'changed'
}

/** A table's varying failure excuses only the columns that were wrong in the recording. */
function classifyParts({ parts }: Expectation, failure: CheckFailure): Change['kind'] | undefined {
  if (!parts) return undefined
  const isNew = ([name, hash]: [string, string]) =>
    parts.has(name) ? (parts.get(name) ?? hash) !== hash : !isShapePart(name)
  return [...(failure.parts ?? [])].some(isNew) ? 'regression' : undefined
}

function listNewValues({ values }: Expectation, { missing = [] }: CheckFailure): MissingValue[] {
  return values ? missing.filter((one) => !values.includes(digestValue(one))) : []
}

/** Makes a column's failure show one of these values, because its other wrong values are old. */
function focusOnValues(failure: CheckFailure, values: readonly MissingValue[]): CheckFailure {
  const [first] = values.toSorted(
    (one, other) => rankUnusual(one.expected) - rankUnusual(other.expected),
  )
  const column = failure.mismatch[LOCATION]?.cell?.column
  if (!first || !column) return failure
  const at = failure.all.findIndex((one) =>
    values.some(({ expected }) => expected === one[LOCATION]?.cell?.reference),
  )
  const mismatch = failure.all[at] ?? { ...failure.mismatch, ...buildMissingValue(column, first) }
  return { ...failure, mismatch }
}

export function addPrevious(failure: CheckFailure, previous: string): CheckFailure {
  const { mismatch } = failure
  return { ...failure, mismatch: { ...mismatch, facts: { ...mismatch.facts, previous } } }
}

export function isRegression({ kind }: Pick<Change, 'kind'>): boolean {
  return kind === 'regression'
}
