import { formatStoredSummary } from '../../compat/mismatches.js'
import { typeName } from '../../judge/describe.js'
import { findMisreadModifier } from '../../judge/rows/compare-rows.js'
import { type Evidence, type History, type StepRecord, statusBefore } from '../../model/history.js'
import type { KnownMatch } from '../../model/known.js'
import { type Column, isSuccess, type Outcome, type Rows } from '../../model/outcome.js'
import { mapStatements, type Plan, statementAt } from '../../model/plan.js'
import type { Profile } from '../../model/profile.js'
import { isProtocolTestCode } from '../../model/protocol-test.js'
import { isDataMismatch } from '../../model/severity.js'
import { type Mismatch, mismatchesIn, type Oracle, type Verdict } from '../../model/verdict.js'
import { isRead } from '../../sql/statement-kind.js'
import { maskCells } from './mask-cells.js'
import { retypeColumn } from './retyped.js'

/** A difference to remove from the evidence. */
export interface DifferenceMask {
  readonly oracle: Oracle
  readonly mismatch: Mismatch
  /**
   * For value mismatches, limits masking to this symptom, or else to these types. If undefined, the
   * whole result is treated as matching.
   */
  readonly match: KnownMatch | undefined
  readonly profile: Profile
}

/**
 * Returns copies of the evidence with a difference masked. Each copy masks one more result of the
 * step, because a multi-statement query may have the difference several times. The first copy whose
 * verdict changes preserves all other differences. Later steps are unchanged. Returns an empty list
 * if the difference cannot be masked.
 */
export function maskDifference(evidence: Evidence, mask: DifferenceMask): readonly Evidence[] {
  const { stepIndex } = mask.mismatch
  if (reportsIdleInTransaction(mask.mismatch, evidence))
    return [maskIdleStatus(evidence, stepIndex)]
  const isWholeStep = !mask.match || mask.mismatch.mismatch === 'tenant-leak'
  if (isWholeStep && stepIndex !== undefined) return [maskWholeStep(evidence, stepIndex)]
  const reference = evidence.reference.records[stepIndex ?? -1]
  const subject = evidence.subject.records[stepIndex ?? -1]
  if (stepIndex === undefined || !subject) return []
  if (mask.oracle.readsLog) return [removeServerReport(evidence, subject, mask.mismatch)]
  if (mask.oracle.judgesSubjectAlone)
    return [excludeStepFromComparison(evidence, subject, mask.mismatch)]
  if (!reference) return []
  return listMaskedPairs(reference, subject, mask).map((pair) =>
    replaceStepRecords(evidence, stepIndex, pair),
  )
}

/**
 * Whether the subject reports an idle status after a statement that opened a transaction. Either it
 * never reports transactions, or the transaction did not begin. Only later steps can tell which, by
 * whether rows survive a ROLLBACK.
 */
export function reportsIdleInTransaction(
  { mismatch, stepIndex = -1 }: Mismatch,
  evidence: Evidence,
): boolean {
  if (mismatch !== 'status' || evidence.subject.records[stepIndex]?.status !== 'I') return false
  return (
    statusBefore(evidence.reference, stepIndex) === 'I' && haveBothSucceeded(evidence, stepIndex)
  )
}

/** Whether the subject reports a transaction after any step. */
export function reportsTransactions({ records }: History): boolean {
  return records.some(({ status = 'I' }) => status !== 'I')
}

/**
 * Replaces each idle status with the reference's. If the subject does report other transactions,
 * only the one that begins at this step is changed.
 */
export function maskIdleStatus({ subject, ...rest }: Evidence, stepIndex = -1): Evidence {
  const right = rest.reference.records
  const session = right[stepIndex]?.session
  const isTold = reportsTransactions(subject)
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
 * Masks all repeats of a verdict's first mismatch in one pass, leaving the first to the caller.
 * Judging again after each one would take minutes for a file with thousands of wrong tags.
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
  // The oracle does not list a table's further wrong counts or unexpected result sets, which may
  // follow from the first, so find them by shape.
  const all =
    first.mismatch === 'affected-rows' || first.mismatch === 'outcome'
      ? subject.flatMap((_, stepIndex) =>
          stepIndex !== first.stepIndex && shapeAt(stepIndex) === said
            ? { ...first, stepIndex }
            : [],
        )
      : mismatchesIn(verdict)
          .slice(1)
          .filter((one) => isRepeatOf(one, first) && !hasConsequences(one, evidence))
  for (const mismatch of all) {
    const { stepIndex = -1 } = mismatch
    const [left, right] = [reference[stepIndex], subject[stepIndex]]
    if (!left || !right) continue
    const [pair] = listMaskedPairs(left, right, { ...mask, mismatch })
    reference[stepIndex] = pair?.reference ?? left
    subject[stepIndex] = pair?.subject ?? right
  }
  return {
    ...evidence,
    reference: { ...evidence.reference, records: reference },
    subject: { ...evidence.subject, records: subject },
  }
}

/**
 * Whether a mismatch repeats the first. All value mismatches qualify, because a mask removes only
 * cells with the same symptom. Types are compared directly, because their summary names the column.
 */
function isRepeatOf(one: Mismatch, first: Mismatch): boolean {
  if (one.mismatch !== first.mismatch) return false
  if (one.mismatch === 'type')
    return one.reference === first.reference && one.subject === first.subject
  return one.mismatch === 'value' || one.summary === first.summary
}

function removeServerReport(evidence: Evidence, record: StepRecord, mismatch: Mismatch): Evidence {
  const reports = record.reports?.filter(({ name }) => name !== formatStoredSummary(mismatch))
  const records = evidence.subject.records.with(record.stepIndex, { ...record, reports })
  return { ...evidence, subject: { ...evidence.subject, records } }
}

/** Returns the evidence as if the subject's entire result for one step had matched the reference's. */
function maskWholeStep(evidence: Evidence, stepIndex: number): Evidence {
  const { plan, reference, subject } = evidence
  const right = reference.records[stepIndex]
  const records = right ? subject.records.with(stepIndex, right) : subject.records
  return { ...evidence, plan: removeSameLabel(plan, stepIndex), subject: { ...subject, records } }
}

interface Pair {
  readonly reference: StepRecord
  readonly subject: StepRecord
}

function replaceStepRecords(
  evidence: Evidence,
  at: number,
  { reference, subject }: Pair,
): Evidence {
  const into = (side: 'reference' | 'subject', record: StepRecord) => ({
    ...evidence[side],
    records: evidence[side].records.with(at, record),
  })
  return { ...evidence, reference: into('reference', reference), subject: into('subject', subject) }
}

/**
 * Stops comparing a step with the other ways of sending its statement, and removes its protocol
 * violation or wrong tag.
 */
function excludeStepFromComparison(
  evidence: Evidence,
  record: StepRecord,
  { mismatch, code }: Mismatch,
): Evidence {
  const { stepIndex, outcomes } = record
  if (isProtocolTestCode(code)) {
    const records = evidence.subject.records.with(stepIndex, { ...record, protocolTest: undefined })
    return { ...evidence, subject: { ...evidence.subject, records } }
  }
  const kept = outcomes.map((outcome): Outcome => {
    if (outcome.kind === 'violation') return { kind: 'done', affected: undefined }
    if (outcome.kind === 'done' && mismatch === 'tag') return { ...outcome, tag: undefined }
    return outcome.kind === 'error' ? { ...outcome, lacksSqlstate: undefined } : outcome
  })
  const subject = {
    ...evidence.subject,
    records: evidence.subject.records.with(stepIndex, { ...record, outcomes: kept }),
  }
  return { ...evidence, plan: removeSameLabel(evidence.plan, stepIndex), subject }
}

/** Removes a step's `same` label, which marks it as equivalent to other steps. */
export function removeSameLabel(plan: Plan, stepIndex: number): Plan {
  return mapStatements(plan, (one, at) => at === stepIndex && { ...one, same: undefined })
}

function listMaskedPairs(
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
        const changed = maskOutcomes(left, subject.outcomes[answer], mask)
        if (!changed) return []
        pair = replaceOutcomes(pair, answer, changed)
        return pair
      })
    }
  }
}

type OutcomePair = readonly [reference: Outcome, subject: Outcome]

function replaceOutcomes(
  { reference, subject }: Pair,
  answer: number,
  [left, right]: OutcomePair,
): Pair {
  const put = (record: StepRecord, outcome: Outcome): StepRecord => ({
    ...record,
    outcomes: record.outcomes.with(answer, outcome),
  })
  return { reference: put(reference, left), subject: put(subject, right) }
}

function maskOutcomes(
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
        {
          ...right,
          columns: right.columns.map((one, at) => copyColumnName(one, left.columns[at])),
        },
      ]
    case 'type':
      return [left, maskTypeMismatch(left, right, mismatch)]
    case 'value':
      return maskValueMismatch(left, right, { match, profile })
    default:
      return [left, copyReferenceRows(left, right)]
  }
}

function copyColumnName(column: Column, like: Column | undefined): Column {
  return { ...column, name: like?.name ?? column.name }
}

function copyReferenceRows(left: Rows, { tag, count }: Rows): Rows {
  return { ...left, tag, count }
}

/**
 * Changes the type of every column that has exactly the mismatch's two types. If the column counts
 * differ, or a binary column has OID 0, nothing is left to compare and the whole result is
 * replaced.
 */
function maskTypeMismatch(left: Rows, right: Rows, mismatch: Mismatch): Rows {
  const isBytes = ({ type }: Column) => type.kind === 'pg' && type.format && type.oid === 0
  if (left.columns.length !== right.columns.length || right.columns.some(isBytes))
    return copyReferenceRows(left, right)
  return left.columns.reduce((rows, column, index) => {
    const told = right.columns[index]
    const isMeant =
      told &&
      typeName(column.type) === mismatch.reference &&
      [typeName(told.type), findMisreadModifier(column, told)?.subject].includes(mismatch.subject)
    return isMeant ? retypeColumn(left, rows, index) : rows
  }, right)
}

function maskValueMismatch(
  left: Rows,
  right: Rows,
  { match, profile }: Pick<DifferenceMask, 'match' | 'profile'>,
): OutcomePair {
  const { shows, types } = match ?? {}
  if (shows !== undefined) return maskCells(left, right, { shows, types: profile.types })
  return types ? nullifyCellsOfTypes(left, right, types) : [left, copyReferenceRows(left, right)]
}

/** Sets the cells of these types to NULL on both sides. */
function nullifyCellsOfTypes(left: Rows, right: Rows, types: readonly string[]): OutcomePair {
  const isMeant = left.columns.map(({ type }) => types.includes(typeName(type)))
  const blank = (rows: Rows): Rows => ({
    ...rows,
    rows: rows.rows.map((row) => row.map((cell, at) => (isMeant[at] ? null : cell))),
  })
  return [blank(left), blank(right)]
}

/** Mismatch kinds in which both sides had the same effect and only their responses differ. */
const RESPONSE_ONLY_KINDS = ['column-names', 'type', 'value', 'order', 'tag', 'tenant-leak']

/**
 * Whether later mismatches may be consequences of this one: the transaction states differ, a
 * connection was lost, or only one side performed a write.
 */
export function hasConsequences(
  found: Mismatch,
  evidence: Evidence,
  { status }: Pick<Profile, 'status'> = {},
): boolean {
  const { mismatch, stepIndex } = found
  if (stepIndex === undefined || RESPONSE_ONLY_KINDS.includes(mismatch)) return false
  // A protocol test has its own connection.
  if (isProtocolTestCode(found.code)) return mismatch === 'crash'
  if (reportsIdleInTransaction(found, evidence)) return false
  const isDone = haveBothSucceeded(evidence, stepIndex) && !hasMissingResults(evidence, stepIndex)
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

/** Whether the two sides' tables may hold different rows before or after a mismatch. */
export function mayHaveDivergedRows(mismatch: Mismatch, evidence: Evidence): boolean {
  return isDataMismatch(mismatch.mismatch) || hasConsequences(mismatch, evidence)
}

/**
 * Whether the subject returned fewer results for a multi-statement query than the reference. It may
 * not have executed the remaining statements.
 */
export function hasMissingResults({ reference, subject }: Evidence, stepIndex: number): boolean {
  const [right = 0, said = 0] = [reference, subject].map(
    ({ records }) => records[stepIndex]?.outcomes.length,
  )
  return right > 1 && said < right
}

/** Whether both sides succeeded, although only one may have returned rows. */
function haveBothSucceeded({ reference, subject }: Evidence, stepIndex: number): boolean {
  return [reference, subject].every(({ records }) => records[stepIndex]?.outcomes.every(isSuccess))
}

/** Whether the step's session gets no further response, or only the remainder of a malformed one. */
function losesConnection({ subject: { records } }: Evidence, stepIndex: number): boolean {
  const { session, outcomes } = records[stepIndex] ?? {}
  const next = records.find((record) => record.stepIndex > stepIndex && record.session === session)
  // A response with a status was read to its end, so it is not the remainder of an earlier one.
  const isBroken = outcomes?.at(-1)?.kind === 'violation' && next?.status === undefined
  return (
    next?.outcomes.some(({ kind }) => kind === 'unknown' || (isBroken && kind === 'violation')) ??
    false
  )
}
