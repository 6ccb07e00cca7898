import { Interrupted } from '../../../core/errors.js'
import type { Evidence } from '../../../core/history.js'
import { endsSession } from '../../../core/history.js'
import type { Plan } from '../../../core/plan.js'
import { retryFailedLogin } from '../../../execute/both-sides/retry-login.js'
import { retryAfterTargetLoss } from '../../../execute/both-sides/until-reached.js'
import type { EventBody } from '../../../report/events.js'
import { buildCaseFinishedEvent } from '../../../runner/events/case-events.js'
import { runPipeline } from '../../../runner/loop/run-loop.js'
import { Refusals } from '../../../runner/refusals/refusals.js'
import { type SupportedTrial, SupportedTrials } from '../../../runner/refusals/supported-trials.js'
import { buildRestOfCase } from '../../../triage/rest-of-case.js'
import { AcceptedFailures } from './accepted-failures.js'
import { describeCheckedCase } from './case-event.js'
import { formatCheckId } from './check-result.js'
import { checkTrial } from './check-trial.js'
import { compareResults } from './compare.js'
import type { Expectations } from './expectation.js'
import { CaseRecorder } from './record-case.js'
import { type CheckContext, type CheckedRun, runChecks } from './run-checks.js'
import type { RecordedCase, SuiteCase } from './suite/suite-folder.js'

export interface CaseToRecord extends SuiteCase {
  /** `generated`: the statements that the server does not support are removed first. `stored`: the case is already in the suite. */
  readonly origin: 'generated' | 'fixed' | 'stored'
  /** The expectations that this recording replaces. */
  readonly previous?: Expectations
}

/** Maximum number of continuations of a case whose session dies. */
const CONTINUATIONS_MAX = 2
/** Added to the index of a case for each continuation, so that reports can tell them apart. */
const CONTINUATION_INDEX_STEP = 100_000

interface StartedCase extends Omit<CaseToRecord, 'origin'> {
  readonly recorder: CaseRecorder
}

type Emit = (event: EventBody) => void

/**
 * Records the expectations for each case. The whole suite is repeated, and not each case by itself,
 * because a server may leak state from one case into later ones. Throws TargetLost and Interrupted.
 */
export async function recordSuite(
  cases: readonly CaseToRecord[],
  context: CheckContext & { readonly runs: number },
  emit: Emit,
): Promise<RecordedCase[]> {
  const { runs } = context
  const supported = createSupportedTrials(context)
  const started: StartedCase[] = []
  await runPass(cases, `run 1 of ${runs}`, context, async (source) => {
    started.push(...(await startCase(source, { ...context, supported }, emit)))
  })
  for (let run = 2; run <= runs; run += 1)
    await runPass(started, `run ${run} of ${runs}`, context, ({ recorder }) =>
      recorder.repeatUntil(run),
    )
  const accepted = new AcceptedFailures()
  const recorded: RecordedCase[] = []
  await runPass(
    started,
    'repeating unstable checks',
    context,
    async ({ recorder, previous, ...source }) => {
      const expectations = await recorder.finish(runs)
      const [results = new Map()] = recorder.results
      const changes = (previous ? compareResults(previous, results) : []).filter(
        (change) =>
          change.kind !== 'unrecorded' &&
          expectations.get(formatCheckId(change))?.status !== 'unstable',
      )
      accepted.add(source.name, recorder.mismatches)
      recorded.push({ ...source, expectations })
      emit(
        describeCheckedCase(
          { ...source, expectations },
          { run: { results }, changes, unverified: 0, nondeterministic: 0 },
        ),
      )
    },
  )
  emit(accepted.toEvent())
  return recorded
}

/** Throws Interrupted after a signal, because a partial suite must not replace the stored one. */
async function runPass<Case extends { readonly name: string }>(
  cases: readonly Case[],
  pass: string,
  { signal, tell }: CheckContext,
  run: (one: Case) => Promise<void>,
): Promise<void> {
  const end = await runPipeline({
    source: cases.entries(),
    signal,
    run: ([at, one]) => {
      tell?.(`${at + 1} of ${cases.length}: ${one.name} (${pass})`)
      return run(one)
    },
  })
  if (end.kind === 'interrupted') throw new Interrupted()
}

/** Runs a case and its continuations for the first time, which fixes their plans. */
async function startCase(
  { origin, ...source }: CaseToRecord,
  context: CheckContext & { readonly supported: SupportedTrials },
  emit: Emit,
): Promise<StartedCase[]> {
  const parts: StartedCase[] = []
  let next: Plan | undefined = source.plan
  for (let part = 0; next && part <= CONTINUATIONS_MAX; part += 1) {
    const startedMs = context.nowMs()
    const planned: Plan = next
    const adapted: SupportedTrial | undefined =
      origin === 'generated'
        ? await retryFailedLogin(() => context.supported.run(planned), context.onLoginRetry)
        : undefined
    const run: CheckedRun = adapted
      ? { trial: adapted.trial, results: checkTrial(adapted.trial, context.sides.profile) }
      : await runChecks(next, context)
    const plan = adapted ? getExecutedPlan(run.trial.evidence) : next
    const recorder = new CaseRecorder(plan, context)
    await recorder.add(run)
    const name = part === 0 ? source.name : `${source.name}-part${part + 1}`
    const id = { ...source.id, index: source.id.index + part * CONTINUATION_INDEX_STEP }
    parts.push({ name, id, plan, recorder, previous: part === 0 ? source.previous : undefined })
    const elapsedMs = context.nowMs() - startedMs
    emit(
      buildCaseFinishedEvent(id, run.trial, {
        elapsedMs,
        newFeatures: [],
        mayFail: true,
        skipped: adapted?.refused,
      }),
    )
    next = origin === 'stored' ? undefined : findContinuation(run.trial.evidence)
  }
  return parts
}

export function createSupportedTrials(context: CheckContext): SupportedTrials {
  const { sides, signal } = context
  const refusals = sides.profile.isComplete ? undefined : new Refusals(sides.profile.refused)
  return new SupportedTrials({
    ...context,
    refusals,
    untilReached: (act) => retryAfterTargetLoss(sides, signal, act),
  })
}

export function getExecutedPlan({ concurrent, sentPlan, plan }: Evidence): Plan {
  return concurrent?.plan ?? sentPlan ?? plan
}

/** If a known bug kills the session, the steps after it become another case so that they are checked too. */
function findContinuation(evidence: Evidence): Plan | undefined {
  const at = evidence.subject.records.slice(0, -1).findIndex(endsSession)
  return at < 0 ? undefined : buildRestOfCase(evidence, at)?.plan
}
