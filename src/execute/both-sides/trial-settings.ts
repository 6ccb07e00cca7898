import type { CaseId } from '../../core/plan.js'
import type { Profile } from '../../core/profile.js'
import type { StateOptions } from '../../core/state.js'
import type { Scope, Target } from '../../core/target.js'
import type { ClientPrograms } from '../clients.js'
import type { Execution, ExecutionObserver } from '../execute.js'
import type { CatalogLock } from '../sharing/catalog-lock.js'
import type { Ledger, Trial } from './ledger.js'

export type { Trial }

/** The two sides of a campaign, and what is known about the subject. */
export interface Sides {
  readonly reference: Target
  readonly subject: Target
  readonly profile: Profile
}

/** The ledger in which an execution is logged, and its case. */
export interface Observer {
  readonly ledger: Ledger
  readonly from: CaseId
}

/** Callbacks that fire only for executions on the subject. */
type SubjectListeners = Pick<
  Execution,
  'onLost' | 'onStep' | 'onCut' | 'onClients' | 'awaitResponse'
>

/** Settings that all executions of a campaign share. */
export interface TrialSettings extends SubjectListeners, Pick<Execution, 'opensInOrder'> {
  readonly timeoutMs: number
  readonly nowNs: () => bigint
  /** Returns a new scope for one case. */
  readonly nextScope: () => Scope
  /** Aborting this signal stops a running trial, which throws Interrupted. */
  readonly signal?: AbortSignal
  /**
   * Keeps the run's time limit from ending a case during a fault, when its objects could not be dropped.
   * With `isRequired`, the work runs even if the limit has been extended before. Judging a finished case needs that.
   */
  readonly outlastTimeLimit?: <T>(
    work: () => Promise<T>,
    options?: { readonly isRequired: boolean },
  ) => Promise<T>
  /** Whether the run's duration is over. A series of faults then ends after the current one. */
  readonly isTimeUp?: (withinMs?: number) => boolean
  /** Set for every execution of a case. An experiment of triage has other statements, and uses `onTrial`. */
  readonly observer?: Observer
  /** Called with every judged execution, so that triage misses nothing that happens in its reruns. */
  readonly onTrial?: (trial: Trial) => void
  /** The programs that a plan's concurrent clients run. */
  readonly programs?: ClientPrograms
  /** Maximum number of points within a plan at which an oracle may send checks. */
  readonly checkpointsMax?: number
  /**
   * Leaves a COMMIT whose response was lost unresolved. Set while investigating the lost connection
   * itself.
   */
  readonly keepsLostCommits?: boolean
  /**
   * Runs each plan twice on the reference and judges only the results that repeat. Set once the
   * reference has returned a nondeterministic result.
   */
  readonly repeatsReference?: boolean
  /**
   * Reruns a plan on the subject once after a hang. Set while reproducing a different mismatch,
   * which a hung run can neither confirm nor rule out.
   */
  readonly retriesHang?: boolean
  /** Whether every statement gets the full timeout, even after an earlier hang. */
  readonly isTimeoutFixed?: boolean
  /** Does not send the subject the steps that need a table which it failed to create. A recorded suite needs every step. */
  readonly stopsAfterFailedSetup?: boolean
  /** Ends a walk at the first read in which the nodes differ. The trial then has only the steps before that read. */
  readonly endsWalkAtDifference?: boolean
  /** Set during triage, where waiting for the full replication lag in every rerun would take minutes. */
  readonly isLagWaitShort?: boolean
  /**
   * By default, an execution that ends at a stale reply is judged beside its rerun. `avoid` waits for every write, because
   * a recorded failure would look new in such a part of its case. `discard` is for a recording, which gives no verdict.
   */
  readonly staleRuns?: 'avoid' | 'discard'
  readonly waitAside?: StateOptions['waitAside']
  /** Set while cases with their own databases run concurrently on the subject. */
  readonly catalogLock?: CatalogLock
  /** Observers for the execution of a plan, one for each side. */
  readonly watches?: {
    readonly reference: ExecutionObserver
    readonly subject: ExecutionObserver
    readonly isLockstep?: boolean
  }
}

/** Follows a case that runs concurrently with others. */
export interface WorkerWatch extends Required<Pick<TrialSettings, 'onStep' | 'onLost'>> {
  /** Returns whether the case has to run again alone, because a connection was lost meanwhile. */
  end(hasPassed: boolean): boolean
}

/** For executions on another target, whose events the run's listeners would attribute to the subject. */
export function dropListeners(settings: TrialSettings): TrialSettings {
  const { timeoutMs, nowNs, nextScope, checkpointsMax, signal } = settings
  return { timeoutMs, nowNs, nextScope, checkpointsMax, signal }
}
