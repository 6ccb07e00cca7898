import { mapStatements, type Plan, type Step, statementsOf } from '../../core/plan.js'
import type { Statement } from '../../core/statement.js'
import { statementKind } from '../../sql/statement-kind.js'
import { asBatch } from './delivery.js'
import { restoreSequence } from './sequence.js'
import { VARIATIONS } from './table.js'
import { listMarks, unmarkStatement, type Variation } from './variation.js'

/** Lists the variations that a plan's statements have, in the order of the table. */
export function listVariations(plan: Plan): readonly Variation[] {
  const names = new Set(statementsOf(plan).flatMap(listMarks))
  return VARIATIONS.filter(({ name }) => names.has(name))
}

/** Takes variations back, by default all that make a case unusual. A new name is taken back everywhere or nowhere. */
export function removeVariations(
  plan: Plan,
  isRemoved: (value: Variation, one: Statement) => boolean = ({ isUsual }) => !isUsual,
): Plan {
  let rest = plan
  for (const value of listVariations(plan).toReversed())
    rest = removeVariation(rest, value, (one) => isRemoved(value, one))
  return rest
}

function removeVariation(
  plan: Plan,
  value: Variation,
  isRemoved: (one: Statement) => boolean,
): Plan {
  const marked = statementsOf(plan).filter((one) => listMarks(one).includes(value.name))
  const chosen = marked.filter(isRemoved)
  if (chosen.length === 0) return plan
  const removed = new Set(value.applyToPlan ? marked : chosen)
  const steps = plan.steps.flatMap((step) =>
    step.kind === 'statement' && removed.has(step.statement)
      ? restoreSequence(step, value.name).map((one) => removeFromStep(one, value))
      : step,
  )
  return { ...plan, steps }
}

/** The kind of a statement, without the query that a variation has put beside it. */
export function findPlainKind(one: Statement): string {
  return statementKind((listMarks(one).includes('batch') ? asBatch.remove?.(one) : one)?.sql ?? '')
}

export function dropMarks(plan: Plan): Plan {
  return mapStatements(plan, ({ varied, ...one }) => varied && one)
}

function removeFromStep(step: Step, { name, remove = (one) => one }: Variation): Step {
  if (step.kind !== 'statement') return step
  return { ...step, statement: unmarkStatement(remove(step.statement), name) }
}
