import type { Evidence, History } from '../../core/history.js'
import type { Plan } from '../../core/plan.js'
import type { Oracle } from '../../core/verdict.js'
import { pinToNode } from '../turn.js'
import { type BatchEntry, type BatchRules, BatchRun, type CaseWatchers } from './batch-run.js'
import { describeBothSides } from './one-side.js'
import type { Sides, TrialSettings } from './trial-settings.js'

interface UpcomingCase {
  readonly plan: Plan
  readonly watchers?: CaseWatchers
}

/** What the caller is going to run. None of these plans may have concurrent clients. */
export interface Outlook extends BatchRules {
  /** The next case, and the ones after it that may stay open on the subject together with it. */
  readonly batch: readonly UpcomingCase[]
  /** The batches after that one. */
  readonly later: readonly (readonly Plan[])[]
  readonly settings: TrialSettings
}

/**
 * Executes cases before their turn, for a server that gets each plan only after the reference has
 * finished it. The reference runs later batches while the server runs the current one, and a
 * batch shares one read of the catalog. Each case still has its own scope and its own histories.
 */
export class RunAhead {
  /** A plan is recognized by its steps, which stay the same array unless something is changed. */
  private readonly entries = new WeakMap<Plan['steps'], BatchEntry>()
  private outlook: Outlook | undefined
  /** Whether the subject's latest batch ran out of time before half of its plans had started. */
  isSlow = false
  /** Whether a case had to leave its batch. Later batches then run one plan at a time. */
  private wasDisturbed = false
  private readonly lockedOut: Evidence[] = []

  constructor(
    private readonly sides: Sides,
    private readonly oracles: readonly Oracle[],
  ) {}

  /** Applies to the next call of `execute` only, and so not to the reruns of that case. */
  expect(outlook: Outlook): void {
    this.outlook = outlook
  }

  /** Whether the subject has already run this plan. */
  hasRun({ steps }: Plan): boolean {
    return this.entries.get(steps)?.subject !== undefined
  }

  /** Returns the attempts that `execute` has replaced since the last call, because a login failed. */
  takeLockedOutAttempts(): readonly Evidence[] {
    return this.lockedOut.splice(0)
  }

  /** The `executeBoth` of a trial's settings. Throws TargetLost and Interrupted. */
  readonly execute: NonNullable<TrialSettings['executeBoth']> = (plan) => {
    const { outlook } = this
    this.outlook = undefined
    return outlook && this.executeWith(plan, outlook)
  }

  private async executeWith(given: Plan, outlook: Outlook): Promise<[History, History]> {
    const { sides, entries } = this
    const { settings } = outlook
    const enter = ({ plan, watchers }: UpcomingCase): BatchEntry => {
      const entry = entries.get(plan.steps) ?? {
        plan: pinToNode(plan, sides.subject),
        scope: settings.nextScope(),
      }
      entries.set(plan.steps, entry)
      entry.watchers = watchers ?? entry.watchers
      return entry
    }
    const [first, ...rest] = outlook.batch
    const own = enter({ ...first, plan: given })
    const run = new BatchRun(sides, describeBothSides(sides, this.oracles, settings), {
      isSentWhole: outlook.isSentWhole,
      mayOverlap: outlook.mayOverlap && !this.wasDisturbed,
    })
    try {
      if (!own.subject) {
        const batch = new Set([own, ...rest.map(enter)])
        const later = outlook.later.map((plans) =>
          [...new Set(plans.map((plan) => enter({ plan })))].filter((one) => !batch.has(one)),
        )
        await run.executeAhead([...batch], later)
        own.watchers?.begin()
        this.wasDisturbed ||= [...batch].some(({ isSingle }) => isSingle)
        if (batch.size > 1) this.isSlow = run.isSlow
      }
      if (own.lockedOut) this.lockedOut.push(own.lockedOut)
      return await run.complete(own)
    } finally {
      entries.delete(given.steps)
    }
  }
}
