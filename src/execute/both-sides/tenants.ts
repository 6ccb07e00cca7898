import type { Plan } from '../../core/plan.js'
import type { Profile } from '../../core/profile.js'
import type { Target } from '../../core/target.js'
import { usesSecondLogin } from '../../core/tenants.js'
import type { Oracle } from '../../core/verdict.js'
import { wrapWithOverrides } from '../../core/wrap.js'
import { absentTarget } from '../../targets/absent.js'

/**
 * Returns the target that executes a plan. A plan with two logins is judged without a reference,
 * and is not sent to a subject that has only one.
 */
export function selectTargetForLogins(plan: Plan, target: Target, isReference: boolean): Target {
  if (!usesSecondLogin(plan)) return target
  if (isReference) return absentTarget
  return target.facts.tenants ? target : wrapWithOverrides(absentTarget, { facts: target.facts })
}

/** Most oracles assume that all sessions of a plan work in one database. */
export function selectOraclesForLogins(plan: Plan, oracles: readonly Oracle[]): readonly Oracle[] {
  if (!usesSecondLogin(plan)) return oracles
  return oracles.filter(({ judgesTenants, readsLog }) => judgesTenants || readsLog)
}

export function addSecondLoginCapability(profile: Profile): Profile {
  return { ...profile, capabilities: new Set([...profile.capabilities, 'second-login']) }
}
