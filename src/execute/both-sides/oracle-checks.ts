import type { Check } from '../../core/check.js'
import type { History } from '../../core/history.js'
import type { Plan } from '../../core/plan.js'
import type { Oracle } from '../../core/verdict.js'

interface CheckOptions {
  /** The maximum number of points within the plan at which checks are sent. */
  readonly most: number
  /** Whether the run has no reference. */
  readonly isAlone: boolean | undefined
}

type BuiltChecks = Map<Oracle, CheckOptions & { readonly checks: readonly Check[] }>

/**
 * The checks of the latest plans. Both sides of a case need the same ones at about the same time,
 * while a plan that waits for triage must not keep them in memory.
 */
const recent = new Map<Plan, BuiltChecks>()
const PLANS_KEPT = 8

/** Returns an oracle's checks for a plan, and builds them only once for both sides. */
export function listOracleChecks(
  oracle: Oracle,
  plan: Plan,
  { most, isAlone }: CheckOptions,
): readonly Check[] {
  if (!oracle.checks) return []
  const built = getBuiltChecks(plan)
  const known = built.get(oracle)
  if (known?.most === most && known.isAlone === isAlone) return known.checks
  const checks = oracle.checks(plan, most, isAlone)
  built.set(oracle, { most, isAlone, checks })
  return checks
}

function getBuiltChecks(plan: Plan): BuiltChecks {
  const built = recent.getOrInsertComputed(plan, () => new Map())
  const [oldest] = recent.keys()
  if (oldest && recent.size > PLANS_KEPT) recent.delete(oldest)
  return built
}

/** Replaces a check with the follow-ups of the reference's result, unless the reference has none to offer. */
export function followReference(check: Check, reference: History | undefined): readonly Check[] {
  if (!check.followUps) return [check]
  const outcome = reference?.checks?.find(
    ({ check: { after, statement } }) =>
      after === check.after && statement.sql === check.statement.sql,
  )?.outcome
  if (!outcome) return [check]
  const next = check.followUps(outcome).flatMap((one) => followReference(one, reference))
  const isResolved = outcome.kind === 'rows' || next.some(({ followUps }) => !followUps)
  return isResolved ? next : [check]
}
