import type { History } from '../../core/history.js'
import type { Plan } from '../../core/plan.js'
import type { Scope } from '../../core/target.js'
import type { Oracle } from '../../core/verdict.js'
import type { ExecutionObserver } from '../execute.js'
import { pinToNode } from '../turn.js'
import { ignoreLossOrInterrupt } from './cut-short.js'
import { type BothSides, describeBothSides, executeOnTarget, type OneSide } from './one-side.js'
import { executeBatch } from './state-batch.js'
import type { Sides, TrialSettings } from './trial-settings.js'

/** A batch starts no further plan after this time, so that a slow server cannot delay the verdicts for long. */
const BATCH_NS_MAX = 3_000_000_000n

export interface UpcomingCase {
  readonly plan: Plan
  /** Called before the subject gets the plan, so that a lost connection is attributed to this case. */
  readonly begin: () => void
}

/** What the caller is going to run. None of these plans may have concurrent clients. */
export interface Outlook {
  /** The next case, and the ones after it that may stay open on the subject together with it. */
  readonly batch: readonly UpcomingCase[]
  /** The batch after that one. */
  readonly later: readonly Plan[]
  readonly settings: TrialSettings
  /** Whether a plan will be sent as it is, given the reference's results. */
  readonly isSentWhole: (plan: Plan, reference: History) => boolean
}

/** A case and as much of it as has been executed. */
interface Entry {
  readonly plan: Plan
  readonly scope: Scope
  begin?: () => void
  reference?: History
  subject?: History
  /** Set once the case's batch has been disturbed. */
  isSingle?: boolean
}

/**
 * Executes cases before their turn, for a server that gets each plan only after the reference has
 * finished it. The reference runs the next batch while the server runs the current one, and a
 * batch shares one read of the catalog. Each case still has its own scope and its own histories.
 */
export class RunAhead {
  /** A plan is recognized by its steps, which stay the same array unless something is changed. */
  private readonly entries = new WeakMap<Plan['steps'], Entry>()
  private outlook: Outlook | undefined
  /** Whether the subject's latest batch ran out of time before half of its plans had started. */
  isSlow = false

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

  /** The `executeBoth` of a trial's settings. Throws TargetLost and Interrupted. */
  readonly execute: NonNullable<TrialSettings['executeBoth']> = (plan) => {
    const { outlook } = this
    this.outlook = undefined
    return outlook && this.executeWith(plan, outlook)
  }

  private async executeWith(given: Plan, outlook: Outlook): Promise<[History, History]> {
    const { sides, entries } = this
    const { settings } = outlook
    const enter = (plan: Plan, begin?: () => void): Entry => {
      const entry = entries.get(plan.steps) ?? {
        plan: pinToNode(plan, sides.subject),
        scope: settings.nextScope(),
      }
      entries.set(plan.steps, entry)
      return Object.assign(entry, { begin })
    }
    const [first, ...rest] = outlook.batch
    const own = enter(given, first?.begin)
    const run = new BatchRun(sides, describeBothSides(sides, this.oracles, settings))
    try {
      if (!own.subject) {
        const batch = new Set([own, ...rest.map(({ plan, begin }) => enter(plan, begin))])
        const later = outlook.later.filter(({ steps }) => !entries.has(steps))
        await run.executeAhead([...batch], [...new Set(later.map((plan) => enter(plan)))], outlook)
        own.begin?.()
        if (batch.size > 1) this.isSlow = run.isSlow
      }
      return await run.complete(own)
    } finally {
      entries.delete(given.steps)
    }
  }
}

class BatchRun {
  isSlow = false

  constructor(
    private readonly sides: Sides,
    private readonly as: BothSides,
  ) {}

  async executeAhead(
    batch: readonly Entry[],
    later: readonly Entry[],
    { isSentWhole }: Outlook,
  ): Promise<void> {
    const [own] = batch as readonly [Entry]
    await this.execute(own.isSingle ? [own] : batch, 'reference')
    if (!own.reference) return
    const others = (own.isSingle ? [] : batch.slice(1)).filter(
      ({ plan, reference }) => reference && isSentWhole(plan, reference),
    )
    const both = [
      this.execute([own, ...others], 'subject'),
      ignoreLossOrInterrupt(() => this.execute(later, 'reference')),
    ]
    // The caller may need the reference again, so it must be idle when this returns.
    await Promise.allSettled(both)
    await Promise.all(both)
  }

  async complete(entry: Entry): Promise<[History, History]> {
    entry.reference ??= await this.executeOne(entry, 'reference')
    entry.subject ??= await this.executeOne(entry, 'subject')
    return [entry.reference, entry.subject]
  }

  private async execute(all: readonly Entry[], side: Side): Promise<void> {
    const open = all.filter((entry, at) => !entry[side] && (at === 0 || !entry.isSingle))
    const [only] = open
    if (only && open.length === 1) only[side] = await this.executeOne(only, side)
    if (open.length <= 1) return
    const { nowNs } = this.as.asSubject.settings
    const endNs = nowNs() + BATCH_NS_MAX
    const histories = await executeBatch(
      open.map((entry) => ({
        scope: entry.scope,
        execute: (beforeState) => this.executeOne(entry, side, beforeState),
      })),
      () => nowNs() < endNs,
    )
    if (side === 'subject') this.isSlow = nowNs() >= endNs && histories.length < open.length / 2
    for (const [at, history] of histories.entries())
      Object.assign(open[at] as Entry, history ? { [side]: history } : this.startOver())
  }

  /** The scope of a disturbed execution may still exist, so the case gets a new one on both sides. */
  private startOver(): Partial<Entry> {
    return { isSingle: true, reference: undefined, scope: this.as.asSubject.settings.nextScope() }
  }

  private executeOne(
    { plan, scope, reference, begin }: Entry,
    side: Side,
    beforeState?: ExecutionObserver['beforeState'],
  ): Promise<History> {
    const options: OneSide =
      side === 'reference'
        ? { ...this.as.asReference, deferredChecks: 'fixed' }
        : { ...this.as.asSubject, screened: reference }
    if (side === 'subject') begin?.()
    const watch = { isPassive: true, before: () => undefined, ...options.watch, beforeState }
    return executeOnTarget(plan, this.sides[side], { ...options, scope, watch })
  }
}

type Side = 'reference' | 'subject'
