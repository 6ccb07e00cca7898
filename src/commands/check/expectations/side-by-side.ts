/** Runs the cases of a suite beside each other. Only a run that equals its recording is judged on a worker. */

import { ignoreLossOrInterrupt } from '../../../execute/both-sides/cut-short.js'
import type { Sides } from '../../../execute/both-sides/trial-settings.js'
import { abandonFailedLogin, hasFailedLogin } from '../../../runner/cases/run-case.js'
import { mustRunAlone } from '../../../runner/exclusive-access.js'
import { judgeRecordedCase, runOnSubject } from './check-case.js'
import { compareResults } from './compare.js'
import type { CaseVerdict } from './compare-run.js'
import type { ExpectedCase } from './expected-case.js'
import { type CheckContext, type CheckedRun, observeCase } from './run-checks.js'
import { describeSlowdown } from './slow-steps.js'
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

/**
 * Returns undefined if the case must run again alone, because the workers may have used up the server's connections, or made a step slow.
 * A lost connection counts as it does with one worker, since a rerun alone might not repeat it.
 */
export async function runOnWorker(
  recorded: RecordedCase & ExpectedCase,
  sides: Sides,
  context: CheckContext,
): Promise<WorkerRun | undefined> {
  const on = observeCase({ ...context, sides }, recorded.id)
  const startedMs = on.nowMs()
  return ignoreLossOrInterrupt(async () => {
    const run = await runOnSubject(recorded, on)
    if (hasFailedLogin(run.trial)) return void (await abandonFailedLogin(run.trial, on))
    const isUnchanged = compareResults(recorded.expectations, run.results).length === 0
    const verdict = isUnchanged ? await judgeRecordedCase(run, recorded, on) : undefined
    if (verdict && describeSlowdown(recorded, run.trial.evidence)) return undefined
    return { run, verdict, elapsedMs: on.nowMs() - startedMs }
  })
}
