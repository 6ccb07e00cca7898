import { firstLine } from '../core/clip.js'
import { type Diagnosed, findRootCause } from '../core/diagnosis.js'
import type { RequestFailure } from '../core/known.js'
import type { AnyMismatch, MismatchFacts } from '../core/mismatch-code.js'
import { severityRank } from '../core/severity.js'
import { FAULTS, isUnreadableChange, type SymptomFacts } from '../core/symptom.js'
import { SYMPTOMS } from '../core/symptom-text.js'
import { RANDOM } from '../sql/function-classes.js'
import { identifierName } from '../sql/identifiers.js'
import { isKeyword } from '../sql/keywords.js'
import { significantTokens, wordOf } from '../sql/lexer.js'
import { listStatementKinds, statementKind } from '../sql/statement-kind.js'
import { classifyValueDifference } from '../values/compare/value-difference.js'
import { parseMarked } from '../values/postgres/column-reader.js'
import { getTextReader } from '../values/postgres/from-pg-text.js'
import { anyDuckType, getBaseTypeName, isList } from '../values/types/duck-type.js'
import type { EventStep } from './events.js'
import { classifyCell, findVerifiedStep, isLostAsNull } from './headline/behavior.js'
import { type CompleteMismatch, completeMismatch } from './headline/complete-mismatch.js'
import { findErrorRow } from './headline/error-row.js'

export interface DisplayGroupOptions {
  /** Regressions of different statement kinds never share a group. */
  readonly isRegression?: boolean
}

/**
 * Returns the key under which reports group a mismatch, reduced or not. `sql` is its statement, or
 * empty if it has none. Equal keys mean a similar symptom, and say nothing about the cause.
 */
export function getDisplayGroup(
  mismatch: AnyMismatch,
  sql: string,
  { isRegression = false }: DisplayGroupOptions = {},
): string {
  const complete = completeMismatch(
    mismatch.code === 'failed-commit-acknowledged' ? COMMIT_TAG : mismatch,
  )
  const { code = mismatch.mismatch, facts } = complete
  if (facts.violation?.omitted) return `${code} | no ${facts.violation.omitted}`
  const symptom = describeSymptom(complete, sql)
  const kinds = [...new Set(listStatementKinds(sql))]
  const kind = isRegression ? kinds.join('; ') : symptom === undefined && classifyBatch(kinds)
  return [code, facts.variant, symptom, kind].filter(Boolean).join(' | ')
}

/** Two oracles report that a failed transaction's COMMIT is tagged COMMIT, each with its own code. */
const COMMIT_TAG: AnyMismatch = { code: 'wrong-tag', facts: { actual: 'COMMIT' }, summary: '' }

/** What `getFindingGroup` reads of a `finding-closed` event. */
export interface GroupedFinding extends Diagnosed {
  readonly id?: string
  readonly mismatch: AnyMismatch & { readonly stepIndex?: number }
  readonly steps: readonly (Partial<EventStep> & Pick<EventStep, 'text'>)[]
  readonly sighting?: { readonly fault?: string; readonly symptom?: SymptomFacts }
  readonly write?: { readonly stepIndex: number; readonly kind?: string; readonly effect?: string }
  readonly hasDied?: boolean
  readonly request?: RequestFailure
}

/**
 * Findings with a named cause share a group only with others that were shown to have it. Wrong rows
 * in a table are grouped by the statement that wrote them, whichever read revealed them.
 */
export function getFindingGroup(
  finding: GroupedFinding,
  options: DisplayGroupOptions = {},
): string {
  const { hasDied, request } = finding
  // A missing result has a group of its own, which concurrent clients share.
  if (request && !request.response.startsWith('missing-'))
    return `${request.response} | ${request.form}`
  // Only a reduced case of a wrong digest has a diagnosis.
  const diagnosis = finding.mismatch.facts?.isQueryOnly ? undefined : finding.diagnosis
  const lastWords = !options.isRegression && getLastWordsGroup(finding.sighting?.symptom)
  const parts = [getSymptomGroup(finding, options), lastWords, diagnosis, hasDied && 'died']
  // One cause can both damage data and crash the server, and neither may hide the other.
  const isFatal = severityRank(finding.mismatch.mismatch ?? '') === severityRank('crash')
  const cause = !isFatal && diagnosis && findRootCause(finding)
  return cause || parts.filter(Boolean).join(' | ')
}

/** A server that says why it closes a connection has another bug for each reason. What follows a colon is usually a value. */
export function getLastWordsGroup({ lastWords = '' }: SymptomFacts = {}): string {
  const message = lastWords.replaceAll(/\btype \w+/g, 'type')
  return maskNamesAndValues(message, '').replace(/(?<![Ee]rror): .*/, '')
}

function getSymptomGroup(finding: GroupedFinding, options: DisplayGroupOptions): string {
  const { mismatch, steps, write } = finding
  // Concurrent clients expect rows only from RETURNING, and their mismatch has no statement.
  const implied = mismatch.code === 'missing-result-set' ? 'RETURNING' : ''
  const sql = steps[(write ?? mismatch).stepIndex ?? -1]?.text ?? implied
  const { effect, detail: emptied } = mismatch.facts ?? {}
  if (effect && emptied && steps.length !== 1) return 'a node has no tables'
  if (effect && mismatch.facts?.isQueryOnly && !write) return 'a wrong digest'
  if (!options.isRegression && continuesAfterError(finding)) return 'a write after an error'
  const { despite = 'success' } = mismatch.facts ?? {}
  if (despite !== 'success' && !write && !options.isRegression) return `wrong data | ${despite}`
  // Wrong data stays apart until its write is known.
  if (effect && !write) return `wrong data | ${finding.id}`
  if (write?.kind && write.stepIndex !== mismatch.stepIndex)
    return `wrong data | ${(mismatch.mismatch === 'nodes' && getDivergenceGroup(write.kind, sql)) || `${write.kind} | ${write.effect}`}`
  if (write && write.stepIndex !== mismatch.stepIndex) {
    const code = mismatch.mismatch === 'nodes' ? 'nodes-diverge' : 'wrong-final-state'
    return getDisplayGroup({ code, facts: { variant: 'rows' }, summary: '' }, sql, options)
  }
  const detail = findErrorRow(finding)
  if (detail !== undefined)
    return getDisplayGroup(
      { code: 'unexpected-error', facts: { detail }, summary: '' },
      sql,
      options,
    )
  const encoding = options.isRegression ? undefined : getEncodingGroup(finding)
  if (encoding) return encoding
  // Concurrent clients report a protocol violation with a code of their own.
  const code = mismatch.code === 'invalid-write-response' ? 'protocol-violation' : mismatch.code
  const group = getDisplayGroup({ ...mismatch, code }, sql, options)
  const verified = findVerifiedStep(finding)
  return verified ? `${group} | after ${statementKind(verified.text)}` : group
}

const RANDOM_CALL = new RegExp(`(?<= with )(?:${RANDOM.join('|')})\\(\\)`)

/**
 * Nodes differ after any write in a batch that reaches only some of them, and a server routes a batch by its first
 * statement. They also differ for every random function that each evaluates itself.
 */
function getDivergenceGroup(writeKind: string, sql: string): string | undefined {
  if (/^[A-Z ]+ in a batch$/.test(writeKind)) return `a batch after ${listStatementKinds(sql)[0]}`
  return RANDOM_CALL.test(writeKind) ? writeKind.replace(RANDOM_CALL, 'a random value') : undefined
}

/** A write that an aborted transaction accepts has a wrong response, and may leave wrong rows too. */
function continuesAfterError({ mismatch, steps, write }: GroupedFinding): boolean {
  const step = steps[(write ?? mismatch).stepIndex ?? -1]
  const isAccepted = write !== undefined || mismatch.code === 'missing-error'
  return isAccepted && ABORTED.test(step?.reference ?? '') && !ABORTED.test(step?.subject ?? '')
}

const ABORTED = /Current transaction is aborted/

const BYTEA_OID = 17

/** Groups the wrong values that the server has encoded in the same way, whatever their types. */
function getEncodingGroup({ mismatch, steps, sighting }: GroupedFinding): string | undefined {
  if (mismatch.code !== 'wrong-value') return undefined
  if (sighting?.fault === FAULTS.rawBytes) return 'wrong-value | raw bytes'
  // A list of an opaque type is compared as text, so only triage has looked at its elements.
  if (sighting?.fault === SYMPTOMS.lostNullElements) return 'wrong-value | LIST null-elements-lost'
  if (isEscapedBlob(mismatch.facts ?? {})) return 'wrong-value | BLOB as its text'
  const isBytea = steps[mismatch.stepIndex ?? -1]?.oid === BYTEA_OID
  const facts = mismatch.facts ?? {}
  // A type that is sent as bytea has both the wrong OID and the format of that OID.
  return isBytea && facts.type !== 'BLOB' && describeTransformation(facts) === 'as bytes'
    ? `wrong-column-type | oid ${BYTEA_OID}`
    : undefined
}

/** Whether a BLOB was sent as DuckDB prints it, `\xFFa`. A client cannot read that, or reads the characters as its bytes. */
function isEscapedBlob({ type, cell }: MismatchFacts): boolean {
  if (type !== 'BLOB' || !cell?.expected || !cell.actual) return false
  const readBytes = (hex: string): string => Buffer.from(hex.slice(2), 'hex').toString('latin1')
  const text = parseMarked(cell.actual, type)?.text ?? readBytes(cell.actual)
  const bytes = text.replaceAll(/\\x([0-9A-F]{2})/g, (hex) => readBytes(hex))
  return bytes !== text && bytes === readBytes(cell.expected)
}

function classifyBatch(kinds: readonly string[]): string {
  return kinds.length > 1 ? 'batch' : kinds.join()
}

/** The facts that group a mismatch whatever its statement. Undefined if the kind of statement does. */
function describeSymptom(
  { code, facts, summary }: CompleteMismatch,
  sql: string,
): string | undefined {
  const { expected, actual, detail } = facts
  switch (code) {
    // Only its summary describes the mismatch of a custom oracle.
    case undefined:
      return `${maskNamesAndValues(summary, sql)} ${statementKind(sql)}`
    case 'wrong-value':
      return describeTransformation(facts)
    case 'wrong-column-type':
      return TEXT_OIDS.test(actual ?? '') ? 'as text' : actual?.replace(/ modifier .*|\(.*/s, '')
    case 'wrong-error-class':
      return actual
    case 'wrong-tag':
      return actual?.replaceAll(/ ?\d+/g, '')
    case 'wrong-status':
      return actual && `${expected} ${actual}`
    case 'missing-error':
      // The reference's message says nothing about what the server did.
      return actual
    case 'unexpected-error':
    case 'protocol-violation':
      return detail && maskNamesAndValues(detail, sql)
    case 'missing-result-set':
      return (
        significantTokens(sql)
          .map(wordOf)
          .find((word) => word === 'RETURNING') ?? ''
      )
    case 'missing-results':
    case 'unexpected-internal-error':
    case 'unexpected-result-set':
    case 'wrong-type-modifier':
    case 'wrong-type-size':
    case 'lost-precision':
    case 'sqlstate-internal':
    case 'sqlstate-unsupported':
    case 'sqlstate-shared':
    case 'sqlstate-missing':
    case 'unrequested-binary':
    case 'misdescribed-format':
      return ''
    default:
      return undefined
  }
}

/** What the server did to a value. A different transformation is a different group, even for one type. */
function describeTransformation(facts: MismatchFacts): string | undefined {
  const { type, cell } = facts
  const difference = classifyCell(facts)
  if (!type || !difference) return type && getTypeFamily(type)
  if (parseMarked(cell?.actual ?? '', type)?.text.startsWith('\\x')) return 'as bytes'
  const { change } = difference
  if (change.code !== 'misread' && differsOnlyInQuotes(facts)) return 'unquoted elements'
  if (isUnreadableChange(change))
    return describeReplacedNull(facts) ?? `unreadable ${getTypeFamily(type)}`
  const family = getBaseFamily(difference.type)
  // An unsigned integer of 2^63 wraps around to its own negative.
  if (
    change.code === 'wrong-sign' &&
    family === 'integer' &&
    SIGN_BITS.includes(cell?.expected ?? '')
  )
    return 'integer overflow'
  if (change.code === 'parts') return `${family} ${change.parts[0]}`
  if (change.code !== 'replaced') return `${family} ${change.code}`
  // The title of this group lists its types.
  if (isLostAsNull(facts)) return 'as NULL'
  return `${family} ${change.expected} ${change.actual}`
}

const SIGN_BITS = [7n, 15n, 31n, 63n, 127n].map((bit) => String(1n << bit))

const TEXT_LIST = anyDuckType('VARCHAR[]')

/** Reads an unreadable list as a list of strings. What replaces a NULL element is a wrong string there, and unreadable in other types. */
function describeReplacedNull({ type = '', cell }: MismatchFacts): string | undefined {
  const text = parseMarked(cell?.actual ?? '', type)?.text
  const actual = text && getTextReader(TEXT_LIST)(text)
  if (!cell || !actual || !isList(anyDuckType(type))) return undefined
  const { change, inside } = classifyValueDifference(cell.expected, actual, TEXT_LIST)
  const isReplaced = inside.length > 0 && change.code === 'replaced' && change.expected === 'null'
  return isReplaced && change.actual === 'empty' ? 'VARCHAR null empty' : undefined
}

/** Without its quotes, an element may be split, become NULL or make its whole list unreadable. */
function differsOnlyInQuotes({ type = '', cell }: MismatchFacts): boolean {
  if (!type.startsWith('VARCHAR[') || !cell?.expected || !cell.actual) return false
  const strip = (text: string): string => text.slice(1, -1).replaceAll(/["\\ ]/g, '')
  return strip(cell.expected) === strip(parseMarked(cell.actual, type)?.text ?? cell.actual)
}

/** text, varchar and their arrays, which servers use for every type that they do not know. */
const TEXT_OIDS = /^oid (?:25|1043|1009|1015)\b/

const TYPE_FAMILIES: readonly (readonly [family: string, names: RegExp])[] = [
  ['integer', /^U?(?:(?:TINY|SMALL|BIG|HUGE)INT|INTEGER)$/],
  ['float', /^(?:FLOAT|DOUBLE)$/],
  ['date and time', /^(?:DATE|TIME)/],
  ['nested', /^(?:STRUCT|MAP|UNION)$/],
]

function getTypeFamily(name: string): string {
  const type = anyDuckType(name)
  return isList(type) ? 'list' : getBaseFamily(getBaseTypeName(type))
}

function getBaseFamily(base: string): string {
  return TYPE_FAMILIES.find(([, names]) => names.test(base))?.[0] ?? base
}

const MESSAGE_LENGTH_MAX = 1_000

/** Masks quoted text, numbers, generated names and the statement's own names in an error message. */
function maskNamesAndValues(message: string, sql: string): string {
  const names = new Set(significantTokens(sql).map(({ text }) => identifierName(text)))
  const isName = (word: string) => /[\d_]/.test(word) || (names.has(word) && !isKeyword(word))
  return (
    firstLine(message)
      .slice(0, MESSAGE_LENGTH_MAX)
      .replaceAll(/"[^"]*"|'[^']*'|\$\{[^{}]*\}/g, '_')
      // What follows a whole clause and a colon is usually the offending value or type.
      .replace(/((?: [^ :]+){3})(?<![Ee]rror): (?!.*Error).*/, '$1')
      .replaceAll(/[\p{L}\p{N}_]+/gu, (word) => (isName(word) ? '_' : word))
      .replaceAll(/-?_(?:[\s.,:-]*_)*/g, '_')
  )
}
