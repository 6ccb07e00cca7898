import { clipLine } from '../../../core/clip.js'
import { hasFaultSteps } from '../../../core/fault-step.js'
import type { Evidence, StepRecord } from '../../../core/history.js'
import { statementAt } from '../../../core/plan.js'
import { formatDuration } from '../../../report/numbers.js'
import type { SuiteCase } from './suite/suite-folder.js'

/** A step is recorded as slow from this time on. The distance to WARNING_MS keeps noise from causing warnings. */
const RECORDED_MS = 500
const WARNING_MS = 1_000
/** A busy machine also slows the reference. */
const SLOWER_THAN_REFERENCE = 10
const SQL_LENGTH_MAX = 80

/** Returns the numbers of the steps, counted from 1, that took long on the subject but not on the reference. */
export function listSlowSteps(evidence: Evidence, msMin = RECORDED_MS): readonly number[] {
  const { plan, subject, reference, concurrent } = evidence
  if (concurrent || hasFaultSteps(plan)) return []
  const isSlow = (record: StepRecord, at: number): boolean => {
    const usualMs = measureMs(reference.records[at])
    // A missing response fails a check of its own.
    const isAnswered = record.outcomes.every(({ kind }) => kind !== 'unknown')
    return isAnswered && measureMs(record) >= Math.max(msMin, SLOWER_THAN_REFERENCE * usualMs)
  }
  return subject.records.filter(isSlow).map(({ stepIndex }) => stepIndex + 1)
}

/** Describes the steps that have become slow since the recording, if there are any. */
export function describeSlowdown(recorded: SuiteCase, evidence: Evidence): string | undefined {
  if (recorded.isUnrecorded || recorded.isOutdated) return undefined
  const [first, ...others] = listSlowSteps(evidence, WARNING_MS).filter(
    (step) => !recorded.slowSteps?.includes(step),
  )
  if (first === undefined) return undefined
  const time = formatDuration(measureMs(evidence.subject.records[first - 1]))
  const sql = clipLine(statementAt(evidence.plan, first - 1)?.sql ?? '', SQL_LENGTH_MAX)
  const more = others.length > 0 ? ` (and ${others.length} more)` : ''
  return `step ${first}${more} has become slow: it took ${time}, and less than ${RECORDED_MS} ms when it was recorded: ${sql}`
}

function measureMs(record: StepRecord | undefined): number {
  return record ? Number(record.completedNs - record.invokedNs) / 1e6 : 0
}
