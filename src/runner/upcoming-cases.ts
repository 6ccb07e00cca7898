import type { History } from '../core/history.js'
import type { CaseId, Plan } from '../core/plan.js'
import type { Outlook } from '../execute/both-sides/run-ahead.js'
import type { Sides } from '../execute/both-sides/trial-settings.js'
import { isSmokeCheck } from '../report/case-tables.js'
import { mustRunAlone } from './exclusive-access.js'
import type { PlannedCase } from './generated-cases.js'
import type { Refusals } from './refusals/refusals.js'
import { needsOfSteps } from './refusals/statement-needs.js'

/** The schemas of this many smoke checks may exist on the subject at the same time. */
const BATCH_SIZE_MAX = 20

interface OutlookContext {
  readonly sides: Sides
  readonly refusals: Refusals | undefined
  readonly begin: (id: CaseId) => void
}

/** Decides which of the `following` cases, none of which the subject has run, are executed before their turn. */
export function describeOutlook(
  current: PlannedCase,
  following: readonly PlannedCase[],
  { sides, refusals, begin }: OutlookContext,
): Omit<Outlook, 'settings'> {
  const isSentWhole = (plan: Plan, reference?: History): boolean =>
    !refusals?.all.length ||
    !needsOfSteps(plan, reference?.records ?? []).some((needs) => refusals.covers(needs))
  // The lines of a server's log are attributed to the case that ran last.
  const mayBatch = ({ id, plan }: PlannedCase): boolean =>
    isSmokeCheck(id.workload) && !sides.subject.log && !mustRunAlone(plan)
  const formBatch = ([first, ...rest]: readonly PlannedCase[]): readonly PlannedCase[] =>
    first ? [first, ...(mayBatch(first) ? rest.filter(mayBatch) : [])].slice(0, BATCH_SIZE_MAX) : []
  const batch = formBatch([current, ...following])
  const later = formBatch(following.filter((one) => !batch.includes(one)))
  return {
    batch: batch.map(({ id, plan }) => ({ plan, begin: () => begin(id) })),
    later: later.map(({ plan }) => plan).filter((plan) => !plan.clients && isSentWhole(plan)),
    isSentWhole,
  }
}
