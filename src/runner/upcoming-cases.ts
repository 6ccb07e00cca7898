import type { History } from '../core/history.js'
import type { Plan } from '../core/plan.js'
import type { Outlook } from '../execute/both-sides/run-ahead.js'
import type { Sides } from '../execute/both-sides/trial-settings.js'
import { isSmokeCheck } from '../report/case-tables.js'
import type { Findings } from '../triage/findings.js'
import { mustRunAlone } from './exclusive-access.js'
import type { PlannedCase } from './generated-cases.js'
import type { Refusals } from './refusals/refusals.js'
import { needsOfSteps } from './refusals/statement-needs.js'

/** The schemas of this many smoke checks may exist on the subject at the same time. */
const BATCH_SIZE_MAX = 20
/** The reference starts no batch further ahead than this, because a slow server may never get there. */
const AHEAD_MAX = 3 * BATCH_SIZE_MAX

interface OutlookContext {
  readonly sides: Sides
  readonly refusals: Refusals | undefined
  readonly findings: Pick<Findings, 'begin' | 'watchWorker'>
  /** How many cases have passed, if none has failed and goldeneye may choose the concurrency. */
  readonly passedCount: number
}

/** Decides which of the `following` cases, none of which the subject has run, are executed before their turn. */
export function describeOutlook(
  current: PlannedCase,
  following: readonly PlannedCase[],
  { sides, refusals, findings, passedCount }: OutlookContext,
): Omit<Outlook, 'settings'> {
  const isSentWhole = (plan: Plan, reference?: History): boolean =>
    !refusals?.all.length ||
    !needsOfSteps(plan, reference?.records ?? []).some((needs) => refusals.covers(needs))
  // The lines of a server's log are attributed to the case that ran last.
  const mayBatch = ({ id, plan }: PlannedCase): boolean =>
    isSmokeCheck(id.workload) && !sides.subject.log && !mustRunAlone(plan)
  const formBatch = ([first, ...rest]: readonly PlannedCase[]): readonly PlannedCase[] =>
    first ? [first, ...(mayBatch(first) ? rest.filter(mayBatch) : [])].slice(0, BATCH_SIZE_MAX) : []
  const batches: (readonly PlannedCase[])[] = []
  let left = [current, ...following]
  while (left.length > 0 && following.length - left.length < AHEAD_MAX) {
    const next = formBatch(left)
    batches.push(next)
    left = left.filter((one) => !next.includes(one))
  }
  const [batch = [], ...later] = batches
  return {
    batch: batch.map(({ id, plan }) => ({
      plan,
      watchers: {
        begin: () => findings.begin(id),
        beginConcurrent: () => findings.watchWorker(id),
      },
    })),
    later: later.map((cases) => cases.map(({ plan }) => plan).filter(({ clients }) => !clients)),
    isSentWhole,
    // The first batch has the checks that show whether sessions are isolated from each other.
    mayOverlap: passedCount >= BATCH_SIZE_MAX,
  }
}
