import { explainImpossibleFault } from '../../execute/fault-steps/choose-nodes.js'
import { type FaultPositions, insertFaults } from '../../generate/faults/insert-faults.js'
import { attachesLake, insertLakeFaults } from '../../generate/faults/lake-faults.js'
import { spreadPositions } from '../../generate/faults/positions.js'
import { resolveScenario } from '../../generate/faults/scenarios.js'
import { UsageError } from '../../model/errors.js'
import { type Fault, hasFaultSteps } from '../../model/fault-step.js'
import type { Plan } from '../../model/plan.js'
import { listFaultActions, type Target } from '../../model/target.js'
import { usesSecondLogin } from '../../model/tenants.js'
import type { NamedCase } from '../../runner/replay/replay-case.js'

/**
 * Adds the scenarios of `--faults` to each case that has no fault steps of its own. Throws UsageError
 * if the subject cannot take one of a case's faults.
 */
export function addFaultsToCases(
  cases: readonly NamedCase[],
  names: string | undefined,
  subject: Target,
): readonly NamedCase[] {
  const nodes = { nodeActions: listFaultActions(subject), nodeCount: subject.control?.nodes.length }
  const faults = [...new Set(names?.split(',').map((name) => name.trim()))].flatMap((name) =>
    resolveScenario(name, nodes),
  )
  const all = cases.map((one) => (faults.length > 0 ? addFaults(one, faults) : one))
  for (const { name, loaded } of all)
    for (const step of loaded.case.plan.steps) {
      const reason = step.kind === 'fault' && explainImpossibleFault(step.fault, subject)
      if (reason)
        throw new UsageError(`${name}: the fault ${reason}.`, 'See docs/guides/failover.md.')
    }
  return all
}

function addFaults(one: NamedCase, faults: readonly Fault[]): NamedCase {
  const { loaded } = one
  const { plan: given, header } = loaded.case
  if (given.steps.length === 0 || hasFaultSteps(given)) return one
  if (given.clients || usesSecondLogin(given))
    throw new UsageError(
      `${one.name} has concurrent clients or a second login, so --faults cannot add steps to it.`,
      'Replay it without --faults.',
    )
  const plan = attachesLake(given)
    ? insertLakeFaults(given, faults)
    : insertFaults(given, faults, placeFaults(given, faults))
  const indexes = new Map(given.steps.map((step, index) => [step, index]))
  const origins = plan.steps.map((step) => indexes.get(step) ?? -1)
  const sources =
    loaded.sources ??
    given.steps.map((_, at) => ({
      line: loaded.lines?.[at] ?? at + 1,
      mayFail: header.finding !== undefined,
    }))
  return {
    ...one,
    loaded: {
      ...loaded,
      case: { header, plan },
      sources: origins.map((at) => sources[at]),
      lines: loaded.lines && origins.map((at) => loaded.lines?.[at] ?? 1),
    },
  }
}

/** A backup, and the read of a damaged node, see only what exists by then, so they come after the last statement. */
function placeFaults(plan: Plan, faults: readonly Fault[]): FaultPositions {
  const { starts, end } = spreadPositions(plan, faults.length)
  const { length } = plan.steps
  return {
    starts: starts.map((start, at) => (faults[at]?.action === 'backup' ? length : start)),
    end: faults.at(-1)?.action === 'corrupt' ? length : end,
  }
}
