import type { GapExtent } from '../core/gap.js'
import { sumBy } from './case-tables.js'
import type { RunGap } from './claims.js'
import type { ConclusionFacts } from './conclusion-facts.js'
import { listCorpusGaps } from './corpus/corpus-summary.js'
import type { CountedReason } from './events.js'
import { listInputGaps } from './input/input-gaps.js'
import { pluralize } from './numbers.js'

/** Lists what a run did not compare. The verdict and the summary are both computed from this. */
export function listRunGaps(facts: ConclusionFacts): readonly RunGap[] {
  return [
    ...listUnrunCases(facts),
    ...listLedgerGaps(facts),
    ...(facts.input ? listInputGaps(facts.input) : []),
    ...listCorpusGaps(facts.corpus),
    ...listRejectedKinds(facts),
    ...listUnconfirmedHangs(facts),
    ...listIdleOracles(facts),
    ...facts.skipped.map((one) => toRunGap(one, one.what === 'column' ? 'column' : 'statement')),
    ...facts.ignored.map((one) => toRunGap(one, 'cell')),
  ]
}

/** The columns, results and tables that both sides returned, but that were not compared. */
export function listUncomparedResults({ ignored }: ConclusionFacts): readonly RunGap[] {
  return ignored
    .map((one) => toRunGap(one, 'cell'))
    .filter(({ extent, reason }) => extent !== 'cell' && reason !== 'tolerated')
}

/** Older event logs have no types. */
function toRunGap(one: CountedReason, usualExtent: GapExtent): RunGap {
  return { ...one, reason: one.reason ?? 'other', extent: one.extent ?? usualExtent }
}

function listUnrunCases({ notRun }: ConclusionFacts): readonly RunGap[] {
  const count = notRun.filter(({ isLeftOut }) => !isLeftOut).length
  if (count === 0) return []
  const because = `${pluralize(count, 'case')} cannot be run`
  const next = 'fix or remove the cases that cannot be run, or pass the flag that they need'
  return [{ reason: 'unchecked', extent: 'case', what: 'case', because, count, next }]
}

function listLedgerGaps({
  ledger: { undecidedCount, cutSteps },
}: ConclusionFacts): readonly RunGap[] {
  const all: readonly RunGap[] = [
    {
      reason: 'unchecked',
      extent: 'case',
      what: 'case',
      count: undecidedCount,
      because: 'an execution has no verdict',
      next: 'run the command again, with a longer --duration if it has one',
    },
    {
      reason: 'not-sent',
      extent: 'statement',
      what: 'statement',
      count: cutSteps,
      because: 'the run ended before their case did',
    },
  ]
  return all.filter(({ count }) => count > 0)
}

function listIdleOracles({
  requiredOracles = [],
  oracles,
  totals,
}: ConclusionFacts): readonly RunGap[] {
  const active = oracles.filter((one) => one.agree + one.mismatch + one.inconclusive > 0)
  const idle = [...new Set(requiredOracles)].filter(
    (name) => !active.some((one) => one.oracle === name),
  )
  if (idle.length === 0 || totals.cases === 0) return []
  const because = `there was nothing to judge for ${idle.join(' and ')}`
  const next =
    'choose a different --oracle, or a workload that it applies to; some oracles need --reference none'
  return [
    { reason: 'unchecked', extent: 'case', what: 'oracle', because, count: idle.length, next },
  ]
}

/** One timeout may be the fault of a busy machine, so it is not a finding. It is not a pass either. */
function listUnconfirmedHangs({ findings }: ConclusionFacts): readonly RunGap[] {
  return findings
    .filter(({ status, mismatch }) => status === 'unconfirmed' && mismatch.mismatch === 'hang')
    .map(({ id }) => ({
      reason: 'unchecked',
      extent: 'statement',
      what: 'statement',
      count: 1,
      because: `a statement got no response in time, but did when it was rerun (${id})`,
      next: 'look for the hang in the server log, or raise --timeout if the machine was busy',
    }))
}

/** Generated cases skip what a server rejects. If that is every UPDATE, their agreement says little. */
function listRejectedKinds({ statementKinds }: ConclusionFacts): readonly RunGap[] {
  return [...Map.groupBy(statementKinds, ({ kind }) => kind)].flatMap(([kind, all]): RunGap[] => {
    const count = sumBy(all, ({ planned }) => planned)
    if (
      !all.some(({ hasRejections }) => hasRejections) ||
      all.some(({ succeeded }) => succeeded > 0)
    )
      return []
    const because = `the server rejects statements, and none of ${pluralize(count, `generated ${kind} statement`)} succeeded`
    const next = `see "not executed" for the server's errors; if it lacks ${kind} on purpose, use check or replay`
    return [{ reason: 'unchecked', extent: 'case', what: kind, because, count, next }]
  })
}
