import { Interrupted } from '../../core/errors.js'
import type { TrialSettings } from '../../execute/both-sides/trial-settings.js'
import { applyDeadline } from './trial-deadline.js'

class BudgetSpent extends Interrupted {}

/** The shares of the budget that a phase leaves to the later ones, of which the search for a wrong write is the last. */
export const RESERVES = { reduction: 0.25, attribution: 0.12 } as const

/** The time for all reruns of one finding that do not decide the verdict. An execution that has started always ends. */
export class FindingBudget {
  private spentMs = 0

  /** With `startedMs`, all time since then counts, not only that of `charge`. */
  constructor(
    private readonly totalMs: number,
    private readonly nowMs: () => number,
    private startedMs?: number,
  ) {}

  /** The time at which a phase must end to leave this share of the budget. */
  findDeadline(reserve = 0): number {
    return (this.startedMs ?? this.nowMs()) + (1 - reserve) * this.totalMs - this.spentMs
  }

  /** Returns settings with which no execution starts after the deadline. Starting one throws Interrupted. */
  limit(settings: TrialSettings, reserve = 0): TrialSettings {
    const deadlineMs = this.findDeadline(reserve)
    return applyDeadline(settings, () => this.nowMs() >= deadlineMs, BudgetSpent)
  }

  /** Returns undefined if the budget ends `work`. */
  async charge<T>(work: () => Promise<T>): Promise<T | undefined> {
    const isOutermost = this.startedMs === undefined
    this.startedMs ??= this.nowMs()
    try {
      return await work()
    } catch (error) {
      if (error instanceof BudgetSpent) return undefined
      throw error
    } finally {
      if (isOutermost) {
        this.spentMs += this.nowMs() - (this.startedMs ?? 0)
        this.startedMs = undefined
      }
    }
  }
}

/** Runs `work` within the budget, if there is one. Returns undefined if the budget ends first. */
export function spendBudget<T>(
  {
    rerunBudget,
    settings,
  }: { readonly rerunBudget?: FindingBudget; readonly settings: TrialSettings },
  work: (limited: TrialSettings) => Promise<T>,
): Promise<T | undefined> {
  return rerunBudget ? rerunBudget.charge(() => work(rerunBudget.limit(settings))) : work(settings)
}
