import type { Findings } from '../triage/findings.js'
import type { Agenda } from './agenda.js'
import type { CampaignSettings } from './campaign-settings.js'
import type { CaseJudge } from './case-judge.js'
import type { CaseStarter } from './case-starter.js'
import { REDUCING_OVERTIME_MS, type TimeShares } from './time-shares.js'

export const TIME_IS_UP = 'the time limit was reached'

interface CampaignParts {
  readonly findings: Findings
  readonly agenda: Agenda
  readonly shares: TimeShares | undefined
  readonly starter: CaseStarter
  readonly caseJudge: CaseJudge | undefined
  readonly options: CampaignSettings
  readonly startedMs: number
}

/** Decides when a campaign ends, and what may go on after its duration. */
export class RunLimits {
  /** Set once a run with the default duration has had wrong data to trace. */
  hasWrongData = false

  constructor(private readonly campaign: CampaignParts) {}

  /** Returns the limit that has been reached, if any. */
  find(): string | undefined {
    const { findings, caseJudge, options } = this.campaign
    if (this.overtimeMs >= this.basicsOvertimeMs) return TIME_IS_UP
    const { maxFindings = Infinity } = options.budget
    const count = findings.count + (caseJudge?.findingCount ?? 0)
    return count < maxFindings ? undefined : `the findings limit was reached (${count} found)`
  }

  /** Call it between cases, so that the time limit leaves room for the findings so far. */
  update(): void {
    const { findings, options } = this.campaign
    this.hasWrongData ||= options.allowOvertime !== undefined && findings.hasDataToTrace
    if (this.needsOvertime) options.allowOvertime?.()
  }

  /** A run with the default duration goes on to confirm its findings, and for a short while to reduce them. */
  get needsOvertime(): boolean {
    const { findings, options, starter } = this.campaign
    if (!options.allowOvertime) return false
    // A case that waits for its nodes to agree may be about to show more.
    if (this.hasWrongData && starter.waiting?.isEmpty === false) return true
    const mayReduce = this.overtimeMs < REDUCING_OVERTIME_MS
    return findings.hasEssentialWork || (findings.hasUnreducedGroup && mayReduce)
  }

  /** How long the remaining basics may go on after the duration. */
  private get basicsOvertimeMs(): number {
    const { agenda, shares, options } = this.campaign
    if (options.context.faults || agenda.waitingBasics.length === 0) return 0
    // Nodes that differ make every case wait, and another wrong write may be among the remaining basics.
    if (this.hasWrongData) return options.budget.durationMs ?? Infinity
    return agenda.hasDelayedBasics ? (shares?.walkMs ?? 0) : 0
  }

  /** Negative within the duration. */
  private get overtimeMs(): number {
    const { options, startedMs } = this.campaign
    return options.nowMs() - startedMs - (options.budget.durationMs ?? Infinity)
  }
}
