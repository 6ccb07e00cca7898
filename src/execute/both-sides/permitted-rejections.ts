import { isDeliberateRejection } from '../../compare/error-class.js'
import { listLakeFaultFailures } from '../../compare/lake-fault-failures.js'
import type { Evidence, History, StepRecord } from '../../core/history.js'
import { mapStatements, type Plan, statementAt } from '../../core/plan.js'
import { statement } from '../../core/statement.js'
import { isCommitOrRollback, statementKind } from '../../sql/statement-kind.js'

/** Lists the steps that the subject rejected, and was allowed to (`Statement.mayReject`, or a fault behind a DuckLake client). */
export function listPermittedRejections({
  plan,
  reference,
  subject,
}: Evidence): readonly StepRecord[] {
  const failed = new Set(listLakeFaultFailures(plan, subject).map(({ stepIndex }) => stepIndex))
  return subject.records.filter(({ stepIndex, outcomes: [outcome, ...more] }) => {
    if (failed.has(stepIndex)) return true
    if (!statementAt(plan, stepIndex)?.mayReject || outcome?.kind !== 'error' || more.length > 0)
      return false
    const expected = reference.records[stepIndex]?.outcomes[0]
    if (expected?.kind === 'error' && expected.errorClass === outcome.errorClass) return false
    return isDeliberateRejection(outcome)
  })
}

/**
 * Executes a plan on a reference as if it had rejected the same steps. They have no effect there,
 * apart from aborting the transaction, so any effect that they had on the subject is a mismatch.
 */
export async function executeWithRejections(
  { plan, rejected }: Pick<Evidence, 'plan' | 'rejected'>,
  execute: (plan: Plan) => Promise<History>,
): Promise<History> {
  if (!rejected) return execute(plan)
  const byStep = new Map(rejected.map((record) => [record.stepIndex, record]))
  const history = await execute(
    mapStatements(
      plan,
      ({ sql }, at) => byStep.has(at) && statement(chooseStandIn(sql, byStep.get(at)?.status)),
    ),
  )
  const records = history.records.map((record) => ({
    ...record,
    outcomes: (byStep.get(record.stepIndex) ?? record).outcomes,
  }))
  return { ...history, records }
}

function chooseStandIn(sql: string, status: StepRecord['status']): string {
  if (status === 'E') return "SELECT error('rejected')"
  return isCommitOrRollback(statementKind(sql)) ? 'ROLLBACK' : 'SELECT 1'
}
