import type { Plan } from '../core/plan.js'
import type { Workload } from '../core/workload.js'
import type { Ledger } from '../execute/both-sides/ledger.js'
import type { Sides } from '../execute/both-sides/trial-settings.js'
import type { CorpusContext } from '../generate/corpus/mutate.js'
import type { RetryPolicy } from '../targets/retry-until-back.js'
import type { Investigation } from '../triage/confirm/investigation.js'
import type { KnownDifferences } from '../triage/excuse/known/known-differences.js'
import type { createBaselineStateMatcher } from './baseline-state.js'
import type { CaseJudge } from './case-judge.js'
import type { CaseSaver } from './guidance/case-saver.js'
import type { Learned } from './guidance/learned.js'
import type { Workers } from './loop/workers.js'
import type { OwnFailures } from './own-failures.js'
import type { Refusals } from './refusals/refusals.js'
import type { RunProgress } from './run-progress.js'
import type { Budget, Shard } from './schedule.js'

export interface CampaignSettings extends Investigation {
  readonly seed: bigint
  /** By default, the campaign has its own. */
  readonly ledger?: Ledger
  readonly workloads: readonly Workload[]
  readonly context: CorpusContext
  /** The names of user-written workloads. Only their unmet `expect` annotations are reported. */
  readonly ownWorkloads?: ReadonlySet<string>
  readonly budget: Budget
  /** Milliseconds until statements are canceled. If connecting was slow, this is less than the duration. */
  readonly leftMs?: number
  /** Postpones that moment, so that triage can trace wrong data. Unset if the user chose the duration. */
  readonly allowOvertime?: () => void
  readonly shard?: Shard
  /** When resuming, the progress of the run's earlier process. */
  readonly before?: RunProgress
  /** Smoke checks: small fixed cases that expose the most common server bugs. */
  readonly smokeChecks?: readonly Plan[]
  /** Accepted differences, which are not reported as findings. If absent, every difference is a finding. */
  readonly known?: KnownDifferences
  /**
   * Checks whether a case ended in the same state as in the baseline. Set if the baseline is an
   * earlier run.
   */
  readonly endsAsBefore?: ReturnType<typeof createBaselineStateMatcher>
  /**
   * The features that the subject rejects, learned during the run and then skipped. If absent,
   * every rejection is a finding.
   */
  readonly refusals?: Refusals
  readonly learned?: Learned
  readonly saver?: CaseSaver
  /** Replaces the default policy, under which every mismatch is a finding. */
  readonly createJudge?: (sides: Sides, options: CampaignSettings) => CaseJudge
  /** By default, cases run one at a time. */
  readonly workers?: Workers
  readonly pause: (ms: number) => Promise<void>
  readonly restart?: RetryPolicy['restart']
  /**
   * Milliseconds that the subject may be unreachable before it counts as lost. Default: the same as
   * for the reference.
   */
  readonly awayMsMax?: number
  /** Aborted a few seconds after the run's deadline. Nothing is sent to either side after that. */
  readonly end?: AbortSignal
  /**
   * goldeneye's own statements that got no response from the subject, including any from before the
   * campaign.
   */
  readonly own?: OwnFailures
}
