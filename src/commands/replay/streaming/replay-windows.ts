import type { StepsPart } from '../../../cases/import/stream/case-stream.js'
import { mayHaveDivergedRows } from '../../../compare/consequences.js'
import { ERASED_AT_ONCE } from '../../../compare/required/uncovered.js'
import { Interrupted } from '../../../core/errors.js'
import { buildGap, buildStateGap, type GapReason } from '../../../core/gap.js'
import type { Evidence, StepRecord } from '../../../core/history.js'
import type { Plan, Step } from '../../../core/plan.js'
import { ALL_VOLATILE } from '../../../core/replicas.js'
import type { Oracle } from '../../../core/verdict.js'
import { mismatchesIn, NODE_ORACLE, type Verdict, verdictOf } from '../../../core/verdict.js'
import { listPlacedMismatches } from '../../../execute/both-sides/ledger.js'
import { listRetriedRuns } from '../../../execute/both-sides/retried-runs.js'
import { findStepSkipReason } from '../../../execute/both-sides/step-skip-reason.js'
import {
  findFirstMismatch,
  judgeWithOracles,
  listFirstOracleMismatches,
} from '../../../execute/both-sides/trial.js'
import type { Trial } from '../../../execute/both-sides/trial-settings.js'
import { findVacuousStep } from '../../../runner/cases/account-for-file.js'
import { describeNodes } from '../../../runner/events/hashes.js'
import { StepResults } from '../../../runner/input/step-results.js'
import { runPipeline } from '../../../runner/loop/run-loop.js'
import { restrictEvidence } from '../../../runner/restrict-evidence.js'
import { skeleton } from '../../../sql/skeleton.js'
import { changesSchema, mayChangeRows } from '../../../sql/statement-classes.js'
import { controlsTransaction, statementKind } from '../../../sql/statement-kind.js'
import { excuseVanished } from '../../../triage/excuse/excuses.js'
import { describeKnownSkips } from '../../../triage/excuse/known/known-events.js'
import { BothSides, findSplitPoint } from './both-sides.js'
import { EarlierRetries } from './earlier-retries.js'
import { EarlierSteps } from './earlier-steps.js'
import { type StatePoint, StatePoints } from './state-points.js'
import { StepWindows, WINDOW_STEPS } from './step-windows.js'
import type { WindowReplayContext } from './window-context.js'
import { WindowJudge } from './window-judge.js'
import { WindowTriage } from './window-triage.js'

/**
 * Replays a large file one window of steps at a time: both sides execute the window, the oracles
 * judge it, and its results are discarded. If the run is interrupted, the current window is dropped
 * unjudged.
 */
export async function replayWindows(
  parts: AsyncIterable<StepsPart>,
  place: WindowReplayContext,
): Promise<void> {
  const { windowSteps = WINDOW_STEPS, investigation, log, totals } = place
  const settings = { ...investigation.settings, signal: investigation.signal }
  const run = new LongReplay(await BothSides.open(place.sides, settings, investigation.oracles), {
    ...place,
    sides: { ...place.sides },
  })
  const points = new StatePoints()
  const windows = new StepWindows(points.follow(parts), windowSteps)
  try {
    const end = await runPipeline({
      source: windows,
      signal: investigation.signal,
      run: async (window) => {
        const point = points.get(window.steps[0])
        if (point) await run.compareBefore(point, window)
        // A window ends where the state is compared next.
        const next = window.steps.findIndex((step, at) => at > 0 && points.get(step))
        const steps =
          next < 0 ? window.steps : window.steps.slice(0, findSplitPoint(window.steps, next))
        const done = await run.window({ ...window, steps })
        for (const [index, step] of window.steps.slice(0, done).entries())
          place.ledger.addStep(step, window.sources[index], run.results.get(step))
        windows.consume(done)
        const line = window.lines[done - 1] ?? 0
        place.onProgress({
          statements: totals.statements,
          share: window.share,
          line,
          findings: log.shown.size,
        })
      },
    })
    if (end.kind === 'interrupted') throw new Interrupted()
    await run.end(windows.rest)
  } finally {
    await run.close()
  }
  await run.triage.end(place.takeInternalLoss?.(), windows.rest.sessions)
}

class LongReplay {
  readonly results = new StepResults()
  readonly triage: WindowTriage
  private readonly judgeWindow: WindowJudge
  private readonly earlier = new EarlierSteps()
  private readonly retries = new EarlierRetries()
  private readonly open = new Set<string>()
  /** The skeletons of statements that one side does not support. Matching statements are skipped. */
  private readonly refused = new Set<string>()
  /** Whether an earlier mismatch may have left the two sides with different rows. */
  private mayDiffer = false

  constructor(
    private readonly both: BothSides,
    private readonly context: WindowReplayContext,
  ) {
    this.triage = new WindowTriage(context, this.earlier)
    this.judgeWindow = new WindowJudge(context.sides, context.investigation.settings)
  }

  close(): Promise<void> {
    return this.both.close()
  }

  async window({ steps, lines, sessions }: StepsPart): Promise<number> {
    const sent = this.sendable({ sessions, steps, features: [] })
    if (sent.length === 0) return steps.length
    for (const index of sent) this.context.log.lines.set(steps[index] as Step, lines[index] ?? 0)
    const evidence = await this.both.run(
      sent.map((index) => steps[index] as Step),
      sessions,
    )
    if (this.context.investigation.signal.aborted) throw new Interrupted()
    this.context.totals.addEvidence(evidence)
    this.results.observe(evidence)
    this.results.markUncompared(evidence, this.context.sides.profile)
    const supported = this.context.isVariant ? evidence : this.withoutRefused(evidence)
    const runs = this.context.isVariant
      ? []
      : [supported.subject, ...listRetriedRuns(supported.subject)]
    for (const subject of runs) await this.judge({ ...supported, subject })
    for (const retried of this.retries.listChanged(evidence)) await this.judge(retried)
    if (!this.context.isVariant) this.retries.add(supported)
    this.earlier.add(supported, this.context.log.lines)
    await this.reconnectDivergedSessions(evidence)
    return sent[evidence.plan.steps.length] ?? steps.length
  }

  async end(rest: StepsPart): Promise<void> {
    await this.both.closeSessions()
    await this.compareStates(rest, 'at the end')
  }

  async compareBefore({ tables, missed, isWhole }: StatePoint, window: StepsPart): Promise<void> {
    const isIdle = this.open.size === 0
    const { reason, because } = ERASED_AT_ONCE
    const unread = [...missed, ...(isIdle ? [] : tables)]
    this.context.totals.addGaps(
      unread.map((table) => buildGap(reason, 'statement', `table ${table}`, because)),
    )
    if (isIdle && (isWhole || tables.length > 0))
      await this.compareStates(
        window,
        `before line ${window.lines[0]}`,
        isWhole ? undefined : tables,
      )
  }

  private async compareStates(
    { sessions }: StepsPart,
    where: string,
    tables?: readonly string[],
  ): Promise<void> {
    const { investigation, totals, log, isVariant } = this.context
    const isExplained = this.mayDiffer && log.shown.size > 0
    if (isExplained && !tables)
      totals.addGaps([buildStateGap('masked', 'it may follow from an earlier finding')])
    // The nodes must agree with each other in the end, whatever else was found.
    const oracles = investigation.oracles.filter(
      ({ readsState, name }) => readsState && (!isExplained || (name === NODE_ORACLE && !tables)),
    )
    if (oracles.length === 0) return
    const states = await this.both.state(tables)
    if (tables && states.subject.state.length === 0)
      return totals.addGaps([
        buildGap(
          'unobservable',
          'statement',
          `table ${tables.join()}`,
          'the server allows too few connections',
        ),
      ])
    const plan = {
      sessions,
      steps: [],
      features: [],
      ...(isVariant && { volatileColumns: [ALL_VOLATILE] }),
    }
    const { evidence } = this.earlier.before({ plan, ...states })
    const trial = await this.observe(evidence, oracles)
    totals.nodes = describeNodes(states.subject)
    totals.addTrial(trial)
    this.mayDiffer ||= findFirstMismatch(trial) !== undefined
    await this.triage.investigateState(trial, where)
    this.triage.release(trial)
  }

  private skip(step: Step, reason: string, gap?: GapReason): void {
    this.context.totals.skip(reason)
    this.results.skip(step, reason, gap)
  }

  private sendable(plan: Plan): readonly number[] {
    const { known, totals } = this.context
    const { kept, notSent } = known.withoutKnownReads(plan)
    for (const { because, count } of describeKnownSkips(notSent)) totals.skip(because, count)
    if (notSent.length > 0) this.results.skipKnown(plan, known)
    if (this.refused.size === 0) return kept
    return kept.filter((index) => {
      const step = plan.steps[index]
      const isRefused = step?.kind === 'statement' && this.refused.has(skeleton(step.statement.sql))
      if (isRefused) this.skip(step, 'one side does not support it')
      return !isRefused
    })
  }

  /** Drops statements that only one side supports, and skips later ones with the same skeleton. */
  private withoutRefused(window: Evidence): Evidence {
    const { plan } = window
    const steps = plan.steps.filter((step, index) => {
      const found = findStepSkipReason(window, index, this.context.sides.profile)
      if (!found || step.kind !== 'statement') return true
      this.refused.add(skeleton(step.statement.sql))
      this.skip(step, found.because, found.reason)
      // The reference has executed this write, so the objects that it affects can no longer be compared.
      const kind = statementKind(step.statement.sql)
      const isOneSided =
        found.reason === 'unsupported' &&
        (mayChangeRows(kind) || changesSchema(kind) || controlsTransaction(kind))
      if (isOneSided) this.judgeWindow.addOneSided(step)
      return isOneSided
    })
    return steps.length === plan.steps.length
      ? window
      : restrictEvidence(window, { ...plan, steps })
  }

  /** Judges evidence whose first `added` steps belong to earlier windows, and logs its mismatches. */
  private async observe(evidence: Evidence, oracles: readonly Oracle[], added = 0): Promise<Trial> {
    const { observations, from } = this.context
    const restrict = (whole: Trial): Trial => ({
      ...whole,
      verdicts: whole.verdicts.map(({ oracle, verdict }) => ({
        oracle,
        verdict: added > 0 ? restrictVerdictToWindow(verdict, added) : verdict,
      })),
    })
    const judged = this.judgeWindow.judge(evidence, oracles)
    const logged = observations.add(restrict(judged), from)
    // A window is too large for triage as a whole, so `WindowTriage` passes on its mismatches one by one.
    if (logged.execution) logged.execution.isKeptBack = true
    const steady = await this.judgeWindow.excludeVarying(judged, oracles)
    if (steady === judged) return logged
    return excuseVanished(logged, restrict(steady), {
      reason: 'reference-varies',
      evidence: 'two reruns of the reference',
    })
  }

  private async judge(window: Evidence): Promise<void> {
    const { sides, investigation, totals, log } = this.context
    const oracles = investigation.oracles.filter(({ readsState, checks }) => !readsState && !checks)
    let trial = judgeWithOracles(window, sides, oracles)
    totals.addGaps(trial.uncovered ?? [], (at) => log.lines.get(window.plan.steps[at] as Step))
    const vacuous = findVacuousStep(trial, sides, true)
    if (vacuous)
      this.context.onVacuous({
        isLeftOut: false,
        because: vacuous.because,
        line: log.lines.get(window.plan.steps[vacuous.stepIndex] as Step),
      })

    if (findFirstMismatch(trial) || this.judgeWindow.hasDiverged) {
      const whole = this.earlier.before(window)
      trial = await this.observe(whole.evidence, oracles, whole.added)
    }
    const { evidence, verdicts } = trial
    const found = listPlacedMismatches(trial)
    const doubts: string[] = []
    for (const one of found) {
      if (one.oracle !== found[0]?.oracle && this.triage.followsFromOther(one, found)) continue
      const line = log.lines.get(evidence.plan.steps[one.mismatch.stepIndex ?? -1] as Step) ?? 0
      log.line = line
      this.mayDiffer ||= mayHaveDivergedRows(one.mismatch, evidence)
      const doubt = await this.triage.investigateMismatch(one, evidence)
      if (doubt === undefined) this.context.differs?.({ ...one, evidence, line })
      else doubts.push(doubt)
    }
    this.triage.release(trial)
    const [because] = doubts
    const isDoubtful =
      because !== undefined && doubts.length >= listFirstOracleMismatches(trial).length
    for (const { oracle, verdict } of verdicts) {
      const { ignored } = verdict
      const isInconclusive = isDoubtful && oracle === found[0]?.oracle
      totals.addVerdict(
        oracle.name,
        isInconclusive ? { kind: 'inconclusive', because, ignored } : verdict,
        (at) => log.lines.get(evidence.plan.steps[at] as Step),
      )
    }
  }

  /**
   * Reconnects a session on both sides if it lost its connection or its transaction status
   * diverged. Otherwise all its later results would differ.
   */
  private async reconnectDivergedSessions({ plan, reference, subject }: Evidence): Promise<void> {
    const last = new Map<string, readonly [StepRecord, StepRecord | undefined]>()
    for (const [index, record] of reference.records.entries()) {
      last.set(record.session, [record, subject.records[index]])
      if (plan.steps[index]?.kind !== 'close') continue
      last.delete(record.session)
      this.open.delete(record.session)
    }
    const reportsStatus = this.context.sides.profile.status !== 'untold'
    for (const [session, [left, right]] of last) {
      const isLost = isConnectionLost(left) || isConnectionLost(right)
      if (isLost || (reportsStatus && left.status !== right?.status)) {
        const why = isLost ? 'has lost its connection' : 'is in a transaction on one side only'
        this.context.remark(`session ${session} ${why}, and continues with a new one`)
        await this.both.reopen(session)
        this.earlier.reconnect(session)
        this.open.delete(session)
      } else if (left.status === 'T' || left.status === 'E') this.open.add(session)
      else if (left.outcomes.length > 0) this.open.delete(session)
    }
  }
}

function isConnectionLost(record: StepRecord | undefined): boolean {
  const kind = record?.outcomes.at(-1)?.kind
  return kind === 'unknown' || kind === 'violation'
}

function restrictVerdictToWindow(verdict: Verdict, added: number): Verdict {
  const isOwn = ({ stepIndex = added }: { readonly stepIndex?: number }) => stepIndex >= added
  if (verdict.kind === 'inconclusive' && isOwn(verdict)) return verdict
  return verdictOf(mismatchesIn(verdict).filter(isOwn), verdict.ignored.filter(isOwn))
}
