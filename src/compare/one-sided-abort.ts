import type { Evidence } from '../core/history.js'
import { isNotSent } from '../core/outcome.js'

/**
 * Whether a statement was withheld from one side, and aborted the transaction on the other. For
 * example, only a server may look for a missing file.
 */
export function isOneSidedAbort({ reference, subject }: Evidence, stepIndex: number): boolean {
  const records = [reference.records[stepIndex], subject.records[stepIndex]]
  return (
    records.some((one) => one?.status === 'T' && isNotSent(one.outcomes.at(-1))) &&
    records.some((one) => one?.status === 'E' && !isNotSent(one.outcomes.at(-1)))
  )
}
