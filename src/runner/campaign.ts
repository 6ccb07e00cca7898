import { hasNodeFault, outageIn } from '../compare/outage.js'
import type { ClientGroup } from '../core/client.js'
import { TargetLost } from '../core/errors.js'
import { hasFaultSteps } from '../core/fault-step.js'
import type { CaseId } from '../core/plan.js'
import { OUTAGE_ORACLE } from '../core/verdict.js'
import { isCutShort } from '../execute/both-sides/cut-short.js'
import { ReconnectingTarget } from '../execute/both-sides/reconnecting-target.js'
import { RunAhead } from '../execute/both-sides/run-ahead.js'
import { findFirstMismatch, type Trial } from '../execute/both-sides/trial.js'
import type { Sides, TrialSettings } from '../execute/both-sides/trial-settings.js'
import type { LostConnection } from '../execute/execute.js'
import { isSmokeCheck, PROBE_WORKLOAD, SMOKE_CHECK_WORKLOAD } from '../report/case-tables.js'
import type { EventBody, EventOf } from '../report/events.js'
import { buildNote } from '../report/note.js'
import { pluralize } from '../report/numbers.js'
import { KnownDifferences } from '../triage/accepted/known-differences.js'
import { describeKnownSkips } from '../triage/accepted/known-events.js'
import { Findings } from '../triage/findings.js'
import { FindingsLog } from '../triage/findings-log.js'
import { buildNextPart, type CaseInParts, runCaseInParts } from '../triage/rest-of-case.js'
import { unanswered } from '../triage/unanswered.js'
import { Agenda } from './agenda.js'
import { dropMaskedStateMismatch } from './baseline-state.js'
import type { CampaignSettings } from './campaign-settings.js'
import type { CaseJudge } from './case-judge.js'
import { CaseRemarks } from './case-remarks.js'
import { buildCaseFinishedEvent } from './events/case-events.js'
import { listCorpusEvents } from './events/corpus-evidence.js'
import { computeCaseHashes } from './events/hashes.js'
import { countStatementKinds } from './events/statement-kinds.js'
import { WaitRecorder } from './events/wait-recorder.js'
import { GeneratedCases, type PlannedCase } from './generated-cases.js'
import { judgeLockedOutAttempt } from './interference.js'
import type { Concurrency, RunEnd } from './loop/pipeline.js'
import { runPipeline } from './loop/run-loop.js'
import { MaskedSteps, PARTS_MAX } from './masked-steps.js'
import { reportProbeFault } from './probe-faults.js'
import {
  type RerunBudget,
  type SupportedTrial,
  SupportedTrials,
} from './refusals/supported-trials.js'
import { restoreEarlierMismatch, SEEN_BEFORE } from './run-progress.js'
import { buildCaseKey } from './schedule.js'
import { TimeShares, TURN_SHARE } from './time-shares.js'
import { describeOutlook } from './upcoming-cases.js'
import { WorkerCases } from './worker-cases.js'

/** The statement timeout for smoke checks. The reference runs each of them in a few milliseconds. */
const SMOKE_CHECK_TIMEOUT_MS = 10_000

const TIME_IS_UP = 'the time limit was reached'

/** Runs a campaign and passes its events to `emit`, in order. It prints nothing and writes no files. */
export async function runCampaign(
  sides: Sides,
  options: CampaignSettings,
  emit: (event: EventBody) => void,
): Promise<RunEnd> {
  const gone = new AbortController()
  const withRetries = (
    target: Sides['subject'],
    { restart, awayMsMax }: Pick<CampaignSettings, 'restart' | 'awayMsMax'>,
  ) => {
    const onAway = ({ target: name, reason }: TargetLost) => emit(buildNote(name, reason))
    const signal = options.settings.signal ?? options.signal
    const onGone = () => gone.abort()
    return new ReconnectingTarget(target, {
      ...options,
      signal,
      restart,
      awayMsMax,
      onAway,
      onGone,
    })
  }
  const reference = withRetries(sides.reference, {})
  const subject = withRetries(sides.subject, options)
  const { signal } = options.settings
  // An investigation stops when the run's time is over or a target is lost.
  const stop = AbortSignal.any([options.signal, gone.signal, ...(signal ? [signal] : [])])
  const campaign = new Campaign({ ...sides, reference, subject }, { ...options, stop }, emit)
  return campaign.run()
}

/**
 * The verdict policy for generated cases: every mismatch goes to `findings`, and testing and triage
 * share the time.
 */
class Campaign {
  private readonly agenda: Agenda
  private readonly cases: GeneratedCases
  /** Undefined if the run has no time limit. */
  private readonly shares: TimeShares | undefined
  /** The workloads that have finished a case. */
  private readonly tried = new Set<string>()
  private caseCount = 0
  private hasFailure = false
  private readonly log: FindingsLog
  private readonly remarks: CaseRemarks
  /**
   * Untriaged mismatches from before the run was resumed, by `buildCaseKey`. An entry is removed once
   * its case has run again.
   */
  private readonly left: Map<string, readonly EventOf<'mismatch-seen'>[]>
  private readonly startedMs: number
  private readonly known: KnownDifferences
  private readonly findings: Findings
  private readonly caseJudge: CaseJudge | undefined
  private readonly trials: SupportedTrials
  private readonly masked: MaskedSteps
  private readonly reruns: RerunBudget
  private readonly smokeCheckTrials: SupportedTrials
  private current: CaseId = { workload: '', seed: '', index: 0 }
  /** The latest case that injected a node fault. */
  private faulted: CaseId | undefined
  private readonly workerCases: WorkerCases
  private readonly ahead: RunAhead
  /** The settings of the cases that run alone. */
  private readonly settings: TrialSettings

  constructor(
    private readonly sides: Sides & { readonly subject: ReconnectingTarget },
    private readonly options: CampaignSettings & { readonly stop: AbortSignal },
    private readonly emit: (event: EventBody) => void,
  ) {
    const { own, oracles, refusals, grammar, stop, before, leftMs = Infinity } = options
    const isTimed = options.budget.durationMs !== undefined
    this.shares = isTimed ? new TimeShares(Math.min(this.durationMs, leftMs)) : undefined
    this.left = new Map(before?.left)
    this.agenda = new Agenda({ ...options, finished: before?.finished }, this.shares)
    this.startedMs = options.nowMs()
    this.known = options.known ?? new KnownDifferences([])
    const log = new FindingsLog(sides, emit, { openedBefore: before?.opened })
    this.log = log
    this.remarks = new CaseRemarks(sides, options, emit)
    const settings = { ...options.settings, onCut: (cut: LostConnection) => log.cut(cut) }
    const found = { ...options, settings, known: this.known, signal: stop, before: before?.events }
    this.findings = new Findings(sides, { ...found, isTimed }, log)
    const { clock } = this.findings
    this.ahead = new RunAhead(sides, oracles)
    this.cases = new GeneratedCases(this.agenda, this.shares, {
      ...options,
      known: this.known,
      ahead: this.ahead,
      clock,
    })
    this.reruns = {
      charge: (work) => clock.charge(work),
      hasTime: () =>
        this.shares === undefined ||
        (!this.agenda.isSmokeDue &&
          this.shares.mayRerun(
            options.nowMs() - this.startedMs,
            clock.spentMs,
            this.findings.hasNewGroup,
          )),
    }
    this.workerCases = new WorkerCases(sides, { ...options, reruns: this.reruns }, emit)
    const waits = new WaitRecorder(emit, sides.subject.facts.name)
    const onClients = (group: ClientGroup) => {
      waits.record(this.current, group)
      if (hasNodeFault(group.events)) this.faulted = this.current
      // Log an outage right away: if the server is frozen, the run may end before the case does.
      const oracle = oracles.find(({ name }) => name === OUTAGE_ORACLE)
      const mismatch = outageIn(group.events, sides.subject.facts.nodes.length)
      if (oracle && mismatch) log.seen({ oracle, mismatch }, '', this.current)
    }
    this.settings = { ...this.findings.settings, onClients, executeBoth: this.ahead.execute }
    const trialsWithin = (timeoutMs: number) =>
      new SupportedTrials({
        ...{ sides, oracles, refusals, grammar },
        reruns: this.reruns,
        settings: { ...this.settings, timeoutMs },
        signal: stop,
      })
    this.trials = trialsWithin(settings.timeoutMs)
    this.masked = new MaskedSteps(this.findings, this.trials)
    this.smokeCheckTrials = trialsWithin(this.getTimeoutMs(SMOKE_CHECK_WORKLOAD))
    this.caseJudge = options.createJudge?.(sides, { ...options, signal: stop })
    if (!this.caseJudge) own?.listen((lost) => this.findings.lost(lost))
  }

  async run(): Promise<RunEnd> {
    const { findings, options, cases } = this
    const end = await runPipeline<PlannedCase, CaseRun>({
      source: cases,
      signal: options.signal,
      start: () => this.reportStartupFaults(),
      run: (one, executed) => this.runCase(one, executed),
      concurrency: this.createConcurrency(),
      triage: {
        isDue: () => this.isTriageDue(),
        next: (isLastTask) => this.triageNext(isLastTask),
        // While the run has no finding, the verdict depends on whether a waiting mismatch is known.
        mayOverrun: (limit) =>
          limit === TIME_IS_UP &&
          findings.count === 0 &&
          this.hasTriageWork &&
          !options.stop.aborted,
      },
      findLimit: () => this.findLimit(),
      aroundTurn: (first, turn) => cases.chargeTurn(first, turn),
      finish: async (cut) => {
        await this.caseJudge?.finish()
        await findings.end(cut, options.budget.maxFindings)
      },
    }).catch((error: unknown) => this.toRunEnd(error))
    if (end.kind !== 'budget' || end.reason !== TIME_IS_UP) return end
    this.reportSkippedChecks()
    this.reportMaskedSteps()
    return this.frozen ? this.toRunEnd(this.frozen) : end
  }

  /**
   * Detects a subject that froze too late in the run for any timeout to expire. Such a subject also
   * ignores the cleanup.
   */
  private get frozen(): TargetLost | undefined {
    if (!this.options.end?.aborted || this.faulted === this.current) return undefined
    return this.sides.subject.frozen ?? this.workerCases.frozen
  }

  private get hasTriageWork(): boolean {
    return this.findings.waitingCount + this.masked.waitingCount > 0
  }

  /** Masked steps may hide a new group, so they go before further examples of the known ones. */
  private async triageNext(isLastTask: boolean): Promise<boolean> {
    const { findings, masked } = this
    const isMaskedFirst =
      findings.waitingCount === 0 || (findings.count > 0 && !findings.hasNewGroup)
    return (
      (isMaskedFirst && (await masked.runNext())) ||
      findings.next(isLastTask ? undefined : this.reductionLimitMs)
    )
  }

  private isTriageDue(): boolean {
    const { findings, options, shares, agenda } = this
    if (findings.waitingCount === 0 && this.left.size === 0) this.log.settled()
    if (!this.hasTriageWork) return false
    // A severe mismatch may come from a later smoke check, and should be reported before a minor one.
    const isReady = findings.isUrgent || agenda.smokeChecks.length === 0
    if (options.budget.maxFindings !== undefined && isReady && findings.waitingCount > 0)
      return true
    if (!shares) return agenda.smokeChecks.length === 0
    return (
      !agenda.isOpening && shares.isTriageDue(options.nowMs() - this.startedMs, findings.triagedMs)
    )
  }

  private get reductionLimitMs(): number | undefined {
    const { findings, shares, options } = this
    // On a slow server, one finished reduction is worth more than several abandoned ones.
    const shareCount = Math.min(findings.waitingCount, findings.count + 2)
    // With --max-findings, triage is the goal of the run, so its time is not limited.
    const isLimited = options.budget.maxFindings === undefined && findings.waitingCount > 1
    return isLimited ? shares?.limitReduction(findings.triagedMs, shareCount) : undefined
  }

  private reportMaskedSteps(): void {
    const count = this.masked.untestedCount
    const detail = `skipping the steps that a failure masks in ${pluralize(count, 'case or smoke check', 'cases and smoke checks')}: no time was left to rerun them`
    if (count > 0) this.emit(buildNote(this.sides.subject.facts.name, detail))
  }

  private reportSkippedChecks(): void {
    const { smokeChecks, smokeCheckCount } = this.agenda
    const index = smokeChecks[0]?.id.index
    if (index === undefined) return
    const because = `${smokeChecks.length} of ${smokeCheckCount} smoke checks did not fit into --duration`
    this.emit({
      type: 'case-not-run',
      workload: SMOKE_CHECK_WORKLOAD,
      index,
      because,
      isLeftOut: true,
    })
  }

  private createConcurrency(): Concurrency<PlannedCase, CaseRun> | undefined {
    const { workers, refusals, tell } = this.options
    if (!workers || this.caseJudge) return undefined
    // A workload's first case shows what an unknown server rejects, so it runs alone. So does the
    // case after a lost connection, because workers do not wait for the server to come back.
    const mayShare = ({ id, plan }: PlannedCase): boolean =>
      !this.sides.subject.isSuspect &&
      (refusals === undefined || this.tried.has(id.workload)) &&
      this.workerCases.mayShare(plan)
    // Batches of smoke checks save more than workers do, unless the statements themselves wait.
    const staysInBatch = ({ id, plan }: PlannedCase): boolean =>
      isSmokeCheck(id.workload) &&
      this.sides.subject.crashScreen !== undefined &&
      ((workers.isAutomatic && !this.ahead.isSlow) || this.ahead.hasRun(plan))
    return {
      workers,
      mayShare,
      isTypical: ({ plan }) => this.workerCases.mayShare(plan),
      takeAlong: (first) =>
        staysInBatch(first) ? undefined : this.cases.takeAlong(first, mayShare),
      execute: (planned, sides) => this.executeOnWorker(planned, sides),
      isPassing: ({ part }) => !hasDifference(part),
      reportPassing: (planned, run) => {
        this.findings.upstream.consider(run.part.trial, planned.id)
        this.report(planned, run, { trial: run.part.trial, parts: [run.part], done: [] })
      },
      onRunning: (running) =>
        tell?.(`${running.map(({ id }) => `${id.workload} #${id.index}`).join(', ')}: running`),
    }
  }

  private async executeOnWorker(planned: PlannedCase, sides: Sides): Promise<CaseRun | undefined> {
    const { nowMs, settings } = this.options
    const { id } = planned
    const startedMs = nowMs()
    this.current = id
    const part = await this.workerCases.run(planned, sides, {
      settings: { ...settings, timeoutMs: this.getTimeoutMs(id.workload) },
      watch: this.findings.watchWorker(id),
    })
    return part && { part, elapsedMs: nowMs() - startedMs }
  }

  private async runCase(planned: PlannedCase, ran?: CaseRun): Promise<void> {
    const { id, plan } = planned
    this.current = id
    if (hasFaultSteps(plan)) this.faulted = id
    this.findings.begin(id)
    this.options.tell?.(`${id.workload} #${id.index}: running`)
    if (this.caseJudge) {
      const trial = await this.caseJudge.run(id, plan)
      return this.recordCoverage(id, trial)
    }
    for (const [from, trial] of this.workerCases.takeDisturbedAttempts())
      await this.findings.consider(trial, from)
    const startedMs = this.options.nowMs()
    const part = ran?.part ?? (await this.runAlone(planned))
    const run = ran ?? { part, elapsedMs: this.options.nowMs() - startedMs }
    if (!ran && hasDifference(part)) this.options.workers?.backOff()
    await this.considerLockedOutAttempts(id)
    this.report(planned, run, await this.judge(planned, part))
  }

  /** A mismatch of such an attempt may not have recurred when the case ran alone. */
  private async considerLockedOutAttempts(id: CaseId): Promise<void> {
    const context = { ...this.options, sides: this.sides }
    for (const attempt of this.ahead.takeLockedOutAttempts()) {
      const trial = await judgeLockedOutAttempt(attempt, context)
      if (findFirstMismatch(trial)) await this.findings.consider(trial, id)
    }
  }

  private runAlone(planned: PlannedCase): Promise<SupportedTrial> {
    const { id, plan } = planned
    const { sides } = this
    // Without a crash screen, the two sides already run at the same time.
    if (sides.subject.crashScreen && !plan.clients) {
      const { refusals, workers } = this.options
      const passedCount = workers?.isAutomatic && !this.hasFailure ? this.caseCount : 0
      const context = { sides, refusals, passedCount, findings: this.findings }
      const following = this.ahead.hasRun(plan) ? [] : this.cases.listAfter(planned)
      this.ahead.expect({
        ...describeOutlook(planned, following, context),
        settings: { ...this.settings, timeoutMs: this.getTimeoutMs(id.workload) },
      })
    }
    return (isSmokeCheck(id.workload) ? this.smokeCheckTrials : this.trials).run(plan)
  }

  /**
   * Queues a case's mismatches for triage. Steps that a mismatch masks are rerun at once only if
   * the verdict may depend on them, or if time is unlimited.
   */
  private async judge({ id, plan }: PlannedCase, first: SupportedTrial): Promise<JudgedCase> {
    const { profile } = this.sides
    const isAsBefore = this.options.endsAsBefore?.(
      computeCaseHashes(first.trial.evidence, { plan, profile }),
    )
    const consider = async ({ trial, hung }: SupportedTrial) => {
      for (const one of hung) await this.findings.consider(one, id)
      return this.findings.consider(isAsBefore ? dropMaskedStateMismatch(trial) : trial, id)
    }
    const parts = [first]
    const seen = await consider(first)
    if (this.findings.defersReruns) {
      if (!first.postponed) this.masked.add(id, buildNextPart(seen)?.plan)
      return { trial: seen.trial, parts, done: [] }
    }
    const startedMs = this.options.nowMs()
    const mayContinue = () =>
      parts.length < PARTS_MAX &&
      this.options.nowMs() - startedMs <= TURN_SHARE * this.durationMs &&
      !this.options.signal.aborted &&
      this.findLimit() === undefined
    const whole = await runCaseInParts(seen, async (rest) => {
      if (!mayContinue()) return undefined
      const part = await this.reruns.charge(() => this.trials.run(rest))
      parts.push(part)
      return consider(part)
    })
    return { ...whole, parts }
  }

  private report(planned: PlannedCase, { elapsedMs, part }: CaseRun, judged: JudgedCase): void {
    const { trial, parts, done } = judged
    this.masked.add(planned.id, parts.at(-1)?.postponed)
    this.tried.add(planned.id.workload)
    this.caseCount += 1
    this.hasFailure ||= hasDifference(part)
    this.reportEarlierMismatches(planned.id, trial)
    this.recordCoverage(planned.id, part.trial)
    const executions = parts.map((one) => one.trial.evidence)
    for (const event of listCorpusEvents(planned.plan, executions)) this.emit(event)
    const newFeatures = this.remarks.tell(planned.id, part)
    const skipped = [
      ...describeKnownSkips(planned.notSent),
      ...parts.flatMap(({ refused }) => refused),
    ]
    const simplified = parts.flatMap((one) => one.simplified)
    const alone = !this.workerCases.mayShare(planned.plan)
    const hashed = { plan: planned.plan, profile: this.sides.profile }
    const more = { elapsedMs, alone, newFeatures, skipped, simplified, done, hashed }
    const isGenerated = !isSmokeCheck(planned.id.workload)
    const statementKinds = isGenerated ? countStatementKinds(planned.plan, parts) : undefined
    this.emit({ ...buildCaseFinishedEvent(planned.id, trial, more), statementKinds })
  }

  private recordCoverage(id: CaseId, trial: Trial): void {
    this.options.learned?.see(id.workload, trial.evidence)
    if (id.source === undefined) return
    this.options.saver?.see(id, trial)
  }

  /** Reports the mismatches that this case had before the run was resumed, even if it passes now. */
  private reportEarlierMismatches(id: CaseId, trial: Trial): void {
    const left = this.left.get(buildCaseKey(id)) ?? []
    this.left.delete(buildCaseKey(id))
    if (findFirstMismatch(trial)) return
    for (const again of left.flatMap(
      (seen) => restoreEarlierMismatch(trial, seen, this.options.oracles) ?? [],
    ))
      this.findings.reportAsSeen(again, id, SEEN_BEFORE)
  }

  private async reportStartupFaults(): Promise<void> {
    const { sides, findings } = this
    const { own, seed, nowMs, oracles, stop: signal } = this.options
    const early = own?.early ?? []
    for (const [index, lost] of early.entries()) await this.reportEarlyCrash(index, lost)
    if (this.caseJudge) return
    const id = { workload: PROBE_WORKLOAD, seed: seed.toString(), index: early.length }
    const startedMs = nowMs()
    const trial = await reportProbeFault(id, findings, {
      sides,
      oracles,
      signal,
      settings: findings.settings,
    })
    if (trial)
      this.emit(
        buildCaseFinishedEvent(id, trial, { elapsedMs: nowMs() - startedMs, newFeatures: [] }),
      )
  }

  /** Reports a statement that crashed the subject before the first case as a separate case. */
  private async reportEarlyCrash(index: number, lost: LostConnection): Promise<void> {
    const id = { workload: PROBE_WORKLOAD, seed: this.options.seed.toString(), index }
    this.findings.begin(id)
    this.findings.lost(lost)
    const startedMs = this.options.nowMs()
    const { facts } = this.sides.subject
    const plan = { ...lost.plan, steps: [] }
    const nothing = { target: facts, records: [], state: [] }
    const evidence = { plan, reference: nothing, subject: nothing }
    const verdict = unanswered.judge(evidence, this.sides.profile)
    const trial = { evidence, verdicts: [{ oracle: unanswered, verdict }] }
    await this.findings.consider(trial, id)
    const elapsedMs = this.options.nowMs() - startedMs
    this.emit(buildCaseFinishedEvent(id, trial, { elapsedMs, newFeatures: [] }))
  }

  private getTimeoutMs(workload: string): number {
    const { timeoutMs } = this.options.settings
    return isSmokeCheck(workload) ? Math.min(timeoutMs, SMOKE_CHECK_TIMEOUT_MS) : timeoutMs
  }

  private get durationMs(): number {
    return this.options.budget.durationMs ?? Number.POSITIVE_INFINITY
  }

  /** A case that is interrupted without a signal was cut off by the time limit. */
  private toRunEnd(error: unknown): RunEnd {
    if (!isCutShort(error)) throw error
    if (this.options.signal.aborted) return { kind: 'interrupted' }
    return error instanceof TargetLost
      ? { kind: 'lost', target: error.target, reason: error.reason }
      : { kind: 'budget', reason: TIME_IS_UP }
  }

  private findLimit(): string | undefined {
    const { budget, nowMs } = this.options
    if (nowMs() - this.startedMs >= this.durationMs) return TIME_IS_UP
    const count = this.findings.count + (this.caseJudge?.findingCount ?? 0)
    if (budget.maxFindings === undefined || count < budget.maxFindings) return undefined
    return `the findings limit was reached (${count} found)`
  }
}

interface CaseRun {
  readonly part: SupportedTrial
  readonly elapsedMs: number
}

interface JudgedCase extends CaseInParts {
  readonly parts: readonly SupportedTrial[]
}

function hasDifference({ trial, hung }: SupportedTrial): boolean {
  return hung.length > 0 || findFirstMismatch(trial) !== undefined
}
