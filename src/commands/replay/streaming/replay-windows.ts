import type { StepsPart } from '../../../cases/import/stream/case-stream.js'
import { mayHaveDivergedRows } from '../../../compare/consequences.js'
import { Interrupted } from '../../../core/errors.js'
import type { GapReason } from '../../../core/gap.js'
import type { Evidence, StepRecord } from '../../../core/history.js'
import type { CaseId, Plan, Step } from '../../../core/plan.js'
import { mismatchesIn, NODE_ORACLE, type Verdict, verdictOf } from '../../../core/verdict.js'
import { isCutShort } from '../../../execute/both-sides/cut-short.js'
import { findStepSkipReason } from '../../../execute/both-sides/step-skip-reason.js'
import {
  findFirstMismatch,
  type JudgedMismatch,
  judgeWithOracles,
  listFirstOracleMismatches,
  type Trial,
  tryPlan,
} from '../../../execute/both-sides/trial.js'
import type { Sides } from '../../../execute/both-sides/trial-settings.js'
import { pluralize } from '../../../report/numbers.js'
import { describeNodes } from '../../../runner/events/hashes.js'
import type { InputLedger } from '../../../runner/input/input-ledger.js'
import { StepResults } from '../../../runner/input/step-results.js'
import { runPipeline } from '../../../runner/loop/run-loop.js'
import { restrictEvidence } from '../../../runner/restrict-evidence.js'
import { skeleton } from '../../../sql/skeleton.js'
import type { KnownDifferences } from '../../../triage/accepted/known-differences.js'
import { describeKnownSkips } from '../../../triage/accepted/known-events.js'
import { Findings } from '../../../triage/findings.js'
import type { Investigation } from '../../../triage/investigate/investigation.js'
import { generateDependencySlices } from '../../../triage/reduce/slice.js'
import { normalizePlan } from '../../../triage/reduce/tidy.js'
import { BothSides } from './both-sides.js'
import { EarlierSteps } from './earlier-steps.js'
import type { FileLog } from './file-log.js'
import { StepWindows, WINDOW_STEPS } from './step-windows.js'
import type { Totals } from './totals.js'

const RERUNS_PER_FILE_MAX = 24

export interface WindowDifference extends JudgedMismatch {
  readonly evidence: Evidence
  readonly line: number
}

export interface WindowReplayContext {
  readonly from: CaseId
  readonly sides: Sides
  readonly investigation: Investigation
  readonly known: KnownDifferences
  readonly log: FileLog
  readonly totals: Totals
  readonly ledger: InputLedger
  readonly windowSteps?: number
  readonly tell: (progress: WindowsProgress) => void
  readonly remark: (text: string) => void
  /** Called for each conclusive statement mismatch, in file order. */
  readonly differs?: (difference: WindowDifference) => void
}

export interface WindowsProgress {
  readonly statements: number
  readonly share: number
  readonly line: number
  readonly findings: number
}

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
  const run = new LongReplay(await BothSides.open(place.sides, settings), {
    ...place,
    sides: { ...place.sides },
  })
  const windows = new StepWindows(parts, windowSteps)
  try {
    const end = await runPipeline({
      source: windows,
      signal: investigation.signal,
      run: async (window) => {
        const done = await run.window(window)
        for (const [index, step] of window.steps.slice(0, done).entries())
          place.ledger.addStep(step, window.sources[index], run.results.get(step))
        windows.consume(done)
        const line = window.lines[done - 1] ?? 0
        place.tell({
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
}

class LongReplay {
  readonly results = new StepResults()
  private readonly findings: Findings
  private readonly earlier = new EarlierSteps()
  private readonly open = new Set<string>()
  /** The skeletons of statements that one side does not support. Matching statements are skipped. */
  private readonly refused = new Set<string>()
  private rerunCount = 0
  /** Whether an earlier mismatch may have left the two sides with different rows. */
  private mayDiffer = false

  constructor(
    private readonly both: BothSides,
    private readonly context: WindowReplayContext,
  ) {
    const { sides, investigation, known, log, from } = context
    this.findings = new Findings(sides, { ...investigation, known, isFile: true }, log)
    this.findings.begin(from)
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
    await this.judge(this.withoutRefused(evidence))
    await this.reconnectDivergedSessions(evidence)
    return sent[evidence.plan.steps.length] ?? steps.length
  }

  /** Compares the final states, unless an earlier finding could explain a difference. */
  async end({ sessions }: Pick<StepsPart, 'sessions'>): Promise<void> {
    const { investigation, totals, sides, log, from } = this.context
    await this.findings.end()
    const isExplained = this.mayDiffer && log.shown.size > 0
    const isComparable = !isExplained && this.open.size === 0
    // The nodes must agree with each other in any case.
    const oracles = investigation.oracles.filter(
      ({ readsState, name }) => readsState && (isComparable || name === NODE_ORACLE),
    )
    if (oracles.length === 0) return
    const plan = { sessions, steps: [], features: [] }
    const states = await this.both.state()
    totals.nodes = describeNodes(states.subject)
    const { evidence } = this.earlier.before({ plan, ...states })
    const trial = judgeWithOracles(evidence, sides, oracles)
    for (const { oracle, verdict } of trial.verdicts) totals.addVerdict(oracle.name, verdict)
    const found = findFirstMismatch(trial)
    if (!found || (await this.reproduces(evidence.plan, ({ oracle }) => oracle === found.oracle)))
      return
    const observed = `${found.mismatch.summary}; seen at the end of ${from.workload}, not reduced, because`
    this.findings.reportAsSeen(
      trial,
      from,
      `${observed} ${this.explainNotReproduced(evidence.plan)}`,
    )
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
      return false
    })
    return steps.length === plan.steps.length
      ? window
      : restrictEvidence(window, { ...plan, steps })
  }

  private async judge(window: Evidence): Promise<void> {
    const { sides, investigation, totals, log } = this.context
    const oracles = investigation.oracles.filter(({ readsState, checks }) => !readsState && !checks)
    let trial = judgeWithOracles(window, sides, oracles)
    let added = 0
    if (findFirstMismatch(trial)) {
      const whole = this.earlier.before(window)
      trial = judgeWithOracles(whole.evidence, sides, oracles)
      added = whole.added
    }
    const { evidence } = trial
    const verdicts = trial.verdicts.map(({ oracle, verdict }) => ({
      oracle,
      verdict: restrictVerdictToWindow(verdict, added),
    }))
    const found = listFirstOracleMismatches({ evidence, verdicts })
    const doubts: string[] = []
    for (const one of found) {
      const line = log.lines.get(evidence.plan.steps[one.mismatch.stepIndex ?? -1] as Step) ?? 0
      log.line = line
      this.mayDiffer ||= mayHaveDivergedRows(one.mismatch, evidence)
      const doubt = await this.investigateMismatch(one, evidence)
      if (doubt === undefined) this.context.differs?.({ ...one, evidence, line })
      else doubts.push(doubt)
    }
    const [because] = doubts
    const isDoubtful = because !== undefined && doubts.length === found.length
    for (const { oracle, verdict } of verdicts) {
      const { ignored } = verdict
      const isInconclusive = isDoubtful && oracle === found[0]?.oracle
      totals.addVerdict(
        oracle.name,
        isInconclusive ? { kind: 'inconclusive', because, ignored } : verdict,
      )
    }
    this.earlier.add(window, log.lines)
  }

  /**
   * Reruns a mismatch on clean schemas, after the earlier statements that it may depend on. If it
   * does not reproduce, it is reported unreduced. Returns a reason if the mismatch is inconclusive.
   */
  private async investigateMismatch(
    one: JudgedMismatch,
    evidence: Evidence,
  ): Promise<string | undefined> {
    const { from, log } = this.context
    const { plan } = evidence
    const { stepIndex = -1, mismatch } = one.mismatch
    const step = plan.steps[stepIndex] as Step
    const byItself = buildMismatchTrial(one, evidence, { ...plan, steps: [step] })
    if (this.findings.recognises(byItself, from)) return undefined
    const plans = [...generateDependencySlices(plan.steps.slice(0, stepIndex + 1))]
      .filter((steps, at, all) => steps.length !== all[at - 1]?.length)
      .flatMap((steps) => normalizePlan({ ...plan, steps }) ?? [])
    const most = plans.at(-1) ?? byItself.evidence.plan
    const report = (because: string) => {
      const observed = `${one.mismatch.summary}; seen at line ${log.line} of ${from.workload}, not reduced, because ${because}`
      this.findings.reportAsSeen(buildMismatchTrial(one, evidence, most), from, observed)
      this.findings.recognises(byItself, from)
    }
    if (this.rerunCount >= RERUNS_PER_FILE_MAX) {
      report(`${RERUNS_PER_FILE_MAX} differences of this file were reduced before`)
      return undefined
    }
    this.rerunCount += 1
    try {
      log.doubt = undefined
      for (const again of plans) {
        const isSame = ({ mismatch: other }: JudgedMismatch) =>
          other.mismatch === mismatch && again.steps[other.stepIndex ?? -1] === step
        if (!(await this.reproduces(again, isSame))) continue
        return this.findings.recognises(byItself, from) ? undefined : log.doubt
      }
    } catch (error) {
      if (isCutShort(error) && !this.findings.recognises(byItself, from))
        report('the run ended before it was run again')
      throw error
    }
    report(this.explainNotReproduced(most))
    return undefined
  }

  /**
   * Runs a plan on clean schemas. If it reproduces the wanted mismatch, triages all of its
   * mismatches and returns true.
   */
  private async reproduces(
    plan: Plan,
    isWanted: (found: JudgedMismatch) => boolean,
  ): Promise<boolean> {
    const { sides, investigation, from } = this.context
    const trial = await tryPlan(plan, sides, investigation.oracles, investigation.settings)
    const shows = (verdicts: Trial['verdicts']) =>
      listFirstOracleMismatches({ ...trial, verdicts }).some(isWanted)
    if (!trial.verdicts.some((one) => shows([one]))) return false
    await this.findings.consider(trial, from)
    while (await this.findings.next());
    return true
  }

  private explainNotReproduced({ steps }: Plan): string {
    const reason = `it did not reproduce after the ${pluralize(steps.length - 1, 'statement')} that it depends on`
    return this.earlier.isCut ? `${reason}, and earlier ones are no longer available` : reason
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

function buildMismatchTrial(
  { oracle, mismatch }: JudgedMismatch,
  evidence: Evidence,
  plan: Plan,
): Trial {
  const verdict = { ...mismatch, stepIndex: plan.steps.length - 1, others: undefined }
  return { evidence: restrictEvidence(evidence, plan), verdicts: [{ oracle, verdict }] }
}

function restrictVerdictToWindow(verdict: Verdict, added: number): Verdict {
  const isOwn = ({ stepIndex = added }: { readonly stepIndex?: number }) => stepIndex >= added
  if (verdict.kind === 'inconclusive' && isOwn(verdict)) return verdict
  return verdictOf(mismatchesIn(verdict).filter(isOwn), verdict.ignored)
}
