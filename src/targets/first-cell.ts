import type { Outcome } from '../core/outcome.js'

/** The first cell of a result, or undefined if it is NULL or missing. */
export function getFirstCell(outcome: Outcome | undefined): string | undefined {
  return (outcome?.kind === 'rows' ? outcome.rows[0]?.[0] : undefined) ?? undefined
}
