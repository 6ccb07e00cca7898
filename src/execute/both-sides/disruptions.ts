import { buildGap } from '../../core/gap.js'
import type { Evidence, StepRecord } from '../../core/history.js'
import { isFatalMismatch } from '../../core/severity.js'
import {
  buildInconclusive,
  type Mismatch,
  mismatchesIn,
  type Verdict,
  verdictOf,
} from '../../core/verdict.js'
import { isAllowedRejection } from './permitted-rejections.js'
import { isExcusable } from './shared-mismatches.js'
import { isUnaffectedRead } from './unaffected-reads.js'

/** An error that is no bug of the subject, but after which the two sides may differ. */
export interface Disruption {
  readonly stepIndex: number
  readonly because: string
  /** Whether a later step's result is the same either way. */
  readonly spares?: (stepIndex: number) => boolean
}

/** Finds the first rejection that the reference could not follow. */
export function findDisruption(evidence: Evidence): Disruption | undefined {
  const { reference, subject } = evidence
  const describeEnd = (record: StepRecord | undefined) =>
    record?.outcomes.map((one) => one.kind === 'error' && one.errorClass).join()
  const record = subject.records.find(
    (one) =>
      isAllowedRejection(one, subject) &&
      describeEnd(one) !== describeEnd(reference.records[one.stepIndex]),
  )
  if (!record) return undefined
  const what =
    record.rejection === 'withheld'
      ? 'goldeneye withheld a statement from the server'
      : 'the server rejected a statement, as it may'
  const because = `${what}, and the reference cannot follow that`
  const { stepIndex } = record
  const spares = (readAt: number) => isUnaffectedRead(evidence, { readAt, rejectedAt: stepIndex })
  return { stepIndex, because, spares }
}

/** Keeps the mismatches that a disruption cannot have caused. Without any, a mismatch becomes inconclusive. */
export function maskAfterDisruption(
  verdict: Verdict,
  { stepIndex, because, spares }: Disruption,
): Verdict {
  if (verdict.kind !== 'mismatch') return verdict
  const own = mismatchesIn(verdict).filter(
    (one) =>
      isIndependent(one) ||
      (one.stepIndex !== undefined && (one.stepIndex < stepIndex || spares?.(one.stepIndex))),
  )
  const ignored = [...verdict.ignored, buildGap('masked', 'case', 'the rest of a case', because)]
  return own.length > 0 ? verdictOf(own, ignored) : buildInconclusive(because, ignored)
}

/** These are wrong whatever the reference did. */
const WRONG_BY_ITSELF: readonly string[] = ['nodes', 'lost-commit', 'double-commit', 'stray-commit']

function isIndependent(one: Mismatch): boolean {
  return !isExcusable(one) || isFatalMismatch(one) || WRONG_BY_ITSELF.includes(one.mismatch)
}
