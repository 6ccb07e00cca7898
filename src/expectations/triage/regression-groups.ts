import { type CaseId, type Plan, statementAt } from '../../model/plan.js'
import { severityRank } from '../../model/severity.js'
import { isRead } from '../../sql/statement-kind.js'
import { rankUnusual } from '../../values/ordinary.js'
import type { CaseVerdict } from '../check-case.js'
import {
  type CheckFailure,
  type CheckResult,
  formatCheckId,
  getAspect,
  isAnomaly,
  isFatal,
  parseStepIndex,
} from '../checks/check-result.js'
import { type Change, isRegression } from '../compare.js'
import type { CheckedRun } from '../run-checks.js'

export interface FailedCheck extends CheckResult {
  readonly failure: CheckFailure
}

/** A regressed check and the run in which it regressed. */
export interface Regression {
  readonly id: CaseId
  readonly plan: Plan
  readonly run: CheckedRun
  readonly check: FailedCheck
}

export interface RegressionGroup {
  /** The member with the most ordinary value and the shortest statement. */
  example: Regression
  readonly cases: Set<CaseId>
}

/** Groups similar regressions for display. The verdict does not depend on the groups. */
export class RegressionGroups {
  private readonly groups = new Map<string, RegressionGroup>()

  add({ id, plan }: Pick<Regression, 'id' | 'plan'>, { run, changes }: CaseVerdict): void {
    for (const change of selectPrimary(changes.filter(isRegression), plan)) {
      const example = { id, plan, run, check: toFailedCheck(change) }
      const key = getGroupKey(example.check)
      const group = this.groups.get(key) ?? { example, cases: new Set() }
      this.groups.set(key, group)
      group.cases.add(id)
      if (isSimpler(example, group.example)) group.example = example
    }
  }

  /** The most severe groups first, and among those the ones that occur in the most cases. */
  list(): RegressionGroup[] {
    const severity = ({ example }: RegressionGroup): number =>
      severityRank(example.check.failure.kind)
    return [...this.groups.values()].sort(
      (one, other) => severity(one) - severity(other) || other.cases.size - one.cases.size,
    )
  }
}

/** The regressions of a case that cannot be consequences of an earlier one. */
function selectPrimary(regressions: readonly Change[], plan: Plan): readonly Change[] {
  const failed = regressions.filter(({ result }) => result)
  const ofSteps = failed
    .filter((change) => parseStepIndex(change) !== undefined)
    .sort((one, other) => (parseStepIndex(one) ?? 0) - (parseStepIndex(other) ?? 0))
  if (ofSteps.length === 0) return failed.length > 0 ? failed : regressions.slice(0, 1)
  const last = ofSteps.find((change) => mayAffectLaterSteps(change, plan))
  const end = (last && parseStepIndex(last)) ?? Infinity
  const miscounted = new Set(
    ofSteps.filter(({ name }) => name === 'row-count').map(({ section }) => section),
  )
  const isPrimary = (change: Change): boolean =>
    (parseStepIndex(change) ?? 0) <= end &&
    !(getAspect(change) === 'value' && miscounted.has(change.section))
  return ofSteps.filter((change) => isPrimary(change) || isFatal(change.result?.failure))
}

const DESCRIPTIVE = new Set(['tag', 'name', 'type', 'format', 'error-class'])

function mayAffectLaterSteps(change: Change, plan: Plan): boolean {
  if (DESCRIPTIVE.has(getAspect(change))) return false
  return change.name === 'status' || !isRead(statementAt(plan, parseStepIndex(change))?.sql ?? '')
}

function toFailedCheck(change: Change): FailedCheck {
  const { section, name, result } = change
  if (result?.failure) return { ...result, failure: result.failure }
  const title = `The check "${formatCheckId(change)}" no longer executes`
  const failure = {
    kind: 'outcome',
    title,
    expected: 'a result',
    actual: 'none',
    observed: '',
  } as const
  return { section, name, oracle: 'differential', stepIndex: parseStepIndex(change), failure }
}

function getGroupKey(check: FailedCheck): string {
  const aspect = getAspect(check)
  if (isAnomaly(check)) return `${check.oracle} ${aspect}`
  if (aspect === 'succeeds') return `${aspect} ${check.failure.observed}`
  return aspect === 'value' || aspect === 'type' ? check.failure.title : aspect
}

function isSimpler(one: Regression, other: Regression): boolean {
  const rank = ({ check: { failure } }: Regression): number =>
    failure.cells ? rankUnusual(failure.expected) : 0
  return (rank(one) - rank(other) || measureRegressionSize(one) - measureRegressionSize(other)) < 0
}

function measureRegressionSize({ plan, check }: Regression): number {
  const { length } = statementAt(plan, check.stepIndex)?.sql ?? ''
  return length + plan.steps.length
}
