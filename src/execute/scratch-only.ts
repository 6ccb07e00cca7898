import { FAULT_SESSION } from '../core/fault-step.js'
import type { StepRecord } from '../core/history.js'
import { isSuccess, type Reply } from '../core/outcome.js'
import { DISPOSABLE_DATABASE, type Plan, SCRATCH_DATABASE, statementAt } from '../core/plan.js'
import { IN_PROCESS, type TargetFacts } from '../core/target.js'
import { mayBuildIndex } from '../sql/ddl/read-ddl.js'
import { withhold } from './replies.js'

/**
 * DuckDB can abort if an index is built over rows that another client's transaction still sees. So a
 * plan that was generated for a scratch database builds no index outside of it, even if its USE
 * failed or was reduced away. The same holds for a disposable database. Returns the reply for a step that must not be sent.
 */
export function withholdOutsideScratch(
  plan: Plan,
  stepIndex: number,
  { records, facts }: { readonly records: readonly StepRecord[]; readonly facts: TargetFacts },
): Reply | undefined {
  const getSql = (at: number) => statementAt(plan, at)?.sql ?? ''
  const lacksDisposable =
    plan.features.includes(DISPOSABLE_DATABASE) &&
    !facts.isDisposable &&
    facts.address !== IN_PROCESS
  const isRestricted = lacksDisposable || plan.features.includes(SCRATCH_DATABASE)
  if (!isRestricted || !mayBuildIndex(getSql(stepIndex))) return undefined
  // This session indexes only a table that it has just created, and that has no rows yet.
  if (plan.steps[stepIndex]?.session === FAULT_SESSION) return undefined
  const own = records.filter(({ session }) => session === plan.steps[stepIndex]?.session)
  const move = own.findLast(
    (one) => plan.steps[one.stepIndex]?.kind === 'open' || switchesDatabase(getSql(one.stepIndex)),
  )
  if (move && isSuccess(move.outcomes[0]) && getSql(move.stepIndex).includes('${db:'))
    return undefined
  const message = lacksDisposable
    ? 'it builds an index over deleted rows (--scratch <database> allows it)'
    : 'it builds an index, but its session is not in the scratch database'
  return withhold(message, own.at(-1)?.status)
}

export function switchesDatabase(sql: string): boolean {
  return /^USE\b/i.test(sql)
}
