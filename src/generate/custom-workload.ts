import * as fc from 'fast-check'
import { UsageError } from '../core/errors.js'
import type { Plan, Step } from '../core/plan.js'
import { CAPABILITIES, CLIENT_CAPABILITIES } from '../core/profile.js'
import { statement } from '../core/statement.js'
import type { Workload } from '../core/workload.js'

/**
 * Wraps a workload from the user's config file, which may not have used defineWorkload. Fills in
 * defaults, and reports the workload's errors as usage errors with their source location.
 */
export function wrapCustomWorkload(workload: Workload, file: string): Workload {
  checkCapabilityNames(workload, file)
  const blameUser = <T>(act: () => T): T => {
    try {
      return act()
    } catch (error) {
      if (error instanceof UsageError) throw error
      throw new UsageError(
        `the workload ${workload.name} failed: ${getErrorMessage(error)}${formatErrorLocation(error, file)}`,
        'fix the workload; docs/guides/extending.md explains how to write one',
      )
    }
  }
  return {
    ...workload,
    isCustom: true,
    summary: workload.summary ?? '',
    requires: workload.requires ?? [],
    features: workload.features ?? [],
    plan: (context) => {
      const plans = blameUser(() => requirePlanArbitrary(workload.plan(context)))
      return new GuardedArbitrary(plans, blameUser)
    },
  }
}

/** Delegates to another arbitrary, and runs its `generate` inside `guard` to translate errors. */
class GuardedArbitrary extends fc.Arbitrary<Plan> {
  constructor(
    private readonly plans: fc.Arbitrary<Plan>,
    private readonly guard: <T>(act: () => T) => T,
  ) {
    super()
  }

  override generate(random: fc.Random, biasFactor: number | undefined): fc.Value<Plan> {
    return this.guard(() => {
      const drawn = this.plans.generate(random, biasFactor)
      return new fc.Value(completePlan(drawn.value), drawn.context)
    })
  }

  override canShrinkWithoutContext(value: unknown): value is Plan {
    return this.plans.canShrinkWithoutContext(value)
  }

  override shrink(value: Plan, context: unknown): IteratorObject<fc.Value<Plan>> {
    return this.plans.shrink(value, context)
  }
}

function checkCapabilityNames({ name, requires, leavesOut }: Workload, file: string): void {
  const known: readonly string[] = [...CAPABILITIES, ...CLIENT_CAPABILITIES]
  const named = [
    ...(requires ?? []).map((capability) => ['requires', capability] as const),
    ...Object.keys(leavesOut ?? {}).map(
      (capability) => ['names in leavesOut', capability] as const,
    ),
  ]
  const unknown = named.find(([, capability]) => !known.includes(capability))
  if (unknown === undefined) return
  const [how, capability] = unknown
  throw new UsageError(
    `${file}: the workload ${name} ${how} "${capability}", which is not a capability`,
    `the capabilities are ${known.join(', ')}`,
  )
}

function requirePlanArbitrary(plans: unknown): fc.Arbitrary<Plan> {
  if (plans instanceof fc.Arbitrary) return plans
  // The config file may have another copy of fast-check.
  if (typeof plans === 'object' && plans !== null && 'generate' in plans)
    return plans as fc.Arbitrary<Plan>
  throw new Error('plan() did not return a fast-check arbitrary')
}

/** Validates a plan and fills in the defaults that `statement` and `story` would have added. */
function completePlan(plan: Partial<Plan> | undefined): Plan {
  const { sessions, steps, features = [] } = plan ?? {}
  if (!Array.isArray(sessions)) throw new Error('it generated a plan without a list of sessions')
  if (!Array.isArray(steps)) throw new Error('it generated a plan without a list of steps')
  return { ...plan, sessions, steps: steps.map(completeStep), features }
}

function completeStep(step: Step): Step {
  if (step.kind !== 'statement' || step.statement?.params) return step
  if (typeof step.statement?.sql !== 'string')
    throw new Error('it generated a statement without sql')
  const { sql, ...more } = step.statement
  return { ...step, statement: statement(sql, more) }
}

function getErrorMessage(error: unknown): string {
  return error instanceof Error ? error.message : String(error)
}

/** Formats the first stack frame in the user's own code, such as ` (money.ts, line 12)`. */
function formatErrorLocation(error: unknown, file: string): string {
  const folder = file.replace(/[^/\\\\]*$/, '')
  const lines = (error instanceof Error ? error.stack : undefined)?.split('\n') ?? []
  const own = lines.find((line) => line.includes(folder) && !line.includes('node_modules'))
  const [, name, line] = /([^/\\\\]+):(\d+):\d+\)?$/.exec(own ?? '') ?? []
  return name === undefined ? '' : ` (${name}, line ${line})`
}
