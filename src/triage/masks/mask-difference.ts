import { storedSummary } from '../../compat/mismatches.js'
import { typeName } from '../../judge/describe.js'
import { misreadColumn } from '../../judge/rows/compare-rows.js'
import { isOfRows } from '../../model/gravity.js'
import { type Evidence, type History, type StepRecord, statusBefore } from '../../model/history.js'
import type { KnownMatch } from '../../model/known.js'
import { type Column, isSuccess, type Outcome, type Rows } from '../../model/outcome.js'
import { mapStatements, type Plan, statementAt } from '../../model/plan.js'
import type { Profile } from '../../model/profile.js'
import { type Mismatch, mismatchesIn, type Oracle, type Verdict } from '../../model/verdict.js'
import { isRead } from '../../sql/statement-kind.js'
import { maskCells } from './mask-cells.js'
import { retyped } from './retyped.js'

/** A difference that is to be removed from the evidence. */
export interface DifferenceMask {
  readonly oracle: Oracle
  readonly mismatch: Mismatch
  /**
   * For values, it limits what is removed to this way of differing, or else to these types. Without it, the whole answer is taken
   * for agreed.
   */
  readonly match: KnownMatch | undefined
  readonly profile: Profile
}

/**
 * Copies of the evidence without a difference. Each masks one more answer of the step, because a batch may have it several
 * times; the first copy that is judged otherwise keeps all other differences. Empty where the difference cannot be removed. Later steps are not changed.
 */
export function maskDifference(evidence: Evidence, mask: DifferenceMask): readonly Evidence[] {
  const { stepIndex } = mask.mismatch
  if (isToldIdle(mask.mismatch, evidence)) return [withoutIdle(evidence, stepIndex)]
  if (!mask.match && stepIndex !== undefined) return [asAgreed(evidence, stepIndex)]
  const reference = evidence.reference.records[stepIndex ?? -1]
  const subject = evidence.subject.records[stepIndex ?? -1]
  if (stepIndex === undefined || !subject) return []
  if (mask.oracle.readsLog) return [withoutReport(evidence, subject, mask.mismatch)]
  if (mask.oracle.judgesSubjectAlone) return [asOnlyWay(evidence, subject, mask.mismatch)]
  if (!reference) return []
  return changesOf(reference, subject, mask).map((pair) => withPair(evidence, stepIndex, pair))
}

/**
 * Whether the subject reports no transaction after a statement that has opened one. Either it reports none anywhere, or the
 * transaction has not begun. Only the later steps show which, by the rows that a ROLLBACK keeps.
 */
export function isToldIdle({ mismatch, stepIndex = -1 }: Mismatch, evidence: Evidence): boolean {
  if (mismatch !== 'status' || evidence.subject.records[stepIndex]?.status !== 'I') return false
  return (
    statusBefore(evidence.reference, stepIndex) === 'I' && haveBothSucceeded(evidence, stepIndex)
  )
}

/** Whether the subject reports a transaction after any step. */
export function tellsStatus({ records }: History): boolean {
  return records.some(({ status = 'I' }) => status !== 'I')
}

/** Replaces each idle status by the reference's. If the subject reports other transactions, only in the one that begins at this step. */
export function withoutIdle({ subject, ...rest }: Evidence, stepIndex = -1): Evidence {
  const right = rest.reference.records
  const session = right[stepIndex]?.session
  const isTold = tellsStatus(subject)
  const end = right.findIndex(
    (one, at) => at > stepIndex && one.session === session && one.status === 'I',
  )
  const isMeant = (one: StepRecord, at: number) =>
    !isTold || (one.session === session && at >= stepIndex && (end < 0 || at < end))
  const records = subject.records.map((one, at) =>
    one.status === 'I' && isMeant(one, at) ? { ...one, status: right[at]?.status } : one,
  )
  return { ...rest, subject: { ...subject, records } }
}

/**
 * Masks the mismatches of a verdict that repeat its first one; the caller masks the first. One judgement for each of them would take
 * minutes in a file with thousands of wrong tags.
 */
export function maskRepeats(evidence: Evidence, verdict: Verdict, mask: DifferenceMask): Evidence {
  const { oracle, match, mismatch: first } = mask
  if (match?.shows === undefined || oracle.readsLog || oracle.judgesSubjectAlone) return evidence
  const [reference, subject] = [[...evidence.reference.records], [...evidence.subject.records]]
  const shapeAt = (at = -1) =>
    [
      ...(reference[at]?.outcomes ?? []).map(({ kind }) => kind),
      subject[at]?.outcomes.map((one) => (one.kind === 'done' ? one.affected : one.kind)),
    ].join()
  const said = shapeAt(first.stepIndex)
  // The oracle lists no further wrong count or needless result of a table, because it may follow from the first.
  const all =
    first.mismatch === 'affected-rows' || first.mismatch === 'outcome'
      ? subject.flatMap((_, stepIndex) =>
          stepIndex !== first.stepIndex && shapeAt(stepIndex) === said
            ? { ...first, stepIndex }
            : [],
        )
      : mismatchesIn(verdict)
          .slice(1)
          .filter((one) => repeats(one, first) && !hasConsequences(one, evidence))
  for (const mismatch of all) {
    const { stepIndex = -1 } = mismatch
    const [left, right] = [reference[stepIndex], subject[stepIndex]]
    if (!left || !right) continue
    const [pair] = changesOf(left, right, { ...mask, mismatch })
    reference[stepIndex] = pair?.reference ?? left
    subject[stepIndex] = pair?.subject ?? right
  }
  return {
    ...evidence,
    reference: { ...evidence.reference, records: reference },
    subject: { ...evidence.subject, records: subject },
  }
}

/** Of values, a mask removes only the cells that are wrong in the same way. The summary of a type names its column. */
function repeats(one: Mismatch, first: Mismatch): boolean {
  if (one.mismatch !== first.mismatch) return false
  if (one.mismatch === 'type')
    return one.reference === first.reference && one.subject === first.subject
  return one.mismatch === 'value' || one.summary === first.summary
}

function withoutReport(evidence: Evidence, record: StepRecord, mismatch: Mismatch): Evidence {
  const reports = record.reports?.filter(({ name }) => name !== storedSummary(mismatch))
  const records = evidence.subject.records.with(record.stepIndex, { ...record, reports })
  return { ...evidence, subject: { ...evidence.subject, records } }
}

/** The evidence as if the subject had answered one step like the reference, in this way and in any other. */
function asAgreed(evidence: Evidence, stepIndex: number): Evidence {
  const { plan, reference, subject } = evidence
  const right = reference.records[stepIndex]
  const records = right ? subject.records.with(stepIndex, right) : subject.records
  return { ...evidence, plan: withoutName(plan, stepIndex), subject: { ...subject, records } }
}

interface Pair {
  readonly reference: StepRecord
  readonly subject: StepRecord
}

function withPair(evidence: Evidence, at: number, { reference, subject }: Pair): Evidence {
  const into = (side: 'reference' | 'subject', record: StepRecord) => ({
    ...evidence[side],
    records: evidence[side].records.with(at, record),
  })
  return { ...evidence, reference: into('reference', reference), subject: into('subject', subject) }
}

/**
 * The evidence in which a step is not compared with other ways to send its statement, and has no protocol violation or wrong tag.
 */
function asOnlyWay(evidence: Evidence, record: StepRecord, { mismatch }: Mismatch): Evidence {
  const { stepIndex, outcomes } = record
  const kept = outcomes.map((outcome): Outcome => {
    if (outcome.kind === 'violation') return { kind: 'done', affected: undefined }
    if (outcome.kind === 'done' && mismatch === 'tag') return { ...outcome, tag: undefined }
    return outcome.kind === 'error' ? { ...outcome, lacksSqlstate: undefined } : outcome
  })
  const subject = {
    ...evidence.subject,
    records: evidence.subject.records.with(stepIndex, { ...record, outcomes: kept }),
  }
  return { ...evidence, plan: withoutName(evidence.plan, stepIndex), subject }
}

/** The plan in which a step is no longer marked as the same statement as others. */
export function withoutName(plan: Plan, stepIndex: number): Plan {
  return mapStatements(plan, (one, at) => at === stepIndex && { ...one, same: undefined })
}

function changesOf(
  reference: StepRecord,
  subject: StepRecord,
  mask: DifferenceMask,
): readonly Pair[] {
  const { mismatch } = mask
  switch (mismatch.mismatch) {
    case 'status':
      return [{ reference, subject: { ...subject, status: reference.status } }]
    case 'outcome':
    case 'error-class':
    case 'protocol':
    case 'crash':
    case 'hang':
      return [{ reference, subject: { ...subject, outcomes: reference.outcomes } }]
    case 'state':
    case 'nodes':
    case 'invariant':
      return []
    default: {
      let pair = { reference, subject }
      return reference.outcomes.flatMap((left, answer) => {
        const changed = changedAnswers(left, subject.outcomes[answer], mask)
        if (!changed) return []
        pair = inPlace(pair, answer, changed)
        return pair
      })
    }
  }
}

type OutcomePair = readonly [reference: Outcome, subject: Outcome]

function inPlace({ reference, subject }: Pair, answer: number, [left, right]: OutcomePair): Pair {
  const put = (record: StepRecord, outcome: Outcome): StepRecord => ({
    ...record,
    outcomes: record.outcomes.with(answer, outcome),
  })
  return { reference: put(reference, left), subject: put(subject, right) }
}

function changedAnswers(
  left: Outcome,
  right: Outcome | undefined,
  { mismatch, match, profile }: DifferenceMask,
): OutcomePair | undefined {
  if (left.kind === 'done' && right?.kind === 'done') {
    if (mismatch.mismatch === 'tag') return [left, { ...right, tag: left.tag }]
    if (mismatch.mismatch === 'affected-rows' && left.affected !== right.affected)
      return [left, { ...right, affected: left.affected }]
  }
  if (left.kind !== 'rows' || right?.kind !== 'rows') return undefined
  switch (mismatch.mismatch) {
    case 'affected-rows':
      return undefined
    case 'tag':
      return [left, { ...right, tag: left.tag }]
    case 'column-names':
      return [
        left,
        { ...right, columns: right.columns.map((one, at) => named(one, left.columns[at])) },
      ]
    case 'type':
      return [left, withTypeOf(left, right, mismatch)]
    case 'value':
      return withoutValues(left, right, { match, profile })
    default:
      return [left, answeredAlike(left, right)]
  }
}

function named(column: Column, like: Column | undefined): Column {
  return { ...column, name: like?.name ?? column.name }
}

function answeredAlike(left: Rows, { tag, count }: Rows): Rows {
  return { ...left, tag, count }
}

/**
 * Changes the type of every column that has exactly the two types of the mismatch. Where the numbers of columns differ, or
 * binary has the OID 0, the whole result is replaced, because nothing is left to compare.
 */
function withTypeOf(left: Rows, right: Rows, mismatch: Mismatch): Rows {
  const isBytes = ({ type }: Column) => type.kind === 'pg' && type.format && type.oid === 0
  if (left.columns.length !== right.columns.length || right.columns.some(isBytes))
    return answeredAlike(left, right)
  return left.columns.reduce((rows, column, index) => {
    const told = right.columns[index]
    const isMeant =
      told &&
      typeName(column.type) === mismatch.reference &&
      [typeName(told.type), misreadColumn(column, told)?.subject].includes(mismatch.subject)
    return isMeant ? retyped(left, rows, index) : rows
  }, right)
}

function withoutValues(
  left: Rows,
  right: Rows,
  { match, profile }: Pick<DifferenceMask, 'match' | 'profile'>,
): OutcomePair {
  const { shows, types } = match ?? {}
  if (shows !== undefined) return maskCells(left, right, { shows, types: profile.types })
  return types ? withoutCells(left, right, types) : [left, answeredAlike(left, right)]
}

/** Sets the cells of these types to NULL on both sides. */
function withoutCells(left: Rows, right: Rows, types: readonly string[]): OutcomePair {
  const isMeant = left.columns.map(({ type }) => types.includes(typeName(type)))
  const blank = (rows: Rows): Rows => ({
    ...rows,
    rows: rows.rows.map((row) => row.map((cell, at) => (isMeant[at] ? null : cell))),
  })
  return [blank(left), blank(right)]
}

/** Kinds of mismatch where both sides did the same and only their answers differ. */
const SAID_OTHERWISE = ['column-names', 'type', 'value', 'order', 'tag']

/**
 * Whether later mismatches may be consequences of this one: the sides have different transaction states, a connection
 * was lost, or one side has written what the other has not.
 */
export function hasConsequences(
  found: Mismatch,
  evidence: Evidence,
  { status }: Pick<Profile, 'status'> = {},
): boolean {
  const { mismatch, stepIndex } = found
  if (stepIndex === undefined || SAID_OTHERWISE.includes(mismatch)) return false
  if (isToldIdle(found, evidence)) return false
  const isDone = haveBothSucceeded(evidence, stepIndex) && !lacksAnswers(evidence, stepIndex)
  if (mismatch === 'outcome' && isDone) return false
  if (mismatch === 'server-report')
    return evidence.subject.records[stepIndex]?.outcomes.every(isSuccess) !== true
  if (evidence.subject.records[stepIndex]?.isReopened) return false
  if (mismatch === 'status' || mismatch === 'crash' || mismatch === 'hang') return true
  const { reference, subject, plan } = evidence
  const [left, right] = [reference, subject].map(({ records }) => records[stepIndex]?.status)
  const isTold = left !== undefined && right !== undefined && status !== 'untold'
  if (isTold && left !== right) return true
  const sent = statementAt(plan, stepIndex)
  if (!sent || losesConnection(evidence, stepIndex)) return true
  return mismatch !== 'error-class' && !isRead(sent.sql)
}

/** Whether the sides may hold other rows after a mismatch, or before it. */
export function mayLeaveOtherRows(mismatch: Mismatch, evidence: Evidence): boolean {
  return isOfRows(mismatch.mismatch) || hasConsequences(mismatch, evidence)
}

/** Whether the subject has answered fewer statements of a text than the reference. It may not have executed the others. */
export function lacksAnswers({ reference, subject }: Evidence, stepIndex: number): boolean {
  const [right = 0, said = 0] = [reference, subject].map(
    ({ records }) => records[stepIndex]?.outcomes.length,
  )
  return right > 1 && said < right
}

/** Whether both sides succeeded, although only one may have returned rows. */
function haveBothSucceeded({ reference, subject }: Evidence, stepIndex: number): boolean {
  return [reference, subject].every(({ records }) => records[stepIndex]?.outcomes.every(isSuccess))
}

/** Whether the session of a step gives no further answer after it, or only the rest of a broken one. */
function losesConnection({ subject: { records } }: Evidence, stepIndex: number): boolean {
  const { session, outcomes } = records[stepIndex] ?? {}
  const next = records.find((record) => record.stepIndex > stepIndex && record.session === session)
  // An answer with a status was read to its end, so it is not the rest of an earlier one.
  const isBroken = outcomes?.at(-1)?.kind === 'violation' && next?.status === undefined
  return (
    next?.outcomes.some(({ kind }) => kind === 'unknown' || (isBroken && kind === 'violation')) ??
    false
  )
}
