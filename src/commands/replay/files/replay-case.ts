import type { LoadedCase } from '../../../cases/import/loaded-case.js'
import { clock } from '../../../config/surroundings.js'
import type { SourcePlace } from '../../../core/input.js'
import type { CaseId, Plan, Step } from '../../../core/plan.js'
import type { Profile } from '../../../core/profile.js'
import { isCutShort } from '../../../execute/both-sides/cut-short.js'
import { type SharedTrial, trySupportedStatements } from '../../../execute/both-sides/one-sided.js'
import { repeatCase } from '../../../execute/both-sides/repeat.js'
import {
  findFirstMismatch,
  type JudgedMismatch,
  judgeWithOracles,
  type Trial,
  tryPlan,
} from '../../../execute/both-sides/trial.js'
import type { TrialSettings } from '../../../execute/both-sides/trial-settings.js'
import type { EventBody } from '../../../report/events.js'
import { formatMismatchKind } from '../../../report/format.js'
import { summarizeInput } from '../../../report/input/input-summary.js'
import { buildCaseFinishedEvent, countParts } from '../../../runner/events/case-events.js'
import { listLossIncidents } from '../../../runner/events/indeterminate-events.js'
import { accountForCase } from '../../../runner/input/input-ledger.js'
import { markRewriteFailures } from '../../../runner/input/rewrite-failures.js'
import { StepResults } from '../../../runner/input/step-results.js'
import { findBrokenExpectation, findOversizedResult } from '../../../runner/vacuous-agreement.js'
import type { KnownDifferences } from '../../../triage/accepted/known-differences.js'
import {
  buildKnownMatchedEvent,
  describeKnownSkips,
} from '../../../triage/accepted/known-events.js'
import { checkCrashAfterCase, findEndStateLoss } from '../../../triage/delayed-crash.js'
import { FindingsLog } from '../../../triage/findings-log.js'
import type { Investigation } from '../../../triage/investigate/investigation.js'
import type { CaseInParts } from '../../../triage/rest-of-case.js'
import { unanswered } from '../../../triage/unanswered.js'
import { findUpstreamBugs } from '../../../triage/upstream.js'
import { triageCase } from '../../../triage/whole-case.js'
import type { PlanWithoutKnown } from '../../upgrade/changes/all-changes.js'
import type { ReplayRun } from './replay-run.js'

export interface NamedCase {
  readonly name: string
  readonly loaded: LoadedCase
  /** The case as it was read, if steps were removed since. */
  readonly original?: LoadedCase
}

export interface ReplayCaseOptions {
  readonly run: ReplayRun
  readonly index: number
  /**
   * Whether the user named this case. If so, the report says whether it is fixed, and whether most
   * of its statements failed.
   */
  readonly isNamed?: boolean
  /** Runs the case only once, because the user steps through it or keeps its tables. */
  readonly isOnce?: boolean
  readonly watches?: TrialSettings['watches']
  /** For cases with many known differences: returns the plan without them. */
  readonly behindAccepted?: (trial: Trial) => Promise<PlanWithoutKnown>
}

/** Runs one case on both sides and triages its mismatches. Throws TargetLost and Interrupted. */
export async function replayCase(whole: NamedCase, place: ReplayCaseOptions) {
  const startedMs = clock.nowMs()
  const { opened, investigation } = place.run
  const original = whole.original ?? whole.loaded
  const results = new StepResults()
  results.skipKnown(original.case.plan, place.run.known)
  // `one` is the case without the statements that only one side supports.
  const { trial: asSent, one } = await tryCase(whole, place, results)
  const { trial: asRun, accepted } = await excludeKnownDifferences(asSent, one, place)
  const isLong = clock.nowMs() - startedMs > LONG_CASE_MS
  const triaged = await triageReplayedTrial(asRun, one, { ...place, investigation, isLong })
  const { trial, because } = triaged
  const mended = place.isNamed ? findFixedMismatchKind(trial, one) : undefined
  const lost = listLossIncidents(trial, opened.sides, one.name)
  const { profile } = opened.sides
  const first = buildReplayFinishedEvent(trial, one, {
    ...place,
    because,
    mended,
    startedMs,
    profile,
  })
  const inParts = triaged.whole ? countParts(triaged.whole).executedOnBoth : 0
  for (const [evidence] of triaged.whole?.done ?? []) results.observeRest(evidence)
  if (triaged.whole) results.observeRest(triaged.whole.trial.evidence)
  if (place.isNamed && !investigation.signal?.aborted) await markRewriteFailures(original, results)
  const account = accountForCase(one.name, original, results)
  // The errors that a test file expects count as executed.
  const expected = original.isTest
    ? Math.min(first.failedOnBoth, summarizeInput([account]).failedAsExpected)
    : 0
  const ended = {
    ...first,
    executedOnBoth: Math.max(first.executedOnBoth, inParts) + expected,
    failedOnBoth: first.failedOnBoth - expected,
  }
  const events = [
    ...lost,
    ...accepted,
    ...triaged.events,
    ...(place.isNamed ? [account] : []),
    ended,
    ...reportBrokenExpectation(trial, one, place),
  ]
  // Return the trial of the whole case, because the file's line numbers refer to that.
  return { one, trial: accepted.length > 0 ? asSent : trial, events }
}

async function excludeKnownDifferences(
  trial: Trial,
  { name: workload }: NamedCase,
  { behindAccepted, run, index }: ReplayCaseOptions,
): Promise<{ readonly trial: Trial; readonly accepted: readonly EventBody[] }> {
  const found = await behindAccepted?.(trial)
  if (!found || found.seen.length === 0) return { trial, accepted: [] }
  const accepted = found.seen.map((one) => buildKnownMatchedEvent(one, { workload, index }))
  const { oracles, settings } = run.investigation
  return { trial: await tryPlan(found.plan, run.opened.sides, oracles, settings), accepted }
}

function reportBrokenExpectation(
  trial: Trial,
  one: NamedCase,
  { index }: ReplayCaseOptions,
): readonly EventBody[] {
  const broken = findOversizedResult(trial) ?? findBrokenExpectation(trial)
  if (!broken) return []
  const { stepIndex, because } = broken
  const line = findStepLineNumber(one, trial.evidence.plan.steps[stepIndex])
  const where = { workload: one.name, index, ...(line !== undefined && { line }) }
  return [{ type: 'case-not-run', ...where, because, isLeftOut: false }]
}

/**
 * Skips statements that only one side supports, except in a finding's case, where one of them may
 * be the bug.
 */
async function tryCase(
  whole: NamedCase,
  { run: { opened, investigation }, watches, isOnce }: ReplayCaseOptions,
  results: StepResults,
): Promise<{ readonly trial: Trial; readonly one: NamedCase }> {
  const { header, plan } = whole.loaded.case
  const { signal } = investigation
  const settings = { ...investigation.settings, signal, watches }
  const once = (steps: Plan) => tryPlan(steps, opened.sides, investigation.oracles, settings)
  const run = async (steps: Plan) => {
    const trial = await (isOnce
      ? once(steps)
      : repeatCase(whole.loaded.case, () => once(steps), signal))
    results.observe(trial.evidence, header.finding === undefined ? opened.sides.profile : undefined)
    return trial
  }
  if (header.finding !== undefined) return { trial: await run(plan), one: whole }
  const { trial, kept, leftOut } = await trySupportedStatements(plan, opened.sides, run)
  return { trial, one: replaceCasePlan(whole, trial.evidence.plan, { kept, leftOut }) }
}

/**
 * If the case is fixed, returns the kind of mismatch that it used to reproduce. Fixed means that
 * every applicable oracle now agrees.
 */
function findFixedMismatchKind(
  { verdicts, evidence, runs = 1 }: Trial,
  { loaded }: NamedCase,
): string | undefined {
  const { kind, oracle, repeat = 1 } = loaded.case.header
  const now = verdicts.find((one) => oracle === undefined || one.oracle.name === oracle)
  const isClean = verdicts.every(({ verdict }) => verdict.kind !== 'mismatch')
  const agrees = isClean && !findEndStateLoss(evidence.subject) && now?.verdict.kind === 'agree'
  return agrees && runs >= repeat ? kind : undefined
}

export function buildReplayFinishedEvent(
  trial: Trial,
  { name, loaded }: NamedCase,
  more: {
    readonly because?: string
    readonly mended?: string
    readonly startedMs: number
    readonly profile: Profile
  } & Pick<ReplayCaseOptions, 'index' | 'isNamed'>,
) {
  const id: CaseId = { workload: name, seed: '0', index: more.index }
  return buildCaseFinishedEvent(id, trial, {
    elapsedMs: clock.nowMs() - more.startedMs,
    newFeatures: [],
    because: more.because,
    mended: more.mended,
    hashed: { profile: more.profile },
    mayFail: !more.isNamed || allowsErrorsOnBothSides(loaded),
    skipped: loaded.skipped.map(({ reason, unit, count }) => ({
      what: unit,
      because: reason,
      count,
    })),
  })
}

/** Whether the case is a saved finding or a test file, in which errors on both sides may be intended. */
function allowsErrorsOnBothSides({ case: { header }, isTest = false }: LoadedCase): boolean {
  return header.finding !== undefined || isTest
}

interface CaseTriageResult {
  /** The trial, judged without the reference's nondeterministic results. */
  readonly trial: Trial
  readonly whole?: CaseInParts
  /** Why the mismatches are inconclusive, if none of them became a finding. */
  readonly because: string | undefined
  readonly events: readonly EventBody[]
}

/**
 * For a longer case, Ctrl-C also interrupts a rerun during triage, because waiting for it would
 * take too long.
 */
const LONG_CASE_MS = 3_000

interface CaseTriageOptions extends ReplayCaseOptions {
  readonly investigation: Investigation
  readonly isLong: boolean
}

async function triageReplayedTrial(
  trial: Trial,
  one: NamedCase,
  place: CaseTriageOptions,
): Promise<CaseTriageResult> {
  const [upstream] = findUpstreamBugs(trial, place.run.opened.sides.profile)
  const found = findFirstMismatch(trial) ?? (upstream && findFirstMismatch(upstream))
  if (found) return triageReplayedMismatch(found, trial, one, place)
  // A statement that gets no response is a finding, whichever oracles were selected.
  const { run, investigation } = place
  const { sides } = run.opened
  const ofAnswers =
    (await checkCrashAfterCase(trial, sides, investigation.settings)) ??
    judgeWithOracles(trial.evidence, sides, [unanswered])
  const first = findFirstMismatch(ofAnswers)
  // Failures among concurrent clients are left to the concurrency oracles.
  if (!first || trial.evidence.concurrent) return { trial, because: undefined, events: [] }
  const triaged = await triageReplayedMismatch(first, ofAnswers, one, {
    ...place,
    investigation: { ...investigation, oracles: [unanswered] },
  })
  const verdicts = [...trial.verdicts, ...triaged.trial.verdicts]
  return { ...triaged, trial: { ...triaged.trial, verdicts } }
}

async function triageReplayedMismatch(
  found: JudgedMismatch,
  trial: Trial,
  one: NamedCase,
  place: CaseTriageOptions,
): Promise<CaseTriageResult> {
  const { investigation, isLong, index, run } = place
  const { known, opened } = run
  const tell = (phase: string) => run.record.within(`${one.name}: ${phase}`)
  tell(`investigating a ${formatMismatchKind(found.mismatch)}`)
  const { signal } = investigation
  // With --restart, each execution may wait for the server, so Ctrl-C must stop a short case, too.
  const settings = { ...investigation.settings, ...((isLong || opened.restart) && { signal }) }
  const record = new CaseLog(one, place)
  const from = { workload: one.name, seed: '0', index }
  const options = { ...investigation, settings, tell, known, isFile: true }
  try {
    const triaged = await triageCase(trial, from, {
      sides: { ...opened.sides },
      options,
      record,
    })
    return { ...triaged, because: record.because, events: record.events }
  } catch (error) {
    if (!isCutShort(error) || record.events.length === 0) throw error
    return { trial, because: undefined, events: record.events }
  }
}

class CaseLog extends FindingsLog {
  readonly events: EventBody[]
  private doubt: string | undefined

  constructor(one: NamedCase, { run: { opened, record }, index, isNamed }: ReplayCaseOptions) {
    const events: EventBody[] = []
    // The log asks for the line of a finding just before it emits the finding.
    let source: SourcePlace | undefined
    const addFile = (event: EventBody): EventBody =>
      event.type === 'finding-opened' && event.line !== undefined
        ? { ...event, file: source?.file }
        : event
    // For a case that the user named, log each mismatch immediately, so that it survives a later failure.
    const emit = (event: EventBody) =>
      event.type === 'mismatch-seen' && isNamed
        ? record.emit(event)
        : void events.push(addFile(event))
    super(opened.sides, emit, {
      withholding: record.withholding,
      nameOf: (count) => (count === 1 ? `F${index + 1}` : `F${index + 1}.${count}`),
      lineOf: (step) => {
        source = one.loaded.sources?.[one.loaded.case.plan.steps.indexOf(step)]
        return source?.line ?? findStepLineNumber(one, step)
      },
    })
    this.events = events
  }

  get because(): string | undefined {
    return this.events.some(({ type }) => type === 'finding-closed') ? undefined : this.doubt
  }

  override nothing(because: string): void {
    this.doubt ??= because
  }
}

function findStepLineNumber({ loaded }: NamedCase, step: Step | undefined): number | undefined {
  return step && loaded.lines?.[loaded.case.plan.steps.indexOf(step)]
}

export function skipKnownReads(one: NamedCase, known: KnownDifferences): NamedCase {
  const { plan, kept, notSent } = known.withoutKnownReads(one.loaded.case.plan)
  if (notSent.length === 0) return one
  return replaceCasePlan(one, plan, { kept, leftOut: describeKnownSkips(notSent) })
}

function replaceCasePlan(
  one: NamedCase,
  plan: Plan,
  { kept, leftOut }: Pick<SharedTrial, 'kept' | 'leftOut'>,
): NamedCase {
  if (leftOut.length === 0) return one
  const { loaded } = one
  const more = leftOut.map(({ because: reason, count }) => ({
    reason,
    count,
    unit: 'statement' as const,
    examples: [],
    places: [],
  }))
  const skipped = [...loaded.skipped, ...more]
  const lines = loaded.lines && kept.map((step) => loaded.lines?.[step] ?? 0)
  const sources = loaded.sources && kept.map((step) => loaded.sources?.[step])
  return {
    original: loaded,
    ...one,
    loaded: { ...loaded, case: { ...loaded.case, plan }, skipped, lines, sources },
  }
}
