import { failover } from '../../../workloads/failover/failover.js'
import { listLastingObjects } from '../../../workloads/typed-mutations/list/lasting-objects.js'
import { typedMutations } from '../../../workloads/typed-mutations/typed-mutations.js'
import { UsageError } from '../../core/errors.js'
import { listPlanScenarios, listScenarioActions } from '../../core/fault-consent.js'
import { isRepeatable, resolveScenario, STEP_SCENARIOS } from '../../core/fault-scenarios.js'
import type { Plan, Step } from '../../core/plan.js'
import { listFaultActions, type Target } from '../../core/target.js'
import type { Workload, WorkloadContext } from '../../core/workload.js'
import { findCarrier } from '../../generate/faults/fault-list.js'
import { attachesLake } from '../../generate/faults/lake-faults.js'
import { acceptsFaultSteps, withFaults } from '../../generate/faults/with-faults.js'
import { planOf } from '../../generate/sample.js'
import { caseSeed } from '../../generate/seed.js'
import type { EventBody } from '../../report/events.js'
import { pluralize } from '../../report/numbers.js'
import { MAIN_WORKLOADS } from '../../runner/tracks.js'
import { FAULTS_FOLDER } from './expectations/fault-claims.js'
import type { GenerationOptions } from './expectations/suite/generate-cases.js'
import type { Manifest } from './expectations/suite/manifest.js'
import type { SuiteCase } from './expectations/suite/suite-folder.js'

/** Above the indexes of a workload's other cases. */
const FIRST_INDEX = 10_000

export interface FaultCase extends SuiteCase {
  readonly faults: readonly string[]
}

export function describeNodes(
  subject: Target,
): Pick<WorkloadContext, 'nodeActions' | 'nodeCount' | 'hasQuorum'> {
  const { nodes, guarantees } = subject.control ?? {}
  return {
    nodeActions: listFaultActions(subject),
    nodeCount: nodes?.length,
    hasQuorum: guarantees?.hasQuorum,
  }
}

/** Throws UsageError if a scenario does not exist, or if the target lacks one of its commands. */
export function requireFaultCommands(names: readonly string[], subject: Target): void {
  const context = { ...describeNodes(subject), supports: () => true, maxSteps: 0 }
  for (const name of names)
    if (STEP_SCENARIOS.has(name)) resolveScenario(name, context)
    else failover.plan({ ...context, faults: [name] })
}

/** Generates the cases of `check --update --faults`. Throws UsageError if no workload can use a scenario. */
export function generateFaultCases(
  names: readonly string[],
  workloads: readonly Workload[],
  { seed, context }: GenerationOptions,
): readonly FaultCase[] {
  const fits = ({ requires }: Workload): boolean => requires.every(context.supports)
  const sequential = workloads.filter((one) => acceptsFaultSteps(one) && fits(addFaults(one, [])))
  const recipes = [
    ...(sequential.includes(typedMutations) ? carryBasics(names) : []),
    ...pairWithWorkloads(
      names.filter((name) => STEP_SCENARIOS.has(name)),
      sequential,
    ),
    ...(workloads.includes(failover) && fits(failover) ? groupForFailover(names) : []),
  ]
  const unused = names.find((name) => !recipes.some(({ faults }) => faults.includes(name)))
  if (unused !== undefined)
    throw new UsageError(
      `none of the suite's workloads can use the fault "${unused}"`,
      'record it with failover and a sequential workload, such as typed-mutations',
    )
  return recipes.map(({ workload, faults, label, basicAt = 0 }, at) => {
    const id = { workload: workload.name, seed: seed.toString(), index: FIRST_INDEX + at }
    const own = { ...context, faults }
    const plan =
      workload.list?.(own).basics.at(basicAt) ??
      planOf(workload, own, caseSeed(seed, workload.name, id.index))
    const name = `${FAULTS_FOLDER}/${workload.name}-${label ?? (faults.length > 1 ? 'series' : faults[0])}`
    return { name, id, faults, plan: dropSessionsAtFaults(plan) }
  })
}

interface Recipe {
  readonly workload: Workload
  readonly faults: readonly string[]
  /** Ends the case's name. Default: its scenario. */
  readonly label?: string
  /** Which of the workload's basic cases it is. Default: the first. */
  readonly basicAt?: number
}

function carryBasics(names: readonly string[]): readonly Recipe[] {
  const carrier = findCarrier(names)
  return carrier
    ? [{ workload: addFaults(typedMutations, [carrier]), faults: [carrier], label: 'basics' }]
    : []
}

function addFaults(workload: Workload, names: readonly string[]): Workload {
  return withFaults(workload, { names, listLasting: listLastingObjects })
}

/** Uses each scenario and each main workload at least once. The lasting objects of `typed-mutations`, which are its last basic case, go through every scenario. */
function pairWithWorkloads(names: readonly string[], all: readonly Workload[]): readonly Recipe[] {
  const main = all.filter(({ name }) => MAIN_WORKLOADS.includes(name))
  const workloads = main.length > 0 ? main : all
  const length = workloads.includes(typedMutations)
    ? workloads.length
    : Math.max(names.length, workloads.length)
  return Array.from({ length }, (_, at) => {
    const workload = workloads[at % workloads.length]
    const own = names.filter(
      (_, index) => workload === typedMutations || index === at % names.length,
    )
    const basicAt = workload === typedMutations ? -1 : 0
    return workload
      ? own.map((name) => ({ workload: addFaults(workload, [name]), faults: [name], basicAt }))
      : []
  }).flat()
}

function groupForFailover(names: readonly string[]): readonly Recipe[] {
  const own = names.filter((name) => failover.features.includes(name))
  return [own.filter(isRepeatable), ...own.flatMap((name) => (isRepeatable(name) ? [] : [[name]]))]
    .filter(({ length }) => length > 0)
    .map((faults) => ({ workload: failover, faults }))
}

/** Which sessions a fault ends depends on the current leader, but a recorded case must have the same results in every run. */
function dropSessionsAtFaults(plan: Plan): Plan {
  const addDrop = (step: Step): readonly Step[] =>
    step.kind === 'fault' && step.fault.action !== 'fill-log'
      ? [{ ...step, fault: { action: 'drop-sessions' } }, step]
      : [step]
  return attachesLake(plan) ? plan : { ...plan, steps: plan.steps.flatMap(addDrop) }
}

/** The scenarios that a recorded case needs. Empty for a case that `--faults` did not add. */
export function listCaseFaults(name: string, manifest: Manifest | undefined): readonly string[] {
  return manifest?.faults?.[name.replace(/-part\d+$/, '')] ?? []
}

export function listRecordedFaults(manifest: Manifest | undefined): readonly string[] {
  return [...new Set(Object.values(manifest?.faults ?? {}).flat())]
}

/** Keeps the cases whose scenarios the user has all named. Throws UsageError if that is none, or if a named one would not run. */
export function selectByFaults<Case extends SuiteCase>(
  cases: readonly Case[],
  named: readonly string[],
  { manifest, all }: { readonly manifest: Manifest; readonly all: readonly SuiteCase[] },
): readonly Case[] {
  const mayRun = (faults: readonly string[]): boolean => faults.every((one) => named.includes(one))
  const used = Object.values(manifest.faults ?? {})
    .filter(mayRun)
    .flat()
  // The user's files, and a failover case outside `faults/`, need only consent to their commands.
  const needed = all
    .filter(({ name }) => listCaseFaults(name, manifest).length === 0)
    .flatMap(({ plan }) => listPlanScenarios(plan).flatMap(listScenarioActions))
  const isNeeded = (name: string) => listScenarioActions(name).some((one) => needed.includes(one))
  const unused = named.find((name) => !used.includes(name) && !isNeeded(name))
  const recorded = listRecordedFaults(manifest).join()
  if (unused !== undefined)
    throw new UsageError(
      `--faults selects no recorded case with "${unused}"`,
      `${recorded && `use --faults ${recorded}, or `}record such cases with check --update --faults`,
    )
  const selected = cases.filter(({ name }) => mayRun(listCaseFaults(name, manifest)))
  if (selected.length > 0 || cases.length === 0) return selected
  throw new UsageError('the selected cases inject faults', `add --faults ${recorded}`)
}

export function describeSkippedFaultCases(
  count: number,
  manifest: Manifest | undefined,
): EventBody {
  const because = `left out ${pluralize(count, 'case')} with faults; add --faults ${listRecordedFaults(manifest).join()}`
  return { type: 'case-not-run', workload: FAULTS_FOLDER, index: 0, because, isLeftOut: true }
}
