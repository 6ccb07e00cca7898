import { listFixedCases } from '../../../../src/commands/check/expectations/suite/generate-cases.js'
import type { Plan } from '../../../../src/core/plan.js'
import type { Capability } from '../../../../src/core/profile.js'
import type { WorkloadContext } from '../../../../src/core/workload.js'
import { dropUselessLists, getCaseList } from '../../../../src/generate/combinations/sequence.js'
import { WORKLOADS } from '../../../../src/runner/registry.js'
import { buildSmokeChecks } from '../../../../workloads/smoke/smoke-checks.js'

const NEEDS_SETUP: readonly Capability[] = ['replicas', 'second-login', 'ducklake-client']

/** Lists the sequential cases of the default suite that do not depend on its seed. */
export function listFixedPlans(sql?: WorkloadContext['sql']): readonly Plan[] {
  const supports = (one: Capability): boolean => !NEEDS_SETUP.includes(one)
  const context = { supports, sql, maxSteps: 80 }
  const workloads = dropUselessLists(WORKLOADS).filter(({ requires }) => requires.every(supports))
  const fixed = workloads.flatMap((one) => [
    ...getCaseList(one, context).basics.filter(({ clients }) => !clients),
    ...listFixedCases(one, { seed: 1n, context }).map(({ plan }) => plan),
  ])
  return [...buildSmokeChecks(supports), ...fixed]
}
