import { questionIn } from '../../compare/oracle-query-header.js'
import { findFinalDrops } from '../../compare/required/table-reads.js'
import type { Check } from '../../core/check.js'
import type { Gap } from '../../core/gap.js'
import { buildStateGap } from '../../core/gap.js'
import type { History } from '../../core/history.js'
import type { Outcome } from '../../core/outcome.js'
import { type Plan, statementAt } from '../../core/plan.js'
import { statementKind, writesInCte } from '../../sql/statement-kind.js'

/*
 * A query of goldeneye's own that the reference could not finish could exhaust a server too, and its
 * result could not be compared. It is never sent.
 */

function isUnfinished(outcome: Outcome | undefined): boolean {
  return outcome?.kind === 'error'
    ? outcome.errorClass === 'out-of-memory'
    : outcome?.kind === 'unknown'
}

/** Lists the oracles' queries that the reference could not finish. */
export function listUnfinishedChecks(reference: History | undefined): readonly Check[] {
  return reference?.checks?.flatMap((one) => (isUnfinished(one.outcome) ? one.check : [])) ?? []
}

export function hasUnfinishedState(reference: History | undefined): boolean {
  return !!reference?.state.some((one) => one.kind === 'unavailable' && isUnfinished(one.outcome))
}

/** Lists the samples, embedded oracle queries and generated queries that the reference could not finish. */
export function listUnfinishedSteps(plan: Plan, reference: History | undefined): readonly number[] {
  return (reference?.records ?? []).flatMap(({ stepIndex, outcomes }) => {
    if (!outcomes.some(isUnfinished)) return []
    const { sql = '', isSample } = statementAt(plan, stepIndex) ?? {}
    const isGenerated =
      plan.features.length > 0 && statementKind(sql) === 'SELECT' && !writesInCte(sql)
    return isSample || isGenerated || questionIn(sql) ? stepIndex : []
  })
}

/** Lists what an execution could not ask the target, by oracle. */
export function listUnasked(plan: Plan, history: History, reference: History | undefined) {
  const because = 'the reference could not finish the query'
  const unfinished = (oracle: string, what: string): OracleGap => ({
    oracle,
    reason: 'reference-failed',
    extent: 'statement',
    what,
    because,
  })
  const gaps = listUnfinishedChecks(reference).map(({ oracle }) =>
    unfinished(oracle, `a query of the oracle ${oracle}`),
  )
  if (hasUnfinishedState(reference))
    gaps.push({ ...buildStateGap('reference-failed', because), oracle: 'state' })
  const drops =
    history.state[0]?.kind === 'state' && !plan.clients && !history.lakeReads
      ? findFinalDrops(plan)
      : undefined
  const hasFailed = [history, reference].some((one) =>
    one?.tableReads?.some(({ point, failed }) => failed && point === drops),
  )
  if (drops !== undefined && !hasFailed && !history.statePoints?.includes(drops))
    gaps.push({
      oracle: 'state',
      extent: 'statement',
      stepIndex: drops,
      reason: 'unobservable',
      what: 'the tables before the final DROPs',
      because: 'a transaction was open',
    })
  return gaps
}

type OracleGap = Gap & { readonly oracle: string }
