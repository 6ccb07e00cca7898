import * as fc from 'fast-check'
import type { Fault } from '../../core/fault-kinds.js'
import { isRepeatable, resolveScenario, SERIES_FAULTS } from '../../core/fault-scenarios.js'
import { DAMAGES } from '../../core/node-control.js'
import type { Plan, Step } from '../../core/plan.js'
import type { Capability } from '../../core/profile.js'
import type { Statement } from '../../core/statement.js'
import type { CaseList, Workload, WorkloadContext } from '../../core/workload.js'
import { type Family, VOLATILE_COLUMN } from '../combinations/combination.js'
import { recountCombinations } from '../combinations/listed-plan.js'
import { type Dice, diceOf } from '../dice.js'
import { Cargo } from './cargo.js'
import { listCarried } from './choose-carried.js'
import { buildFaultList } from './fault-list.js'
import { type AroundFault, insertFaults } from './insert-faults.js'
import { attachesLake, insertLakeFaults } from './lake-faults.js'
import { drawPositions } from './positions.js'

/** Whether a workload's plans run one step at a time, with one login. */
export function acceptsFaultSteps({ programs = [], requires }: Workload): boolean {
  return programs.length === 0 && !requires.includes('second-login')
}

/** DuckDB forgets its attached databases when it restarts. Only replication must bring them back. */
function isAttach(capability: Capability): boolean {
  return capability === 'attach-memory' || capability === 'attach-file'
}

/** Continues a series. In one of three, the first outage outlasts the compaction of the log. */
function drawSeries(
  first: readonly Fault[],
  scenarios: readonly (readonly Fault[])[],
  dice: Dice,
): readonly Fault[] {
  const faults = [...first]
  while (faults.length < SERIES_FAULTS) faults.push(...dice.pick(scenarios))
  return dice.chance(1, 3) ? faults.toSpliced(1, 0, { action: 'fill-log' }) : faults
}

export interface FaultOptions {
  readonly names: readonly string[]
  /** Lists the combinations that every case carries: a few for each kind of object that must survive. */
  readonly listLasting: (context: WorkloadContext) => readonly Family[]
  /** The workloads whose lists go through the faults. Default: the workload itself. */
  readonly sources?: readonly Workload[]
}

/** Returns the workload with faults in each plan. Its list becomes one of combinations that go through the scenarios. */
export function withFaults(workload: Workload, options: FaultOptions): Workload {
  const { names, listLasting, sources = [workload] } = options
  const isClient = workload.requires.includes('ducklake-client')
  const needsReplicas = !isClient && workload.requires.some(isAttach)
  const more: readonly Capability[] = needsReplicas ? ['replicas'] : []
  const addFaults = (given: WorkloadContext, generate: Workload['plan']): fc.Arbitrary<Plan> => {
    const context = isClient ? given : limitAttach(given)
    const scenarios = names.map((name) => resolveScenario(name, context))
    const repeatable = scenarios.filter((_, at) => isRepeatable(names[at] ?? ''))
    // In a DuckLake client, these objects would never reach the server.
    const lasting = isClient ? [] : listLasting(context)
    return fc.tuple(generate(context), fc.integer()).map(([plan, seed]) => {
      const dice = diceOf(seed)
      const first = dice.pick(scenarios)
      const isSeries = repeatable.includes(first) && !attachesLake(plan)
      const faults = (isSeries ? drawSeries(first, repeatable, dice) : first).map((fault) =>
        fault.action === 'corrupt' ? { ...fault, damage: dice.pick(DAMAGES) } : fault,
      )
      if (attachesLake(plan)) return insertLakeFaults(plan, faults, dice)
      const positions = drawPositions(plan, faults.length, dice)
      const carrying = insertFaults(plan, faults, positions, splitFamilies(lasting, context))
      const volatileColumns = [...new Set([...(plan.volatileColumns ?? []), VOLATILE_COLUMN])]
      return recountCombinations({ ...carrying, volatileColumns })
    })
  }
  const list = (given: WorkloadContext): CaseList => {
    const context = limitAttach(given)
    const lists = sources.flatMap((one) =>
      one.requires.every(context.supports) ? (one.list?.(context) ?? []) : [],
    )
    return buildFaultList(lists, { names, context, lasting: listLasting(context) })
  }
  const { planAt } = workload
  return {
    ...workload,
    list: workload.list && !isClient ? list : undefined,
    firstPlan: undefined,
    requires: [...new Set([...workload.requires, 'multi-session', 'schemas', ...more] as const)],
    plan: (given) => addFaults(given, (context) => workload.plan(context)),
    planAt: planAt && ((given, turn) => addFaults(given, (context) => planAt(context, turn))),
  }
}

function limitAttach(context: WorkloadContext): WorkloadContext {
  const keepsAttached = context.supports('replicas')
  return {
    ...context,
    supports: (one) => context.supports(one) && (keepsAttached || !isAttach(one)),
  }
}

/** Splits the combinations of some families at a fault, for a case that has other steps too. */
export function splitFamilies(families: readonly Family[], context: WorkloadContext): AroundFault {
  const cargo = new Cargo()
  const { before, during, after, writes } = cargo.split(
    listCarried(families, context),
    'across a fault',
  )
  const { setup, reads } = cargo.shareTables()
  const extract = (...steps: readonly Step[]): readonly Statement[] =>
    steps.flatMap((step) => (step.kind === 'statement' ? step.statement : []))
  return {
    before: extract(...setup, ...before),
    during: extract(...during),
    after: extract(...after, ...writes, ...reads),
  }
}
