import { UsageError } from './errors.js'
import type { Fault } from './fault-kinds.js'
import { STEP_SCENARIOS } from './fault-scenarios.js'
import { FAULT_PROGRAM, listNeededActions } from './fault-step.js'
import { findUndo, type NodeAction } from './node-control.js'
import type { Plan } from './plan.js'
import { isForbidden, type Target } from './target.js'

/** The commands that each value of `--faults` needs. */
export const SCENARIO_ACTIONS: ReadonlyMap<string, readonly NodeAction[]> = new Map<
  string,
  readonly NodeAction[]
>([
  ...[...STEP_SCENARIOS].map(([name, list]) => [name, list(1).flatMap(listNeededActions)] as const),
  ['replication-stops', ['stop-replication', 'kill']],
  ['cut-connections', []],
  ['split-brain', ['isolate']],
  ['leader-in-minority', ['kill']],
  ['readiness', ['ready', 'kill']],
  ['leader-readiness', ['ready', 'isolate']],
])

/** `readiness` also uses these, if they are configured. */
const READINESS_EXTRAS: readonly NodeAction[] = ['pause', 'isolate']

/** Whether a scenario deletes or damages a node's data. Only `--faults` can request one. */
export function destroysData(scenario: string): boolean {
  return listScenarioActions(scenario).some((one) => one === 'wipe' || one === 'corrupt')
}

export function listScenarioActions(scenario: string): readonly NodeAction[] {
  return SCENARIO_ACTIONS.get(scenario) ?? []
}

/** The commands that may run if these scenarios were requested: theirs, their repairs, and `ready`, which only asks. */
export function listAllowedActions(requested: readonly string[]): ReadonlySet<NodeAction> {
  const extras = requested.includes('readiness') ? READINESS_EXTRAS : []
  const faults = [...requested.flatMap(listScenarioActions), ...extras]
  return new Set(['ready', ...faults, ...faults.flatMap((action) => findUndo(action) ?? [])])
}

/** Splits the value of `--faults`. */
export function splitScenarios(names: string | undefined): readonly string[] {
  return [...new Set(names?.split(',').map((name) => name.trim()))]
}

/** Throws UsageError if a name is not a scenario. */
export function requireScenarios(names: readonly string[]): void {
  const unknown = names.find((name) => !SCENARIO_ACTIONS.has(name))
  if (unknown === undefined) return
  throw new UsageError(
    `there is no fault "${unknown}"`,
    `choose from ${[...SCENARIO_ACTIONS.keys()].join(', ')}`,
  )
}

/** Lists the values of `--faults` that request every fault command of a plan. */
export function listPlanScenarios(plan: Plan): readonly string[] {
  const ofSteps = plan.steps.flatMap((step) => (step.kind === 'fault' ? nameFault(step.fault) : []))
  const rounds = (plan.clients ?? []).flatMap(({ program, args }) => {
    const { series, schedule = 'kill-leader' } = (args ?? {}) as Readonly<Record<string, unknown>>
    return program === FAULT_PROGRAM ? String(series || schedule).split(' ') : []
  })
  const names = [...ofSteps, ...rounds.map((round) => round.split('+')[0] ?? '')]
  return [...new Set(names)].filter((name) => listScenarioActions(name).length > 0)
}

/** A fault of a named node counts as one of a follower. */
function nameFault(fault: Fault): readonly string[] {
  const node = 'node' in fault ? fault.node : ''
  const names = [...STEP_SCENARIOS].flatMap(([name, list]) =>
    list(1)[0]?.action === fault.action ? name : [],
  )
  const find = (role: string) => names.filter((name) => name.endsWith(`-${role}`))
  return [...find(node), ...find('follower'), ...names].slice(0, 1)
}

/** Returns why a plan must not run, if it needs fault commands that the user has not requested. */
export function explainMissingConsent(plan: Plan, target: Target): string | undefined {
  const scenarios = listPlanScenarios(plan)
  return scenarios.flatMap(listScenarioActions).some((action) => isForbidden(action, target))
    ? `it runs your fault commands, which needs --faults ${scenarios.join()}`
    : undefined
}
