import type { Evidence } from '../../../core/history.js'
import { endsSession } from '../../../core/history.js'
import type { Plan } from '../../../core/plan.js'
import { ServerWatch } from '../../../execute/both-sides/controls/server-watch.js'
import type { CountedReason, EventBody } from '../../../report/events.js'
import { hasMishandledBatches, splitBatches } from '../../../runner/cases/single-statements.js'
import { listSuiteBasics } from '../../../runner/events/basics-events.js'
import { buildCaseFinishedEvent } from '../../../runner/events/case-events.js'
import { Refusals } from '../../../runner/refusals/refusals.js'
import { SupportedTrials } from '../../../runner/refusals/supported-trials.js'
import { buildRestOfCase, FILE_PARTS_MAX } from '../../../triage/confirm/rest-of-case.js'
import { AcceptedFailures } from './accepted-failures.js'
import { describeCheckedCase, type ListedChange, listChanges } from './case-event.js'
import { type CheckResults, formatCheckId } from './check-result.js'
import { compareResults } from './compare.js'
import type { Recording } from './expectation.js'
import { listFaultClaims } from './fault-claims.js'
import { listFileEvents } from './file-evidence.js'
import { runUnrecordedFile } from './first-run.js'
import { Instability } from './instability.js'
import { findPassingParts } from './passing-parts.js'
import { PlannedForms } from './planned-forms.js'
import { CaseRecorder, type RecordedRun, STABLE_RUNS } from './record-case.js'
import type { RecordingJournal, StartedCase, StartedPart } from './recording-journal.js'
import { repeatOnWorkers, runPass } from './recording-pass.js'
import { type CheckContext, type CheckedRun, runChecks, toCheckedRun } from './run-checks.js'
import type { RecordedCase, SuiteCase } from './suite/suite-folder.js'
import { isUnrecorded, markUnrecorded } from './unrecorded.js'

export interface CaseToRecord extends SuiteCase {
  /** `generated`: the statements that the server does not support are removed first. `fixed`: so are those of a corpus file. `stored`: the case is already in the suite. */
  readonly origin: 'generated' | 'fixed' | 'stored'
  /** The recording that this one replaces. */
  readonly previous?: Recording
}

/** Maximum number of continuations of a generated case whose session dies. */
const GENERATED_CONTINUATIONS_MAX = 2
/** Added to the index of a case for each continuation, so that reports can tell them apart. */
const CONTINUATION_INDEX_STEP = 100_000

interface RecordingContext extends CheckContext {
  /** The value of `--runs`. */
  readonly runs?: number
  readonly journal?: RecordingJournal
  /** Collects the features that the server does not support. */
  readonly refusals?: Refusals
}

type Emit = (event: EventBody) => void

/**
 * Records the expectations for each case. The whole suite is repeated, and not each case by itself,
 * because a server may leak state from one case into later ones. Throws TargetLost and Interrupted.
 */
export async function recordSuite(
  cases: readonly CaseToRecord[],
  given: RecordingContext,
  emit: Emit,
): Promise<RecordedCase[]> {
  const context = { ...given, settings: { ...given.settings, staleRuns: 'discard' as const } }
  const { runs = STABLE_RUNS, journal } = context
  const watch = ServerWatch.of(context.sides.subject)
  if (watch) watch.needsAllNodes = true
  const { refusals = createRefusals(context) } = context
  const supported = createSupportedTrials(context, refusals)
  const forms = new PlannedForms(refusals)
  const started: (StartedPart & { readonly recorder: CaseRecorder })[] = []
  await runPass(cases, { pass: `run 1 of ${runs}`, later: runs - 1 }, context, async (source) => {
    const earlier = journal?.find(source)
    const { parts, events } = earlier ?? (await startCase(source, { ...context, supported, forms }))
    if (!earlier) journal?.addCase(source, { parts, events })
    for (const event of events) emit(event)
    for (const part of parts) {
      const onRun = (run: RecordedRun): void => journal?.addRun(part, run)
      const on = source.lake ?? context
      started.push({ ...part, recorder: new CaseRecorder(part.plan, on, [...part.runs], onRun) })
    }
  })
  for (let run = 2; run <= runs; run += 1) {
    const pass = {
      pass: `run ${run} of ${runs}`,
      later: runs - run,
      workers: repeatOnWorkers(run, context),
    }
    await runPass(started, pass, context, ({ recorder }, hasDiffered) =>
      // The run that differed under load is not recorded, so the case gets another chance to vary.
      recorder.repeatUntil(hasDiffered ? run + 1 : run),
    )
  }
  const instability = new Instability()
  for (const { recorder } of started) instability.add(recorder.combine())
  const accepted = new AcceptedFailures()
  const recorded: RecordedCase[] = []
  await runPass(
    started,
    { pass: 'repeating unstable checks' },
    context,
    async ({ recorder, changes: all, runs: [first], ...source }) => {
      if (context.runs === undefined) await recorder.repeatLuckyResults(instability)
      const recording = await recorder.finishForSuite(context.runs, source.repeat)
      const { expectations } = recording
      const changes = all.filter(
        (change) => expectations.get(formatCheckId(change))?.status !== 'unstable',
      )
      const failed = new Map(
        [...(first?.checks ?? [])].map(([key, one]) => [key, one.status === 'fail']),
      )
      accepted.add(
        source.name,
        recorder.runs.flatMap((run) => run.accepted),
      )
      const one = { ...source, ...recording }
      recorded.push(one)
      emit(describeCheckedCase(one, { failed, changes, unverified: 0, nondeterministic: 0 }))
    },
  )
  emit(accepted.toEvent())
  return recorded
}

interface StartingContext extends CheckContext {
  readonly supported: SupportedTrials
  readonly forms: PlannedForms
}

/** Runs a case and its further parts for the first time, which fixes their plans. */
async function startCase(
  { origin, ...source }: CaseToRecord,
  context: StartingContext,
): Promise<StartedCase> {
  const parts: StartedPart[] = []
  const events: EventBody[] = []
  const on = source.lake ?? context
  const toPart = (plan: Plan): FirstRun['one'] => ({
    plan,
    repeat: source.repeat,
    lake: source.lake,
    name: `${source.name}-part${parts.length + 1}`,
    id: { ...source.id, index: source.id.index + parts.length * CONTINUATION_INDEX_STEP },
  })
  const start = async (next: FirstRun['one'], supported?: SupportedTrials) => {
    const startedMs = context.nowMs()
    const { one, run, ...changed } = await runFirstTime(next, on, supported)
    const { id, previous } = one
    const recorder = new CaseRecorder(one.plan, on)
    const results = await recorder.add(run)
    const changes = previous ? listChangesSince(previous, results) : []
    const isPartial = parts.length > 0
    parts.push({
      ...one,
      plan: context.forms.nameWorkarounds(one.plan),
      changes,
      runs: recorder.runs,
    })
    const elapsedMs = context.nowMs() - startedMs
    events.push(
      buildCaseFinishedEvent(id, run.trial, {
        elapsedMs,
        newFeatures: [],
        mayFail: true,
        isRecorded: true,
        ...changed,
      }),
      ...listSuiteBasics(next.plan, { trial: run.trial, profile: on.sides.profile, isPartial }),
      ...listFaultClaims(one.name, run.trial),
      ...(await listFileEvents(one, run.trial, on)),
    )
    return { plan: one.plan, results, evidence: run.trial.evidence }
  }
  const continuationsMax = source.file ? FILE_PARTS_MAX : GENERATED_CONTINUATIONS_MAX
  const additions: (Plan | undefined)[] = []
  for (let next: FirstRun['one'] | undefined = source; next;) {
    const { plan, results, evidence } = await start(
      next,
      origin === 'generated' ? context.supported : undefined,
    )
    if (origin === 'stored') break
    additions.push(context.forms.restore(plan), await findPassingParts(plan, results, on))
    const rest: Plan | undefined =
      parts.length > continuationsMax ? undefined : findContinuation(next.plan, evidence)
    next = rest && toPart(rest)
  }
  for (const plan of additions) if (plan) await start(toPart(plan))
  return { parts, events }
}

/** An unrecorded failure is no change. It is listed with the other accepted failures. */
function listChangesSince(previous: Recording, results: CheckResults): ListedChange[] {
  const changes = markUnrecorded(compareResults(previous.expectations, results), previous, results)
  return listChanges(
    changes.filter((one) => !isUnrecorded(one)),
    previous.expectations,
  )
}

interface FirstRun {
  readonly one: Omit<CaseToRecord, 'origin'>
  readonly run: CheckedRun
  readonly skipped?: readonly CountedReason[]
  readonly simplified?: readonly CountedReason[]
}

async function runFirstTime(
  one: FirstRun['one'],
  context: CheckContext,
  supported: SupportedTrials | undefined,
): Promise<FirstRun> {
  if (one.isUnrecorded && one.file) return runUnrecordedFile(one, one.file, context)
  if (!supported) return { one, run: await runChecks(one.plan, context) }
  const { trial, refused: skipped, simplified } = await supported.run(one.plan)
  const plan = getExecutedPlan(trial.evidence)
  return { one: { ...one, plan }, run: toCheckedRun(trial, context), skipped, simplified }
}

export function createSupportedTrials(
  context: CheckContext,
  refusals = createRefusals(context),
): SupportedTrials {
  return new SupportedTrials({ ...context, refusals })
}

export function createRefusals({ sides: { profile } }: CheckContext): Refusals | undefined {
  return profile.isComplete ? undefined : new Refusals(profile.refused)
}

export function getExecutedPlan({ concurrent, sentPlan, plan }: Evidence): Plan {
  return concurrent?.plan ?? sentPlan ?? plan
}

/** If a known bug breaks a batch or kills the session, what it masks becomes another case so that it is checked too. */
function findContinuation(planned: Plan, evidence: Evidence): Plan | undefined {
  if (hasMishandledBatches(evidence)) return splitBatches(planned, evidence)
  const at = evidence.subject.records.slice(0, -1).findIndex(endsSession)
  return at < 0 ? undefined : buildRestOfCase(evidence, at)?.plan
}
