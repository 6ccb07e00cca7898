import type { CaseId } from '../core/plan.js'
import type { LostConnection, PlanProgress } from '../execute/execute.js'
import { type CaseLoss, joinLosses } from './joint-loss.js'
import { appendToPreviousPlan } from './own-losses.js'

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
 * This class holds their losses until each case has run again by itself.
 */
export class Suspects {
  private readonly running = new Map<CaseId, RunningCase>()
  private losses: CaseLoss[] = []
  /** A lost internal statement. It is reported by itself if no case turns out to have noticed anything. */
  private internal: CaseLoss | undefined
  /** The case that lost a statement first. The joint loss is reported under its name. */
  private first: CaseId | undefined
  private readonly notRerun = new Set<CaseId>()

  get hasLosses(): boolean {
    return this.losses.length > 0
  }

  get hasRunningCases(): boolean {
    return this.running.size > 0
  }

  begin(id: CaseId): void {
    this.running.set(id, {})
  }

  advance(id: CaseId, progress: PlanProgress): void {
    Object.assign(this.running.get(id) ?? {}, { progress })
  }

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

  /** Records that the server has received a statement of this case while no other case ran. */
  markRerun(id: CaseId): void {
    this.notRerun.delete(id)
  }

  /** Records that a case lost a connection while it ran alone. If it is a suspect, that clears the others. */
  convict(id: CaseId): void {
    if (this.losses.some(({ from }) => from === id)) this.take(true)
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
