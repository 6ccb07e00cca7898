import { questionIn } from '../../judge/oracle-query-header.js'
import { type Plan, statementsOf } from '../../model/plan.js'
import { mismatchOf, type Sides, tryPlan } from '../../trial/trial.js'
import type { FoundMismatch } from '../identity/signature.js'
import type { Investigation } from './investigate.js'
import { wayOf } from './repro-templates.js'

/** How often each plan with such a query is tried before the original finding is used. */
const TRIES_MAX = 3

/**
 * Turns a mismatch that an oracle found by a check into one that a statement of the plan shows. Then whoever runs the
 * case can see it, and the case can be reduced like any other. Returns the original finding where the oracle offers no
 * such statement, or where that shows something else.
 */
export async function embedOracleQuery(
  found: FoundMismatch,
  sides: Sides,
  { oracles, settings, signal }: Investigation,
): Promise<FoundMismatch> {
  const plans = found.oracle.askInPlan?.(found.trial.evidence) ?? []
  const judges = oracles.slice(0, oracles.indexOf(found.oracle) + 1)
  const tries = Array.from({ length: TRIES_MAX }, () => plans).flat()
  for (const plan of tries) {
    if (signal.aborted) break
    const trial = await tryPlan(plan, sides, judges, settings)
    const shown = mismatchOf(trial)
    const again = shown && { trial, ...shown }
    const isSame = again?.oracle.name === found.oracle.name
    if (isSame && wayOf(again, sides.profile) === wayOf(found, sides.profile)) return again
  }
  return found
}

/**
 * Returns a function that tells whether a smaller plan still has the oracle's queries, word for word; undefined where
 * the plan has none.
 */
export function stillAsks(plan: Plan): ((smaller: Plan) => boolean) | undefined {
  const asked = questionsOf(plan)
  if (asked.length === 0) return undefined
  return (smaller) => {
    const left = questionsOf(smaller)
    return left.length === asked.length && left.every((sql, at) => sql === asked[at])
  }
}

function questionsOf(plan: Plan): readonly string[] {
  return statementsOf(plan)
    .map(({ sql }) => sql)
    .filter((sql) => questionIn(sql) !== undefined)
}
