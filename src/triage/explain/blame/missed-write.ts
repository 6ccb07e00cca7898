import { type Plan, statementAt } from '../../../core/plan.js'
import { isDataMismatch } from '../../../core/severity.js'
import { changesSchema, mayChangeRows } from '../../../sql/statement-classes.js'
import { statementKind } from '../../../sql/statement-kind.js'
import { isAbsent } from '../../../targets/absent.js'
import type { FoundMismatch } from '../../key/culprit.js'
import { isHypothesisConfirmed, type SimulationContext } from './diagnosis.js'
import { replaceWithNoOps } from './hypotheses.js'

/** Whether the reference returns the result of a user's server if it skips the last write before it. */
export async function missesLastWrite(
  found: FoundMismatch,
  context: SimulationContext,
): Promise<boolean> {
  const { plan, concurrent, reference, subject } = found.trial.evidence
  const { mismatch, code, stepIndex } = found.mismatch
  if (!subject.target.server || concurrent || isAbsent(reference.target)) return false
  if (!isDataMismatch(mismatch) && code !== 'unexpected-error') return false
  const last = listEarlierWrites(plan, stepIndex).slice(-1)
  return (
    last.length > 0 && isHypothesisConfirmed({ plan: replaceWithNoOps(plan, last) }, found, context)
  )
}

export function listEarlierWrites(plan: Plan, stepIndex: number | undefined): readonly number[] {
  return [...plan.steps.slice(0, stepIndex).keys()].filter((at) => {
    const kind = statementKind(statementAt(plan, at)?.sql ?? '')
    return mayChangeRows(kind) || changesSchema(kind)
  })
}
