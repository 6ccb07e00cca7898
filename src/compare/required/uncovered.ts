import type { AllowedRows } from '../../core/allowed-rows.js'
import { type Assertion, listPrimaryFailures } from '../../core/assertion.js'
import { buildGap, buildStateGap, buildStepGap, type Gap } from '../../core/gap.js'
import type { Evidence, History, RequiredRead } from '../../core/history.js'
import { isNotSent } from '../../core/outcome.js'
import { statementAt } from '../../core/plan.js'
import type { Profile } from '../../core/profile.js'
import {
  listGaps,
  type Mismatch,
  mismatchesIn,
  NODE_ORACLE,
  type Oracle,
  STATE_ORACLE,
  type Verdict,
} from '../../core/verdict.js'
import { listStateDifferences } from '../state-mismatch.js'
import { explainUnreadState } from '../unread-state.js'
import { listRequiredReads } from './table-reads.js'

interface Judged {
  readonly oracle: Oracle
  readonly verdict: Verdict
}

/**
 * Lists what a case needs checked, and returns a gap for each item that was neither compared nor lies
 * within one of the oracles' gaps. Code that omits a comparison without a reason thus blocks exit code 0.
 */
export function listUncovered(
  evidence: Evidence,
  verdicts: readonly Judged[],
  profile: Profile,
): readonly Gap[] {
  const open = verdicts.filter(
    ({ verdict }) => !listGaps(verdict).some(({ extent }) => extent === 'case'),
  )
  const ofState = open.filter(
    ({ oracle, verdict }) =>
      [STATE_ORACLE, NODE_ORACLE].includes(oracle.name) &&
      !listGaps(verdict).some(({ isWholeState }) => isWholeState),
  )
  const ofSteps = open.find(({ oracle }) => oracle.judgeEachStep)
  const { plan, reference, subject, concurrent, isWindow } = evidence
  const hasReference = ofState.some(({ oracle }) => oracle.name === STATE_ORACLE)
  const reads = concurrent || isWindow ? [] : listRequiredReads(plan, subject.target)
  return [
    ...(evidence.choices?.unverified ?? []),
    ...(ofSteps ? listUncoveredResults(evidence, ofSteps, profile) : []),
    ...ofState.flatMap((judged) => listUncoveredObjects(evidence, judged)),
    ...(ofState.length > 0
      ? listMissedReads(reads, evidence, hasReference ? [reference, subject] : [subject])
      : []),
  ]
}

function listUncoveredResults(
  evidence: Evidence,
  { oracle, verdict }: Judged,
  profile: Profile,
): Gap[] {
  const assertions = Map.groupBy(
    oracle.listAssertions?.(evidence, profile) ?? [],
    (one) => one.stepIndex,
  )
  const gaps = Map.groupBy(listGaps(verdict), ({ stepIndex }) => stepIndex)
  const reported = new Set(mismatchesIn(verdict).map(({ stepIndex }) => stepIndex))
  return [...evidence.plan.steps.keys()].flatMap((at) => {
    const own = gaps.get(at) ?? []
    const isCovered = reported.has(at) || own.some(({ extent }) => extent === 'statement')
    const left = isCovered
      ? undefined
      : findUncoveredPart(evidence, at, assertions.get(at) ?? [], own)
    return left ? buildStepGap('unchecked', at, `${left} of step ${at + 1} has no verdict`) : []
  })
}

function findUncoveredPart(
  { plan, reference, subject }: Evidence,
  at: number,
  assertions: readonly Assertion<Mismatch>[],
  gaps: readonly Gap[],
): string | undefined {
  const sent = statementAt(plan, at)
  const [expected, actual] = [reference, subject].map(({ records }) => records[at]?.outcomes)
  // A statement that was not sent counts as skipped.
  if (!sent || [...(expected ?? []), ...(actual ?? [])].some(isNotSent)) return undefined
  if (!expected || !actual) return 'the response'
  // Two errors have no rows, and a cancel request may end a result anywhere.
  if (expected.every(({ kind }) => kind === 'error') || sent.wire?.cancelAfterMs !== undefined)
    return undefined
  if (assertions.length === 0) return 'the response'
  if (
    listPrimaryFailures(assertions).some(
      ({ code }) => code !== 'connection-closed' && code !== 'no-response',
    )
  )
    return 'a difference in the result'
  const compared = new Set(assertions.map(({ answer = 0, name }) => `${answer} ${name}`))
  const excused = new Set(gaps.map(({ column }) => column))
  for (const [answer, outcome] of expected.entries()) {
    const columns = outcome.kind === 'rows' && outcome.rows.length > 0 ? outcome.columns : []
    const left = columns.find(
      (_, index) =>
        !compared.has(`${answer} value:${index + 1}`) &&
        !excused.has(index) &&
        !isComparedWithAllowed(reference.records[at]?.allowed, index),
    )
    if (left) return `the column ${left.name}`
  }
  return undefined
}

/** A column with several valid results is compared with all of them, and not with the reference's own. */
function isComparedWithAllowed(allowed: AllowedRows | undefined, column: number): boolean {
  if (allowed?.parts) return !allowed.varying?.includes(column)
  return allowed?.values?.lists.includes(column) === true
}

function listUncoveredObjects(evidence: Evidence, { oracle, verdict }: Judged): Gap[] {
  if (verdict.kind === 'mismatch') return []
  if (verdict.kind === 'inconclusive') return [buildStateGap('unchecked', verdict.because)]
  const excused = new Set(listGaps(verdict).map(({ what }) => what))
  return listStateDifferences(evidence, oracle.name === NODE_ORACLE ? 'nodes' : 'state')
    .flatMap(({ keys }) => keys)
    .filter((key) => !excused.has(key))
    .map((key) => buildGap('unchecked', 'statement', key, `${key} differs, but has no verdict`))
}

function listMissedReads(
  required: readonly RequiredRead[],
  evidence: Evidence,
  sides: readonly History[],
): Gap[] {
  const byPoint = sides.map(({ tableReads = [] }) => Map.groupBy(tableReads, ({ point }) => point))
  const explain = ({ table, point, isImpossible }: RequiredRead, side: History, at: number) => {
    if (isImpossible) return ERASED_AT_ONCE
    if (side.statePoints?.includes(point)) return undefined
    const read = byPoint[at]?.get(point)?.find(({ tables }) => tables.includes(table))
    if (read)
      return read.skipped ?? (read.failed && explainUnreadState(read.failed, side, evidence))
    // A side that ran a changed plan has read at other points.
    if (evidence.rejected || evidence.sentPlan || evidence.subject.faults) return FOLLOWED
    return {
      reason: 'unchecked',
      because: `the table ${table} was not read before step ${point + 1}`,
    } as const
  }
  const ofWholeStates = sides.flatMap((side) =>
    (side.tableReads ?? []).flatMap(({ point, tables, failed }) => {
      if (!failed || tables.length > 0) return []
      const { reason, because } = explainUnreadState(failed, side, evidence)
      return buildGap(reason, 'statement', `the state before step ${point + 1}`, because)
    }),
  )
  const ofTables = required.flatMap((one) => {
    const why = sides.map((side, at) => explain(one, side, at)).find(Boolean)
    const what = `table ${one.table} before step ${one.point + 1}`
    return why ? buildGap(why.reason, 'statement', what, why.because) : []
  })
  return [...ofWholeStates, ...ofTables]
}

export const ERASED_AT_ONCE = {
  reason: 'unobservable',
  because: 'it was written and erased in one batch, or while a transaction was open',
} as const

const FOLLOWED = {
  reason: 'permitted-rejection',
  because: 'a rejection or a fault changed which statements took effect',
} as const
