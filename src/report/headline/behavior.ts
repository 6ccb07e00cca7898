import { clipLine } from '../../core/clip.js'
import type { AnyMismatch } from '../../core/compat/mismatches.js'
import { FAULTS } from '../../core/compat/symptoms.js'
import type { MismatchCode, MismatchFacts } from '../../core/mismatch-code.js'
import { VARYING_KEY } from '../../core/state.js'
import { isUnreadableChange, isUnspecificChange } from '../../core/symptom.js'
import { significantTokens, wordOf } from '../../sql/lexer.js'
import { isSingleValueSelect } from '../../sql/one-value.js'
import { mayChangeRows } from '../../sql/statement-classes.js'
import { isRead, statementKind } from '../../sql/statement-kind.js'
import {
  classifyValueDifference,
  type ValueDifference,
} from '../../values/compare/value-difference.js'
import { parseMarked } from '../../values/postgres/column-reader.js'
import { anyDuckType } from '../../values/types/duck-type.js'
import { selectRelevantSteps } from '../evidence/relevant-steps.js'
import { formatCellPair, resolvePgTypeName, shortenTypeName } from './change-format.js'
import { NO_MESSAGE } from './describe-mismatch.js'
import { findErrorRow } from './error-row.js'
import { isRejectedStep, type TypedFinding, type TypedStep } from './headline-input.js'
import {
  extractSymptomTypes,
  formatNameList,
  listSameFormatSymptoms,
  TYPES_LENGTH_MAX,
} from './scope.js'
import { excerptSql } from './sql-excerpt.js'
import {
  describeProtocolMode,
  findFocus,
  formatAfterStep,
  getMismatchSql,
  getMismatchStep,
  isPlainRead,
} from './statement-format.js'

const SQL_LENGTH_MAX = 45
const MESSAGE_LENGTH_MAX = 110

/** Says what the server did, as its maintainer would: `values of type ENUM arrive as NULL`. Undefined if the facts do not say it. */
export function describeBehavior(finding: TypedFinding): string | undefined {
  const { code, facts } = finding.mismatch
  const error = findErrorRow(finding)
  if (error !== undefined)
    return `${quoteStatement(finding)} fails${describeMode(finding)}, and returns the error as a row: ${clipLine(error, MESSAGE_LENGTH_MAX)}`
  // Either of two protocol modes may be the wrong one.
  return code && !facts.modes ? DESCRIBERS[code]?.(finding, facts) : undefined
}

type Describer = (finding: TypedFinding, facts: MismatchFacts) => string | undefined

const DESCRIBERS: Readonly<Partial<Record<MismatchCode, Describer>>> = {
  'wrong-value': describeValue,
  'wrong-row-count': (finding, { expected, actual }) =>
    expected &&
    actual &&
    describeResult(finding, `${actual} row${actual === '1' ? '' : 's'} instead of ${expected}`),
  'wrong-final-state': (finding, { variant, name, expected, actual }) => {
    if (!name || !expected || !actual) return undefined
    const object = `${variant === 'rows' ? 'table' : variant}${/(?<!row)s$/.test(variant ?? '') ? ' of' : ''} ${name}`
    if (`${variant}:` === VARYING_KEY) return `table ${name} has ${actual} instead of ${expected}`
    if (actual === 'absent') return `the server lacks the ${object}`
    if (expected === 'absent') return `the ${object} should not exist`
    if (variant !== 'rows') return `the catalog has a different definition for the ${object}`
    const write = selectRelevantSteps(finding).findLast(({ text }) =>
      mayChangeRows(statementKind(text)),
    )
    return `${object} ends with ${expected === actual ? 'wrong values' : `${actual} instead of ${expected}`}${formatAfterStep(write)}`
  },
  'unexpected-error': (finding, { detail }) =>
    detail === undefined || !getMismatchSql(finding)
      ? undefined
      : `${quoteStatement(finding)} fails${describeMode(finding)}: ${clipLine(detail, MESSAGE_LENGTH_MAX) || NO_MESSAGE}`,
  'missing-error': (finding, { actual, detail = '' }) => {
    if (actual) return `errors arrive as result rows, for ${listStatements(finding)}`
    return getMismatchSql(finding)
      ? `${quoteStatement(finding)} succeeds${describeMode(finding)} instead of failing: ${clipLine(detail, MESSAGE_LENGTH_MAX)}`
      : undefined
  },
  'missing-result-set': (finding) => {
    const words = significantTokens(getMismatchSql(finding)).map(wordOf)
    const clause = words.includes('RETURNING') ? ' … RETURNING' : ''
    return (
      words[0] && `no rows are sent for ${listStatements(finding)}${clause}${describeMode(finding)}`
    )
  },
  'unexpected-result-set': (finding) =>
    `an unexpected result set is sent for ${listStatements(finding)}`,
  'wrong-column-type': (finding, { type, actual }) =>
    type &&
    `columns of type ${listTypes(finding)} are described as ${resolvePgTypeName(actual) ?? actual}`,
  'wrong-type-modifier': (finding, { type, actual }) =>
    type && `columns of type ${listTypes(finding)} are described as ${actual}`,
  'connection-closed': (finding, { inFlight }) => {
    const { sighting, hasDied, mismatch } = finding
    const types = [
      ...(sighting?.types ?? []),
      ...extractSymptomTypes(listSameFormatSymptoms(finding)),
    ]
    // A server that stayed down may have died of an earlier statement, which the headline names.
    const isOfTypes = sighting && isSingleValueSelect(sighting) && new Set(types).size > 1
    if (!isOfTypes || inFlight || mismatch.expected.kind === 'error') return undefined
    return `the server ${hasDied ? 'crashes' : 'closes the connection'} on values of type ${formatTypes(types)}${describeMode(finding)}`
  },
}

function describeValue(finding: TypedFinding, facts: MismatchFacts): string | undefined {
  const { type, cell } = facts
  const { change } = classifyCell(facts) ?? {}
  if (!type || !cell || !change) return undefined
  // The headline names these encoding bugs, which says more than one of their values.
  const fault = finding.sighting?.fault
  if (fault === FAULTS.unquotedElements || fault === FAULTS.rawBytes) return undefined
  const marked = parseMarked(cell.actual ?? '', type)
  const [expected, actual] = formatCellPair(cell.expected, marked?.text ?? cell.actual)
  const [types, mode] = [listTypes(finding), describeMode(finding)]
  const isComputed = Boolean(finding.sighting?.uses?.length) && !finding.scope
  if (isComputed || isUnspecificChange(change))
    return describeResult(finding, `${actual} instead of ${expected}`)
  if (marked?.reads)
    return `clients misread values of type ${types}${mode}: ${actual} (${marked.reads})`
  if (marked && isUnreadableChange(change))
    return `values of type ${types} arrive in a wrong format${mode}: ${actual} for ${expected}`
  if (getMismatchStep(finding)?.params && finding.steps.length === 1)
    return `a parameter of type ${shortenTypeName(type)} is altered: ${expected} comes back as ${actual}`
  if (isLostAsNull(facts)) return `values of type ${types} arrive as NULL${mode}`
  return `${types}: ${expected} arrives as ${actual}${mode}`
}

/** Attributes a wrong result to its query, or to the statement whose effect the query reads. */
function describeResult(finding: TypedFinding, result: string): string | undefined {
  const before = finding.steps[(finding.mismatch.stepIndex ?? 0) - 1]
  const verified =
    isRejectedStep(before) && isPlainRead(getMismatchSql(finding))
      ? before
      : findVerifiedStep(finding)
  if (verified) return `a table shows ${result}${formatAfterWrite(finding, verified)}`
  if (!getMismatchSql(finding)) return undefined
  return `${quoteStatement(finding)} returns ${result}${describeMode(finding)}`
}

/** A COMMIT after an error must roll back, so the error explains the expected rows. */
function formatAfterWrite({ steps }: TypedFinding, step: TypedStep): string {
  const before = steps
    .slice(0, steps.indexOf(step))
    .findLast(({ session }) => session === step.session)
  const isAborted = statementKind(step.text) === 'COMMIT' && isRejectedStep(before)
  return formatAfterStep(isAborted ? { ...step, text: `an error and ${step.text}` } : step)
}

/** Classifies the cell of a wrong value. Undefined if the mismatch names none. */
export function classifyCell({ type, cell }: MismatchFacts): ValueDifference | undefined {
  return type && cell
    ? classifyValueDifference(cell.expected, cell.actual, anyDuckType(type))
    : undefined
}

/** Whether an ordinary value arrived as NULL. Every label of an ENUM is ordinary. */
export function isLostAsNull(facts: MismatchFacts): boolean {
  const { type, change } = classifyCell(facts) ?? {}
  if (facts.cell?.actual !== null || change?.code !== 'replaced') return false
  return change.expected === 'value' || type === 'ENUM'
}

/** If a plain read of a table has wrong rows, returns the last statement before it that is not a read. */
export function findVerifiedStep<Step extends { readonly text: string }>(finding: {
  readonly mismatch: AnyMismatch & { readonly stepIndex?: number }
  readonly steps: readonly Step[]
}): Step | undefined {
  const { code, facts = {}, stepIndex = -1 } = finding.mismatch
  const hasWrongRows = code === 'wrong-row-count' || isUnspecificChange(classifyCell(facts)?.change)
  if (!hasWrongRows || !isPlainRead(finding.steps[stepIndex]?.text ?? '')) return undefined
  return finding.steps.slice(0, stepIndex).findLast(({ text }) => !isRead(text))
}

function quoteStatement(finding: TypedFinding): string {
  return excerptSql(getMismatchSql(finding), findFocus(finding), SQL_LENGTH_MAX)
}

function describeMode(finding: TypedFinding): string {
  return describeProtocolMode(getMismatchStep(finding))
}

function listTypes({ scope, mismatch }: TypedFinding): string {
  return formatTypes([mismatch.facts.type ?? [], scope?.types ?? []].flat())
}

function formatTypes(types: readonly string[]): string {
  const names = types.map((type) => shortenTypeName(type).replace(' WITH TIME ZONE', 'TZ'))
  return formatNameList([...new Set(names)], TYPES_LENGTH_MAX, Infinity)
}

function listStatements(finding: TypedFinding): string {
  const { scope, seenAt = [] } = finding
  const kinds = [statementKind(getMismatchSql(finding)), ...(scope?.statements ?? []), ...seenAt]
  return formatNameList([...new Set(kinds.filter(Boolean))], TYPES_LENGTH_MAX) || 'a statement'
}
