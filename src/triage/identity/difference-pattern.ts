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

/** How the results of a mismatch differ, regardless of the statement and its values. */
export interface DifferencePattern {
  /** `rounded`, `infinity became NULL`, `fewer rows`, `rows where error conversion was right`. */
  readonly how: string
  /**
   * The innermost type that differs, or undefined if no value differs. `inside` lists the types
   * that contain it.
   */
  readonly type?: string
  readonly inside: readonly string[]
  /** The size at which rows or text were truncated, if they were (see size-limit.ts). */
  readonly limit?: string
  /**
   * The underlying bug, if several symptoms share one: for example reordered fields, or an
   * unreadable text with numbers replaced by `n`.
   */
  readonly fault?: string
}

/**
 * Describes how the results of a mismatch differ. The pattern contains no names or values, so two
 * cases with the same bug get the same pattern.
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

/** Returns the pattern of a hang in which every statement was answered and only ReadyForQuery is missing. */
function notReady(evidence: Evidence, mismatch: Mismatch): DifferencePattern | undefined {
  const [before, last] = answersAt(evidence, mismatch).slice(-2)
  if (!before?.[0] || !last || last[0]) return undefined
  const fault = FAULTS.missingReadyForQuery
  return { ...plain(printWrongOutcome({ expected: answerKind(before[0]), actual: fault })), fault }
}

/**
 * Describes why no session could be opened, or the error that the server sent before closing the
 * connection.
 */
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

/** Treats each wrong SQLSTATE as one bug, whichever error carries it and whichever oracle notices it. */
function wrongClass(evidence: Evidence, mismatch: Mismatch): DifferencePattern {
  const { code, facts } = decodeMismatch(mismatch)
  const how = code && !facts.divergence ? storedSentence({ code }) : undefined
  const pattern = how === undefined ? plain(answers(evidence, mismatch)) : { how, inside: [] }
  const said = answersAt(evidence, mismatch).findLast(([, one]) => one?.kind === 'error')?.[1]
  // A mismatch between concurrent clients has no step, so fall back to its facts.
  const sqlstate = said?.kind === 'error' ? said.sqlstate : facts.actual
  // If the server words an error itself, only the SQLSTATE may mark it as internal.
  const isOnlyByCode =
    said?.kind === 'error' &&
    sqlstate === 'XX000' &&
    code === 'unexpected-internal-error' &&
    !/internal|panic|runtime error|exception/i.test(said.message)
  const isOfSqlstate = isOnlyByCode || ((said || sqlstate) && isAboutSqlstate(code))
  return isOfSqlstate ? { ...pattern, fault: `SQLSTATE ${sqlstate}` } : pattern
}

/** Formats a pattern: `DOUBLE in LIST: rounded`. */
export function differencePatternText({ how, type, inside }: DifferencePattern): string {
  const place = inside.map((container) => ` in ${container}`).join('')
  return type === undefined ? how : `${type}${place}: ${how}`
}

/**
 * Merges the violations that one wrong length field can cause, which depend on the bytes that
 * happen to follow it.
 */
export function withoutStrayBytes(pattern: string): string {
  const { code } = decodeViolation(pattern)
  return code === 'wrong-length' || code === 'unknown-message' ? 'a wrong length' : pattern
}

/** Builds a pattern without a type. Replaces numbers with `n`, except in names such as UTF-8. */
function plain(how: string): DifferencePattern {
  return { how: how.replaceAll(/(?<!\w|\w-|')-?\d+/g, 'n'), inside: [] }
}

const NUMBER = /[-+]?\d+(?:\.\d+)?/g

type MismatchStep = Pick<Mismatch, 'stepIndex'>

/** Pairs up both sides' outcomes for each statement of a step. */
function answersAt({ reference, subject }: Evidence, { stepIndex = -1 }: MismatchStep) {
  const [ours, theirs] = [reference.records[stepIndex], subject.records[stepIndex]]
  const count = Math.max(ours?.outcomes.length ?? 0, theirs?.outcomes.length ?? 0)
  return Array.from(
    { length: count },
    (_, at) => [ours?.outcomes[at], theirs?.outcomes[at]] as const,
  )
}

/**
 * Describes how a value differs. The wire oracle compares ways of sending one statement and may
 * report the step with the correct result, so its counterparts are examined too.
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

/**
 * Recognizes a list that arrives as `[1, 2]` in one protocol mode and as an array in another. COPY
 * has no types, so each result is valid by itself.
 */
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

/**
 * Detects raw bytes: no value's text starts with a control character, even inside a list, and the
 * byte ff never occurs in UTF-8.
 */
const RAW = /^\W?[\p{Cc}\xff]/u

function faultOfAnyType({ reference, subject }: DifferingCell, type: DuckType): string | undefined {
  const [ours, theirs] = [reference, subject].map((cell) => foldCanonical(cell, type, BY_NAME))
  if (ours === theirs) return FAULTS.reorderedFields
  // An opaque type accepts any text, so no reader rejects these bytes.
  if (subject?.startsWith('?"') && subject.includes(NUL) && !reference?.includes(NUL))
    return FAULTS.rawBytes
  if (isUnquoted({ reference, subject }, type, inBraces)) return FAULTS.unquotedElements
  // DuckDB's own text form of an ARRAY has no quotes.
  if (isUnquoted({ reference, subject }, type, listText)) return FAULTS.nestedText
  const ofElements = isTextual(type) && mannerOfElements({ reference, subject })
  if (ofElements) return ofElements
  // A wrongly encoded NULL is unreadable in most types, but reads as a different value in a string.
  const text =
    unreadable(subject ?? '', type) ?? (reference === null && subject ? subject : undefined)
  if (RAW.test(text ?? '')) return FAULTS.rawBytes
  if (/^(?:\[|\{"[^"]*":)/.test(text ?? '')) return FAULTS.nestedText
  const shape = text?.replaceAll(NUMBER, 'n')
  // DuckDB stores infinity as a number that reads as a far-off year. Some types can hold that year,
  // and in the others it is unreadable.
  if (/^-?infinity$/.test(reference ?? '') && /n:n|^\+?n+$/.test(shape ?? ''))
    return FAULTS.finiteInfinity
  // Many types wrongly arrive as a bare number, each for a different reason.
  return shape === 'n' ? undefined : shape
}

/** Symptoms that are visible in a list's text, whatever its element type. */
const OF_ELEMENTS: readonly string[] = [SYMPTOMS.lostNullElements, SYMPTOMS.emptyAsNull]

/** Finds an element-level symptom in a list of JSON or VARIANT, which is compared as a whole. */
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

/**
 * Whether a list arrived without the quotes that some of its elements need. Clients then lose,
 * split or alter those elements.
 */
function isUnquoted(
  { reference, subject }: DifferingCell,
  type: DuckType,
  list: CanonicalValueFold['list'],
): boolean {
  if ((type.id !== 'LIST' && type.id !== 'ARRAY') || reference === null || subject === null)
    return false
  // A list of an opaque type is compared as text.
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
  // Identify the bug by the format that arrived, whichever was requested or described.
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
 * Describes a type mismatch without type parameters or the column name. If several columns differ,
 * they are not listed.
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

/**
 * Detects lost precision. The `wire` oracle sees it as two protocol modes whose types differ only
 * in their modifiers.
 */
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

/** Returns the kind of object that differs, without object or node names. */
function withoutNames(found: Mismatch): string {
  return found.mismatch === 'column-names'
    ? 'other names'
    : storedSummary(found).replace(/:.*$/s, '')
}

function moreOrFewer(evidence: Evidence, mismatch: Mismatch): DifferencePattern {
  const sizes = answersAt(evidence, mismatch).map((pair) => pair.map(sizeOf))
  const firstDifference = sizes.find(([ours, theirs]) => ours !== theirs)
  const [ours = 0, theirs = 0] = firstDifference ?? []
  // A server that does not count affected rows always reports the same number, whether that is too
  // high or too low.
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
