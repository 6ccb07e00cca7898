import { type Plan, statementsOf } from '../../../core/plan.js'
import type { Profile } from '../../../core/profile.js'
import { type CheckResult, escapeWord } from './check-result.js'

/** Drivers choose how to encode and decode values by these. The other values change with versions, users and nodes. */
const DECISIVE_PARAMETERS: ReadonlySet<string> = new Set([
  'client_encoding',
  'datestyle',
  'integer_datetimes',
  'intervalstyle',
  'server_encoding',
  'standard_conforming_strings',
])

/**
 * Lists one passing check for each parameter that the server reports at login, so that losing or
 * changing one is a regression. They belong to the cases that test valid protocol flows.
 */
export function listStartupChecks(plan: Plan, { reported }: Profile): CheckResult[] {
  if (!statementsOf(plan).some(({ protocolTest }) => protocolTest?.kind === 'valid')) return []
  return [...(reported ?? [])].map(([name, value]) => {
    const text = DECISIVE_PARAMETERS.has(name.toLowerCase()) ? `${name}:${value}` : name
    return { section: 'startup', name: escapeWord(`reports:${text}`), oracle: 'wire' }
  })
}
