import type { Evidence } from '../core/history.js'
import { isNotSent } from '../core/outcome.js'

/**
 * Whether a statement was withheld from one side and had an effect on the other: it did not fail, or
 * it aborted the transaction. For example, only a server may look for a missing file.
 */
export function hasOneSidedEffect({ reference, subject }: Evidence, stepIndex: number): boolean {
  const records = [reference.records[stepIndex], subject.records[stepIndex]]
  const withheld = records.find((one) => isNotSent(one?.outcomes.at(-1)))
  const sent = records.find((one) => !isNotSent(one?.outcomes.at(-1)))
  const outcome = sent?.outcomes.at(-1)
  if (!withheld || !outcome) return false
  return outcome.kind !== 'error' || (withheld.status === 'T' && sent?.status === 'E')
}
