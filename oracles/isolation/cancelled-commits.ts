import { type Gap, listWrites, type Transaction, warningOfLoss } from '../../src/building-blocks.js'

export const READS_OF_CANCELED: Gap = {
  reason: 'tolerated',
  extent: 'statement',
  what: 'reads of a commit that goldeneye cancelled',
  because:
    'cancelling the wait for a standby makes a commit visible without acknowledging it, so a failover may discard it',
}

/**
 * Returns the read-only transactions that saw a value from a canceled COMMIT. Transactions that
 * also write are excluded, because their own acknowledgment promises that everything they read is
 * durable.
 */
export function findReadersOfCanceled(
  transactions: readonly Transaction[],
): ReadonlySet<Transaction> {
  const values = new Set(
    transactions
      .filter(isCancelled)
      .flatMap(listWrites)
      .map(({ value }) => value),
  )
  if (values.size === 0) return new Set()
  const sawCancelled = ({ steps }: Transaction) =>
    steps.some(({ said }) => {
      const last = said?.outcomes.at(-1)
      const rows = last?.kind === 'rows' ? last.rows : []
      return rows.some(([, text]) => text?.split(',').some((value) => values.has(value)))
    })
  return new Set(transactions.filter((one) => listWrites(one).length === 0 && sawCancelled(one)))
}

/** goldeneye sends a cancel request for every statement that times out. */
function isCancelled({ end, steps }: Transaction): boolean {
  const reply = steps.at(-1)?.said
  if (end !== 'unknown' || !reply) return false
  const last = reply.outcomes.at(-1)
  return (
    (last?.kind === 'unknown' && last.reason === 'timeout') || warningOfLoss(reply) !== undefined
  )
}
