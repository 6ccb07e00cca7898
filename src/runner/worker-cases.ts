import type { TargetLost } from '../core/errors.js'
import type { Plan } from '../core/plan.js'
import { IN_PROCESS } from '../core/target.js'
import { ignoreLossOrInterrupt } from '../execute/both-sides/cut-short.js'
import { ReconnectingTarget } from '../execute/both-sides/reconnecting-target.js'
import type { Trial } from '../execute/both-sides/trial.js'
import type { Sides, TrialSettings, WorkerWatch } from '../execute/both-sides/trial-settings.js'
import { CatalogLock } from '../execute/sharing/catalog-lock.js'
import type { EventBody } from '../report/events.js'
import { buildNote } from '../report/note.js'
import { isAbsent } from '../targets/absent.js'
import { findEndStateLoss } from '../triage/confirm/delayed-crash.js'
import type { CampaignSettings } from './campaign-settings.js'
import { type Abandonment, abandonAttempt } from './cases/abandoned-attempt.js'
import { hasFailedLogin, hasMismatch, listUnansweredSteps } from './cases/run-case.js'
import { mustRunAlone } from './exclusive-access.js'
import type { PlannedCase } from './generated-cases.js'
import { listBlockedSteps } from './interference.js'
import type { RejectedCalls } from './refusals/rejected-calls.js'
import {
  type RerunBudget,
  type SupportedTrial,
  SupportedTrials,
} from './refusals/supported-trials.js'

/** The steps of an attempt that other cases may have disturbed. */
interface Interference extends Abandonment {
  readonly what: string
}

type WorkerSettings = CampaignSettings & {
  readonly stop: AbortSignal
  readonly reruns: RerunBudget
  readonly rejectedCalls?: RejectedCalls
}

/** Runs the generated cases that share the subject with others. */
export class WorkerCases {
  /** The subject of each worker's latest case, which knows how long it has been silent. */
  private readonly subjects = new Map<Sides, ReconnectingTarget>()

  private readonly catalogLock: CatalogLock | undefined
  private readonly hasPrivateDatabases: boolean

  constructor(
    { reference, subject }: Sides,
    private readonly options: WorkerSettings,
    private readonly emit: (event: EventBody) => void,
  ) {
    // The lock needs the reference's results first. It cannot foresee a catalog error that only the
    // server returns, so the user has to ask for the workers.
    if (subject.crashScreen && options.workers?.isAutomatic === false)
      this.catalogLock = new CatalogLock()
    // With standalone sides, each worker has its own DuckDB.
    const isProtected =
      this.catalogLock !== undefined ||
      [reference, subject].every(({ facts }) => facts.address === IN_PROCESS || isAbsent(facts))
    this.hasPrivateDatabases = isProtected && subject.facts.profile !== 'ducklake'
  }

  get frozen(): TargetLost | undefined {
    return [...this.subjects.values()].find(({ frozen }) => frozen)?.frozen
  }

  /** Whether a case may hold a lock for which the others wait. */
  get holdsLocks(): boolean {
    return this.catalogLock !== undefined
  }

  mayShare(plan: Plan): boolean {
    return !mustRunAlone(plan, { hasPrivateDatabases: this.hasPrivateDatabases })
  }

  /** Returns undefined if the case has to run again, alone. */
  async run(
    { id, plan }: PlannedCase,
    sides: Sides,
    { settings, watch }: { readonly settings: TrialSettings; readonly watch: WorkerWatch },
  ): Promise<SupportedTrial | undefined> {
    const { nowMs, oracles, refusals, grammar, pause, stop, reruns } = this.options
    // A worker does not wait for a lost subject. Its case runs again alone, and waits then.
    const subject = new ReconnectingTarget(sides.subject, {
      nowMs,
      pause,
      signal: stop,
      awayMsMax: -1,
    })
    this.subjects.set(sides, subject)
    const { onStep, onLost } = watch
    const trials = new SupportedTrials({
      sides: { ...sides, subject },
      oracles,
      refusals,
      grammar,
      reruns,
      rejectedCalls: this.options.rejectedCalls,
      settings: { ...settings, onStep, onLost, catalogLock: this.catalogLock },
      signal: stop,
    })
    const part = await ignoreLossOrInterrupt(() => trials.run(plan))
    const isSuspect = watch.end(part !== undefined && isAnsweredAndCorrect(part.trial))
    if (!part) return undefined
    const trouble: Interference | undefined = isSuspect
      ? {
          what: 'met a lost connection',
          reason: 'disturbed',
          steps: listUnansweredSteps(part.trial),
        }
      : this.findInterference(plan, part.trial)
    if (!trouble) return part
    const detail = `${id.workload} #${id.index} ${trouble.what} while other cases ran, so it runs again alone`
    this.emit(buildNote(subject.facts.name, detail))
    const attempt = isSuspect ? dropStates(part.trial) : part.trial
    await ignoreLossOrInterrupt(() =>
      abandonAttempt(attempt, trouble, { sides, settings, oracles }),
    )
    return undefined
  }

  private findInterference(plan: Plan, trial: Trial): Interference | undefined {
    // Workers that the user did not ask for must not turn the server's connection limit into a finding.
    if (this.options.workers?.isAutomatic && hasFailedLogin(trial))
      return { what: 'could not log in', reason: 'failed-login', steps: listUnansweredSteps(trial) }
    const steps = this.catalogLock && mustRunAlone(plan) ? listBlockedSteps(trial) : []
    return steps.length > 0
      ? { what: 'found its database in use', reason: 'disturbed', steps }
      : undefined
  }
}

function isAnsweredAndCorrect(trial: Trial): boolean {
  const isAnswered =
    listUnansweredSteps(trial).length === 0 && !findEndStateLoss(trial.evidence.subject)
  return isAnswered && !hasMismatch(trial)
}

/** Another case may have crashed the server before this one's state was read. Its results still count. */
function dropStates(trial: Trial): Trial {
  const { evidence } = trial
  return {
    ...trial,
    evidence: { ...evidence, subject: { ...evidence.subject, state: [], tableReads: [] } },
  }
}
