import type { CaseId } from '../core/plan.js'
import type { Profile } from '../core/profile.js'
import type { Ledger } from '../execute/both-sides/ledger.js'
import type { Sides } from '../execute/both-sides/trial-settings.js'
import type { RunEvent } from '../report/events.js'
import type { Investigation } from './confirm/investigation.js'
import type { KnownDifferences } from './excuse/known/known-differences.js'
import type { KnownOccurrence } from './excuse/known/known-events.js'
import type { CaseDifference } from './group/case-difference.js'
import type { Finding } from './group/finding.js'
import type { WaitingDifference } from './group/queue.js'

/** Both sides, with a subject profile that is updated as the run learns about the subject. */
export interface LearningSides extends Sides {
  profile: Profile
}

export interface FindingsOptions extends Investigation {
  readonly known: KnownDifferences
  /** Without it, triage knows only the trials that it is given. */
  readonly ledger?: Ledger
  /**
   * The case comes from a user's file. Findings then record no origin, because an origin names a
   * generated case and must never be a local path.
   */
  readonly isFile?: boolean
  /** Testing and triage share a time limit. */
  readonly isTimed?: boolean
  /** Time may run out, so every finding is confirmed before any is reduced. */
  readonly confirmsFirst?: boolean
  /** The events logged by an earlier process of the same run. */
  readonly before?: readonly RunEvent[]
  /** Aborted a few seconds after the run's deadline. From then on, not even the reference is queried. */
  readonly end?: AbortSignal
}

/** A difference and where it was seen. */
export interface SeenDifference extends Pick<WaitingDifference, 'difference' | 'trial' | 'from'> {
  /** The difference only exposes an earlier step's bug, so its types must not appear in the headline. */
  readonly isConsequence?: boolean
}

/** Records the differences of a run as soon as they are known. */
export interface FindingsRecord {
  /** Records a new difference before triage, in case the run ends in the meantime. */
  seen(difference: Pick<CaseDifference, 'oracle' | 'mismatch'>, text: string, from: CaseId): void
  accepted(known: KnownOccurrence, from: CaseId): void
  finding(finding: Finding, waiting: WaitingDifference): void
  /** Records a further occurrence of a finding. */
  again(id: string, seen: SeenDifference): void
  nothing(because: string, from: CaseId): void
}
