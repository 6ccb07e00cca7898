import { findStepLineNumber, type LoadedCase } from '../../../cases/import/loaded-case.js'
import { clock } from '../../../config/surroundings.js'
import type { SourcePlace } from '../../../core/input.js'
import type { CaseId, Step } from '../../../core/plan.js'
import { isCutShort } from '../../../execute/both-sides/cut-short.js'
import { findFirstMismatch, type Trial, tryPlan } from '../../../execute/both-sides/trial.js'
import type { TrialSettings } from '../../../execute/both-sides/trial-settings.js'
import { unanswered } from '../../../execute/both-sides/unanswered.js'
import { mergeReasons } from '../../../report/case-tables.js'
import type { CountedReason, EventBody } from '../../../report/events.js'
import { formatMismatchKind } from '../../../report/format.js'
import { summarizeInput } from '../../../report/input/input-summary.js'
import { accountForFile } from '../../../runner/cases/account-for-file.js'
import type { NamedCase, PreparedCase } from '../../../runner/cases/prepare-cases.js'
import { runFile } from '../../../runner/cases/run-file.js'
import { buildCaseFinishedEvent, countParts } from '../../../runner/events/case-events.js'
import { listLossIncidents } from '../../../runner/events/indeterminate-events.js'
import { StepResults } from '../../../runner/input/step-results.js'
import { checkCrashAfterCase, findEndStateLoss } from '../../../triage/confirm/delayed-crash.js'
import type { Investigation } from '../../../triage/confirm/investigation.js'
import type { CaseInParts } from '../../../triage/confirm/rest-of-case.js'
import { excuseVanished } from '../../../triage/excuse/excuses.js'
import {
  buildKnownMatchedEvent,
  describeKnownSkips,
} from '../../../triage/excuse/known/known-events.js'
import { listKnownWriteGaps } from '../../../triage/excuse/known/known-write-gaps.js'
import { findUpstreamBugs } from '../../../triage/excuse/upstream.js'
import { FindingsLog } from '../../../triage/group/findings-log.js'
import { triageCase } from '../../../triage/whole-case.js'
import type { PlanWithoutKnown } from '../version-changes/all-changes.js'
import { emitSubjectNote, type ReplayRun } from './replay-run.js'

export interface ReplayCaseOptions {
  readonly run: ReplayRun
  readonly index: number
  /** Whether the user named this case. If so, the report says whether it is fixed. */
  readonly isNamed?: boolean
  /** Runs the case only once, because the user steps through it or keeps its tables. */
  readonly isOnce?: boolean
  readonly watches?: TrialSettings['watches']
  /** For cases with many known differences: returns the plan without them. */
  readonly behindAccepted?: (trial: Trial) => Promise<PlanWithoutKnown>
}

/** A case that has run, but is not triaged yet. */
export interface ExecutedCase {
  /** The case without the statements that were skipped. */
  readonly one: NamedCase
  readonly trial: Trial
  readonly results: StepResults
  readonly elapsedMs: number
}

/** Runs one case on both sides. Throws TargetLost and Interrupted. */
export async function executeCase(
  whole: PreparedCase,
  { run, watches, isOnce, index }: ReplayCaseOptions,
  sides = run.opened.sides,
): Promise<ExecutedCase> {
  const startedMs = clock.nowMs()
  const { oracles, signal, settings } = run.investigation
  const { header, plan } = whole.loaded.case
  const results = new StepResults()
  results.skipKnown(plan, run.known)
  const { kept, notSent } = run.known.withoutKnownReads(plan)
  const loaded = keepSteps(whole.loaded, kept, describeKnownSkips(notSent))
  const observer = { ledger: run.record.ledger, from: { workload: whole.name, seed: '0', index } }
  const note = `${whole.name}: a login failed, so the case ran again`
  const { trial, skipped, sent, findRejection } = await runFile(
    isOnce ? { ...loaded, case: { ...loaded.case, header: { ...header, repeat: 1 } } } : loaded,
    {
      sides,
      oracles,
      signal,
      settings: { ...settings, signal, watches, observer },
      onLoginRetry: isOnce ? undefined : () => emitSubjectNote(run, note),
      takeInternalLoss: run.opened.takeInternalLoss,
    },
  )
  results.skipAll(loaded.case.plan, skipped)
  results.observe(trial.evidence)
  const reasons = Object.values(skipped).map((one) => ({ ...one, what: 'statement', count: 1 }))
  const steps = [...loaded.case.plan.steps]
  for (const { step, indexes } of sent)
    for (const at of indexes) {
      const [own, rejection] = [steps[at] as Step, findRejection(at)]
      if (own !== step) results.replace(own, step)
      if (rejection !== undefined) results.reject(own, rejection)
      steps[at] = step
    }
  const asSent = { ...loaded, case: { ...loaded.case, plan: { ...loaded.case.plan, steps } } }
  const firsts = sent.flatMap(({ indexes }) => indexes.slice(0, 1))
  const one = { name: whole.name, loaded: keepSteps(asSent, firsts, mergeReasons(reasons)) }
  return { one, trial, results, elapsedMs: clock.nowMs() - startedMs }
}

/** Triages the mismatches of a case, and returns its events. Throws TargetLost and Interrupted. */
export async function judgeExecutedCase(
  whole: PreparedCase,
  { one, trial: asSent, results, elapsedMs }: ExecutedCase,
  place: ReplayCaseOptions,
) {
  const startedMs = clock.nowMs() - elapsedMs
  const { opened, investigation } = place.run
  const { sides } = opened
  const id: CaseId = { workload: one.name, seed: '0', index: place.index }
  const hadOthers = place.run.record.ledger.listOpen(id).some((other) => other !== asSent.execution)
  const { trial: asRun, accepted } = await excludeKnownDifferences(asSent, one, place)
  const isLong = clock.nowMs() - startedMs > LONG_CASE_MS
  const triaged = await triageReplayedTrial(asRun, one, { ...place, investigation, isLong })
  const { trial, because } = triaged
  // Triage has reported what its reruns did to the server, so the next case is not to blame.
  if (triaged.whole) opened.takeInternalLoss?.()
  for (const [evidence] of triaged.whole?.done ?? []) results.observeRest(evidence)
  if (triaged.whole) results.observeRest(triaged.whole.trial.evidence)
  const first = buildCaseFinishedEvent(id, trial, {
    elapsedMs: clock.nowMs() - startedMs,
    newFeatures: [],
    because,
    gaps: listKnownWriteGaps(trial, [...accepted, ...triaged.events], place.run.known),
    fixedKind: place.isNamed && !hadOthers ? findFixedMismatchKind(trial, one) : undefined,
    hashed: { profile: sides.profile },
    mayFail: allowsErrorsOnBothSides(one.loaded),
    skipped: one.loaded.skipped.map(({ reason, unit, count, gap = 'not-sent' }) => ({
      reason: gap,
      what: unit,
      because: reason,
      count,
    })),
  })
  const events = [...listLossIncidents(trial, sides, one.name), ...accepted, ...triaged.events]
  if (whole.isVariant) {
    // The file's statements were counted in its first run.
    events.push({ ...first, statements: 0, executedOnBoth: 0, failedOnBoth: 0, failures: [] })
    return { one, trial, events }
  }
  const context = { sides, signal: investigation.signal }
  const { account, notRun } = await accountForFile(whole, { trial, results }, context)
  const inParts = triaged.whole ? countParts(triaged.whole).executedOnBoth : 0
  // The errors that a test file expects count as executed.
  const expected = whole.loaded.isTest
    ? Math.min(first.failedOnBoth, summarizeInput([account]).failedAsExpected)
    : 0
  events.push(account, {
    ...first,
    executedOnBoth: Math.max(first.executedOnBoth, inParts) + expected,
    failedOnBoth: first.failedOnBoth - expected,
  })
  if (notRun) events.push({ type: 'case-not-run', workload: one.name, index: id.index, ...notRun })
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
  const observer = { ledger: run.record.ledger, from: { workload, seed: '0', index } }
  const rest = await tryPlan(found.plan, run.opened.sides, oracles, { ...settings, observer })
  const names = [...new Set(found.seen.map(({ known }) => known.name))].join(', ')
  excuseVanished(
    trial,
    { ...trial, verdicts: [] },
    { reason: 'known', evidence: `${rest.execution?.id} ran the case without ${names}` },
  )
  return { trial: rest, accepted }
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
  const upstream = findUpstreamBugs(trial, place.run.opened.sides.profile)
  const logged = place.run.record.ledger.listOpen({
    workload: one.name,
    seed: '0',
    index: place.index,
  })
  const found = [trial, ...upstream].map(findFirstMismatch).find(Boolean) ?? logged[0]?.unexcused[0]
  if (found) return triageReplayedMismatch(formatMismatchKind(found.mismatch), trial, one, place)
  // The server may have exited after its last response.
  const { run, investigation } = place
  const { sides } = run.opened
  const ofAnswers = await checkCrashAfterCase(trial, sides, investigation.settings)
  const first = ofAnswers && findFirstMismatch(ofAnswers)
  if (!first)
    return trial.evidence.subject.internalLoss
      ? triageReplayedMismatch('lost connection', trial, one, place)
      : { trial, because: undefined, events: [] }
  const triaged = await triageReplayedMismatch(formatMismatchKind(first.mismatch), ofAnswers, one, {
    ...place,
    investigation: { ...investigation, oracles: [unanswered] },
  })
  const verdicts = [...trial.verdicts, ...triaged.trial.verdicts]
  return { ...triaged, trial: { ...triaged.trial, verdicts } }
}

async function triageReplayedMismatch(
  kind: string,
  trial: Trial,
  one: NamedCase,
  place: CaseTriageOptions,
): Promise<CaseTriageResult> {
  const { investigation, isLong, index, run } = place
  const { known, opened } = run
  const tell = (phase: string) => run.record.within(`${one.name}: ${phase}`)
  tell(`investigating a ${kind}`)
  const { signal } = investigation
  // With --restart, each execution may wait for the server, so Ctrl-C must stop a short case, too.
  const settings = { ...investigation.settings, ...((isLong || opened.restart) && { signal }) }
  const record = new CaseLog(one, place)
  const from = { workload: one.name, seed: '0', index }
  const options = {
    ...investigation,
    settings,
    tell,
    known,
    isFile: true,
    ledger: run.record.ledger,
  }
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
        return source?.line ?? findStepLineNumber(one.loaded, step)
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

/** Removes the other steps of a case, and counts them as skipped. */
function keepSteps(
  loaded: LoadedCase,
  kept: readonly number[],
  reasons: readonly CountedReason[],
): LoadedCase {
  const { header, plan } = loaded.case
  if (reasons.length === 0 && kept.length === plan.steps.length) return loaded
  const more = reasons.map(({ because: reason, count, reason: gap }) => ({
    gap,
    reason,
    count,
    unit: 'statement' as const,
    examples: [],
    places: [],
  }))
  return {
    ...loaded,
    case: { header, plan: { ...plan, steps: kept.flatMap((at) => plan.steps[at] ?? []) } },
    skipped: [...loaded.skipped, ...more],
    lines: loaded.lines && kept.map((at) => loaded.lines?.[at] ?? 0),
    sources: loaded.sources && kept.map((at) => loaded.sources?.[at]),
  }
}
