import type { Findings } from '../triage/findings.js'
import type { Agenda } from './agenda.js'
import type { CampaignSettings } from './campaign-settings.js'
import type { MaskedSteps } from './masked-steps.js'
import type { RunLimits } from './run-limits.js'
import type { TimeShares } from './time-shares.js'

interface CampaignParts {
  readonly findings: Findings
  readonly masked: MaskedSteps
  readonly agenda: Agenda
  /** Undefined if the run has no time limit. */
  readonly shares: TimeShares | undefined
  readonly limits: RunLimits
  readonly options: Pick<CampaignSettings, 'budget'>
}

/** Decides when triage goes before the next case, and what it does then. */
export class TriageTurns {
  constructor(private readonly campaign: CampaignParts) {}

  get hasWork(): boolean {
    const { findings, masked } = this.campaign
    return findings.waitingCount + masked.waitingCount > 0 || findings.hasLeftover
  }

  /** Masked steps may hide a new group, so they go before further examples of the known ones. */
  async runNext(isLastTask: boolean): Promise<boolean> {
    const { findings, masked } = this.campaign
    const isMaskedFirst =
      findings.waitingCount === 0 ||
      (findings.count > 0 && !findings.hasNewGroup && !this.isOvertime)
    return (
      (isMaskedFirst && (await masked.runNext())) ||
      (await findings.next(isLastTask ? undefined : this.reductionLimitMs, this.isOvertime)) ||
      findings.takeUpLeftover()
    )
  }

  isDue(): boolean {
    const { findings, options, shares, agenda, limits } = this.campaign
    if (!this.hasWork) return false
    if (findings.hasBacklog) return true
    // A severe mismatch may come from a later smoke check, and should be reported before a minor one.
    const isReady = findings.isUrgent || agenda.smokeChecks.length === 0
    if (options.budget.maxFindings !== undefined && isReady && findings.waitingCount > 0)
      return true
    if (!shares) return agenda.smokeChecks.length === 0
    const { elapsedMs } = limits
    const isLastChance = shares.isAboutToEnd(elapsedMs) && !limits.isStretching
    if (agenda.isOpening || (agenda.waitingBasics.length > 0 && !isLastChance)) return false
    return shares.isTriageDue(elapsedMs, findings.triagedMs, findings.hasNewData)
  }

  private get isOvertime(): boolean {
    const { options, limits } = this.campaign
    return limits.elapsedMs >= (options.budget.durationMs ?? Infinity)
  }

  private get reductionLimitMs(): number | undefined {
    const { findings, shares, options } = this.campaign
    // On a slow server, one finished reduction is worth more than several abandoned ones.
    const shareCount = Math.min(findings.waitingCount, findings.count + 2)
    // With --max-findings, triage is the goal of the run, so its time is not limited.
    const isLimited = options.budget.maxFindings === undefined && findings.waitingCount > 1
    return isLimited ? shares?.limitReduction(findings.triagedMs, shareCount) : undefined
  }
}
