import { type Plan, statementsOf } from '../core/plan.js'
import type { NodeState } from '../core/state.js'

export function usesSecrets(plan: Plan): boolean {
  return statementsOf(plan).some(({ sql, postgres, params }) =>
    [sql, postgres, ...params.map(({ text }) => text)].some((text) => text?.includes('${secret:')),
  )
}

/** Keeps only the digests. A report clips long rows, and a clipped secret could no longer be masked. */
export function dropRows(state: NodeState): NodeState {
  const replica = state.replica && { objects: state.replica.objects }
  if (state.kind !== 'state') return { ...state, replica }
  return {
    ...state,
    replica,
    tables: undefined,
    columnBounds: undefined,
    volatileTables: undefined,
  }
}
