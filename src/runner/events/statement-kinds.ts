import type { Evidence, StepRecord } from '../../core/history.js'
import { isSuccess } from '../../core/outcome.js'
import { type Plan, statementAt, statementsOf } from '../../core/plan.js'
import { isSelectOrDml } from '../../sql/statement-classes.js'
import { statementKind } from '../../sql/statement-kind.js'
import { findRejection } from '../refusals/rejection.js'
import type { SupportedTrial } from '../refusals/supported-trials.js'

/** Counts how many of a generated case's queries and writes succeeded on the subject. */
export function countStatementKinds(plan: Plan, parts: readonly SupportedTrial[]) {
  const planned = statementsOf(plan)
    .filter(({ expect = 'ok' }) => expect === 'ok')
    .map(({ sql }) => statementKind(sql))
  const succeeded = parts.flatMap(({ trial }) => listSucceededKinds(trial.evidence))
  const hasRejections = parts.some(
    ({ refused, trial }) => refused.length > 0 || hasRejectedStep(trial.evidence),
  )
  return [...new Set(planned)].filter(isRequired).map((kind) => ({
    kind,
    planned: planned.filter((one) => one === kind).length,
    succeeded: succeeded.filter((one) => one === kind).length,
    hasRejections,
  }))
}

/** Finds the rejections that stay in a case: declared ones, and unsupported statements that no rerun has removed. */
function hasRejectedStep(evidence: Evidence): boolean {
  const { rejected = [], reference } = evidence
  const isUnsupported = ({ stepIndex, outcomes }: StepRecord): boolean =>
    isSuccess(outcomes[0]) && findRejection(evidence, stepIndex) !== undefined
  return rejected.some(({ rejection }) => rejection) || reference.records.some(isUnsupported)
}

/** Every workload that writes has these. MERGE is rare, and many servers lack it. */
function isRequired(kind: string): boolean {
  return isSelectOrDml(kind) && kind !== 'MERGE'
}

function listSucceededKinds({ plan, subject }: Evidence): readonly string[] {
  return subject.records
    .filter(({ outcomes }) => isSuccess(outcomes[0]))
    .map(({ stepIndex }) => statementKind(statementAt(plan, stepIndex)?.sql ?? ''))
}
