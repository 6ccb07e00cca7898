import { isUsableReference } from '../../../core/history.js'
import { hasFailedLogin } from '../../../execute/both-sides/retry-login.js'
import type { EventBody } from '../../../report/events.js'
import { runPipeline } from '../../../runner/loop/run-loop.js'
import { judgeCase, runOnSubject } from './check-case.js'
import { isRegression } from './compare.js'
import { Instability } from './instability.js'
import { RegressionLog } from './regression-log.js'
import type { CheckContext, CheckedRun } from './run-checks.js'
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
  const log = new RegressionLog(context, emit)
  let [hungCases, checked] = [0, 0]
  const queue = [...selected]
  const end = await runPipeline({
    source: queue.entries(),
    signal: context.signal,
    findLimit: () => {
      if (bail && log.groupCount > 0) return 'the check stopped at its first regression (--bail)'
      return hungCases < HUNG_CASES_MAX
        ? undefined
        : `the check stopped early, because ${hungCases} cases have new hangs`
    },
    run: async ([at, recorded]) => {
      context.tell?.(`${checked + 1} of ${selected.length}: ${recorded.name}`)
      const startedMs = context.nowMs()
      const run = await runOnSubject(recorded, context)
      // The state that makes the login fail can outlast the retries, so the case gets a last try at the end.
      if (at < selected.length && hasFailedLogin(run.trial)) return void queue.push(recorded)
      const verdict = await judgeCase(run, { ...recorded, instability }, context)
      log.add(recorded, verdict, { elapsedMs: context.nowMs() - startedMs })
      if (recorded.isUnrecorded) emit(describeUnrecorded(recorded, verdict.run))
      checked += 1
      if (
        verdict.changes.some(
          (one) => isRegression(one) && one.result?.failure?.mismatch.mismatch === 'hang',
        )
      )
        hungCases += 1
    },
    finish: async () => void (await log.triage(suiteFlags)),
  })
  if (end.kind === 'budget' && checked < selected.length)
    emit({
      type: 'incident',
      kind: 'other',
      target: context.sides.subject.facts.name,
      detail: end.reason,
    })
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
  return { type: 'incident', kind: 'other', target: workload, detail }
}
