import type { Assertion } from '../core/assertion.js'
import { clip, excerptFirstDifference, firstLine } from '../core/clip.js'
import { unreachable } from '../core/errors.js'
import type { Anomaly, MismatchFacts } from '../core/mismatch-code.js'
import { LOCATION, type MismatchLocation } from '../core/mismatch-location.js'
import {
  type Column,
  type DeclaredType,
  type Outcome,
  type Row,
  UNFINISHED,
} from '../core/outcome.js'
import type { OutcomeSummary } from '../core/symptom.js'
import type { MismatchKind } from '../core/verdict.js'
import { quoteString } from '../sql/identifiers.js'
import { findErrorInRows } from './error-in-rows.js'

const ROWS_SHOWN_MAX = 20

export function typeName(type: DeclaredType): string {
  if (type.kind === 'duckdb') return type.name
  return type.modifier === -1 ? `oid ${type.oid}` : `oid ${type.oid} modifier ${type.modifier}`
}

/** Formats the column names and types, followed by at most twenty rows. */
export function describeRows(columns: readonly Column[], rows: readonly Row[]): string {
  const heading = columns.map((column) => `${column.name} ${typeName(column.type)}`).join(' | ')
  const shown = rows.slice(0, ROWS_SHOWN_MAX).map(describeRow)
  const rest = rows.length - shown.length
  return [heading, ...shown, ...(rest > 0 ? [`and ${rest} more rows`] : [])].join('\n')
}

export function describeRow(row: Row): string {
  return row.map((cell) => (cell === null ? 'NULL' : cell)).join(' | ')
}

/** Quotes the strings that would print like SQL NULL, or like the result of this quoting. */
export function quoteNullStrings(row: Row): Row {
  return row.map((cell) => (cell !== null && /^'*NULL'*$/.test(cell) ? quoteString(cell) : cell))
}

/**
 * Prints the expected and the actual rows. Ids and recorded suites depend on the unquoted texts, so
 * the texts for reports are a separate fact.
 */
export function describeSides(
  both: readonly (readonly Row[])[],
  print: (rows: readonly Row[], side: number) => string,
  facts?: MismatchFacts,
): Pick<Difference, 'reference' | 'subject' | 'facts'> {
  const [reference = '', subject = ''] = both.map(print)
  const sides = both.map((rows, side) => print(rows.map(quoteNullStrings), side))
  const isAmbiguous = sides[0] !== reference || sides[1] !== subject
  return {
    reference,
    subject,
    ...(isAmbiguous ? { facts: { ...facts, sides } } : facts && { facts }),
  }
}

/** The combined length up to which two rows are shown in full. */
const ROWS_LENGTH_MAX = 188
const CELL_SHOWN_MAX = 60
/** Column names are truncated, because a column without an alias is named after its whole expression. */
const NAME_LENGTH_MAX = 30

/**
 * Describes how two rows differ. For long rows, shows only the cell in column `at`, around the
 * position of the difference.
 */
export function describeChange(
  columns: readonly Column[],
  [one, other]: readonly [Row, Row],
  at = one.findIndex((cell, index) => cell !== other[index]),
): string {
  if (rowFacts([one, other]).expectedRow)
    return `expected (${describeRow(one)}), got (${describeRow(other)})`
  const change = excerptFirstDifference(one[at] ?? 'NULL', other[at] ?? 'NULL', CELL_SHOWN_MAX)
  const name = clip(columns[at]?.name ?? String(at + 1), NAME_LENGTH_MAX)
  const far = change.same > CELL_SHOWN_MAX && `at character ${change.same + 1}`
  const where = [one.length > 1 && `in column ${name}`, far].filter(Boolean).join(' ')
  return `${where && `${where}, `}expected ${change.left}, got ${change.right}`
}

/** Returns the summary of a difference, unless it would print the string 'NULL' and SQL NULL alike. Ids depend on the summary. */
export function describeDifference({ summary, facts }: Difference): string {
  const cells = facts?.cell ? [facts.cell.expected, facts.cell.actual] : []
  if (!cells.includes('NULL') || !cells.includes(null)) return summary
  const [expected, actual] = quoteNullStrings(cells).map((cell) => cell ?? 'NULL')
  return `expected ${expected}, got ${actual}`
}

/** The printed cells of an expected and an actual row; empty if they are too long to show in full. */
export function rowFacts([expected, actual]: readonly [Row, Row]): MismatchFacts {
  if (describeRow(expected).length + describeRow(actual).length > ROWS_LENGTH_MAX) return {}
  const print = (row: Row) => quoteNullStrings(row).map((cell) => cell ?? 'NULL')
  return { expectedRow: print(expected), actualRow: print(actual) }
}

export function describeOutcome(outcome: Outcome | undefined): string {
  if (!outcome) return 'nothing was executed'
  switch (outcome.kind) {
    case 'rows': {
      const error = findErrorInRows(outcome)
      const count = formatRowCount(outcome.rows.length)
      return error ? `${count} that holds an error: ${firstLine(error)}` : count
    }
    case 'done':
      return outcome.affected === undefined ? 'done' : `${formatRowCount(outcome.affected)} changed`
    case 'error': {
      if (outcome.errorClass === 'not-sent') return `not sent: ${firstLine(outcome.message)}`
      const code = outcome.lacksSqlstate ? 'without SQLSTATE' : (outcome.sqlstate ?? '')
      return `${`error ${outcome.errorClass} ${code}`.trim()}: ${firstLine(outcome.message)}`
    }
    case 'violation': {
      const due = outcome.unanswered ? `; ${outcome.unanswered} is not answered` : ''
      return `protocol violation: ${outcome.what} (bytes ${outcome.hex})${due}`
    }
    case 'unknown':
      return `unknown (${outcome.reason}): ${firstLine(outcome.detail)}`
    default:
      return unreachable(outcome)
  }
}

/** The typed form of `describeOutcome`. */
export function summarizeOutcome(outcome: Outcome): OutcomeSummary {
  if (outcome.kind === 'error') {
    const { errorClass, sqlstate, lacksSqlstate } = outcome
    const message = firstLine(outcome.message).trim()
    if (errorClass === 'not-sent') return { kind: 'not-sent', message }
    return { kind: 'error', errorClass, ...(sqlstate && !lacksSqlstate && { sqlstate }), message }
  }
  if (outcome.kind === 'unknown') {
    const message = firstLine(outcome.detail)
    const isUnfinished = message.includes(UNFINISHED)
    return { kind: 'unknown', reason: outcome.reason, message, isUnfinished }
  }
  const error = findErrorInRows(outcome)
  if (error) return { kind: 'error-row', message: firstLine(error) }
  const isDone = outcome.kind === 'done' && outcome.affected === undefined
  return isDone ? { kind: 'done' } : { kind: 'other', text: describeOutcome(outcome) }
}

/** The facts of a mismatch whose sides are these outcomes. A side without one is shown as its text. */
export function summarizeSides(
  expected: Outcome | undefined,
  actual: Outcome | undefined,
): MismatchFacts {
  const violation = [expected, actual].find((one) => one?.kind === 'violation')?.facts
  const outcomes = {
    expected: expected && summarizeOutcome(expected),
    actual: actual && summarizeOutcome(actual),
  }
  return { outcomes, ...(violation && { violation }) }
}

export function formatRowCount(count: number): string {
  return `${count} row${count === 1 ? '' : 's'}`
}

/** An anomaly and the sentence that describes it. */
export interface Described extends Anomaly {
  readonly summary: string
}

/** One difference between two outcomes. The oracle adds the step at which it was found. */
export interface Difference extends Partial<Anomaly> {
  readonly mismatch: MismatchKind
  readonly summary: string
  readonly reference: string
  readonly subject: string
  readonly [LOCATION]?: MismatchLocation
}

export function buildDifference(
  mismatch: MismatchKind,
  described: Described,
  [reference = '', subject = '']: readonly string[],
): Difference {
  return { mismatch, ...described, reference, subject }
}

/** Builds a difference whose sides are two whole outcomes. */
export function buildOutcomeDifference(
  mismatch: MismatchKind,
  described: Described,
  both: readonly [Outcome | undefined, Outcome | undefined],
): Difference {
  const facts = { ...described.facts, ...summarizeSides(...both) }
  return buildDifference(mismatch, { ...described, facts }, both.map(describeOutcome))
}

/** Builds an assertion that passes if there is no difference. */
export function buildAssertion(
  name: string,
  difference: Difference | undefined,
  observed = difference?.subject,
): Assertion<Difference> {
  return difference ? { name, failures: [difference], observed } : { name, failures: [] }
}
