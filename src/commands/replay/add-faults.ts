import { findFinalDrops } from '../../compare/required/table-reads.js'
import { UsageError } from '../../core/errors.js'
import { listPlanScenarios, requireScenarios, splitScenarios } from '../../core/fault-consent.js'
import type { Fault } from '../../core/fault-kinds.js'
import { resolveScenario } from '../../core/fault-scenarios.js'
import { findFaultClient } from '../../core/fault-step.js'
import type { Plan } from '../../core/plan.js'
import { listFaultActions, type Target } from '../../core/target.js'
import { usesSecondLogin } from '../../core/tenants.js'
import { explainImpossibleFault } from '../../execute/fault-steps/choose-nodes.js'
import { insertFaults } from '../../generate/faults/insert-faults.js'
import { attachesLake, insertLakeFaults } from '../../generate/faults/lake-faults.js'
import { spreadPositions } from '../../generate/faults/positions.js'
import type { NamedCase } from '../../runner/cases/prepare-cases.js'

/**
 * Adds the scenarios of `--faults` to each case that has no fault steps of its own. Throws UsageError
 * if the subject cannot take one of them.
 */
export function addFaultsToCases(
  cases: readonly NamedCase[],
  names: string | undefined,
  subject: Target,
): readonly NamedCase[] {
  const scenarios = splitScenarios(names)
  if (cases.every(({ loaded }) => hasOwnFaults(loaded.case.plan))) {
    requireScenarios(scenarios)
    return cases
  }
  const nodes = { nodeActions: listFaultActions(subject), nodeCount: subject.control?.nodes.length }
  const faults = scenarios.flatMap((name) => resolveScenario(name, nodes))
  const [reason] = faults.flatMap((fault) => explainImpossibleFault(fault, subject) ?? [])
  if (reason) throw new UsageError(`The fault ${reason}.`, 'See docs/reference/faults.md.')
  return cases.map((one) => (faults.length > 0 ? addFaults(one, faults) : one))
}

function hasOwnFaults(plan: Plan): boolean {
  return findFaultClient(plan) !== undefined || listPlanScenarios(plan).length > 0
}

function addFaults(one: NamedCase, faults: readonly Fault[]): NamedCase {
  const { loaded } = one
  const { plan: given, header } = loaded.case
  if (given.steps.length === 0) return one
  if (hasOwnFaults(given)) {
    const remark = '--faults adds no steps, because the file has its own faults'
    return { ...one, loaded: { ...loaded, remarks: [...(loaded.remarks ?? []), remark] } }
  }
  if (given.clients || usesSecondLogin(given))
    throw new UsageError(
      `${one.name} has concurrent clients or a second login, so --faults cannot add steps to it.`,
      'Replay it without --faults.',
    )
  const plan = attachesLake(given) ? insertLakeFaults(given, faults) : insertIntoFile(given, faults)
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

/**
 * A recovery, a backup and the read of a damaged node test only what exists by then. So a restart in the
 * middle is repeated after the last statement before the final DROPs, and the other two are postponed until then.
 */
function insertIntoFile(plan: Plan, faults: readonly Fault[]): Plan {
  const length = findFinalDrops(plan) ?? plan.steps.length
  const head = { ...plan, steps: plan.steps.slice(0, length) }
  const { starts, end } = spreadPositions(head, faults.length)
  const first = insertFaults(plan, faults, {
    starts: starts.map((start, at) => (faults[at]?.action === 'backup' ? length : start)),
    end: faults.at(-1)?.action === 'corrupt' ? length : end,
  })
  const again = faults.filter(
    ({ action }, at) => RESTARTS.includes(action) && starts[at] !== length,
  )
  const last = first.steps.length - (plan.steps.length - length)
  return again.length === 0
    ? first
    : insertFaults(first, again, { starts: again.map(() => last), end: last })
}

const RESTARTS: readonly Fault['action'][] = ['kill', 'drain', 'rebuild']
