import {
  type CaseList,
  type NodeChoice,
  newScript,
  type Plan,
  type Script,
  type WorkloadContext,
} from '../src/building-blocks.js'

/** The state of a plan under construction. Most workloads extend it. */
export interface PlanState {
  readonly script: Script
  readonly context: WorkloadContext
  /** The next number for a key or a name. No number is used twice. */
  nextNumber: number
}

/** A subject without `multi-session` gets only the first of these sessions. */
export function createPlanState(
  context: WorkloadContext,
  nodes: Readonly<Record<string, NodeChoice>>,
): PlanState {
  const all = Object.entries(nodes).map(([name, node]) => ({ name, node }))
  const sessions = context.supports('multi-session') ? all : all.slice(0, 1)
  return { script: newScript(sessions), context, nextNumber: 1 }
}

/** Lists the combinations of a plan that cannot run, for `CaseList.unsupported`. */
export function listLabels({ steps }: Plan): CaseList['unsupported'] {
  const labels = steps.map((step) => step.kind === 'statement' && step.statement.combination)
  return [...new Set(labels)].flatMap((one) => (one ? { family: one.family, name: one.name } : []))
}

export { ANY_ORDER, ONE_ROW, ORDERED } from '../src/building-blocks.js'
