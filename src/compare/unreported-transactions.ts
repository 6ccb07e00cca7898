import type { Evidence, History } from '../core/history.js'
import { isSuccess } from '../core/outcome.js'

/** Whether the subject reports a transaction after any step. */
export function reportsTransactions({ records }: History): boolean {
  return records.some(({ status = 'I' }) => status !== 'I')
}

/** Whether both sides succeeded, although only one may have returned rows. */
export function haveBothSucceeded({ reference, subject }: Evidence, stepIndex: number): boolean {
  return [reference, subject].every(({ records }) => records[stepIndex]?.outcomes.every(isSuccess))
}

const unreported = new WeakMap<Evidence, ReadonlyMap<number, number>>()

/**
 * A subject that reports an idle status after a successful BEGIN either never reports transactions,
 * or did not begin this one. Only later steps can tell which, so they are still compared. Returns
 * the first step with this bug, if it explains the subject's status at the given step.
 */
export function findUnreportedBegin(evidence: Evidence, stepIndex: number): number | undefined {
  const steps = unreported.getOrInsertComputed(evidence, () => mapUnreportedSteps(evidence))
  return steps.get(stepIndex)
}

function mapUnreportedSteps(evidence: Evidence): ReadonlyMap<number, number> {
  const steps = new Map<number, number>()
  const reportsAny = reportsTransactions(evidence.subject)
  /** The sessions that are in a transaction on the reference, each with its BEGIN if that was not reported. */
  const open = new Map<string, number | undefined>()
  for (const [at, { session, status = 'I' }] of evidence.reference.records.entries()) {
    if (status === 'I') {
      open.delete(session)
      continue
    }
    const isIdle = evidence.subject.records[at]?.status === 'I'
    if (!open.has(session))
      open.set(session, isIdle && haveBothSucceeded(evidence, at) ? at : undefined)
    const [begin = open.get(session)] = reportsAny ? [] : steps.values()
    if (isIdle && begin !== undefined) steps.set(at, begin)
  }
  return steps
}
