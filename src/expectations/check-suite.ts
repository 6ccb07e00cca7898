import type { EventBody } from '../report/events.js'
import { runPipeline } from '../runner/loop/run-loop.js'
import { hasFailedLogin } from '../trial/retry-login.js'
import { judgeCase, runOnSubject } from './check-case.js'
import { isRegression } from './compare.js'
import { Instability } from './instability.js'
import { RegressionLog } from './regression-log.js'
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
  const queue = [...selected]
  const end = await runPipeline({
    source: queue.entries(),
    signal: context.signal,
    findLimit: () =>
      hungCases < HUNG_CASES_MAX
        ? undefined
        : `the check stopped early, because ${hungCases} cases have new hangs`,
    run: async ([at, recorded]) => {
      context.tell?.(`${recorded.name}: running`)
      const startedMs = context.nowMs()
      const run = await runOnSubject(recorded, context)
      // The state that makes the login fail can outlast the retries, so the case gets a last try at the end.
      if (at < selected.length && hasFailedLogin(run.trial)) return void queue.push(recorded)
      const verdict = await judgeCase(run, { ...recorded, instability }, context)
      log.add(recorded, verdict, { elapsedMs: context.nowMs() - startedMs })
      if (verdict.changes.some((one) => isRegression(one) && one.result?.failure?.kind === 'hang'))
        hungCases += 1
    },
    finish: async () => void (await log.triage()),
  })
  if (end.kind === 'budget' && hungCases >= HUNG_CASES_MAX)
    emit({
      type: 'incident',
      kind: 'other',
      target: context.sides.subject.facts.name,
      detail: end.reason,
    })
}
