import type { Evidence } from '../core/history.js'
import { statementAt } from '../core/plan.js'
import { endsConnection, isCommitText } from './ends-connection.js'
import type { LostConnection } from './execute.js'

/** Whether the last record is a COMMIT at which the subject closed the connection, before any fault was injected. */
export function isDroppedCommit({ plan, records }: LostConnection): boolean {
  const steps = plan.steps.slice(0, records.length)
  const isCommit = isCommitText(statementAt(plan, records.at(-1)?.stepIndex)?.sql ?? '')
  return isCommit && endsConnection(plan, records) && !steps.some(({ kind }) => kind === 'fault')
}

/**
 * Returns the history up to this step, as it was received, if the subject dropped the step's COMMIT.
 * The evidence has the result that later reads imply, so no verdict shows the loss.
 */
export function findDroppedCommit(evidence: Evidence, at: number): LostConnection | undefined {
  const { subject, sentPlan: plan = evidence.plan } = evidence
  const record = subject.records[at]
  if (!record?.lostOutcomes) return undefined
  const received = { ...record, outcomes: record.lostOutcomes, status: undefined }
  const lost = { plan, records: [...subject.records.slice(0, at), received] }
  return isDroppedCommit(lost) ? lost : undefined
}

export function listDroppedCommits(evidence: Evidence): readonly LostConnection[] {
  return evidence.subject.records.flatMap((_, at) => findDroppedCommit(evidence, at) ?? [])
}
