import { isUsableReference } from '../../../core/history.js'
import { findLostOutcome } from '../../../execute/ends-connection.js'
import type { EventBody } from '../../../report/events.js'
import { buildNote } from '../../../report/note.js'
import { abandonFailedLogin, hasFailedLogin } from '../../../runner/cases/run-case.js'
import { runPipeline } from '../../../runner/loop/run-loop.js'
import { judgeRecordedCase, runOnSubject } from './check-case.js'
import { ANSWER } from './check-result.js'
import { isRegression } from './compare.js'
import { excuseRecorded } from './excuse-checks.js'
import { listFaultClaims } from './fault-claims.js'
import { listFileEvents } from './file-evidence.js'
import { keepUnchangedSteps, runUnrecordedFile } from './first-run.js'
import { Instability } from './instability.js'
import { RegressionLog } from './regression-log.js'
import type { CheckContext, CheckedRun } from './run-checks.js'
import { observeCase } from './run-checks.js'
import { isSteadySuite, mayShareServer, runOnWorker, type WorkerRun } from './side-by-side.js'
import { describeSlowdown } from './slow-steps.js'
import type { RecordedCase } from './suite/suite-folder.js'

/** Each hang costs a full timeout. After this many cases with a new one, the job has failed and stops. */
const HUNG_CASES_MAX = 3

interface SelectedCases {
  readonly all: readonly RecordedCase[]
  /** The cases to run. */
  readonly selected: readonly RecordedCase[]
  /** Stops after the first case with a regression. */
  readonly bail?: boolean
  /** The flags that select this suite in a printed command. */
  readonly suiteFlags: readonly string[]
}

/** Checks the cases of a recorded suite, and then reduces the regressions. Throws TargetLost and Interrupted. */
export async function checkSuite(
  { all, selected, bail, suiteFlags }: SelectedCases,
  context: CheckContext,
  emit: (event: EventBody) => void,
): Promise<void> {
  const instability = Instability.of(...all.map(({ expectations }) => expectations))
  const logs = new Map([[context, new RegressionLog(context, emit)]])
  for (const { lake } of selected)
    if (lake && !logs.has(lake)) logs.set(lake, new RegressionLog(lake, emit))
  let [hungCases, checked] = [0, 0]
  let [mayBeDown, lastName] = [true, '']
  const queue = [...selected]
  let taken = 0
  const take = (): [number, RecordedCase] | undefined => {
    const one = queue[taken]
    return one && [taken++, one]
  }
  function* takeAll(): Generator<[number, RecordedCase]> {
    for (let next = take(); next; next = take()) yield next
  }
  const report = (
    recorded: RecordedCase,
    { run, verdict, elapsedMs }: Required<WorkerRun>,
  ): void => {
    logs.get(recorded.lake ?? context)?.add(recorded, verdict, { elapsedMs })
    for (const event of listFaultClaims(recorded.name, verdict.run.trial)) emit(event)
    const detail = describeSlowdown(recorded, run.trial.evidence)
    if (detail) emit(buildNote(recorded.name, detail))
    if (recorded.isUnrecorded) emit(describeUnrecorded(recorded, verdict.run))
    if (lacksAnswer(recorded, verdict.run))
      emit({ type: 'case-not-run', ...recorded.id, because: NO_ANSWER })
    mayBeDown = mayHaveCrashed(verdict.run)
    lastName = recorded.name
    checked += 1
    if (
      verdict.changes.some(
        (one) => isRegression(one) && one.result?.failure?.mismatch.mismatch === 'hang',
      )
    )
      hungCases += 1
  }
  const tell = (names: readonly string[]) =>
    context.tell?.(`${checked + 1} of ${selected.length}: ${names.join(', ')}`)
  const workers = isSteadySuite(all) ? context.workers : undefined
  const end = await runPipeline<[number, RecordedCase], WorkerRun>({
    source: takeAll(),
    signal: context.signal,
    concurrency: workers && {
      workers,
      // The evidence of a file is collected on the reference, which a passing case must not use.
      mayShare: ([, one]) => !one.source && mayShareServer(one),
      takeAlong: take,
      execute: ([, one], sides) => runOnWorker({ ...one, instability }, sides, context),
      isPassing: ({ verdict }) => verdict !== undefined,
      reportPassing: ([, one], { verdict, ...done }) =>
        verdict && report(one, { ...done, verdict }),
      onRunning: (running) => tell(running.map(([, { name }]) => name)),
    },
    findLimit: () => {
      if (bail && [...logs.values()].some((log) => log.groupCount > 0))
        return 'the check stopped at its first regression (--bail)'
      return hungCases < HUNG_CASES_MAX
        ? undefined
        : `the check stopped early, because ${hungCases} cases have new hangs`
    },
    run: async ([at, given], executed) => {
      tell([given.name])
      const startedMs = context.nowMs() - (executed?.elapsedMs ?? 0)
      const on = observeCase(given.lake ?? context, given.id)
      const { one: recorded, run } = executed
        ? { one: given, ...executed }
        : await runFirstTime(given, on)
      // The state that makes the login fail can outlast the retries, so the case gets a last try at the end.
      if (at < selected.length && hasFailedLogin(run.trial)) {
        await abandonFailedLogin(run.trial, on)
        return void queue.push(given)
      }
      const verdict = await judgeRecordedCase(run, { ...recorded, instability }, on)
      report(recorded, { run, verdict, elapsedMs: context.nowMs() - startedMs })
      for (const event of await listFileEvents(recorded, verdict.run.trial, on)) emit(event)
    },
    finish: async (cut) => {
      for (const one of cut ? selected : [])
        excuseRecorded(one, observeCase(one.lake ?? context, one.id))
      const crash = !cut && !mayBeDown && (await context.describeLateCrash?.())
      if (crash) emit({ type: 'subject-died', reason: `${crash}, ${lastName}` })
      for (const log of logs.values()) await log.triage(suiteFlags)
    },
  })
  if (end.kind === 'budget' && checked < selected.length)
    emit(buildNote(context.sides.subject.facts.name, end.reason))
}

async function runFirstTime(
  given: RecordedCase,
  context: CheckContext,
): Promise<{ readonly one: RecordedCase; readonly run: CheckedRun }> {
  if (!given.isUnrecorded || !given.file)
    return { one: given, run: await runOnSubject(given, context) }
  const { one, run } = await runUnrecordedFile(given, given.file, context)
  return {
    one: one.old ? { ...one, expectations: keepUnchangedSteps(one.old, one.plan) } : one,
    run,
  }
}

const NO_ANSWER =
  'only the server can run one of its queries, and check --update has not recorded the answer'

/** An earlier release recorded such a query as a failure. */
function lacksAnswer({ expectations }: RecordedCase, { results }: CheckedRun): boolean {
  return results
    .entries()
    .some(
      ([id, { name, section }]) =>
        name === ANSWER &&
        !expectations.has(id) &&
        expectations.get(`${section} outcome`)?.status !== 'fail',
    )
}

function mayHaveCrashed({ trial: { evidence } }: CheckedRun): boolean {
  return (
    evidence.subject.internalLoss?.isDown === true || evidence.subject.records.some(findLostOutcome)
  )
}

/** A file in which nothing could be checked has not passed. */
function describeUnrecorded(
  { id: { workload } }: RecordedCase,
  { results, trial }: CheckedRun,
): EventBody {
  if (results.size === 0 || !trial.evidence.reference.records.some(isUsableReference))
    return {
      type: 'case-not-run',
      workload,
      index: 0,
      because: 'none of its statements could be compared',
    }
  const detail = 'it was added or edited after the suite was recorded, so it is expected to pass'
  return buildNote(workload, detail)
}
