import { Refusals } from '../campaign/refusals/refusals.js'
import { SupportedTrials } from '../campaign/refusals/supported-trials.js'
import { parseCase, printCase } from '../cases/case-file.js'
import { restOfCase } from '../findings/rest-of-case.js'
import type { Evidence } from '../model/history.js'
import type { Plan } from '../model/plan.js'
import type { EventBody } from '../report/events.js'
import { untilReached } from '../trial/until-reached.js'
import { formatCheckId } from './checks/check-result.js'
import { endsSession } from './checks/step-checks.js'
import { compareResults } from './compare.js'
import type { Expectations } from './expectation.js'
import { recordCase } from './record-case.js'
import { RegressionLog } from './regression-log.js'
import type { CheckContext } from './run-checks.js'
import type { RecordedCase, SuiteCase } from './suite/suite-folder.js'

export interface CaseToRecord extends SuiteCase {
  /** `generated`: the statements that the server does not support are removed first. `stored`: the case is already in the suite. */
  readonly origin: 'generated' | 'fixed' | 'stored'
  /** The expectations that this recording replaces. */
  readonly previous?: Expectations
}

/** The most continuations of a case whose session dies. */
const CONTINUATIONS_MAX = 3
/** Added to the index of a case for each continuation, so that reports can tell them apart. */
const CONTINUATION_INDEX_STEP = 100_000

/** Records the expectations for each case. Throws TargetLost and Interrupted. */
export async function recordSuite(
  cases: readonly CaseToRecord[],
  context: CheckContext & { readonly runs: number },
  emit: (event: EventBody) => void,
): Promise<RecordedCase[]> {
  const supported = createSupportedTrials(context)
  const log = new RegressionLog(context, emit)
  const recorded: RecordedCase[] = []
  for (const { origin, previous, ...source } of cases) {
    context.tell?.(`${source.name}: recording`)
    const adapted = origin === 'generated' ? await supported.run(source.plan) : undefined
    let next: Plan | undefined = adapted ? getExecutedPlan(adapted.trial.evidence) : source.plan
    for (let part = 0; next && part <= CONTINUATIONS_MAX; part += 1) {
      const startedMs = context.nowMs()
      // Later checks run the case as it is read from its file, so the recording does too.
      const { plan } = parseCase(printCase({ header: {}, plan: next }), source.name)
      const { first, expectations } = await recordCase(plan, context, { runs: context.runs })
      const name = part === 0 ? source.name : `${source.name}-part${part + 1}`
      const id = { ...source.id, index: source.id.index + part * CONTINUATION_INDEX_STEP }
      const changes = (
        previous && part === 0 ? compareResults(previous, first.results) : []
      ).filter((change) => expectations.get(formatCheckId(change))?.status !== 'unstable')
      const skipped = part === 0 ? adapted?.refused : undefined
      recorded.push({ name, id, plan, expectations })
      log.add(
        { name, id, plan, expectations },
        { run: first, changes, unverified: 0, nondeterministic: 0 },
        { elapsedMs: context.nowMs() - startedMs, skipped },
      )
      next = origin === 'stored' ? undefined : findContinuation(first.trial.evidence)
    }
  }
  return recorded
}

export function createSupportedTrials(context: CheckContext): SupportedTrials {
  const { sides, signal } = context
  const refusals = sides.profile.isComplete ? undefined : new Refusals(sides.profile.refused)
  return new SupportedTrials({
    ...context,
    refusals,
    untilReached: (act) => untilReached(sides, signal, act),
  })
}

export function getExecutedPlan({ concurrent, plan }: Evidence): Plan {
  return concurrent?.plan ?? plan
}

/** If a known bug kills the session, the steps after it become another case so that they are checked too. */
function findContinuation(evidence: Evidence): Plan | undefined {
  const at = evidence.subject.records.slice(0, -1).findIndex(endsSession)
  return at < 0 ? undefined : restOfCase(evidence, at)?.plan
}
