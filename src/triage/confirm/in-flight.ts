import { OWN_SESSION } from '../../core/liveness-check.js'
import { type CaseId, statementAt } from '../../core/plan.js'
import { joinExecutions } from '../../execute/both-sides/join-executions.js'
import { findLostOutcome } from '../../execute/ends-connection.js'
import type { LostConnection, PlanProgress } from '../../execute/execute.js'
import { formatWorkloadName } from '../../report/case-tables.js'
import { appendToPreviousPlan } from './lost-connection.js'

export interface CaseLoss {
  /** `inFlight` is set if several cases lost their connections at once: the name and the last statement of each. */
  readonly lost: LostConnection & { readonly inFlight?: readonly string[] }
  readonly from: CaseId
}

/** A case that runs concurrently with others. */
interface RunningCase {
  progress?: PlanProgress
  /** The first connection that the case lost. */
  lost?: LostConnection
  /** Its steps, followed by an internal statement that was lost meanwhile and may have been its own. */
  lostInternal?: LostConnection
  /** Whether any connection was lost while the case ran. */
  isDisturbed?: boolean
}

/**
 * A server that dies closes the connections of all workers, so none of them can be blamed alone.
 * This class holds what was in flight until each case has had one rerun by itself.
 */
export class InFlight {
  readonly running = new Map<CaseId, RunningCase>()
  /** The suspects that have not been rerun. */
  readonly notRerun = new Set<CaseId>()
  losses: CaseLoss[] = []
  /** A lost internal statement. It is reported by itself if no case turns out to have noticed anything. */
  private internal: CaseLoss | undefined
  /** The case that lost a statement first. The joint loss is reported under its name. */
  private first: CaseId | undefined

  /**
   * Without `id`, the statement was an internal one, and it is unknown which worker sent it. Returns
   * whether this is the first case with a loss.
   */
  lose(loss: CaseLoss, id?: CaseId): boolean {
    const isFirst = id !== undefined && this.first === undefined
    this.first ??= id
    if (!id) this.internal ??= loss
    for (const [other, one] of this.running) {
      one.isDisturbed = true
      if (other === id) one.lost ??= loss.lost
      if (!id) one.lostInternal ??= appendToPreviousPlan(one.progress, loss.lost)
    }
    return isFirst
  }

  /** Returns whether the case has to run again, alone. */
  end(id: CaseId, hasPassed: boolean): boolean {
    const { lost: own, lostInternal, isDisturbed = false } = this.running.get(id) ?? {}
    this.running.delete(id)
    const lost = own ?? (hasPassed ? undefined : lostInternal)
    if (!lost) return isDisturbed && !hasPassed
    this.losses.splice(id === this.first ? 0 : this.losses.length, 0, { lost, from: id })
    this.notRerun.add(id)
    return true
  }

  /** Returns the unexplained losses as one, once every suspect has run again or the run is over. */
  take(isOver: boolean): CaseLoss | undefined {
    if (this.running.size > 0 || (!isOver && this.notRerun.size > 0)) return undefined
    const joint = joinLosses(this.losses) ?? this.internal
    this.losses = []
    this.internal = undefined
    this.first = undefined
    this.notRerun.clear()
    return joint
  }
}

/** Replaying the joint plan finds the case that crashes the server. */
function joinLosses(losses: readonly CaseLoss[]): CaseLoss | undefined {
  const [first, second] = losses
  if (!first || !second) return first
  const joint = joinExecutions(
    losses.map(({ lost }) => lost),
    'first-last',
  )
  return { lost: { ...joint, inFlight: losses.map(describeLastStatement) }, from: first.from }
}

function describeLastStatement({ lost: { plan, records }, from }: CaseLoss): string {
  const sql = records
    .filter((one) => one.session !== OWN_SESSION && findLostOutcome(one)?.isSent !== false)
    .flatMap(({ stepIndex }) => statementAt(plan, stepIndex)?.sql ?? [])
  return `${formatWorkloadName(from.workload)} #${from.index}: ${sql.at(-1) ?? ''}`
}
