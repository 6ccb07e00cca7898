import type { Evidence, StepRecord } from '../core/history.js'
import { isInternalError, isSuccess } from '../core/outcome.js'
import { type Plan, statementAt } from '../core/plan.js'
import { changesSchema, mayChangeRows } from '../sql/statement-classes.js'
import { statementKind } from '../sql/statement-kind.js'
import { identifyTarget, mayBeSameTable, type TableIdentity } from './table-identity.js'

/** The steps of one transaction, or a single step outside one. */
type Transaction = readonly StepRecord[]

/**
 * For a server that reports conflicts at COMMIT: lists the steps of each transaction that lost one, from its
 * first write on. The reference skips them, so they must have had no effect. A transaction may lose only to
 * another that wrote the same table, and committed while it was open.
 */
export function listLateConflicts(evidence: Evidence): readonly StepRecord[] {
  const { plan, subject } = evidence
  if (subject.target.conflicts !== 'commit') return []
  const all = listTransactions(subject.records)
  const listTables = (one: Transaction) => one.flatMap((step) => findWritten(evidence, step) ?? [])
  return all
    .filter((one) => endsInConflict(plan, one))
    .flatMap((loser) => {
      const [from = 0, to = 0] = [loser[0]?.stepIndex, loser.at(-1)?.stepIndex]
      const hasWon = (other: Transaction): boolean => {
        const { stepIndex, outcomes } = other.at(-1) as StepRecord
        const last = outcomes.at(-1)
        const isCommitted = isSuccess(last) && last.tag !== 'ROLLBACK'
        return isCommitted && stepIndex > from && stepIndex < to
      }
      const contested = all.filter(hasWon).flatMap(listTables)
      const isContested = (own: TableIdentity) => contested.some((one) => mayBeSameTable(one, own))
      if (!listTables(loser).some(isContested)) return []
      return loser
        .slice(loser.findIndex((step) => findWritten(evidence, step) !== undefined))
        .map((step): StepRecord => ({ ...step, rejection: 'conflict' }))
    })
}

function listTransactions(records: readonly StepRecord[]): readonly Transaction[] {
  const open = new Map<string, StepRecord[]>()
  return records.flatMap((record) => {
    const steps = open.get(record.session) ?? []
    steps.push(record)
    if (record.status === 'T' || record.status === 'E') open.set(record.session, steps)
    else open.delete(record.session)
    return record.status === 'I' ? [steps] : []
  })
}

function endsInConflict(plan: Plan, steps: Transaction): boolean {
  const { stepIndex, outcomes } = steps.at(-1) as StepRecord
  const [error] = outcomes
  return (
    statementKind(statementAt(plan, stepIndex)?.sql ?? '') === 'COMMIT' &&
    error?.kind === 'error' &&
    !isInternalError(error) &&
    (error.sqlstate === '40001' || /conflict/i.test(error.message)) &&
    steps.slice(0, -1).every((step) => step.outcomes.every(isSuccess))
  )
}

function findWritten(
  evidence: Evidence,
  { stepIndex, outcomes }: StepRecord,
): TableIdentity | undefined {
  const kind = statementKind(statementAt(evidence.plan, stepIndex)?.sql ?? '')
  const isWrite = (mayChangeRows(kind) || changesSchema(kind)) && outcomes.every(isSuccess)
  return isWrite ? identifyTarget(evidence, stepIndex) : undefined
}
