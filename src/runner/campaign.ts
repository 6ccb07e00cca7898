import { hasNodeFault, outageIn } from '../compare/outage.js'
import type { ClientGroup } from '../core/client.js'
import { TargetLost } from '../core/errors.js'
import { findFaultClient, hasFaultSteps } from '../core/fault-step.js'
import {
  type CaseId,
  DISPOSABLE_DATABASE,
  type Plan,
  SCRATCH_DATABASE,
  WALK,
} from '../core/plan.js'
import { isDataMismatch } from '../core/severity.js'
import { OUTAGE_ORACLE } from '../core/verdict.js'
import { ignoreLossOrInterrupt, isCutShort } from '../execute/both-sides/cut-short.js'
import { Ledger } from '../execute/both-sides/ledger.js'
import { ReconnectingTarget } from '../execute/both-sides/reconnecting-target.js'
import type { Sides, TrialSettings } from '../execute/both-sides/trial-settings.js'
import type { LostConnection } from '../execute/execute.js'
import type { EventBody } from '../report/events.js'
import { buildNote, buildSkipNote, RESTRICTED_WALK } from '../report/note.js'
import {
  buildNextPart,
  dropLostCombination,
  runCaseInParts,
} from '../triage/confirm/rest-of-case.js'
import { excuseEarlierRecurrences } from '../triage/excuse/earlier-process.js'
import { excuseObservation } from '../triage/excuse/excuses.js'
import { KnownDifferences } from '../triage/excuse/known/known-differences.js'
import { Findings } from '../triage/findings.js'
import { FindingsLog } from '../triage/group/findings-log.js'
import { Agenda } from './agenda.js'
import { dropMaskedStateMismatch } from './baseline-state.js'
import type { CampaignSettings } from './campaign-settings.js'
import type { CaseJudge } from './case-judge.js'
import { CaseLog, type CaseRun, type JudgedCase } from './case-log.js'
import { CaseStarter, type StartedRun } from './case-starter.js'
import { hasMismatch } from './cases/run-case.js'
import { hasMishandledBatches, splitBatches } from './cases/single-statements.js'
import { computeCaseHashes } from './events/hashes.js'
import { WaitRecorder } from './events/wait-recorder.js'
import { GeneratedCases, type PlannedCase } from './generated-cases.js'
import type { Concurrency, RunEnd } from './loop/pipeline.js'
import { runPipeline } from './loop/run-loop.js'
import { MaskedSteps, PARTS_MAX } from './masked-steps.js'
import { MovableWatch } from './movable-watch.js'
import { RejectedCalls } from './refusals/rejected-calls.js'
import { mayBreakLaterSteps } from './refusals/rejection.js'
import {
  listNewRejections,
  type RerunBudget,
  type SupportedTrial,
  SupportedTrials,
} from './refusals/supported-trials.js'
import { RunLimits, TIME_IS_UP } from './run-limits.js'
import { RunVariations } from './run-variations.js'
import { reportStartupFaults } from './startup-faults.js'
import { TimeShares, TURN_SHARE } from './time-shares.js'
import { TriageTurns } from './triage-turns.js'
import { WAITING } from './waiting-cases.js'
import { WorkerCases } from './worker-cases.js'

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
  const { ledger = new Ledger(emit) } = options
  if (options.before) excuseEarlierRecurrences(ledger, options.before.unexcused)
  const campaign = new Campaign(
    { ...sides, reference, subject },
    { ...options, stop, ledger },
    emit,
  )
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
  private readonly log: FindingsLog
  private readonly caseLog: CaseLog
  private readonly triage: TriageTurns
  private readonly startedMs: number
  private readonly limits: RunLimits
  private hasRestrictedWalk = false
  private readonly known: KnownDifferences
  private readonly findings: Findings
  private readonly caseJudge: CaseJudge | undefined
  private readonly masked: MaskedSteps
  private readonly reruns: RerunBudget
  private readonly createTrials: (settings: Partial<TrialSettings>) => SupportedTrials
  private readonly starter: CaseStarter
  private current: CaseId = { workload: '', seed: '', index: 0 }
  /** The latest case that injected a node fault. */
  private faulted: CaseId | undefined
  private readonly workerCases: WorkerCases
  private readonly variations: RunVariations

  constructor(
    private readonly sides: Sides & { readonly subject: ReconnectingTarget },
    private readonly options: CampaignSettings & {
      readonly stop: AbortSignal
      readonly ledger: Ledger
    },
    private readonly emit: (event: EventBody) => void,
  ) {
    const { own, oracles, refusals, grammar, stop, before, leftMs = Infinity } = options
    const isTimed = options.budget.durationMs !== undefined
    this.shares = isTimed ? new TimeShares(Math.min(this.durationMs, leftMs)) : undefined
    this.agenda = new Agenda({ ...options, finished: before?.finished }, this.shares)
    this.startedMs = options.nowMs()
    this.known = options.known ?? new KnownDifferences([])
    this.variations = new RunVariations(sides, before?.events)
    const log = new FindingsLog(sides, this.variations.listenTo(emit), {
      openedBefore: before?.opened,
    })
    this.log = log
    const settings = { ...options.settings, onCut: (cut: LostConnection) => log.cut(cut) }
    const found = { ...options, settings, known: this.known, signal: stop, before: before?.events }
    const confirmsFirst = isTimed && options.budget.maxFindings === undefined
    this.findings = new Findings(sides, { ...found, isTimed, confirmsFirst }, log)
    this.caseLog = new CaseLog(sides, { ...options, findings: this.findings }, emit)
    const { clock } = this.findings
    this.cases = new GeneratedCases(this.agenda, this.shares, {
      ...options,
      known: this.known,
      variations: this.variations,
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
    const rejectedCalls = new RejectedCalls()
    this.workerCases = new WorkerCases(
      sides,
      { ...options, reruns: this.reruns, rejectedCalls },
      emit,
    )
    const waits = new WaitRecorder(emit, sides.subject.facts.name)
    const onClients = (group: ClientGroup) => {
      waits.record(this.current, group)
      if (hasNodeFault(group.events)) this.faulted = this.current
      // Log an outage right away: if the server is frozen, the run may end before the case does.
      const oracle = oracles.find(({ name }) => name === OUTAGE_ORACLE)
      const mismatch = outageIn(group.events, sides.subject.facts.nodes.length)
      if (oracle && mismatch) log.seen({ oracle, mismatch }, '', this.current)
    }
    const isTimeUp = (withinMs?: number): boolean =>
      settings.isTimeUp?.(withinMs) || this.agenda.endsSeries(options.nowMs() - this.startedMs)
    const alone = { ...this.findings.settings, onClients, isTimeUp }
    this.createTrials = (own) =>
      new SupportedTrials({
        sides,
        oracles,
        refusals,
        grammar,
        reruns: this.reruns,
        rejectedCalls,
        settings: { ...alone, ...own },
        signal: stop,
      })
    this.starter = new CaseStarter(sides.subject, {
      options,
      ledger: options.ledger,
      log,
      emit,
      onResume: (id) => this.begin(id),
      finish: (planned, run) => this.runCase(planned, run),
    })
    this.masked = new MaskedSteps(
      this.findings,
      (id) => this.createReruns(id),
      (id, trial) => this.caseLog.reportRerun(id, trial),
    )
    const { findings, masked, agenda, shares, startedMs } = this
    this.caseJudge = options.createJudge?.(sides, { ...options, signal: stop })
    const limits = new RunLimits({
      findings,
      agenda,
      caseJudge: this.caseJudge,
      options,
      startedMs,
    })
    this.limits = limits
    this.triage = new TriageTurns({ findings, masked, agenda, shares, limits, options })
    if (own) own.known = this.known
    if (own && !this.caseJudge) own.onLost = (lost) => this.findings.lost(lost)
  }

  async run(): Promise<RunEnd> {
    const { findings, options, cases } = this
    const end = await runPipeline<PlannedCase, StartedRun>({
      source: cases,
      signal: options.signal,
      start: () => {
        this.caseLog.announceBasics(this.agenda.waitingBasics)
        return reportStartupFaults(
          { sides: this.sides, findings, options, emit: this.emit },
          this.caseJudge !== undefined,
        )
      },
      run: (one, executed) => this.runCase(one, executed === WAITING ? undefined : executed),
      concurrency: this.createConcurrency(),
      triage: {
        isDue: () => {
          const isSettled = findings.waitingCount === 0 && !findings.hasLeftover
          if (isSettled && !this.caseLog.hasEarlierMismatches) this.log.settled()
          return this.triage.isDue()
        },
        next: async (isLastTask) => {
          // Triage may repeat a fault. If no case is left, those that wait may still give it work.
          if (isLastTask ? !this.triage.hasWork || this.mayShowMore : findings.mayInjectFault)
            await this.starter.waiting?.resumeAll()
          return this.triage.runNext(isLastTask)
        },
        // While the run has no finding, the verdict depends on whether a waiting mismatch is known.
        mayOverrun: (limit) =>
          limit === TIME_IS_UP &&
          ((findings.count === 0 && this.triage.hasWork) ||
            this.limits.needsOvertime ||
            this.mayShowMore) &&
          !options.stop.aborted,
      },
      findLimit: () => this.limits.find(),
      aroundTurn: async (first, turn) => {
        await cases.chargeTurn(first, turn)
        await this.starter.waiting?.resumeAnswered()
      },
      finish: async (cut) => {
        await ignoreLossOrInterrupt(async () => this.starter.waiting?.resumeAll())
        await this.caseJudge?.finish()
        this.excuseRejections()
        await findings.end(cut, options.budget.maxFindings)
      },
    }).catch((error: unknown) => this.toRunEnd(error))
    if (end.kind !== 'budget' || end.reason !== TIME_IS_UP) return end
    this.caseLog.reportSkippedChecks(this.agenda)
    this.caseLog.reportMaskedSteps(this.masked.untestedCount)
    return this.frozen ? this.toRunEnd(this.frozen) : end
  }

  /** A case that waits for its nodes to agree may be about to show wrong data. */
  private get mayShowMore(): boolean {
    return this.options.allowOvertime !== undefined && this.starter.waiting?.waitsForNodes === true
  }

  /** A case that is cut off has had no time to run again without the features that the server lacks. */
  private excuseRejections(): void {
    const { ledger, refusals } = this.options
    for (const { trial, isReceived, unexcused } of ledger.listOpen()) {
      const rejected =
        trial && refusals && !isReceived ? listNewRejections(trial.evidence, refusals) : []
      const end = rejected.find((at) => trial && mayBreakLaterSteps(trial.evidence, at)) ?? Infinity
      for (const one of rejected.length > 0 ? unexcused : []) {
        const { stepIndex = Infinity } = one.mismatch
        if (
          rejected.includes(stepIndex) ||
          (stepIndex > end && !(one.oracle.judgeEachStep && isDataMismatch(one.kind)))
        )
          excuseObservation(one, {
            reason: 'unsupported',
            evidence: `the server rejected step ${Math.min(stepIndex, end) + 1}`,
          })
      }
    }
  }

  /**
   * Detects a subject that froze too late in the run for any timeout to expire. Such a subject also
   * ignores the cleanup.
   */
  private get frozen(): TargetLost | undefined {
    if (!this.options.end?.aborted || this.faulted === this.current) return undefined
    return this.sides.subject.frozen ?? this.workerCases.frozen
  }

  private createConcurrency(): Concurrency<PlannedCase, StartedRun> | undefined {
    const { workers, refusals, tell } = this.options
    if (!workers || this.caseJudge) return undefined
    // A workload's first case shows what an unknown server rejects, so it runs alone. So does the
    // case after a lost connection, because workers do not wait for the server to come back.
    const mayShare = ({ id, plan }: PlannedCase): boolean =>
      !this.sides.subject.isSuspect &&
      (refusals === undefined || this.tried.has(id.workload)) &&
      this.workerCases.mayShare(plan)
    return {
      workers,
      mayShare,
      isTypical: ({ plan }) => this.workerCases.mayShare(plan),
      takeAlong: (first) => this.cases.takeAlong(first, mayShare),
      execute: (planned, sides) => this.executeOnWorker(planned, sides),
      isPassing: (run) =>
        run === WAITING ||
        !(
          hasMismatch(run.part.trial) ||
          hasMishandledBatches(run.part.trial.evidence) ||
          this.variations.mayMaskBasics(run.part)
        ),
      isIncomplete: (run) => run !== WAITING && !hasMismatch(run.part.trial),
      reportPassing: (planned, run) => {
        if (run === WAITING) return
        this.findings.upstream.consider(run.part.trial, planned.id)
        this.report(planned, run, { trial: run.part.trial, parts: [run.part], done: [] })
      },
      onRunning: (running) =>
        tell?.(`${running.map(({ id }) => `${id.workload} #${id.index}`).join(', ')}: running`),
    }
  }

  private executeOnWorker(planned: PlannedCase, sides: Sides): Promise<StartedRun | undefined> {
    const { id } = planned
    this.current = id
    const watch = new MovableWatch(this.findings.watchWorker(id), this.findings.settings)
    const execute = (own: Partial<TrialSettings>) =>
      this.workerCases.run(planned, sides, {
        settings: { ...this.options.settings, ...own },
        watch,
      })
    return this.workerCases.holdsLocks
      ? this.starter.runToEnd(planned, execute)
      : this.starter.start(planned, execute, () => watch.leaveWorkers())
  }

  private async runCase(planned: PlannedCase, ran?: CaseRun): Promise<void> {
    const { id, plan } = planned
    // A fault would cut the connections of the waiting cases.
    if (hasFaultSteps(plan) || findFaultClient(plan)) await this.starter.waiting?.resumeAll()
    if (hasFaultSteps(plan)) this.faulted = id
    this.begin(id)
    if (this.caseJudge) {
      const trial = await this.caseJudge.run(id, plan)
      return this.caseLog.recordCoverage(id, trial)
    }

    const run =
      ran ?? (await this.starter.start(planned, (own) => this.createTrials(own).run(plan)))
    if (run === undefined || run === WAITING) return
    if (!ran && hasMismatch(run.part.trial)) this.options.workers?.backOff()
    this.report(planned, run, await this.judge(planned, run.part))
    const plain = this.variations.findUntested(planned, run.part)
    const last = plain ? await this.runPlain({ ...planned, plan: plain }, run.part) : run.part
    if (last && hasMishandledBatches(last.trial.evidence))
      await this.runVariant(id, splitBatches(plain ?? plan, last.trial.evidence))
  }

  /** Tests the basics that a variation may have masked. */
  private async runPlain(
    planned: PlannedCase,
    varied: SupportedTrial,
  ): Promise<SupportedTrial | undefined> {
    if (this.limits.find() !== undefined) return undefined
    const plain = await this.createReruns(planned.id).run(planned.plan)
    this.variations.compare(planned.plan, { varied, plain })
    const { parts } = await this.judge(planned, plain)
    this.masked.add(planned.id, parts.at(-1)?.postponed)
    this.caseLog.reportPlain(planned, parts)
    return plain
  }

  /** Runs another form of a case of basics. Unlike other reruns, it does not wait for triage to have time. */
  private async runVariant(id: CaseId, plan: Plan): Promise<void> {
    this.caseLog.announceVariant(id, plan)
    if (this.limits.find() !== undefined) return
    const { trial, postponed } = await this.createReruns(id).run(plan)
    const judged = await this.findings.consider(trial, id, true)
    this.caseLog.reportRerun(id, trial)
    this.masked.add(id, postponed ?? buildNextPart(judged)?.plan)
  }

  private createReruns(from: CaseId): SupportedTrials {
    return this.createTrials({ observer: { ledger: this.options.ledger, from } })
  }

  private begin(id: CaseId): void {
    this.current = id
    this.findings.begin(id)
    this.options.tell?.(`${id.workload} #${id.index}: running`)
  }

  /**
   * Queues a case's mismatches for triage. Steps that a mismatch masks are rerun at once only if
   * the verdict may depend on them, if time is unlimited, or if they are combinations that were never sent.
   */
  private async judge({ id, plan }: PlannedCase, first: SupportedTrial): Promise<JudgedCase> {
    const { profile } = this.sides
    const isAsBefore = this.options.endsAsBefore?.(
      computeCaseHashes(first.trial.evidence, { plan, profile }),
    )
    const consider = ({ trial }: SupportedTrial) =>
      this.findings.consider(isAsBefore ? dropMaskedStateMismatch(trial) : trial, id)
    const parts = [first]
    const seen = await consider(first)
    const { defersReruns } = this.findings
    const startedMs = this.options.nowMs()
    const mayContinue = () =>
      parts.length < PARTS_MAX &&
      this.options.nowMs() - startedMs <= TURN_SHARE * this.durationMs &&
      !this.options.signal.aborted &&
      this.limits.find() === undefined
    const whole = await runCaseInParts(seen, async (rest) => {
      const { trial, postponed } = parts.at(-1) ?? first
      // `runVariant` tests the rest of such a case.
      if (hasMishandledBatches(first.trial.evidence)) return undefined
      if (!mayContinue() || (defersReruns && !dropLostCombination(trial.evidence))) {
        if (defersReruns && !postponed) this.masked.add(id, rest)
        return undefined
      }
      const part = await this.reruns.charge(() => this.createReruns(id).run(rest))
      parts.push(part)
      return consider(part)
    })
    return { ...whole, parts }
  }

  private report(planned: PlannedCase, run: CaseRun, judged: JudgedCase): void {
    this.masked.add(planned.id, judged.parts.at(-1)?.postponed)
    this.tried.add(planned.id.workload)
    this.reportRestrictedWalk(planned.plan)
    this.caseLog.report(
      planned,
      { ...run, alone: !this.workerCases.mayShare(planned.plan) },
      judged,
    )
  }

  private reportRestrictedWalk({ features }: Plan): void {
    const isPrivate = features.includes(SCRATCH_DATABASE) || features.includes(DISPOSABLE_DATABASE)
    if (this.hasRestrictedWalk || isPrivate || !features.includes(WALK)) return
    this.hasRestrictedWalk = true
    this.emit(buildSkipNote(this.sides.subject.facts.name, RESTRICTED_WALK))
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
}
