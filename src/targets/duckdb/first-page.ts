import type { Outcome } from '../../core/outcome.js'
import type { Statement } from '../../core/statement.js'

/** A portal that is abandoned has returned only its first page of rows. */
export function keepFirstPageIfAbandoned(outcome: Outcome, wire: Statement['wire']): Outcome {
  if (!wire?.abandon || wire.fetchRows === undefined || outcome.kind !== 'rows') return outcome
  return { ...outcome, rows: outcome.rows.slice(0, wire.fetchRows) }
}
