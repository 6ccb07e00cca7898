import type { Findings } from '../triage/findings.js'
import type { Agenda } from './agenda.js'
import type { CampaignSettings } from './campaign-settings.js'
import type { CaseJudge } from './case-judge.js'

export const TIME_IS_UP = 'the time limit was reached'

/** This long after the testing of a run with the default duration, only the findings that are of little use otherwise are still reduced. */
const REDUCING_MS = 20_000

interface CampaignParts {
  readonly findings: Findings
  readonly agenda: Agenda
  readonly caseJudge: CaseJudge | undefined
  readonly options: CampaignSettings
  readonly startedMs: number
}

/** Decides when testing ends. That is after the duration, but the default one stretches to twice its length until the agenda is finished. */
export class RunLimits {
  private readonly durationMs: number
  private deadlineMs: number

  constructor(private readonly campaign: CampaignParts) {
    this.durationMs = campaign.options.budget.durationMs ?? Infinity
    this.deadlineMs = this.durationMs
  }

  get elapsedMs(): number {
    return this.campaign.options.nowMs() - this.campaign.startedMs
  }

  /** Whether the deadline moves for as long as the agenda is not finished. */
  get isStretching(): boolean {
    const { agenda, options } = this.campaign
    const mayStretch = options.allowOvertime !== undefined && !options.context.faults
    return mayStretch && agenda.isUnfinished && this.elapsedMs < 2 * this.durationMs
  }

  /** Returns the limit that has been reached, if any. */
  find(): string | undefined {
    const { findings, caseJudge, options } = this.campaign
    this.update()
    if (this.isStretching) this.deadlineMs = Math.max(this.deadlineMs, this.elapsedMs)
    else if (this.elapsedMs >= this.deadlineMs) return TIME_IS_UP
    const { maxFindings = Infinity } = options.budget
    const count = findings.count + (caseJudge?.findingCount ?? 0)
    return count < maxFindings ? undefined : `the findings limit was reached (${count} found)`
  }

  /** Keeps a case from being cut off while the run may go on. */
  private update(): void {
    const isLate = this.isStretching && this.elapsedMs >= this.durationMs / 2
    if (isLate || this.needsOvertime) this.campaign.options.allowOvertime?.()
  }

  /** A run with the default duration goes on to confirm its findings, and for a short while to reduce them. */
  get needsOvertime(): boolean {
    const { findings, options } = this.campaign
    if (!options.allowOvertime) return false
    const mayReduce = this.elapsedMs < this.deadlineMs + REDUCING_MS
    return findings.hasEssentialWork || (findings.hasUnreducedGroup && mayReduce)
  }
}
