import { hasInjectedFault } from '../compare/unread-state.js'
import { reportsTransactions } from '../compare/unreported-transactions.js'
import { TargetLost } from '../core/errors.js'
import type { CaseId, Step } from '../core/plan.js'
import { type CutShort, ignoreLossOrInterrupt } from '../execute/both-sides/cut-short.js'
import { Ledger } from '../execute/both-sides/ledger.js'
import type { Trial } from '../execute/both-sides/trial.js'
import type { TrialSettings, WorkerWatch } from '../execute/both-sides/trial-settings.js'
import type { LostConnection } from '../execute/execute.js'
import { describeExternalBlame } from '../report/findings.js'
import { Conclusions } from './conclusions.js'
import { RESERVES } from './confirm/budget.js'
import type { Investigation } from './confirm/investigation.js'
import { Losses } from './confirm/losses.js'
import { describeObservation } from './confirm/lost-connection.js'
import type { JudgedPart } from './confirm/rest-of-case.js'
import { applyDeadline, DeadlinePassed } from './confirm/trial-deadline.js'
import { isExcused } from './excuse/excuses.js'
import { OpenMismatches, type OpenTrial } from './excuse/open-mismatches.js'
import { RerunWatch } from './excuse/rerun-watch.js'
import { Screening } from './excuse/screening.js'
import { UpstreamFindings } from './excuse/upstream.js'
import type { Cause, InvestigatorContext } from './explain/explanation.js'
import type { FindingsOptions, FindingsRecord, LearningSides } from './findings-options.js'
import type { CaseDifference } from './group/case-difference.js'
import { type CaseDifferences, listCaseDifferences } from './group/differences.js'
import { isMinorConcurrent, type Queue, type WaitingDifference } from './group/queue.js'
import { isBetterExample, type PendingReduction, type Reductions } from './group/reductions.js'
import type { Repeats } from './group/repeats.js'
import { triageMismatch } from './investigator.js'
import { TriageClock } from './triage-clock.js'

/** Each waiting mismatch keeps its trial in memory. Beyond this number, the less severe half is reported unreduced. */
const WAITING_MAX = 2_000

/** A finding's second case is of no use unless its reduction gets this far. */
const LATE_REDUCTION_MS_MIN = 6_000

/** If time is short, the whole triage of a mismatch may take this many times the limit of its reduction. */
const TRIAGE_PER_REDUCTION = 2

/**
 * Turns mismatches into findings. `consider` queues the mismatches of a trial, `next` triages the most severe one, and `end`
 * reports the rest unreduced.
 */
export class Findings {
  /** Settings for every trial of the run. Their hooks log a lost connection immediately. */
  readonly settings: TrialSettings
  private readonly conclusions: Conclusions
  private readonly queue: Queue
  private readonly repeats: Repeats
  private readonly stale: InvestigatorContext['stale'] = new Map()
  /** The steps after whose response the server exited. */
  private readonly crashingSteps = new Set<Step | undefined>()
  private readonly damageInReruns = new Set<string>()
  private readonly reductions: Reductions
  private readonly open: OpenMismatches
  /** For a file, its case. The ledger may have other files, which have their own triage. */
  private file: CaseId | undefined
  private readonly losses: Losses
  private readonly screening: Screening
  readonly upstream: UpstreamFindings
  readonly clock: TriageClock

  constructor(
    private readonly sides: LearningSides,
    private readonly options: FindingsOptions,
    record: FindingsRecord,
  ) {
    this.clock = new TriageClock(options.nowMs)
    this.open = new OpenMismatches(options.ledger ?? new Ledger(), sides, options.known)
    const recordSeen = record.seen.bind(record)
    this.losses = new Losses(sides, options.oracles, options.known, recordSeen)
    this.upstream = new UpstreamFindings(sides, options, record)
    const onStep = this.losses.answered.bind(this.losses)
    this.settings = { ...options.settings, onStep, onLost: (lost) => this.lost(lost) }
    this.conclusions = new Conclusions(sides, options, record, this.losses)
    this.queue = this.conclusions.queue
    this.repeats = this.conclusions.repeats
    this.reductions = this.conclusions.reductions
    const { conclusions, upstream, clock, settings } = this
    this.screening = new Screening(sides, options, { conclusions, upstream, clock, settings })
  }

  get count(): number {
    return this.conclusions.count
  }

  get triagedMs(): number {
    return this.clock.spentMs
  }

  get waitingCount(): number {
    return this.queue.size + this.upstream.waitingCount + this.reductions.size
  }

  /** Whether a combination has wrong data of a kind that has had no triage yet. */
  get hasNewData(): boolean {
    return this.queue.hasNewData
  }

  /** Whether wrong data waits whose triage repeats no fault. */
  get hasDataToTrace(): boolean {
    return this.queue.some(isDataToTrace)
  }

  /** Whether a finding that would be printed is not confirmed yet, or of little use until it is reduced. Faults are not repeated for that. */
  get hasEssentialWork(): boolean {
    return (
      this.queue.some((one) => this.isUnconfirmedGroup(one) || isDataToTrace(one)) ||
      this.reductions.hasUrgent
    )
  }

  /** Whether a finding that would be printed is not reduced yet. */
  get hasUnreducedGroup(): boolean {
    return this.reductions.hasNewGroup
  }

  private isUnconfirmedGroup(one: WaitingDifference): boolean {
    return this.queue.isNew(one) && !hasInjectedFault(one.trial.evidence)
  }

  /**
   * Whether reruns can wait for triage's turn, which may never come. They cannot while the run might
   * still pass, because its verdict would depend on them.
   */
  get defersReruns(): boolean {
    const { isTimed = false, known } = this.options
    return isTimed && (this.count > 0 || (known.isEmpty && this.queue.size > 0))
  }

  /** Whether a mismatch waits whose display group has had no triage yet. */
  get hasNewGroup(): boolean {
    return this.queue.hasNewGroup
  }

  /** Whether the ledger has mismatches that triage must take up again once nothing else waits. */
  get hasLeftover(): boolean {
    return this.open.hasLeftover(this.file)
  }

  /** Whether the run may still pass, and mismatches that each need their own excuse are piling up. */
  get hasBacklog(): boolean {
    return (
      this.count === 0 &&
      (this.queue.size === 0
        ? this.hasLeftover
        : !this.options.known.isEmpty && this.queue.hasAlike)
    )
  }

  /** Whether a wrong result, crash or hang waits for triage. */
  get isUrgent(): boolean {
    return this.queue.isUrgent
  }

  /** Whether the triage of a waiting mismatch may inject a fault. */
  get mayInjectFault(): boolean {
    return (
      this.queue.some(({ trial: { evidence } }) => hasInjectedFault(evidence)) ||
      this.reductions.mayInjectFault
    )
  }

  /** Starts a new case. Connections lost from now on are attributed to it. */
  begin(from: CaseId): void {
    this.losses.from = from
    if (this.options.isFile) this.file = from
  }

  /**
   * Queues a trial's differences, except those that are known or that repeat a finding. `isFurther`
   * marks a rerun by the investigator. Its differences are not logged as seen, because reports
   * would list a mismatch seen after the end of its case as untriaged.
   */
  async consider(given: Trial, from: CaseId, isFurther = false): Promise<JudgedPart> {
    const asRun = this.open.ledger.add(given, from, isFurther ? 'experiment' : 'test')
    this.conclusions.hasReportedTransaction ||= reportsTransactions(asRun.evidence.subject)
    this.losses.reached(asRun.evidence.subject)
    this.upstream.consider(asRun, from)
    const { trial, all, blockedAt } = await this.enqueue({ trial: asRun, from }, isFurther)
    for (const lost of await this.losses.beyond(all, this.settings)) this.add(lost)
    await this.enqueueOthers(from, isFurther)
    return { trial, blockedAt }
  }

  private async enqueue(
    { trial: asRun, from }: OpenTrial,
    isFurther: boolean,
    isWanted = (_: CaseDifference) => true,
  ) {
    const how = { from, isFurther, defersReruns: this.defersReruns }
    const { trial, all, own, blockedAt, lateFrom } = await this.screening.screen(asRun, how)
    const isRight = ({ mismatch: { stepIndex } }: CaseDifference) =>
      lateFrom === undefined || (stepIndex !== undefined && stepIndex < lateFrom)
    this.open.receive(trial, from)
    for (const difference of own.filter(isRight).filter(isWanted))
      this.add({ difference, others: all, trial, from }, isFurther)
    if (this.queue.size > WAITING_MAX)
      this.conclusions.reportUntriaged(this.queue.all.slice(WAITING_MAX / 2))
    const { ledger } = this.open
    if (this.count > 0 && ledger.open.size > WAITING_MAX)
      for (const one of ledger.listOpen().slice(0, WAITING_MAX / 2))
        if (one.isReceived) one.release()
    return { trial, all, blockedAt: lateFrom === undefined ? blockedAt : undefined }
  }

  /** Queues the mismatches of a case's other executions, such as an attempt that was given up. */
  private async enqueueOthers(from: CaseId, isFurther: boolean): Promise<void> {
    for (let one = this.open.takeUnreceived(from); one; one = this.open.takeUnreceived(from))
      await this.enqueue(one, isFurther, (difference) => !this.losses.isTracked(difference))
  }

  /** Call this when nothing waits. Queues what one execution has left, and returns false if none has anything. */
  async takeUpLeftover(): Promise<boolean> {
    const one = this.queue.size === 0 ? this.open.takeLeftover(this.file) : undefined
    if (one) await this.enqueue(one, true, (difference) => this.isOwn(difference))
    return one !== undefined
  }

  /** Triages until every mismatch has an excuse or a finding. */
  async drain(): Promise<void> {
    while ((await this.next()) || (await this.takeUpLeftover()));
  }

  /** Once the run has failed, a connection that another statement's crash has closed is no finding of its own. */
  private isOwn(difference: CaseDifference): boolean {
    return this.count === 0 || !this.losses.isTracked(difference)
  }

  /**
   * Whether every difference of a trial is known or repeats a finding. If so, logs them, and
   * nothing needs to be rerun.
   */
  recognises(trial: Trial, from: CaseId): boolean {
    const { all } = this.differencesIn(trial)
    const isNew = all.some((one) => !one.known && !this.repeats.find(one))
    if (!isNew) for (const difference of all) this.add({ difference, others: all, trial, from })
    return !isNew
  }

  private differencesIn(trial: Trial): CaseDifferences {
    return listCaseDifferences(trial, this.sides.profile, this.options.known)
  }

  /** Called for any statement that the subject never answered, including goldeneye's internal ones. */
  lost(lost: LostConnection): void {
    if (!this.options.settings.signal?.aborted) this.losses.add(lost)
  }

  /** Starts a case that runs concurrently with others. */
  watchWorker(from: CaseId): WorkerWatch {
    const watch = this.losses.watchWorker(from)
    const { signal } = this.options.settings
    return { ...watch, onLost: (lost) => (signal?.aborted ? undefined : watch.onLost(lost)) }
  }

  /** Queues one difference. */
  add(waiting: WaitingDifference, isFurther = false): void {
    this.conclusions.add(waiting, isFurther)
  }

  /**
   * Does the most important piece of triage; returns false if nothing waits. `limitMs` caps its reduction. `isLate`
   * keeps a reduction short unless its finding is of little use without it. Throws TargetLost and Interrupted.
   */
  async next(limitMs = Number.POSITIVE_INFINITY, isLate = false): Promise<boolean> {
    if (this.waitingCount === 0) return false
    const reduceMs = isLate && !this.reductions.hasUrgent ? LATE_REDUCTION_MS_MIN : limitMs
    const task = this.takeTask()
    await this.clock.charge(async () => {
      if (!task) await this.upstream.next(limitMs)
      else if ('finding' in task) await this.reduceFinding(task, reduceMs)
      else await this.triage(task, limitMs, await this.defersReduction())
      for (const one of this.queue.all) {
        const id = this.repeats.find(one.difference)
        if (id === undefined && !isExcused(one.difference)) continue
        this.queue.takeLike(one.difference)
        if (id !== undefined) this.conclusions.again(id, one)
      }
    })
    return true
  }

  /** Every group is confirmed before any finding is reduced. A reduced finding then explains many of the other mismatches. */
  private takeTask(): WaitingDifference | PendingReduction | undefined {
    const { queue, reductions } = this
    const mayBeNew = (one: WaitingDifference): boolean =>
      queue.isNew(one) && !this.conclusions.followsIgnoredStatement(one)
    if (queue.hasNewGroup) return queue.take(mayBeNew) ?? queue.take()
    if (reductions.size === 0) return queue.take()
    return (reductions.hasUrgent ? undefined : queue.take(isDataToTrace)) ?? reductions.take()
  }

  /** Reduction cannot wait if it may show that a mismatch has an excuse. */
  private async defersReduction(): Promise<boolean> {
    const { confirmsFirst, reduceBudgetMs, known, baseline, perturbed } = this.options
    if (!confirmsFirst || reduceBudgetMs === 0 || !known.isEmpty || baseline) return false
    if (this.waitingCount === 0) return false
    return this.count > 0 || !(await perturbed()).some(({ path }) => path === 'version')
  }

  /** The reduced case takes the place of its finding. */
  private async reduceFinding(
    { finding, waiting }: PendingReduction,
    limitMs: number,
  ): Promise<void> {
    const timeMs = Math.max(limitMs, LATE_REDUCTION_MS_MIN)
    const context = this.buildInvestigatorContext(waiting, timeMs, undefined)
    const conclude: InvestigatorContext['conclude'] = (one, result) =>
      isBetterExample(result, finding)
        ? this.conclusions.conclude(one, { ...result, replaces: finding.id })
        : undefined
    await ignoreLossOrInterrupt(() =>
      this.losses.during(waiting, () => triageMismatch(waiting, { ...context, conclude }, [])),
    )
  }

  private async triage(
    waiting: WaitingDifference,
    limitMs: number,
    defersReduction = false,
  ): Promise<Cause | undefined> {
    const { ledger } = this.open
    const { from, difference } = waiting
    const watch = new RerunWatch(waiting.trial, { ledger, from }, this.damageInReruns, this.sides)
    const onTrial = (trial: Trial): void => {
      const mayPass = this.count === 0 && difference.regressionGroup === undefined
      if (mayPass && trial.evidence.subject.target === this.sides.subject.facts)
        watch.observe(trial)
    }
    try {
      const context = this.buildInvestigatorContext(waiting, limitMs, onTrial, defersReduction)
      const cause = await this.losses.during(waiting, () => triageMismatch(waiting, context))
      this.conclusions.noteCause(waiting, cause)
      // The experiments of a failing run may only show the same bug in another way.
      for (const one of this.count > 0 ? ledger.listOpen(from) : [])
        if (one.purpose === 'experiment' && !one.isReceived) one.release()
      await this.enqueueOthers(from, true)
      const found = this.repeats.find(difference)
      for (const one of waiting.alike ?? []) if (found) this.conclusions.again(found, one)
      for (const lost of await this.losses.beyond([], this.settings)) this.add(lost)
      return cause
    } catch (error) {
      // The mismatch gets another turn, or is reported unreduced.
      if (!this.losses.investigated) this.queue.add(waiting)
      if (error instanceof DeadlinePassed) return undefined
      throw error
    }
  }

  /** Reports every mismatch that still waits as an unreduced finding. Beyond `countMax` findings, they are only listed. */
  async end(because?: CutShort, countMax?: number): Promise<void> {
    await this.addAtEnd(
      () => this.open.takeUnreceived(this.file),
      (one) => !this.losses.isTracked(one),
    )
    const last = { ...this.settings, signal: this.options.end }
    const left = await this.losses.left(this.queue.all, last, because)
    const crash = await this.losses.findFinalCrash(because, last)
    if (crash && this.repeats.find(crash.difference) !== undefined)
      this.conclusions.reportUnreduced(
        crash,
        describeObservation(crash.difference.mismatch, because),
        'died',
      )
    for (const { waiting, ...observation } of left) {
      this.queue.takeLike(waiting.difference)
      const id = this.repeats.find(waiting.difference)
      if (id !== undefined) this.conclusions.again(id, waiting)
      // A confirmed crash stands for those like it, but not for the one that ended the run.
      else if (!(because instanceof TargetLost) && this.conclusions.isExplainedElsewhere(waiting))
        this.conclusions.reportUntriaged([waiting])
      else this.conclusions.reportUnrepeatable(waiting, observation)
    }
    this.conclusions.reportUntriaged(this.queue.all, countMax)
    await this.addAtEnd(
      () => this.open.takeLeftover(this.file),
      (one) => this.isOwn(one),
    )
    this.conclusions.reportUntriaged(this.queue.all, countMax)
    this.upstream.end()
  }

  private async addAtEnd(
    take: () => OpenTrial | undefined,
    isWanted: (one: CaseDifference) => boolean,
  ): Promise<void> {
    for (let one = take(); one; one = take()) {
      const { from } = one
      const trial = this.count === 0 ? await this.screening.screenAtEnd(one.trial, from) : one.trial
      const { all } = this.differencesIn(trial)
      for (const difference of all.filter(isWanted))
        this.add({ difference, others: all, trial, from })
    }
  }

  reportAsSeen(trial: Trial, from: CaseId, observed: string): void {
    const { all } = this.differencesIn(trial)
    const unexplained = all.filter((one) => !one.known && !this.repeats.find(one))
    for (const difference of unexplained.length > 0 ? unexplained : all.slice(0, 1))
      this.conclusions.reportUnrepeatable({ difference, others: all, trial, from }, { observed })
  }

  /**
   * Moves `blockedAt` back to the step that crashed the server. The rerun of the case must skip
   * that step, not the one that found the server gone.
   */
  blockedEarlier({ trial, blockedAt }: JudgedPart): JudgedPart {
    const at = trial.evidence.plan.steps.findIndex((step) => this.crashingSteps.has(step))
    return { trial, blockedAt: at >= 0 && blockedAt !== undefined ? at : blockedAt }
  }

  private limitInvestigation({ difference }: WaitingDifference, limitMs: number): Investigation {
    const { options } = this
    const { nowMs, known, baseline } = options
    // The reruns of a regression may meet old crashes, which must not become findings.
    const settings = {
      ...(difference.regressionGroup ? options.settings : this.settings),
      keepsLostCommits: this.losses.investigated !== undefined,
    }
    // A half-finished reduction of a known difference would fail a run that should pass.
    const decidesVerdict = this.count === 0 && (!known.isEmpty || baseline !== undefined)
    const needsAllRuns = decidesVerdict || difference.oracle.needsRepetition
    if (limitMs >= options.reduceBudgetMs || needsAllRuns) return { ...options, settings }
    const deadlineMs = nowMs() + TRIAGE_PER_REDUCTION * limitMs
    return {
      ...options,
      settings: applyDeadline(settings, () => nowMs() > deadlineMs),
      reduceBudgetMs: Math.min(options.reduceBudgetMs, limitMs / (1 - RESERVES.reduction)),
      confirm: Math.min(options.confirm, 1),
    }
  }

  private buildInvestigatorContext(
    waiting: WaitingDifference,
    limitMs: number,
    onTrial: TrialSettings['onTrial'],
    defersReduction = false,
  ): InvestigatorContext {
    const given = this.limitInvestigation(waiting, limitMs)
    // A rerun of concurrent clients takes as long as a dozen other confirmations.
    const isBrief = defersReduction && isMinorConcurrent(waiting)
    const limited = isBrief ? { ...given, confirm: Math.min(given.confirm, 1) } : given
    const { sides, options, stale } = this
    const { from } = waiting
    // Name the case, because others may have run since.
    const name = options.isFile ? '' : `${from.workload} #${from.index}: `
    const tell = (phase: string) => options.tell?.(`${name}${phase}`)
    return {
      sides,
      known: options.known,
      stale,
      crashingSteps: this.crashingSteps,
      reduceLater: defersReduction
        ? (finding, one) => {
            if (!describeExternalBlame({ blame: finding.attribution?.blame }))
              this.reductions.add({ finding, waiting: one })
          }
        : undefined,
      reportedWrites: this.repeats.writes,
      investigation: { ...limited, settings: { ...limited.settings, onTrial }, tell },
      origin: this.conclusions.originOf(from),
      consider: (trial) => this.consider(trial, from, true),
      findCause: (one) => one.known ?? this.repeats.find(one),
      triageNow: async (one) => {
        const like = this.queue.takeLike(one)
        return like && this.triage(like, limitMs, defersReduction)
      },
      again: (...seen) => this.conclusions.again(...seen),
      repeat: (id, one) => this.repeats.addMismatch(id, one),
      follows: (cause, trial, fromStep) =>
        this.conclusions.follows(cause, { trial, from }, fromStep),
      reportAsSeen: (trial, observed) => this.reportAsSeen(trial, from, observed),
      conclude: (one, result) => this.conclusions.conclude(one, result),
    }
  }
}

function isDataToTrace({ difference, trial }: WaitingDifference): boolean {
  return difference.data !== undefined && !hasInjectedFault(trial.evidence)
}
