import { decodeMismatch, storedSentence, storedSummary } from '../../compat/mismatches.js'
import { decodeViolation } from '../../compat/outcomes.js'
import {
  FAULTS,
  printInjectedFaults,
  printReplacement,
  printWrongOutcome,
  SYMPTOMS,
} from '../../compat/symptoms.js'
import { isOutage } from '../../judge/outage.js'
import { differingCells } from '../../judge/rows/differing-cells.js'
import { isLivenessCheck } from '../../model/after-answer.js'
import type { Evidence } from '../../model/history.js'
import { isAboutSqlstate } from '../../model/mismatch-code.js'
import type { Cell, Outcome, Violation } from '../../model/outcome.js'
import { statementAt } from '../../model/plan.js'
import type { Profile } from '../../model/profile.js'
import type { Mismatch } from '../../model/verdict.js'
import { type DuckType, parseDuckType } from '../../types/duck-type.js'
import { isTextual } from '../../types/opaque-types.js'
import { listText, structText } from '../../values/canonical.js'
import {
  CANONICAL_FOLD,
  type CanonicalValueFold,
  foldCanonical,
} from '../../values/canonical-tree.js'
import { valueDifferenceOf } from '../../values/compare/value-difference.js'
import { unreadable } from '../../values/postgres/column-reader.js'
import { textReader } from '../../values/postgres/from-pg-text.js'
import { messageText } from './change-text.js'
import { evidenceOf } from './seen-in.js'
import { sizeLimit } from './size-limit.js'

/** How the answers of a finding differ, regardless of the statement and its values. */
export interface DifferencePattern {
  /** `rounded`, `infinity became NULL`, `fewer rows`, `rows where error conversion was right`. */
  readonly how: string
  /** The innermost type that differs; undefined where no value differs. `inside` lists the types that contain it. */
  readonly type?: string
  readonly inside: readonly string[]
  /** Where rows or the end of a text are lost: the size at which they are (size-limit.ts). */
  readonly limit?: string
  /** What several ways to differ have in common: a text that no client can read, with `n` for numbers, or the order of fields. */
  readonly fault?: string
}

/**
 * How the answers of a mismatch differ, regardless of the statement. It has no names, numbers or texts of the values,
 * so that two cases with the same fault have the same pattern.
 */
export function differencePattern(
  asCame: Evidence,
  mismatch: Mismatch,
  types: Profile['types'] = new Map(),
): DifferencePattern {
  const evidence = evidenceOf(mismatch, asCame)
  switch (mismatch.mismatch) {
    case 'value': {
      const pattern = mannerIn(evidence, mismatch, types) ?? betweenDeliveries(evidence, mismatch)
      const isMissing = asCame.concurrent && decodeMismatch(mismatch).code === 'missing-result-set'
      return isMissing ? { ...pattern, fault: FAULTS.missingResultSet } : pattern
    }
    case 'protocol':
      return brokenProtocol(evidence, mismatch)
    case 'type':
      return { how: typesText(evidence, mismatch), inside: [], ...ofPrecision(mismatch) }
    case 'server-report':
      return { how: storedSummary(mismatch), inside: [] }
    case 'lost-commit':
    case 'double-commit':
    case 'stray-commit':
    case 'stale-read':
      return plain(printInjectedFaults(mismatch.mismatch, asCame.faults))
    case 'column-names':
    case 'nodes':
    case 'invariant':
    case 'state':
    case 'leak':
    case 'stall':
      return plain(withoutNames(mismatch))
    case 'row-count':
    case 'affected-rows':
      return moreOrFewer(evidence, mismatch)
    case 'status':
    case 'tag':
      return plain(
        printReplacement({
          expected: lastLine(mismatch.reference),
          actual: lastLine(mismatch.subject),
        }),
      )
    case 'error-class':
      return wrongClass(evidence, mismatch)
    case 'crash':
      if (isLivenessCheck(evidence.plan, mismatch.stepIndex))
        return plain(SYMPTOMS.exitsAfterResponse)
      return { ...otherAnswer(evidence, mismatch), ...whyLost(evidence, mismatch) }
    case 'hang':
      return notReady(evidence, mismatch) ?? otherAnswer(evidence, mismatch)
    case 'outcome':
    case 'order':
      return otherAnswer(evidence, mismatch)
  }
}

function otherAnswer(evidence: Evidence, mismatch: Mismatch): DifferencePattern {
  return plain(isOutage(mismatch) ? storedSummary(mismatch) : answers(evidence, mismatch))
}

/** The pattern of a hang where every statement of the text was answered, and only ReadyForQuery is missing. */
function notReady(evidence: Evidence, mismatch: Mismatch): DifferencePattern | undefined {
  const [before, last] = answersAt(evidence, mismatch).slice(-2)
  if (!before?.[0] || !last || last[0]) return undefined
  const fault = FAULTS.missingReadyForQuery
  return { ...plain(printWrongOutcome({ expected: answerKind(before[0]), actual: fault })), fault }
}

/** Why no session could be opened, or the error that the server sent before it closed the connection. */
function whyLost(evidence: Evidence, mismatch: Mismatch): Pick<DifferencePattern, 'fault'> {
  for (const [ours, said] of answersAt(evidence, mismatch)) {
    if (said?.kind === 'unknown' && said.isOpened === false)
      return { fault: `no session: ${plain(messageText(said.detail)).how}` }
    if (said?.kind === 'error' && ours?.kind !== 'error')
      return { fault: `closes after: ${plain(messageText(said.message)).how}` }
  }
  return {}
}

const FORMATS: ReadonlySet<string> = new Set(['text', 'binary'])

/** A SQLSTATE that is sent where another is due is one fault, for any error and whichever oracle notices it. */
function wrongClass(evidence: Evidence, mismatch: Mismatch): DifferencePattern {
  const { code, facts } = decodeMismatch(mismatch)
  const how = code && !facts.divergence ? storedSentence({ code }) : undefined
  const pattern = how === undefined ? plain(answers(evidence, mismatch)) : { how, inside: [] }
  const said = answersAt(evidence, mismatch).findLast(([, one]) => one?.kind === 'error')?.[1]
  // A mismatch of concurrent clients has no step.
  const sqlstate = said?.kind === 'error' ? said.sqlstate : facts.actual
  // An error in a server's own words may be internal by nothing but its SQLSTATE.
  const isOnlyByCode =
    said?.kind === 'error' &&
    sqlstate === 'XX000' &&
    code === 'unexpected-internal-error' &&
    !/internal|panic|runtime error|exception/i.test(said.message)
  const isOfSqlstate = isOnlyByCode || ((said || sqlstate) && isAboutSqlstate(code))
  return isOfSqlstate ? { ...pattern, fault: `SQLSTATE ${sqlstate}` } : pattern
}

/** The pattern as text: `DOUBLE in LIST: rounded`. */
export function differencePatternText({ how, type, inside }: DifferencePattern): string {
  const place = inside.map((container) => ` in ${container}`).join('')
  return type === undefined ? how : `${type}${place}: ${how}`
}

/** A row with one wrong length is unreadable in whichever way its other bytes make it. */
export function withoutStrayBytes(pattern: string): string {
  const { code } = decodeViolation(pattern)
  return code === 'wrong-length' || code === 'unknown-message' ? 'a wrong length' : pattern
}

/** Replaces numbers by `n`, except in names such as UTF-8. */
function plain(how: string): DifferencePattern {
  return { how: how.replaceAll(/(?<!\w|\w-|')-?\d+/g, 'n'), inside: [] }
}

const NUMBER = /[-+]?\d+(?:\.\d+)?/g

type MismatchStep = Pick<Mismatch, 'stepIndex'>

/** The answers of both sides to each statement of a step's text, in pairs. */
function answersAt({ reference, subject }: Evidence, { stepIndex = -1 }: MismatchStep) {
  const [ours, theirs] = [reference.records[stepIndex], subject.records[stepIndex]]
  const count = Math.max(ours?.outcomes.length ?? 0, theirs?.outcomes.length ?? 0)
  return Array.from(
    { length: count },
    (_, at) => [ours?.outcomes[at], theirs?.outcomes[at]] as const,
  )
}

/**
 * How a value differs. The wire oracle compares two ways to send one statement and may report the step with the correct
 * answer; then the other step is examined.
 */
function mannerIn(
  evidence: Evidence,
  mismatch: Mismatch,
  types: Profile['types'],
): DifferencePattern | undefined {
  for (const stepIndex of [mismatch.stepIndex, ...sameSteps(evidence, mismatch)]) {
    for (const [ours, theirs] of answersAt(evidence, { stepIndex })) {
      const [cell] = differingCells(ours, theirs, types)
      if (cell?.column.type.kind !== 'duckdb') continue
      const type = parseDuckType(cell.column.type.name)
      const found = valueDifferenceOf(cell.reference, cell.subject, type)
      const fault = faultOfAnyType(cell, type)
      const difference = { ...found, ...(fault !== undefined && { fault }) }
      if (difference.how !== SYMPTOMS.truncated) return difference
      return { ...difference, limit: sizeLimit(cell.subject?.length ?? 0, 'characters') }
    }
  }
  return undefined
}

/** Recognises a list that comes as `[1, 2]` in one delivery and as an array in another. COPY has no types, so each alone is right. */
function betweenDeliveries(evidence: Evidence, mismatch: Mismatch): DifferencePattern {
  const counts = [mismatch.stepIndex, ...sameSteps(evidence, mismatch)].flatMap(
    (stepIndex = -1) => {
      const said = evidence.subject.records[stepIndex]?.outcomes[0]
      return said?.kind === 'rows'
        ? said.rows.flat().filter((cell) => /^\[.*\]$/s.test(cell ?? '')).length
        : []
    },
  )
  return {
    ...plain('another value'),
    ...(new Set(counts).size > 1 && { fault: FAULTS.nestedText }),
  }
}

interface DifferingCell {
  readonly reference: Cell
  readonly subject: Cell
}

const BY_NAME: CanonicalValueFold = {
  ...CANONICAL_FOLD,
  struct: (fields) => structText(fields.toSorted(([one], [other]) => (one < other ? -1 : 1))),
}

const NUL = '\\u0000'

/** No text of a value begins with a control character, also not in a list. The byte ff is in no UTF-8. */
const RAW = /^\W?[\p{Cc}\xff]/u

function faultOfAnyType({ reference, subject }: DifferingCell, type: DuckType): string | undefined {
  const [ours, theirs] = [reference, subject].map((cell) => foldCanonical(cell, type, BY_NAME))
  if (ours === theirs) return FAULTS.reorderedFields
  // Any text is a value of an opaque type, so no reader refuses these.
  if (subject?.startsWith('?"') && subject.includes(NUL) && !reference?.includes(NUL))
    return FAULTS.rawBytes
  if (isUnquoted({ reference, subject }, type, inBraces)) return FAULTS.unquotedElements
  // DuckDB's own text of an ARRAY has no quotes.
  if (isUnquoted({ reference, subject }, type, listText)) return FAULTS.nestedText
  const ofElements = isTextual(type) && mannerOfElements({ reference, subject })
  if (ofElements) return ofElements
  // What a server sends for NULL is unreadable in most types, and another value in a string.
  const text =
    unreadable(subject ?? '', type) ?? (reference === null && subject ? subject : undefined)
  if (RAW.test(text ?? '')) return FAULTS.rawBytes
  if (/^(?:\[|\{"[^"]*":)/.test(text ?? '')) return FAULTS.nestedText
  const shape = text?.replaceAll(NUMBER, 'n')
  // The number that DuckDB stores for infinity is a year that only some types can hold. In the others it cannot be read.
  if (/^-?infinity$/.test(reference ?? '') && /n:n|^\+?n+$/.test(shape ?? ''))
    return FAULTS.finiteInfinity
  // A bare number is the wrong text of many types, each for a reason of its own.
  return shape === 'n' ? undefined : shape
}

/** These show in the text of a list, whatever its elements are. */
const OF_ELEMENTS: readonly string[] = [SYMPTOMS.lostNullElements, SYMPTOMS.emptyAsNull]

/** For a list of JSON or VARIANT, which is compared as a whole. */
function mannerOfElements({ reference, subject }: DifferingCell): string | undefined {
  const [ours, theirs] = [reference, subject].map((cell) => {
    const inner = /^\?"\[(.*)\]"$/s.exec(cell ?? '')?.[1]
    const parts = inner ? inner.split(/, ?/) : []
    const cells = parts.map((one) => (one === 'NULL' ? one : JSON.stringify(one)))
    return inner !== undefined && `[${cells.join(', ')}]`
  })
  const found = ours && theirs && valueDifferenceOf(ours, theirs, parseDuckType('VARCHAR[]'))
  return found && OF_ELEMENTS.includes(found.how) ? found.how : undefined
}

/** Whether a list came as its bare elements, although some need quotes. Clients then lose, split or change these. */
function isUnquoted(
  { reference, subject }: DifferingCell,
  type: DuckType,
  list: CanonicalValueFold['list'],
): boolean {
  if ((type.id !== 'LIST' && type.id !== 'ARRAY') || reference === null || subject === null)
    return false
  // Such a list is compared by its text.
  if (isTextual(type)) return reference.replace(/^\?"\[(.*)\]"$/s, '?"{$1}"') === subject
  const fold: CanonicalValueFold = { ...CANONICAL_FOLD, element: (cell) => cell ?? 'NULL', list }
  const text = type.name.startsWith('VARCHAR[') && foldCanonical(reference, type, fold)
  return !!text && (text === unreadable(subject, type) || textReader(type)(text) === subject)
}

const inBraces = (elements: readonly string[]) => `{${elements.join()}}`

function sameSteps({ plan }: Evidence, { stepIndex = -1 }: Mismatch): readonly number[] {
  const nameAt = (at: number) => statementAt(plan, at)?.same
  const name = nameAt(stepIndex)
  const others = name === undefined ? [] : [...plan.steps.keys()]
  return others.filter((at) => at !== stepIndex && nameAt(at) === name)
}

function brokenProtocol(evidence: Evidence, mismatch: Mismatch): DifferencePattern {
  const outcomes = answersAt(evidence, mismatch).flatMap(([, theirs]) => theirs ?? [])
  const violation = outcomes.find((outcome): outcome is Violation => outcome.kind === 'violation')
  const pattern = plain(violation?.what ?? storedSummary(mismatch))
  // The format that came, whichever was asked for or described.
  if (FORMATS.has(mismatch.subject)) return { ...pattern, fault: mismatch.subject }
  const before =
    violation &&
    decodeViolation(violation.what).code === 'unexpected-message' &&
    outcomes[outcomes.indexOf(violation) - 1]
  return before && before.kind === 'error'
    ? { ...pattern, fault: FAULTS.continuesAfterError }
    : pattern
}

/**
 * The two types without their parameters and without the name of the column. Where several columns differ, the text
 * does not list them.
 */
function typesText(evidence: Evidence, mismatch: Mismatch): string {
  const sides = [mismatch.reference, mismatch.subject].map(lastLine)
  if (sides.some((types) => types.includes(', '))) return 'other columns'
  const columns = answersAt(evidence, mismatch).flatMap(([ours]) =>
    ours?.kind === 'rows' ? ours.columns : [],
  )
  const [expected = '', actual = ''] = sides.map((text) => {
    const named = columns.find(({ name }) => text.startsWith(`${name} `))
    return text.slice(named ? named.name.length + 1 : 0).replaceAll(/\([\d, ]*\)/g, '')
  })
  return printReplacement({ expected, actual })
}

/** The oracle `wire` sees a lost precision as two deliveries whose types differ only in their modifiers. */
function ofPrecision(mismatch: Mismatch): Pick<DifferencePattern, 'fault'> {
  const bare = (types: string) => lastLine(types).replaceAll(/ modifier \d+/g, '')
  const isLost =
    decodeMismatch(mismatch).code === 'lost-precision' ||
    bare(mismatch.reference) === bare(mismatch.subject)
  return isLost ? { fault: FAULTS.lostPrecision } : {}
}

function lastLine(text: string): string {
  return text.split('\n').at(-1) ?? ''
}

/** The kind of object that differs, without its name and without names of nodes. */
function withoutNames(found: Mismatch): string {
  return found.mismatch === 'column-names'
    ? 'other names'
    : storedSummary(found).replace(/:.*$/s, '')
}

function moreOrFewer(evidence: Evidence, mismatch: Mismatch): DifferencePattern {
  const sizes = answersAt(evidence, mismatch).map((pair) => pair.map(sizeOf))
  const firstDifference = sizes.find(([ours, theirs]) => ours !== theirs)
  const [ours = 0, theirs = 0] = firstDifference ?? []
  // A server that does not count changed rows says the same number, whether more or fewer were changed.
  const fault = mismatch.mismatch === 'affected-rows' ? { fault: `${theirs} changed` } : {}
  if (theirs >= ours) return { ...plain('more rows'), ...fault }
  return { ...plain('fewer rows'), ...fault, limit: sizeLimit(theirs, 'rows') }
}

function sizeOf(outcome: Outcome | undefined): number {
  if (outcome?.kind === 'rows') return outcome.rows.length
  return outcome?.kind === 'done' ? (outcome.affected ?? 0) : 0
}

function answers(evidence: Evidence, mismatch: Mismatch): string {
  const pairs = answersAt(evidence, mismatch).map((pair) => pair.map(answerKind))
  const [expected, actual] = pairs.find(([ours, theirs]) => ours !== theirs) ?? []
  return expected && actual ? printWrongOutcome({ expected, actual }) : mismatch.mismatch
}

/** `rows`, `done`, `error catalog`, `unknown timeout`. */
export function answerKind(outcome: Outcome | undefined): string {
  if (!outcome) return 'nothing'
  if (outcome.kind === 'error') return `error ${outcome.errorClass}`
  return outcome.kind === 'unknown' ? `unknown ${outcome.reason}` : outcome.kind
}
