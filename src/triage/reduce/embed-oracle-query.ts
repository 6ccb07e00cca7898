import { questionIn } from '../../compare/oracle-query-header.js'
import { type Plan, statementsOf } from '../../core/plan.js'
import type { Statement } from '../../core/statement.js'
import { findFirstMismatch, tryPlan } from '../../execute/both-sides/trial.js'
import type { Sides } from '../../execute/both-sides/trial-settings.js'
import type { Investigation } from '../confirm/investigation.js'
import type { FoundMismatch } from '../key/culprit.js'
import { standsIn } from './repro-templates.js'

/** How often each plan with an embedded query is tried before falling back to the original mismatch. */
const TRIES_MAX = 3

/**
 * Moves the check query with which an oracle found a mismatch into the plan. Anyone who runs the
 * case can then see the mismatch, and the case can be reduced like any other. Returns the original
 * mismatch if the oracle offers no such query, or if the query shows something else.
 */
export async function embedOracleQuery(
  found: FoundMismatch,
  sides: Sides,
  { oracles, settings, signal }: Investigation,
): Promise<FoundMismatch> {
  const plans = found.oracle.askInPlan?.(found.trial.evidence, found.mismatch) ?? []
  const judges = oracles.slice(0, oracles.indexOf(found.oracle) + 1)
  const tries = Array.from({ length: TRIES_MAX }, () => plans).flat()
  for (const plan of tries) {
    if (signal.aborted) break
    const trial = await tryPlan(plan, sides, judges, settings)
    const shown = findFirstMismatch(trial)
    const again = shown && { trial, ...shown }
    if (again?.oracle.name === found.oracle.name && standsIn(again, found, sides.profile))
      return again
  }
  return found
}

/**
 * Returns a predicate that checks whether a smaller plan still contains the oracle's queries
 * verbatim, or undefined if the plan has none. Those of a combination may be removed, but not changed.
 */
export function buildOracleQueryFilter(plan: Plan): ((smaller: Plan) => boolean) | undefined {
  const all = listOracleQueries(plan)
  if (all.length === 0) return undefined
  const optional = new Set(all.filter(({ combination }) => combination).map(({ sql }) => sql))
  const listRequired = (one: Plan): readonly string[] =>
    listOracleQueries(one).flatMap(({ sql }) => (optional.has(sql) ? [] : sql))
  const asked = listRequired(plan)
  return (smaller) => {
    const left = listRequired(smaller)
    return left.length === asked.length && left.every((sql, at) => sql === asked[at])
  }
}

function listOracleQueries(plan: Plan): readonly Statement[] {
  return statementsOf(plan).filter(({ sql }) => questionIn(sql) !== undefined)
}
