import type { CaseId } from '../core/plan.js'
import type { ReconnectingTarget } from '../execute/both-sides/reconnecting-target.js'
import type { TrialSettings } from '../execute/both-sides/trial-settings.js'
import type { LostConnection } from '../execute/execute.js'
import { isSmokeCheck } from '../report/case-tables.js'
import type { Findings } from '../triage/findings.js'
import type { FindingsLog } from '../triage/group/findings-log.js'
import type { CampaignSettings } from './campaign-settings.js'
import type { CaseRun } from './case-log.js'
import type { PlannedCase } from './generated-cases.js'
import type { SupportedTrial } from './refusals/supported-trials.js'
import { type WAITING, WaitingCases } from './waiting-cases.js'

/** The statement timeout for smoke checks. The reference runs each of them in a few milliseconds. */
const SMOKE_CHECK_TIMEOUT_MS = 10_000

export type StartedRun = CaseRun | typeof WAITING

type Execute = (own: Partial<TrialSettings>) => Promise<SupportedTrial | undefined>

interface StarterContext {
  readonly options: CampaignSettings
  readonly findings: Findings
  readonly log: FindingsLog
  /** Called before a waiting case continues. */
  readonly onResume: (id: CaseId) => void
  /** Judges and reports a case that had to wait. */
  readonly finish: (planned: PlannedCase, run: CaseRun | undefined) => Promise<void>
}

/** Executes and times a campaign's cases, and sets aside those that wait for a slow statement. */
export class CaseStarter {
  /** Undefined unless time is limited and the subject is the user's server. */
  readonly waiting: WaitingCases | undefined
  /** Whether the time limit ended a statement that counts as a hang. */
  hasCutHang = false

  constructor(
    { times, facts, log }: ReconnectingTarget,
    private readonly context: StarterContext,
  ) {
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
    const { options, findings, log, onResume, finish } = this.context
    let isOverdue = false
    const onCut = (cut: LostConnection): void => {
      const isHang = isOverdue && !options.signal.aborted && findings.addCutHang(cut)
      this.hasCutHang ||= isHang
      if (!isHang) log.cut(cut)
    }
    return this.waiting.start({
      plan: planned.plan,
      execute: (waits) => this.runToEnd(planned, (own) => execute({ ...own, ...waits, onCut })),
      onResponse: (wasOverdue) => {
        isOverdue = wasOverdue
      },
      onWait,
      onResume: () => onResume(planned.id),
      finish: (run) => finish(planned, run),
    })
  }

  async runToEnd({ id }: PlannedCase, execute: Execute): Promise<CaseRun | undefined> {
    const { nowMs, settings } = this.context.options
    const limitMs = isSmokeCheck(id.workload) ? SMOKE_CHECK_TIMEOUT_MS : Number.POSITIVE_INFINITY
    const startedMs = nowMs()
    const part = await execute({ timeoutMs: Math.min(settings.timeoutMs, limitMs) })
    return part && { part, elapsedMs: nowMs() - startedMs }
  }
}
