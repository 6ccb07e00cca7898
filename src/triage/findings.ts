import { reportsTransactions } from '../compare/unreported-transactions.js'
import type { CaseId, Step } from '../core/plan.js'
import type { Profile } from '../core/profile.js'
import { formatValueSymptom } from '../core/value-format.js'
import type { CutShort } from '../execute/both-sides/cut-short.js'
import { findFirstMismatch, type Trial } from '../execute/both-sides/trial.js'
import type { Sides, TrialSettings } from '../execute/both-sides/trial-settings.js'
import { retryAfterTargetLoss } from '../execute/both-sides/until-reached.js'
import type { LostConnection } from '../execute/execute.js'
import { isSmokeCheck } from '../report/case-tables.js'
import { getFindingGroup } from '../report/display-group.js'
import { describeExternalBlame, isCounted, NOT_TRIAGED } from '../report/findings.js'
import { isAbsent } from '../targets/absent.js'
import type { KnownOccurrence } from './accepted/known-events.js'
import { judgeDeterministicResults, type Repetition } from './attribution/reference-stability.js'
import { findClientBugs, findOptimizerBug } from './attribution/variant-bugs.js'
import type { CaseDifference } from './case-difference.js'
import { locateDelayedCrash } from './delayed-crash.js'
import { type CaseDifferences, listCaseDifferences } from './differences.js'
import type { FindingsOptions, FindingsRecord, SeenDifference } from './findings-options.js'
import { computeResultsId } from './identity/answers-id.js'
import { type DifferenceKey, isSystematicMismatch } from './identity/difference-key.js'
import { getCulpritSql } from './identity/signature.js'
import { buildFinding, buildFindingDifferenceKey, type Finding } from './investigate/finding.js'
import type { Investigation, InvestigationResult } from './investigate/investigation.js'
import { type Cause, Investigator, type InvestigatorContext } from './investigator.js'
import { confirmLaggingResponses, findFirstLagging } from './lagging-responses.js'
import { isInternalStatement, Losses } from './losses.js'
import { getWaitingGroup, Queue, type WaitingDifference } from './queue.js'
import { buildSymptomKey, Repeats } from './repeats.js'
import type { JudgedPart } from './rest-of-case.js'
import { describeStepsForReport } from './steps-shown.js'
import { mayFollowWrite } from './symptoms.js'
import { TriageClock } from './triage-clock.js'
import { applyDeadline, DeadlinePassed } from './trial-deadline.js'
import { buildUnreduced } from './unreduced.js'
import { UpstreamFindings } from './upstream.js'

/** Both sides, with a subject profile that is updated as the run learns about the subject. */
export interface LearningSides extends Sides {
  profile: Profile
}

/** Each waiting mismatch keeps its trial in memory. Beyond this number, the less severe half is reported unreduced. */
const WAITING_MAX = 2_000

/** If time is short, the whole triage of a mismatch may take this many times the limit of its reduction. */
const TRIAGE_PER_REDUCTION = 2

/**
 * Turns mismatches into findings. `consider` queues the mismatches of a trial, `next` triages the most severe one, and `end`
 * reports the rest unreduced.
 */
export class Findings {
  /** Settings for every trial of the run. Their hooks log a lost connection immediately. */
  readonly settings: TrialSettings
  private readonly queue = new Queue()
  private readonly repeats = new Repeats()
  /** Maps each symptom to the id of the finding that was reported for it without triage. */
  private readonly untriaged = new Map<string, string>()
  private readonly stale: InvestigatorContext['stale'] = new Map()
  /** The steps after whose response the server exited. */
  private readonly crashingSteps = new Set<Step | undefined>()
  /** The display groups of the findings that fail the run. */
  private readonly groups: Set<string>
  private readonly byResultsId: ReadonlyMap<string, string>
  private readonly losses: Losses
  readonly upstream: UpstreamFindings
  readonly clock: TriageClock
  private lateId: string | undefined
  /** Whether the subject has ever reported an open transaction. */
  private hasReportedTransaction = false

  constructor(
    private readonly sides: LearningSides,
    private readonly options: FindingsOptions,
    private readonly record: FindingsRecord,
  ) {
    this.clock = new TriageClock(options.nowMs)
    const recordSeen = record.seen.bind(record)
    this.losses = new Losses(sides, options.oracles, options.known, recordSeen)
    this.upstream = new UpstreamFindings(sides, options, record)
    const onStep = this.losses.answered.bind(this.losses)
    this.settings = { ...options.settings, onStep, onLost: (lost) => this.lost(lost) }
    const { before = [] } = options
    const closed = before.flatMap((event) => (event.type === 'finding-closed' ? event : []))
    this.repeats.addLogged(before)
    this.groups = new Set(closed.filter(isCounted).map((one) => getFindingGroup(one)))
    this.byResultsId = new Map(
      before.flatMap((event) => {
        const isSeen = event.type === 'finding-closed' || event.type === 'finding-seen'
        return isSeen && event.answers ? [[event.answers, event.id]] : []
      }),
    )
  }

  get count(): number {
    return this.groups.size
  }

  get triagedMs(): number {
    return this.clock.spentMs
  }

  get waitingCount(): number {
    return this.queue.size + this.upstream.waitingCount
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

  /** Whether a wrong result, crash or hang waits for triage. */
  get isUrgent(): boolean {
    return this.queue.isUrgent
  }

  /** Starts a new case. Connections lost from now on are attributed to it. */
  begin(from: CaseId): void {
    this.losses.begin(from)
  }

  /**
   * Queues a trial's differences, except those that are known or that repeat a finding. `isFurther`
   * marks a rerun by the investigator. Its differences are not logged as seen, because reports
   * would list a mismatch seen after the end of its case as untriaged.
   */
  async consider(asRun: Trial, from: CaseId, isFurther = false): Promise<JudgedPart> {
    this.hasReportedTransaction ||= reportsTransactions(asRun.evidence.subject)
    this.losses.reached(asRun.evidence.subject)
    this.upstream.consider(asRun, from)
    // Smoke checks are written to be deterministic.
    const isFixed = this.options.isTimed && isSmokeCheck(from.workload)
    const trial =
      isFixed || (this.defersReruns && !isFurther)
        ? asRun
        : await this.clock.charge(() => this.excludeNondeterministic(asRun, from))
    const { all, blockedAt } = this.differencesIn(trial)
    const own = await this.clock.charge(() => this.withoutClientBugs(all, from))
    const lateFrom = await this.clock.charge(() => this.lateFrom(own, trial, from))
    const isRight = ({ mismatch: { stepIndex } }: CaseDifference) =>
      lateFrom === undefined || (stepIndex !== undefined && stepIndex < lateFrom)
    for (const difference of own.filter(isRight))
      this.add({ difference, others: all, trial, from }, isFurther)
    for (const lost of await this.losses.beyond(all, this.settings)) this.add(lost)
    if (this.queue.size > WAITING_MAX) this.reportUntriaged(this.queue.all.slice(WAITING_MAX / 2))
    return { trial, blockedAt: lateFrom === undefined ? blockedAt : undefined }
  }

  /**
   * Reports an endpoint whose responses lag behind the requests as one finding, instead of one per
   * wrong result. Returns the step at which the lag starts.
   */
  private async lateFrom(
    all: readonly CaseDifference[],
    trial: Trial,
    from: CaseId,
  ): Promise<number | undefined> {
    const isNew = (one: CaseDifference) => this.repeats.find(one) === undefined
    const late = findFirstLagging(all.filter(isNew), trial, this.sides)
    const step = late?.mismatch.stepIndex
    if (!late || step === undefined) return undefined
    if (this.lateId !== undefined) {
      this.record.again(this.lateId, { difference: late, trial, from })
      return step
    }
    const mismatch = await confirmLaggingResponses(trial, step, {
      sides: this.sides,
      settings: this.settings,
    })
    if (!mismatch) return undefined
    const difference = { ...late, mismatch }
    this.record.seen(difference, getDifferenceSql(difference), from)
    const found = { trial, oracle: late.oracle, mismatch }
    const runs = { seen: 1, of: 1, instead: [] }
    const finding = buildFinding(found, { from: this.originOf(from), sides: this.sides, runs })
    this.lateId = finding.id
    this.groups.add(getGroup(finding))
    this.record.finding(finding, { difference, others: all, trial, from })
    return step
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

  /**
   * Excludes nondeterministic reference results from a trial. This costs reruns, so it is done only
   * if the trial has a new difference that depends on the reference's values.
   */
  private async excludeNondeterministic(trial: Trial, from: CaseId): Promise<Trial> {
    const { evidence } = trial
    const isNew = (one: CaseDifference) =>
      !one.known &&
      !isSystematicMismatch(one.key) &&
      !this.queue.has(one) &&
      !this.repeats.find(one)
    if (evidence.unrepeated || evidence.concurrent || isAbsent(this.sides.reference.facts))
      return trial
    if (!findFirstMismatch(trial) || !this.differencesIn(trial).all.some(isNew)) return trial
    const { signal, settings, oracles, perturbed } = this.options
    const onReruns = (reruns: readonly Repetition[]) => {
      const bug = findOptimizerBug(trial, reruns, this.sides)
      if (bug) this.upstream.add(bug, from)
    }
    const variants = { settings, oracles, perturbed: await perturbed(), onReruns }
    return retryAfterTargetLoss(this.sides, signal, () =>
      judgeDeterministicResults(trial, this.sides, variants),
    )
  }

  /** Reports the bugs that the DuckLake client has with any catalog server as upstream, and returns the other differences. */
  private async withoutClientBugs(
    all: readonly CaseDifference[],
    from: CaseId,
  ): Promise<readonly CaseDifference[]> {
    const unexplained = all.filter(
      (one) => !one.known && !one.evidence.concurrent && !this.repeats.find(one),
    )
    if (this.sides.reference.facts.profile !== 'ducklake' || unexplained.length === 0) return all
    const { settings, oracles, perturbed } = this.options
    const { timeoutMs, nowNs, nextScope, checkpointsMax, signal } = settings
    const bugs = await findClientBugs(unexplained, this.sides, {
      // The listeners in the run's settings would attribute this server's events to the subject.
      settings: { timeoutMs, nowNs, nextScope, checkpointsMax, signal },
      oracles,
      perturbed: await perturbed(),
    })
    for (const bug of bugs.values()) this.upstream.add(bug, from)
    return all.filter((one) => !bugs.has(one))
  }

  /** Called for any statement that the subject never answered, including goldeneye's internal ones. */
  lost(lost: LostConnection, from?: CaseId): void {
    if (!this.options.settings.signal?.aborted) this.losses.add(lost, from)
  }

  /** Queues one difference. */
  add(waiting: WaitingDifference, isFurther = false): void {
    const { difference, from } = waiting
    const { known, key, oracle, mismatch } = difference
    if (known) {
      this.record.accepted(buildKnownOccurrence(known, key, false), from)
      return
    }
    const answers = computeResultsId(waiting.trial.evidence, mismatch) ?? ''
    const cause = this.repeats.find(difference) ?? this.byResultsId.get(answers)
    if (cause !== undefined) this.record.again(cause, waiting)
    else if (this.queue.add(waiting) && !isFurther && !this.losses.isWritten(difference))
      this.record.seen({ oracle, mismatch }, getDifferenceSql(difference), from)
  }

  /** Triages the most severe mismatch; returns false if none waits. `limitMs` caps its reduction. Throws TargetLost and Interrupted. */
  async next(limitMs = Number.POSITIVE_INFINITY): Promise<boolean> {
    if (this.waitingCount === 0) return false
    const waiting = this.queue.take()
    await this.clock.charge(async () => {
      await (waiting ? this.triage(waiting, limitMs) : this.upstream.next(limitMs))
      for (const one of this.queue.all) {
        const id = this.repeats.find(one.difference)
        if (id === undefined) continue
        this.queue.takeLike(one.difference)
        this.again(id, one)
      }
    })
    return true
  }

  private async triage(waiting: WaitingDifference, limitMs: number): Promise<Cause | undefined> {
    try {
      const cause = await this.losses.during(waiting, () =>
        this.investigateDifference(waiting, limitMs),
      )
      const found = this.repeats.find(waiting.difference)
      for (const one of waiting.alike ?? []) if (found) this.record.again(found, one)
      for (const lost of await this.losses.beyond([], this.settings)) this.add(lost)
      return cause
    } catch (error) {
      // Requeue the mismatch, or a run that ends during its only triage would pass.
      if (!this.losses.isInvestigated) this.queue.add(waiting)
      if (error instanceof DeadlinePassed) return undefined
      throw error
    }
  }

  /** Reports every mismatch that still waits as an unreduced finding. Beyond `countMax` findings, they are only listed. */
  async end(because?: CutShort, countMax?: number): Promise<void> {
    const last = { ...this.settings, signal: this.options.end }
    const left = await this.losses.left(this.queue.all, last, because)
    for (const { waiting, observed } of left) {
      this.queue.takeLike(waiting.difference)
      const id = this.repeats.find(waiting.difference)
      if (id === undefined) this.reportUnrepeatable(waiting, observed)
      else this.record.again(id, waiting)
    }
    this.reportUntriaged(this.queue.all, countMax)
    this.upstream.end()
  }

  /** Reports one finding for each symptom of each group, with the smallest case. The other mismatches are logged as its occurrences. */
  private reportUntriaged(all: readonly WaitingDifference[], countMax = Infinity): void {
    const listed = new Set<string>()
    for (const waiting of all) {
      const { difference, from, alike = [] } = waiting
      const symptom =
        difference.regressionGroup ??
        `${getWaitingGroup(waiting)} ${buildSymptomKey(difference.key)}`
      const id = this.repeats.find(difference) ?? this.untriaged.get(symptom)
      this.queue.takeLike(difference)
      if (id !== undefined) this.again(id, waiting)
      else if (difference.oracle.needsRepetition && !difference.regressionGroup)
        this.record.nothing(`${difference.mismatch.summary}; no time was left to repeat it`, from)
      // A connection lost during one of goldeneye's internal statements may only mean that someone
      // restarted the server.
      else if (isInternalStatement(waiting) || this.count >= countMax) {
        if (!listed.has(symptom)) this.record.seen(difference, getDifferenceSql(difference), from)
        listed.add(symptom)
      } else {
        const reported = this.reportUnreduced(waiting, NOT_TRIAGED)
        this.untriaged.set(symptom, reported)
        for (const one of alike) this.record.again(reported, one)
      }
    }
  }

  private again(
    cause: Cause,
    waiting: Omit<WaitingDifference, 'others'>,
    isConsequence = false,
  ): void {
    for (const one of [waiting, ...(waiting.alike ?? [])])
      if (typeof cause === 'string') this.record.again(cause, { ...one, isConsequence })
      else this.record.accepted(buildKnownOccurrence(cause, one.difference.key, true), one.from)
  }

  reportAsSeen(trial: Trial, from: CaseId, observed: string): void {
    const { all } = this.differencesIn(trial)
    const unexplained = all.filter((one) => !one.known && !this.repeats.find(one))
    for (const difference of unexplained.length > 0 ? unexplained : all.slice(0, 1))
      this.reportUnrepeatable({ difference, others: all, trial, from }, observed)
  }

  private reportUnrepeatable(waiting: WaitingDifference, observed: string): void {
    this.repeats.addSymptom(this.reportUnreduced(waiting, observed), waiting.difference.key)
  }

  private reportUnreduced(waiting: WaitingDifference, observed: string): string {
    const from = this.originOf(waiting.from)
    const finding = buildUnreduced(waiting, { from, sides: this.sides, observed })
    this.groups.add(getGroup(finding))
    this.record.finding(finding, waiting)
    return finding.id
  }

  /**
   * Moves `blockedAt` back to the step that crashed the server. The rerun of the case must skip
   * that step, not the one that found the server gone.
   */
  blockedEarlier({ trial, blockedAt }: JudgedPart): JudgedPart {
    const at = trial.evidence.plan.steps.findIndex((step) => this.crashingSteps.has(step))
    return { trial, blockedAt: at >= 0 && blockedAt !== undefined ? at : blockedAt }
  }

  private async investigateDifference(
    seen: WaitingDifference,
    limitMs: number,
  ): Promise<Cause | undefined> {
    const { sides, options } = this
    const { from } = seen
    // Name the case, because others may have run since.
    const name = options.isFile ? '' : `${from.workload} #${from.index}: `
    const tell = (phase: string) => options.tell?.(`${name}${phase}`)
    const investigation = { ...this.limitInvestigation(seen, limitMs), tell }
    const where = { sides, known: options.known, investigation }
    const ended =
      !seen.difference.regressionGroup &&
      (await retryAfterTargetLoss(sides, options.signal, () => locateDelayedCrash(seen, where)))
    if (!ended)
      return new Investigator(
        seen,
        this.buildInvestigatorContext(seen, limitMs),
        investigation,
      ).run()
    this.crashingSteps.add(ended.trial.evidence.plan.steps.at(-2))
    const cause = ended.difference.known ?? this.repeats.find(ended.difference)
    if (cause) this.again(cause, ended)
    return (
      cause ??
      new Investigator(ended, this.buildInvestigatorContext(ended, limitMs), investigation).run()
    )
  }

  private limitInvestigation({ difference }: WaitingDifference, limitMs: number): Investigation {
    const { options } = this
    const { nowMs, known, baseline } = options
    // The reruns of a regression may meet old crashes, which must not become findings.
    const settings = {
      ...(difference.regressionGroup ? options.settings : this.settings),
      keepsLostCommits: this.losses.isInvestigated,
    }
    // A half-finished reduction of a known difference would fail a run that should pass.
    const decidesVerdict = this.count === 0 && (!known.isEmpty || baseline !== undefined)
    const needsAllRuns = decidesVerdict || difference.oracle.needsRepetition
    if (limitMs >= options.reduceBudgetMs || needsAllRuns) return { ...options, settings }
    const deadlineMs = nowMs() + TRIAGE_PER_REDUCTION * limitMs
    return {
      ...options,
      settings: applyDeadline(settings, () => nowMs() > deadlineMs),
      reduceBudgetMs: limitMs,
      confirm: Math.min(options.confirm, 1),
    }
  }

  private buildInvestigatorContext(
    waiting: WaitingDifference,
    limitMs: number,
  ): InvestigatorContext {
    const { sides, options, stale } = this
    const { from } = waiting
    return {
      sides,
      known: options.known,
      stale,
      origin: this.originOf(from),
      consider: (trial) => this.consider(trial, from, true),
      explaining: (one) => one.known ?? this.repeats.find(one),
      lookInto: async (one) => {
        const like = this.queue.takeLike(one)
        return like && this.triage(like, limitMs)
      },
      again: (cause) => this.again(cause, waiting, true),
      follows: (cause, trial, fromStep) => this.follows(cause, { trial, from }, fromStep),
      conclude: (result) => this.conclude(waiting, result),
    }
  }

  /** Logs the wrong rows after an accepted write, and the wrong end state, under that known difference. */
  private follows(
    cause: KnownOccurrence['known'],
    seen: Pick<SeenDifference, 'trial' | 'from'>,
    fromStep: number,
  ): void {
    const { trial } = seen
    // The other differences mask mismatches that have no step. Those would surface once the others
    // are accepted.
    const hidden = trial.verdicts
      .filter(({ verdict }) => verdict.kind === 'mismatch' && verdict.stepIndex === undefined)
      .map((one) => ({ ...trial, verdicts: [one] }))
    const all = [trial, ...hidden].flatMap((one) => this.differencesIn(one).all)
    for (const difference of all) {
      const { known, key, mismatch } = difference
      if (known || !mayFollowWrite(key) || (mismatch.stepIndex ?? fromStep) < fromStep) continue
      this.again(cause, { ...seen, difference }, true)
    }
    this.queue.forget(seen, fromStep)
  }

  private conclude(waiting: WaitingDifference, conclusion: InvestigationResult): Cause | undefined {
    const { difference, from } = waiting
    if (difference.regressionGroup) return this.concludeRegression(waiting, conclusion)
    if (conclusion.kind === 'doubtful') return void this.record.nothing(conclusion.because, from)
    const often = conclusion.status === 'unconfirmed' && this.losses.oftenText(difference)
    if (often) return void this.reportUnrepeatable(waiting, often)
    const reducedKey = buildFindingDifferenceKey(conclusion, this.sides)
    const known = this.options.known.ofFinding(conclusion, reducedKey)
    this.options.known.learn(difference.key, known)
    if (known) {
      this.record.accepted(buildKnownOccurrence(known, reducedKey, true), from)
      return known
    }
    // An unconfirmed finding says nothing about similar mismatches, so they are not counted as its repeats.
    if (conclusion.status === 'unconfirmed' && conclusion.observed === undefined)
      return void this.record.finding(conclusion, waiting)
    const { id, attribution, reduction, case: reduced } = conclusion
    const elsewhere = describeExternalBlame({ blame: attribution?.blame })
    const isMinimal = reduction?.minimal === true
    const member = { id, key: reducedKey, plan: reduced.plan, isMinimal, elsewhere }
    this.repeats.addMismatch(id, difference)
    this.repeats.addReduced(member)
    if (elsewhere === undefined) this.groups.add(getGroup(conclusion))
    this.record.finding(conclusion, waiting)
    this.learn(difference, id)
    return id
  }

  /** A regression is a finding even if triage could not reproduce it. */
  private concludeRegression(waiting: WaitingDifference, result: InvestigationResult): Cause {
    const isReproduced =
      result.kind === 'finding' && isCounted({ ...result, blame: result.attribution?.blame })
    if (isReproduced) this.record.finding(result, waiting)
    const id = isReproduced
      ? result.id
      : this.reportUnreduced(waiting, 'the check failed, but not again during triage')
    this.repeats.addMismatch(id, waiting.difference)
    return id
  }

  private originOf(from: CaseId): CaseId | undefined {
    return this.options.isFile ? undefined : from
  }

  /**
   * Stops comparing the transaction status if the server never reports a transaction. A server that
   * does report them may have further status bugs, so its status is still compared.
   */
  private learn({ key }: CaseDifference, id: string): void {
    if (key.kind !== 'status' || this.hasReportedTransaction) return
    // Queued status mismatches could not be reproduced once the status is no longer compared.
    for (const { difference } of this.queue.all)
      if (difference.key.kind === 'status') this.repeats.addMismatch(id, difference)
    this.sides.profile = { ...this.sides.profile, status: 'untold' }
  }
}

function buildKnownOccurrence(
  known: KnownOccurrence['known'],
  { oracle, kind, shows }: DifferenceKey,
  isReduced: boolean,
): KnownOccurrence {
  // One cause or wrong write has many symptoms. Report them as one, so that `known check` does not
  // call the known difference too broad.
  const { cause, after, format } = known.known.match
  const plain = known.known.also?.includes(formatValueSymptom({ shows, format }))
    ? 'other types'
    : `${kind}: ${shows}`
  const way = cause ?? (after === undefined ? plain : 'wrong rows')
  return { known, oracle, kind, shows: way, isReduced }
}

function getGroup({ mismatch, write, trial }: Finding): string {
  return getFindingGroup({ mismatch, write, steps: describeStepsForReport(trial.evidence) })
}

function getDifferenceSql({ mismatch, evidence }: CaseDifference): string {
  return getCulpritSql(mismatch, evidence.plan)
}
