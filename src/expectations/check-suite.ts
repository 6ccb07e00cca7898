import type { EventBody } from '../report/events.js'
import { judgeCase, runOnSubject } from './check-case.js'
import { isRegression } from './compare.js'
import { Instability } from './instability.js'
import { RegressionLog } from './regression-log.js'
import { hasFailedLogin } from './retry-login.js'
import type { CheckContext } from './run-checks.js'
import type { RecordedCase } from './suite/suite-folder.js'

/** Each hang costs a full timeout. After this many cases with a new one, the job has failed and stops. */
const HUNG_CASES_MAX = 3

interface SelectedCases {
  readonly all: readonly RecordedCase[]
  /** The cases of this shard. */
  readonly selected: readonly RecordedCase[]
}

/** Checks the cases of a recorded suite, and then reduces the regressions. Throws TargetLost and Interrupted. */
export async function checkSuite(
  { all, selected }: SelectedCases,
  context: CheckContext,
  emit: (event: EventBody) => void,
): Promise<void> {
  const instability = new Instability()
  for (const { plan, expectations } of all) instability.add(plan, expectations)
  const log = new RegressionLog(context, emit)
  let hungCases = 0
  try {
    const queue = [...selected]
    for (const [at, recorded] of queue.entries()) {
      context.tell?.(`${recorded.name}: running`)
      const startedMs = context.nowMs()
      const run = await runOnSubject(recorded, context)
      // The state that makes the login fail can outlast the retries, so the case gets a last try at the end.
      if (at < selected.length && hasFailedLogin(run.trial)) {
        queue.push(recorded)
        continue
      }
      const verdict = await judgeCase(run, { ...recorded, instability }, context)
      log.add(recorded, verdict, { elapsedMs: context.nowMs() - startedMs })
      if (verdict.changes.some((one) => isRegression(one) && one.result?.failure?.kind === 'hang'))
        hungCases += 1
      if (hungCases < HUNG_CASES_MAX) continue
      const detail = `the check stopped early, because ${hungCases} cases have new hangs`
      return emit({
        type: 'incident',
        kind: 'other',
        target: context.sides.subject.facts.name,
        detail,
      })
    }
  } finally {
    await log.triage()
  }
}
