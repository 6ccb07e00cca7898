import { type Plan, statementAt } from '../../model/plan.js'
import { statementKind } from '../../sql/statement-kind.js'
import { type CheckResult, getAspect, isAnomaly } from '../checks/check-result.js'

/** For these checks, the wrong result changes with every row that reduction removes. */
const SIZE_DEPENDENT = new Set(['row-count', 'tag-count', 'rows', 'order', 'object', 'columns'])

/**
 * Describes a failure independently of its position, so that it can be recognized in a reduced
 * case. A failed value check has one symptom for each wrong cell, with both of its values.
 */
export function listSymptoms(result: CheckResult, plan: Plan): string[] {
  const { failure, stepIndex, oracle } = result
  if (!failure) return []
  const aspect = getAspect(result)
  if (isAnomaly(result)) return [JSON.stringify([oracle, aspect])]
  const { title, cells, observed } = failure
  if (cells) return cells.map(({ expected, actual }) => JSON.stringify([title, expected, actual]))
  const kind = statementKind(statementAt(plan, stepIndex)?.sql ?? '')
  return [JSON.stringify([aspect, title, kind, SIZE_DEPENDENT.has(aspect) ? '' : observed])]
}
