import { isDeliberateRejection } from '../../compare/error-class.js'
import { listLakeFaultFailures } from '../../compare/lake-fault-failures.js'
import { listLateConflicts } from '../../compare/late-conflicts.js'
import type { Evidence, History, StepRecord } from '../../core/history.js'
import { mapStatements, type Plan, type Step, statementAt } from '../../core/plan.js'
import { type Statement, statement } from '../../core/statement.js'
import { isCommitOrRollback, statementKind } from '../../sql/statement-kind.js'

/** Lists the steps that the subject rejected, and was allowed to (`Statement.mayReject`, `Reply.rejection`, or a fault behind a DuckLake client). */
export function listPermittedRejections(evidence: Evidence): readonly StepRecord[] {
  return [...listRejectedSteps(evidence), ...listLateConflicts(evidence)]
}

function listRejectedSteps({ plan, reference, subject }: Evidence): readonly StepRecord[] {
  const failed = new Set(listLakeFaultFailures(plan, subject).map(({ stepIndex }) => stepIndex))
  const isCluster = subject.target.nodes.length > 1
  return subject.records.filter((record) => {
    const {
      stepIndex,
      outcomes: [outcome, ...more],
    } = record
    if (failed.has(stepIndex)) return true
    if (outcome?.kind !== 'error' || more.length > 0) return false
    const expected = reference.records[stepIndex]?.outcomes[0]
    if (expected?.kind === 'error' && expected.errorClass === outcome.errorClass) return false
    if (isAllowedRejection(record, subject)) return true
    return statementAt(plan, stepIndex)?.mayReject && isDeliberateRejection(outcome, isCluster)
  })
}

/** A rolling upgrade lasts from the upgrade of the first node to that of the last. */
export function isAllowedRejection(
  { rejection, stepIndex }: StepRecord,
  { faults = [], target }: History,
): boolean {
  if (rejection !== 'upgrade') return rejection !== undefined
  const upgraded = faults
    .filter((one) => one.action === 'upgrade' && one.stepIndex < stepIndex)
    .flatMap(({ nodes }) => nodes.map(({ name }) => name))
  const nodeCount = target.nodes.length - (target.topology?.hasEntry ? 1 : 0)
  return upgraded.length > 0 && new Set(upgraded).size < nodeCount
}

/**
 * Executes a plan on a reference as if it had rejected the same steps. They have no effect there,
 * apart from aborting the transaction, so any effect that they had on the subject is a mismatch.
 * The reference also chooses the same rows as the subject.
 */
export async function executeWithRejections(
  { plan: given, rejected, choices }: Pick<Evidence, 'plan' | 'rejected' | 'choices'>,
  execute: (plan: Plan) => Promise<History>,
): Promise<History> {
  const reorder = (one: Statement, at: number) => {
    const sql = choices?.reordered.get(given.steps[at] as Step)
    return sql !== undefined && { ...one, sql }
  }
  const plan = choices?.reordered.size ? mapStatements(given, reorder) : given
  if (!rejected) return execute(plan)
  const byStep = new Map(rejected.map((record) => [record.stepIndex, record]))
  const history = await execute(
    mapStatements(
      plan,
      ({ sql }, at) => byStep.has(at) && statement(chooseStandIn(sql, byStep.get(at))),
    ),
  )
  const records = history.records.map((record) => ({
    ...record,
    outcomes: (byStep.get(record.stepIndex) ?? record).outcomes,
  }))
  return { ...history, records }
}

function chooseStandIn(sql: string, { status, rejection }: Partial<StepRecord> = {}): string {
  if (status === 'E') return "SELECT error('rejected')"
  // The server may have ended the transaction. Outside one, the error of this ROLLBACK is replaced.
  const hasEnded = rejection ? status === 'I' : isCommitOrRollback(statementKind(sql))
  return hasEnded ? 'ROLLBACK' : 'SELECT 1'
}
