import { statementAt } from '../../core/plan.js'
import type { Oracle } from '../../core/verdict.js'
import { comparesServers } from '../../core/verdict.js'
import { type Trial, tryPlan } from '../../execute/both-sides/trial.js'
import type { Sides } from '../../execute/both-sides/trial-settings.js'
import { unanswered } from '../../execute/both-sides/unanswered.js'
import { isRead } from '../../sql/statement-kind.js'
import type { KnownDifferences } from '../excuse/known/known-differences.js'
import type { CaseDifference } from '../group/case-difference.js'
import { focusOnPart } from '../group/data-parts.js'
import { listCaseDifferences } from '../group/differences.js'
import type { WaitingDifference } from '../group/queue.js'
import type { FoundMismatch } from '../key/culprit.js'
import { getRerunNeeds, hasNeeds } from '../key/needs.js'
import { spendBudget } from './budget.js'
import { ignoreDifferences } from './focus-oracle.js'
import type { Investigation } from './investigation.js'

export interface TriageContext {
  readonly sides: Sides
  readonly known: KnownDifferences
  readonly investigation: Pick<Investigation, 'oracles' | 'settings' | 'rerunBudget'>
}

/**
 * A mismatch that can be triaged without interference, with oracles that ignore the case's earlier
 * differences.
 */
export interface IsolatedMismatch extends FoundMismatch {
  readonly oracles: readonly Oracle[]
}

/**
 * Tries to reproduce a difference with its query alone, and then with the case minus the steps that
 * have other differences. The returned oracles ignore any other differences that remain, either at
 * the same step or because neither attempt worked.
 */
export async function isolateDifference(
  { difference, others, trial }: Omit<WaitingDifference, 'from'>,
  context: TriageContext,
): Promise<IsolatedMismatch> {
  // The comparison of the nodes does not depend on what the other oracles find.
  if (comparesServers(difference.oracle, trial.evidence)) {
    const oracle = focusOnPart(difference)
    return { trial, oracle, mismatch: difference.mismatch, oracles: [oracle] }
  }
  const { plan } = trial.evidence
  const { oracles } = context.investigation
  const needs = getRerunNeeds(difference.key, difference.mismatch.stepIndex !== undefined)
  const { edge, limit, types } = difference.key
  const before = others.slice(0, others.indexOf(difference))
  for (const gone of [
    listStepsUnneededByQuery(difference, trial),
    new Set(before.flatMap(({ mismatch }) => mismatch.stepIndex ?? [])),
  ]) {
    if (difference.mismatch.stepIndex !== undefined) gone.delete(difference.mismatch.stepIndex)
    if (gone.size === 0) continue
    const steps = plan.steps.filter((_, index) => !gone.has(index))
    const shorter = await spendBudget(context.investigation, (settings) =>
      tryPlan({ ...plan, steps }, context.sides, oracles, settings),
    )
    if (!shorter) break
    const { all } = listCaseDifferences(shorter, context.sides.profile, context.known)
    const same = all.find(
      (one) => !one.known && hasNeeds({ ...needs, edge, limit, types }, one.key),
    )
    if (same) return focusOnDifference(all.slice(0, all.indexOf(same)), same, shorter, context)
  }
  return focusOnDifference(before, difference, trial, context)
}

/**
 * Returns the steps to remove so that a query runs alone, since most wrong values need no setup. If
 * two protocol modes disagree, the step for the first one is kept.
 */
function listStepsUnneededByQuery(
  { oracle, mismatch: { stepIndex = -1 } }: CaseDifference,
  { evidence: { plan } }: Trial,
): Set<number> {
  const all = plan.steps.map((_, at) => statementAt(plan, at))
  const { sql, same } = all[stepIndex] ?? {}
  const gone = new Set(sql && isRead(sql) && !plan.clients ? all.keys() : [])
  if (same && oracle.judgesSubjectAlone) gone.delete(all.findIndex((one) => one?.same === same))
  return gone
}

function focusOnDifference(
  others: readonly CaseDifference[],
  sought: CaseDifference,
  trial: Trial,
  { sides, investigation: { oracles } }: TriageContext,
): IsolatedMismatch {
  const { oracle, mismatch } = sought
  // For internal statements only the lost response is recorded, so other oracles' differences there
  // are unknown.
  const blind = (oracle === unanswered ? [oracle] : oracles).map((one) =>
    sought.data && one.name === oracle.name
      ? focusOnPart({ ...sought, oracle: one })
      : ignoreDifferences(one, others, sought),
  )
  const same = blind.find(({ name }) => name === oracle.name) ?? oracle
  // A wrong response may mask further ones, which are not among `others`. They would hide a wrong state in every rerun.
  const hides = (one: Oracle): boolean =>
    sought.data !== undefined &&
    !one.readsState &&
    trial.verdicts.some((it) => it.oracle.name === one.name && it.verdict.kind === 'mismatch') &&
    one.judge(trial.evidence, sides.profile).kind === 'mismatch'
  return { trial, oracle: same, mismatch, oracles: blind.filter((one) => !hides(one)) }
}
