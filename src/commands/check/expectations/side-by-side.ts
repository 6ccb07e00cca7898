/** Runs the cases of a suite beside each other. Only a run that equals its recording is judged on a worker. */
import { ignoreLossOrInterrupt } from '../../../execute/both-sides/cut-short.js'
import type { Sides } from '../../../execute/both-sides/trial-settings.js'
import { abandonAttempt } from '../../../runner/cases/abandoned-attempt.js'
import { hasFailedLogin, listUnansweredSteps } from '../../../runner/cases/run-case.js'
import { mustRunAlone } from '../../../runner/exclusive-access.js'
import { findEndStateLoss } from '../../../triage/confirm/delayed-crash.js'
import { judgeRecordedCase } from './check-case.js'
import { compareResults } from './compare.js'
import type { CaseVerdict } from './compare-run.js'
import type { ExpectedCase } from './expected-case.js'
import { type CheckContext, type CheckedRun, observeCase, runChecks } from './run-checks.js'
import type { RecordedCase } from './suite/suite-folder.js'

export interface WorkerRun {
  readonly run: CheckedRun
  readonly elapsedMs: number
  /** Absent if the run differs from its recording. */
  readonly verdict?: CaseVerdict
}

/** A server whose results varied in its recording might give other ones under load. */
export function isSteadySuite(all: readonly RecordedCase[]): boolean {
  return !all.some(({ expectations }) =>
    expectations.values().some(({ status }) => status === 'unstable'),
  )
}

/** A recorded crash or hang could take the other cases with it. */
export function mayShareServer({
  plan,
  lake,
  isUnrecorded,
  repeat,
  expectations,
}: RecordedCase): boolean {
  const isFatal = expectations
    .values()
    .some(({ name, status }) => status === 'fail' && /^no-(?:crash|hang)$/.test(name))
  return !(lake || isUnrecorded || repeat || isFatal || mustRunAlone(plan))
}

/** Returns undefined if the case must run again alone, because another case may have cost it a connection or a response. */
export async function runOnWorker(
  recorded: RecordedCase & ExpectedCase,
  sides: Sides,
  context: CheckContext,
): Promise<WorkerRun | undefined> {
  const on = observeCase({ ...context, sides }, recorded.id)
  const startedMs = on.nowMs()
  return ignoreLossOrInterrupt(async () => {
    const run = await runChecks(recorded.plan, on)
    const { trial } = run
    const steps = listUnansweredSteps(trial)
    if (steps.length > 0 || findEndStateLoss(trial.evidence.subject)) {
      await abandonAttempt(
        trial,
        { steps, reason: hasFailedLogin(trial) ? 'failed-login' : 'disturbed' },
        on,
      )
      return undefined
    }
    const isUnchanged = compareResults(recorded.expectations, run.results).length === 0
    const verdict = isUnchanged ? await judgeRecordedCase(run, recorded, on) : undefined
    return { run, verdict, elapsedMs: on.nowMs() - startedMs }
  })
}
