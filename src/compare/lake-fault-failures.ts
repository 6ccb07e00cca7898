import type { History, StepRecord } from '../core/history.js'
import { STORAGE_ERROR } from '../core/lake-audit.js'
import { isInternalError } from '../core/outcome.js'
import type { Plan } from '../core/plan.js'

/** How the client reports that one of its catalog queries failed. */
const CATALOG_ERROR = /\bFailed to |Unable to (?:connect to Postgres|read binary COPY)/
/** Statements that neither read nor write a data file. */
const CATALOG_ONLY = /^\s*(?:DROP|COMMENT|CREATE(?!.*\bAS\b))\b/is

/**
 * Lists the steps of a DuckLake client that failed because of a fault, as they may: data operations
 * during a storage outage, and transactions that were open while a catalog node failed or returned.
 * These steps must have no effect.
 */
export function listLakeFaultFailures(
  plan: Plan,
  { target, records, faults }: History,
): readonly StepRecord[] {
  if (target.profile !== 'ducklake' || !faults) return []
  /** For each session with an open transaction, whether it may have lost its catalog connection. */
  const transactions = new Map<string, boolean>()
  let broken: 'storage' | 'catalog' | undefined
  return records.filter(({ stepIndex, session, outcomes, status, effect }) => {
    const step = plan.steps[stepIndex]
    if (step?.kind === 'fault') {
      const previous = broken
      const action = faults.find((one) => one.stepIndex === stepIndex)?.action
      broken = action && (action === 'storage-outage' ? 'storage' : 'catalog')
      if ([previous, broken].includes('catalog'))
        for (const name of transactions.keys()) transactions.set(name, true)
      for (const name of effect?.lost ?? []) transactions.delete(name)
      return false
    }
    const isCut = transactions.get(session) === true
    if (status === 'T' || status === 'E') transactions.set(session, isCut)
    else transactions.delete(session)
    const [outcome] = outcomes
    if (step?.kind !== 'statement' || outcome?.kind !== 'error' || isInternalError(outcome))
      return false
    if (outcome.errorClass === 'internal') return false
    return STORAGE_ERROR.test(outcome.message)
      ? broken === 'storage' && !CATALOG_ONLY.test(step.statement.sql)
      : isCut && CATALOG_ERROR.test(outcome.message)
  })
}
