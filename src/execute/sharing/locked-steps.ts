import type { Check } from '../../core/check.js'
import type { History } from '../../core/history.js'
import type { Outcome } from '../../core/outcome.js'
import { type Plan, statementAt, statementsOf } from '../../core/plan.js'
import {
  namesCaseDatabase,
  readsSharedCatalog,
  restructuresStorage,
} from '../../sql/shared-state.js'
import type { ExecutionObserver } from '../execute.js'
import type { CatalogAccess, CatalogLock } from './catalog-lock.js'

/** Consecutive steps, with their checks, during which a case holds the catalog lock. */
export interface LockedSteps {
  readonly first: number
  readonly last: number
  readonly access: CatalogAccess
}

/**
 * Predicts from the reference's history when a case needs the lock. It keeps the lock until its
 * transactions have ended. The last entry covers reading the final state and cleaning up.
 */
export function listLockedSteps(
  plan: Plan,
  reference: History,
  checks: readonly Check[],
): readonly LockedSteps[] {
  const hasDatabase = statementsOf(plan).some(({ sql }) => namesCaseDatabase(sql))
  const scanningChecks = [
    ...checks.filter(({ statement }) => readsSharedCatalog(statement.sql)),
    ...(reference.checks ?? [])
      .filter(({ outcome }) => isCatalogError(outcome))
      .map(({ check }) => check),
  ]
  const end = plan.steps.length
  const scanned = new Set(scanningChecks.map(({ after }) => Math.min(after, end - 1)))
  for (const point of reference.statePoints ?? []) scanned.add(point)
  for (const { point } of reference.tableReads ?? []) scanned.add(point)
  const inTransaction = new Set<string>()
  const all: LockedSteps[] = []
  let open: Omit<LockedSteps, 'last'> | undefined
  const need = (first: number, access: CatalogAccess): Omit<LockedSteps, 'last'> =>
    open ? { ...open, access: open.access === access ? access : 'both' } : { first, access }
  for (const { stepIndex, session, outcomes, status } of reference.records) {
    const { sql = '' } = statementAt(plan, stepIndex) ?? {}
    if (scanned.has(stepIndex) || outcomes.some(isCatalogError)) open = need(stepIndex, 'scan')
    if (hasDatabase && restructuresStorage(sql)) open = need(stepIndex, 'restructure')
    if (status === 'T' || status === 'E') inTransaction.add(session)
    else inTransaction.delete(session)
    if (!open || inTransaction.size > 0) continue
    all.push({ ...open, last: stepIndex })
    open = undefined
  }
  return [...all, { ...need(end, 'scan'), last: end }]
}

function isCatalogError(outcome: Outcome | undefined): boolean {
  return outcome?.kind === 'error' && outcome.errorClass === 'catalog'
}

/** Extends an observer so that the execution holds the lock during these steps. */
export function holdLockDuring(
  steps: readonly LockedSteps[],
  lock: CatalogLock,
  watch?: ExecutionObserver,
): ExecutionObserver {
  const byFirst = new Map(steps.map((one) => [one.first, one]))
  let held: LockedSteps | undefined
  const release = (): void => {
    if (held) lock.release()
    held = undefined
  }
  return {
    ...watch,
    isPassive: false,
    before: async (state) => {
      const at = state.records.length
      if (held && at > held.last) release()
      const next = byFirst.get(at)
      if (next) await lock.acquire(next.access)
      held = next ?? held
      await watch?.before(state)
    },
    ended: () => {
      release()
      watch?.ended?.()
    },
  }
}
