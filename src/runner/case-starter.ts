import { type CaseId, statementAt } from '../core/plan.js'
import type { Ledger } from '../execute/both-sides/ledger.js'
import type { ReconnectingTarget } from '../execute/both-sides/reconnecting-target.js'
import type { TrialSettings } from '../execute/both-sides/trial-settings.js'
import type { LostConnection } from '../execute/execute.js'
import { isSmokeCheck } from '../report/case-tables.js'
import type { EventBody } from '../report/events.js'
import type { FindingsLog } from '../triage/group/findings-log.js'
import type { CampaignSettings } from './campaign-settings.js'
import type { CaseRun } from './case-log.js'
import type { PlannedCase } from './generated-cases.js'
import type { SupportedTrial } from './refusals/supported-trials.js'
import { type WAITING, WaitingCases } from './waiting-cases.js'

/** The statement timeout for smoke checks. The reference runs each of them in a few milliseconds. */
const SMOKE_CHECK_TIMEOUT_MS = 10_000

/** Every statement that starts within a run's duration gets this long before the time limit cuts it off. */
const CUT_WAIT_MS_MIN = 5_000

export type StartedRun = CaseRun | typeof WAITING

type Execute = (own: Partial<TrialSettings>) => Promise<SupportedTrial | undefined>

interface StarterContext {
  readonly options: CampaignSettings
  readonly ledger: Ledger
  readonly log: FindingsLog
  readonly emit: (event: EventBody) => void
  /** Called before a waiting case continues. */
  readonly onResume: (id: CaseId) => void
  /** Judges and reports a case that had to wait. */
  readonly finish: (planned: PlannedCase, run: CaseRun | undefined) => Promise<void>
}

/** Executes and times a campaign's cases, and sets aside those that wait for a slow statement. */
export class CaseStarter {
  /** Undefined unless time is limited and the subject is the user's server. */
  readonly waiting: WaitingCases | undefined

  constructor(
    private readonly subject: ReconnectingTarget,
    private readonly context: StarterContext,
  ) {
    const { times, facts, log } = subject
    const isTimed = context.options.budget.durationMs !== undefined
    // A line of the server's log is attributed to the latest statement.
    const mayWait = isTimed && facts.server !== undefined && !log
    this.waiting = mayWait ? new WaitingCases((one) => times.getUsualLimitMs(one)) : undefined
  }

  /** Executes a case. If it has to wait for a response, it is judged and reported later. */
  start(
    planned: PlannedCase,
    execute: Execute,
    onWait?: () => void,
  ): Promise<StartedRun | undefined> {
    if (!this.waiting) return this.runToEnd(planned, execute)
    const { onResume, finish } = this.context
    return this.waiting.start({
      plan: planned.plan,
      execute: (waits) =>
        this.runToEnd(planned, (own) => execute({ ...own, ...waits, onCut: this.reportCut })),

      onWait,
      onResume: () => onResume(planned.id),
      finish: (run) => finish(planned, run),
    })
  }

  /** Only its timeout could show that an overdue statement hangs. Without that, the run is inconclusive. */
  private readonly reportCut = (cut: LostConnection): void => {
    this.context.log.cut(cut)
    const { stepIndex, invokedNs = 0n, completedNs = 0n } = cut.records.at(-1) ?? {}
    const sent = statementAt(cut.plan, stepIndex)
    const waitedMs = Number(completedNs - invokedNs) / 1e6
    if (!sent || waitedMs < Math.max(CUT_WAIT_MS_MIN, this.subject.times.getUsualLimitMs(sent)))
      return
    this.context.emit({
      type: 'claim',
      what: 'the server responds',
      unit: 'overdue statement',
      asked: 1,
      verified: 0,
      because: `the time limit ended the wait after ${Math.round(waitedMs / 1000)} s`,
      next: 'raise --duration, so that the statement gets its whole --timeout',
    })
  }

  async runToEnd({ id }: PlannedCase, execute: Execute): Promise<CaseRun | undefined> {
    const { nowMs, settings, baseline, known } = this.context.options
    const limitMs = isSmokeCheck(id.workload) ? SMOKE_CHECK_TIMEOUT_MS : Number.POSITIVE_INFINITY
    const startedMs = nowMs()
    const part = await execute({
      timeoutMs: Math.min(settings.timeoutMs, limitMs),
      // A difference that is accepted must not hide the rest of its walk.
      endsWalkAtDifference: !baseline && known?.isEmpty !== false,
      observer: { ledger: this.context.ledger, from: id },
    })
    return part && { part, elapsedMs: nowMs() - startedMs }
  }
}
