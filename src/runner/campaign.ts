import type { LostConnection } from '../execute/execute.js'
import { planOf } from '../generate/sample.js'
import { caseSeed } from '../generate/seed.js'
import { hasNodeFault, outageIn } from '../judge/outage.js'
import type { ClientGroup } from '../model/client.js'
import { TargetLost } from '../model/errors.js'
import type { CaseId, Plan } from '../model/plan.js'
import { OUTAGE_ORACLE } from '../model/verdict.js'
import type { Workload, WorkloadContext } from '../model/workload.js'
import { PROBE_WORKLOAD, SMOKE_CHECK_WORKLOAD } from '../report/case-tables.js'
import type { EventBody, EventOf } from '../report/events.js'
import type { RetryPolicy } from '../targets/retry-until-back.js'
import { KnownDifferences } from '../triage/accepted/known-differences.js'
import { describeKnownSkips } from '../triage/accepted/known-events.js'
import { Findings } from '../triage/findings.js'
import { FindingsLog } from '../triage/findings-log.js'
import type { Investigation } from '../triage/investigate/investigate.js'
import type { OwnLosses } from '../triage/own-losses.js'
import { type CaseInParts, runCaseInParts } from '../triage/rest-of-case.js'
import { unanswered } from '../triage/unanswered.js'
import { type CutShort, isCutShort } from '../trial/cut-short.js'
import { ReconnectingTarget } from '../trial/reconnecting-target.js'
import { findFirstMismatch, type Sides, type Trial } from '../trial/trial.js'
import { retryAfterTargetLoss } from '../trial/until-reached.js'
import { Agenda, trackOf } from './agenda.js'
import { type createBaselineStateMatcher, dropMaskedStateMismatch } from './baseline-state.js'
import type { CaseJudge } from './case-judge.js'
import { CaseRemarks } from './case-remarks.js'
import { type CaseRun, mustRunAlone, runCasesConcurrently } from './concurrent-cases.js'
import { buildCaseFinishedEvent } from './events/case-events.js'
import { computeCaseHashes } from './events/hashes.js'
import { WaitRecorder } from './events/wait-recorder.js'
import type { Learned } from './guidance/learned.js'
import type { Refusals } from './refusals/refusals.js'
import { type SupportedTrial, SupportedTrials } from './refusals/supported-trials.js'
import { type RunProgress, restoreEarlierMismatch, SEEN_BEFORE } from './run-progress.js'
import { type Budget, buildCaseKey, type ScheduledCase, type Shard } from './schedule.js'
import { TimeShares } from './time-shares.js'

export interface CampaignSettings extends Investigation {
  readonly seed: bigint
  readonly workloads: readonly Workload[]
  readonly context: WorkloadContext
  /** The names of user-written workloads. Only their unmet `expect` annotations are reported. */
  readonly ownWorkloads?: ReadonlySet<string>
  readonly budget: Budget
  /** Milliseconds until statements are canceled. If connecting was slow, this is less than the duration. */
  readonly leftMs?: number
  readonly shard?: Shard
  /** When resuming, the progress of the run's earlier process. */
  readonly before?: RunProgress
  /** Smoke checks: small fixed cases that expose the most common server bugs. */
  readonly questions?: readonly Plan[]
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
  /** Replaces the default policy, under which every mismatch is a finding. */
  readonly createJudge?: (sides: Sides, options: CampaignSettings) => CaseJudge
  /** One pair of sides per worker. By default, cases run one at a time. */
  readonly lanes?: readonly Sides[]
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
  readonly own?: OwnLosses
}

export type CampaignEnd =
  | { readonly kind: 'budget'; readonly reason: string }
  | { readonly kind: 'interrupted' }
  | { readonly kind: 'lost'; readonly target: string; readonly reason: string }

/**
 * The maximum number of parts per case. Each further part resumes after a mismatch that masks the
 * later steps.
 */
const PARTS_MAX = 8

/**
 * The maximum fraction of the run's time for one batch of cases, or for the extra parts of one
 * case, so that every workload gets a turn.
 */
const TURN_SHARE = 0.05

/** The statement timeout for smoke checks. The reference runs each of them in a few milliseconds. */
const SMOKE_CHECK_TIMEOUT_MS = 10_000

/** The batch size per worker. A worker that finishes early can then start on the next case. */
const CASES_PER_WORKER = 4

const TIME_IS_UP: CampaignEnd = { kind: 'budget', reason: 'the time limit was reached' }

/** Runs a campaign and passes its events to `emit`, in order. It prints nothing and writes no files. */
export async function runCampaign(
  sides: Sides,
  options: CampaignSettings,
  emit: (event: EventBody) => void,
): Promise<CampaignEnd> {
  const gone = new AbortController()
  const withRetries = (
    target: Sides['subject'],
    { restart, awayMsMax }: Pick<CampaignSettings, 'restart' | 'awayMsMax'>,
  ) => {
    const onAway = ({ target: name, reason }: TargetLost) =>
      emit({ type: 'incident', kind: 'other', target: name, detail: reason })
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

/** A case and its plan, without the reads that would only reproduce known differences. */
type PlannedCase = Pick<ScheduledCase, 'id'> & ReturnType<KnownDifferences['withoutKnownReads']>

/**
 * Runs and judges cases, and divides the time between testing and triage. `findings` handles the
 * mismatches.
 */
class Campaign {
  private readonly agenda: Agenda
  /** Undefined if the run has no time limit. */
  private readonly shares: TimeShares | undefined
  /** The workloads that have finished a case. */
  private readonly tried = new Set<string>()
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
  private readonly smokeCheckTrials: SupportedTrials
  private current: CaseId = { workload: '', seed: '', index: 0 }
  /** The latest case that injected a node fault. */
  private faulted: CaseId | undefined
  private cut: CutShort | undefined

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
    this.findings = new Findings(sides, found, log)
    const waits = new WaitRecorder(emit, sides.subject.facts.name)
    const onClients = (group: ClientGroup) => {
      waits.record(this.current, group)
      if (hasNodeFault(group.events)) this.faulted = this.current
      // Log an outage right away: if the server is frozen, the run may end before the case does.
      const oracle = oracles.find(({ name }) => name === OUTAGE_ORACLE)
      const mismatch = outageIn(group.events, sides.subject.facts.nodes.length)
      if (oracle && mismatch) log.seen({ oracle, mismatch }, '', this.current)
    }
    const trialsWithin = (timeoutMs: number) =>
      new SupportedTrials({
        ...{ sides, oracles, refusals, grammar },
        settings: { ...this.findings.settings, onClients, timeoutMs },
        untilReached: (act) => retryAfterTargetLoss(sides, stop, act),
      })
    this.trials = trialsWithin(settings.timeoutMs)
    this.smokeCheckTrials = trialsWithin(Math.min(settings.timeoutMs, SMOKE_CHECK_TIMEOUT_MS))
    this.caseJudge = options.createJudge?.(sides, { ...options, signal: stop })
    if (!this.caseJudge) own?.listen((lost) => this.findings.lost(lost))
  }

  async run(): Promise<CampaignEnd> {
    let end: CampaignEnd | undefined
    try {
      end = await this.work()
    } catch (error) {
      if (!isCutShort(error)) throw error
      this.cut = error
      end = this.toCampaignEnd(error)
    } finally {
      await this.caseJudge?.finish()
      await this.findings.end(this.cut, this.options.budget.maxFindings)
    }
    if (end === TIME_IS_UP) this.reportSkippedChecks()
    const frozen = end === TIME_IS_UP && this.frozen
    if (frozen) return this.toCampaignEnd(frozen)
    return end ?? { kind: 'budget', reason: 'every case was run' }
  }

  /**
   * Detects a subject that froze too late in the run for any timeout to expire. Such a subject also
   * ignores the cleanup.
   */
  private get frozen(): TargetLost | undefined {
    const isFaultInjected = this.faulted === this.current
    return this.options.end?.aborted && !isFaultInjected ? this.sides.subject.frozen : undefined
  }

  private async work(): Promise<CampaignEnd | undefined> {
    for (const [index, lost] of (this.options.own?.early ?? []).entries())
      await this.reportEarlyCrash(index, lost)
    for (;;) {
      if (this.findings.waitingCount === 0 && this.left.size === 0) this.log.settled()
      const end = this.reasonToStop()
      if (end) return this.triageDuringGracePeriod(end)
      if (this.isTriageDue) await this.triage()
      // Once every case has run, triage gets the rest of the time.
      else if (!(await this.test()) && !(await this.findings.next())) return undefined
    }
  }

  /** Runs the next cases; returns false if none is left. */
  private async test(): Promise<boolean> {
    const { nowMs } = this.options
    const startedMs = nowMs()
    const next = this.agenda.take()
    if (!next) return false
    const { id } = next
    if ('plan' in next)
      await this.runCase({ id, ...this.known.withoutKnownReads(next.plan) }, this.smokeCheckTrials)
    else await this.runCases([this.plan(next), ...this.takeAlong(id.workload)])
    this.shares?.charge(trackOf(id.workload), nowMs() - startedMs)
    return true
  }

  private get isTriageDue(): boolean {
    const { findings, options, shares, agenda } = this
    if (findings.waitingCount === 0) return false
    // A severe mismatch may come from a later smoke check, and should be reported before a minor one.
    const isReady = findings.isUrgent || agenda.smokeChecks.length === 0
    if (options.budget.maxFindings !== undefined && isReady) return true
    if (!shares) return agenda.smokeChecks.length === 0
    return (
      !agenda.isOpening && shares.isTriageDue(options.nowMs() - this.startedMs, findings.triagedMs)
    )
  }

  private async triage(): Promise<void> {
    const { findings, shares, options } = this
    // On a slow server, one finished reduction is worth more than several abandoned ones.
    const shareCount = Math.min(findings.waitingCount, findings.count + 2)
    // With --max-findings, triage is the goal of the run, so its time is not limited.
    const isLimited = options.budget.maxFindings === undefined && findings.waitingCount > 1
    await findings.next(
      isLimited ? shares?.limitReduction(findings.triagedMs, shareCount) : undefined,
    )
  }

  /**
   * Continues triage during the grace period while the run has no finding. The verdict depends on
   * it, because a waiting mismatch may turn out to be known.
   */
  private async triageDuringGracePeriod(end: CampaignEnd): Promise<CampaignEnd> {
    const { findings, options } = this
    const isUndecided = () => findings.count === 0 && findings.waitingCount > 0
    while (end === TIME_IS_UP && isUndecided() && !options.stop.aborted) await findings.next()
    return end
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

  /** Takes cases for the other workers. A workload's first case shows what an unknown server rejects, so it runs alone. */
  private takeAlong(workload: string): PlannedCase[] {
    const { lanes = [], refusals } = this.options
    if (this.caseJudge) return []
    if (lanes.length < 2 || (refusals !== undefined && !this.tried.has(workload))) return []
    const most = lanes.length * CASES_PER_WORKER - 1
    return this.agenda.takeAlong(workload, most).map((one) => this.plan(one))
  }

  private plan({ workload, id }: ScheduledCase): PlannedCase {
    const seed = caseSeed(this.options.seed, workload.name, id.index)
    return { id, ...this.known.withoutKnownReads(planOf(workload, this.options.context, seed)) }
  }

  /** Runs the cases and reports them in order, until the campaign has to stop. */
  private async runCases(cases: PlannedCase[]): Promise<void> {
    const ran = new Map<PlannedCase, CaseRun>()
    if (cases.length > 1) await this.runBatch(cases, ran)
    for (let next = cases[0]; next && (ran.has(next) || !this.reasonToStop()); next = cases[0]) {
      await this.runCase(next, this.trials, ran.get(next))
      cases.shift()
    }
  }

  private async runBatch(cases: PlannedCase[], ran: Map<PlannedCase, CaseRun>): Promise<void> {
    const { lanes = [], stop, nowMs, oracles, refusals, grammar } = this.options
    const settings = { ...this.options.settings, onStep: this.findings.settings.onStep }
    const workload = cases[0]?.id.workload ?? ''
    const turnEndMs = nowMs() + TURN_SHARE * this.durationMs
    let isDifferent = false
    await runCasesConcurrently([...cases], {
      ...{ lanes, oracles, refusals, grammar, settings, nowMs },
      signal: stop,
      more: () => {
        if (isDifferent || nowMs() > turnEndMs || this.reasonToStop()) return []
        const next = this.takeAlong(workload)
        cases.push(...next)
        return next
      },
      onRunning: (running) => {
        const names = running.map(({ id }) => `${id.workload} #${id.index}`)
        this.options.tell?.(`${names.join(', ')}: running`)
      },
      onDone: (planned, run) => {
        ran.set(planned, run)
        isDifferent ||= hasDifference(run)
        this.reportAgreed(cases, ran)
      },
      onLost: ({ id }, lost) => {
        isDifferent = true
        this.findings.lost(lost, id)
      },
    })
  }

  /** Reports the leading cases that have finished without a mismatch, while later ones are still running. */
  private reportAgreed(cases: PlannedCase[], ran: ReadonlyMap<PlannedCase, CaseRun>): void {
    for (let next = cases[0]; next; next = cases[0]) {
      const run = ran.get(next)
      if (!run || hasDifference(run)) return
      cases.shift()
      this.findings.upstream.consider(run.part.trial, next.id)
      this.report(next, run, { trial: run.part.trial, parts: [run.part], done: [] })
    }
  }

  private async runCase(
    planned: PlannedCase,
    trials: SupportedTrials,
    ran?: CaseRun,
  ): Promise<void> {
    const { id, plan } = planned
    this.current = id
    this.findings.begin(id)
    this.options.tell?.(`${id.workload} #${id.index}: running`)
    if (this.caseJudge) {
      const { evidence } = await this.caseJudge.run(id, plan)
      return this.options.learned?.see(id.workload, evidence)
    }
    const startedMs = this.options.nowMs()
    const part = ran?.part ?? (await trials.run(plan))
    const run = ran ?? { part, elapsedMs: this.options.nowMs() - startedMs }
    this.report(planned, run, await this.judge(planned, part))
  }

  /**
   * Queues a case's mismatches for triage. Reruns the rest of the case to find mismatches that an
   * earlier one masks.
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
    const startedMs = this.options.nowMs()
    const mayContinue = () =>
      parts.length < PARTS_MAX &&
      this.options.nowMs() - startedMs <= TURN_SHARE * this.durationMs &&
      !this.reasonToStop()
    const whole = await runCaseInParts(seen, async (rest) => {
      if (!mayContinue()) return undefined
      const part = await this.trials.run(rest)
      parts.push(part)
      return consider(part)
    })
    return { ...whole, parts }
  }

  private report(planned: PlannedCase, { elapsedMs, part }: CaseRun, judged: JudgedCase): void {
    const { trial, parts, done } = judged
    this.tried.add(planned.id.workload)
    this.reportEarlierMismatches(planned.id, trial)
    this.options.learned?.see(planned.id.workload, part.trial.evidence)
    const newFeatures = this.remarks.tell(planned.id, part)
    const skipped = [
      ...describeKnownSkips(planned.notSent),
      ...parts.flatMap(({ refused }) => refused),
    ]
    const simplified = parts.flatMap((one) => one.simplified)
    const alone = mustRunAlone(planned.plan)
    const hashed = { plan: planned.plan, profile: this.sides.profile }
    const more = { elapsedMs, alone, newFeatures, skipped, simplified, done, hashed }
    this.emit(buildCaseFinishedEvent(planned.id, trial, more))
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

  private get durationMs(): number {
    return this.options.budget.durationMs ?? Number.POSITIVE_INFINITY
  }

  private toCampaignEnd(error: CutShort): CampaignEnd {
    if (this.options.signal.aborted) return { kind: 'interrupted' }
    return error instanceof TargetLost
      ? { kind: 'lost', target: error.target, reason: error.reason }
      : TIME_IS_UP
  }

  private reasonToStop(): CampaignEnd | undefined {
    const { budget, signal, nowMs } = this.options
    if (signal.aborted) return { kind: 'interrupted' }
    if (budget.durationMs !== undefined && nowMs() - this.startedMs >= budget.durationMs) {
      return TIME_IS_UP
    }
    const count = this.findings.count + (this.caseJudge?.findingCount ?? 0)
    if (budget.maxFindings !== undefined && count >= budget.maxFindings) {
      return { kind: 'budget', reason: `the findings limit was reached (${count} found)` }
    }
    return undefined
  }
}

interface JudgedCase extends CaseInParts {
  readonly parts: readonly SupportedTrial[]
}

function hasDifference({ part: { trial, hung } }: CaseRun): boolean {
  return hung.length > 0 || findFirstMismatch(trial) !== undefined
}
