import { isOtherConflict } from '../../../compare/error-class.js'
import { VARYING_ASPECT } from '../../../compare/varying/results.js'
import { isMisplacedMessage } from '../../../core/compat/outcomes.js'
import type { Evidence } from '../../../core/history.js'
import { readLeniently } from '../../../core/outcome.js'
import { statementAt, statementsOf } from '../../../core/plan.js'
import { parseKey } from '../../../core/state.js'
import { NODE_ORACLE } from '../../../core/verdict.js'
import {
  formatCheckId,
  getAspect,
  isAnomaly,
  isFatal,
  JUDGED,
  parseStepIndex,
  UNCHECKED,
} from './check-result.js'
import { type Change, isRegression } from './compare.js'
import { type Expectations, isOlderFormat } from './expectation.js'
import { createCommitMask } from './older-commit-rules.js'
import { createRowsMask } from './older-row-rules.js'
import type { CheckedRun } from './run-checks.js'

/**
 * The releases that wrote formats 1 to 3 excused more. A failure that they excused may be as old as the
 * recording, so it is only `unrecorded` until the next update.
 */
export function markUnrecorded(
  changes: readonly Change[],
  expectations: Expectations,
  run: CheckedRun,
): readonly Change[] {
  const masks = [
    createRowsMask(expectations, run.trial.evidence),
    createVaryingMask(expectations, run),
    ...(expectations.values().next().value?.isBeforeFormat4
      ? [createFormat3Mask(expectations, run)]
      : []),
    createCommitMask(changes, expectations, run),
    ...(isOlderFormat(expectations) ? [createFormat2Mask(changes, expectations, run)] : []),
  ]
  return changes.map((one) =>
    isRegression(one) && masks.some((wasExcused) => wasExcused(one))
      ? { ...one, kind: 'unrecorded' }
      : one,
  )
}

type Mask = (change: Change) => boolean

const OF_VALUES = /^(?:value|format|rows|order|other)/

/** Earlier releases of format 4 compared nothing in a varying column, or in one that calls `current_database()`. */
function createVaryingMask(expectations: Expectations, { trial }: CheckedRun): Mask {
  const isRecorded = [...expectations.values()].some((one) => getAspect(one) === VARYING_ASPECT)
  return (one) => {
    if (getAspect(one) === VARYING_ASPECT) return !isRecorded
    const sql = statementAt(trial.evidence.plan, one.result?.stepIndex)?.sql ?? ''
    return (
      /\bcurrent_database\b/i.test(sql) &&
      /^(?:value|format):/.test(one.name) &&
      !expectations.has(formatCheckId(one)) &&
      expectations.has(`${one.section} row-count`)
    )
  }
}

function createFormat3Mask(expectations: Expectations, { trial: { evidence } }: CheckedRun): Mask {
  const withValues = new Set(
    [...expectations.values()]
      .filter((one) => getAspect(one) === 'value')
      .map(({ section }) => section),
  )
  return (one) => {
    const { section, name, result } = one
    if (isFatal(result?.failure)) return false
    if (result?.failure?.mismatch.code === 'wrong-error-class') {
      // They took any constraint error for a transaction error, and the reverse.
      const [left, right] = [evidence.reference, evidence.subject].map(({ records }) =>
        records[result.stepIndex ?? -1]?.outcomes.at(-1),
      )
      if (left?.kind === 'error' && right?.kind === 'error' && isOtherConflict(left, right))
        return true
    }
    if (expectations.has(formatCheckId(one))) return false
    if (name === UNCHECKED.name || name === 'other:tag') return true
    // They compared no count behind a surplus result set.
    if (name === 'tag-count') return expectations.get(`${section} outcome`)?.status === 'fail'
    const { point } = parseKey(name)
    if (point !== undefined) return !evidence.subject.statePoints?.includes(point)
    // They had no verdict for an unreadable node, and excused every anomaly after an upstream bug.
    if (name === 'unreadable') return !expectations.has(`${section} ${JUDGED}`)
    if (isAnomaly(one))
      return (
        result?.oracle !== NODE_ORACLE &&
        (evidence.upstreamFrom ?? NaN) <= (result?.stepIndex ?? Infinity)
      )
    // With a clock in a condition or beside a LIMIT, they compared only the row count, or only the sort keys.
    const hasClockColumn = evidence.reference.records[result?.stepIndex ?? -1]?.allowed?.varying
    if (name === 'other:allowed-rows' && hasClockColumn) return true
    return (
      OF_VALUES.test(name) && expectations.has(`${section} row-count`) && !withValues.has(section)
    )
  }
}

function createFormat2Mask(
  changes: readonly Change[],
  expectations: Expectations,
  { results, trial }: CheckedRun,
): Mask {
  const recorded = ({ section }: Change, name: string) => expectations.get(`${section} ${name}`)
  // They permitted almost any error as a rejection, and then ran the reference without that write.
  const rejection = changes.find(
    (one) =>
      one.name === 'succeeds' &&
      statementAt(trial.evidence.plan, one.result?.stepIndex)?.mayReject &&
      !recorded(one, 'succeeds'),
  )
  // In a case with a sequence, they did not look up the rows that a LIMIT allows.
  const hasSequence = statementsOf(trial.evidence.plan).some(({ sql }) => /nextval/i.test(sql))
  const wasBehindViolation = createViolationMask(expectations, trial.evidence)
  return (one) => {
    if (one.name.startsWith('other:narrow-type') || wasBehindViolation(one)) return true
    if (getAspect(one) === 'stable' || one.name === 'other:fatal') return true
    const isNewCheck = !recorded(one, one.name)
    if (hasSequence && isNewCheck && recorded(one, 'row-count') && OF_VALUES.test(one.name))
      return true
    // They read the state only at the end of a case.
    if (parseKey(one.name).point !== undefined) return true
    if (rejection && !isFatal(one.result?.failure))
      return (parseStepIndex(one) ?? Infinity) >= (parseStepIndex(rejection) ?? 0)
    // If a rerun with other settings failed a step, they recorded that it succeeds, but no result.
    const isUncompared = results.has(`${one.section} columns`) && !recorded(one, 'columns')
    return (
      recorded(one, 'succeeds')?.status === 'pass' &&
      (!recorded(one, 'outcome') || (recorded(one, 'outcome')?.status === 'pass' && isUncompared))
    )
  }
}

/**
 * They compared nothing behind a protocol violation, and then gave up the session or replaced it. A
 * check that passed all the same is still a regression.
 */
function createViolationMask(
  expectations: Expectations,
  { subject }: Evidence,
): (change: Change) => boolean {
  const tolerated = subject.records.filter(
    ({ outcomes, stepIndex }) =>
      outcomes.some((one) => isMisplacedMessage(one) || readLeniently(one) !== one) &&
      isRecordedViolation(expectations, stepIndex),
  )
  const [first] = tolerated
  return (change) => {
    const stepIndex = parseStepIndex(change)
    // A crash may follow the misplaced message at which they stopped reading.
    if (change.name === 'no-crash' || change.name === 'no-hang')
      if (stepIndex !== undefined && isRecordedViolation(expectations, stepIndex)) return true
    if (!first || (stepIndex ?? Infinity) < first.stepIndex) return false
    return expectations.get(formatCheckId(change))?.status !== 'pass'
  }
}

function isRecordedViolation(expectations: Expectations, stepIndex: number): boolean {
  const status = expectations.get(`step ${stepIndex + 1} protocol`)?.status
  return status === 'fail' || status === 'unstable'
}
