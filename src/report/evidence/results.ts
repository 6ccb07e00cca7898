import { clip, excerptFirstDifference } from '../../core/clip.js'
import { VARYING_KEY } from '../../core/state.js'
import type { ObjectSummary, OutcomeSummary } from '../../core/symptom.js'
import { parseMarked } from '../../values/postgres/column-reader.js'
import {
  formatCellPair,
  formatSides,
  removePlaceholders,
  resolvePgTypeName,
} from '../headline/change-format.js'
import { NO_MESSAGE } from '../headline/describe-mismatch.js'
import { findErrorRow } from '../headline/error-row.js'
import { type HeadlineInput, readFinding, type TypedFinding } from '../headline/headline-input.js'
import { getMismatchStep, isAftermath } from '../headline/statement-format.js'
import { expandMessageTypeBytes } from '../message-names.js'
import { formatCount, pluralize } from '../numbers.js'
import { buildSideBySideDiff, type ValueSide } from '../side-by-side.js'
import { escapeInvisible } from '../visible.js'
import { wrapText } from '../wrap-text.js'

export interface ResultLimits {
  readonly columns: number
  readonly linesPerSideMax: number
}

export const FULL_RESULTS: ResultLimits = { columns: 200, linesPerSideMax: 20 }

/** The lines of the expected and of the actual result. */
type Sides = readonly (readonly string[])[]

/** Formats the expected and the actual result, once each. */
export function formatResults(
  logged: HeadlineInput,
  { columns, linesPerSideMax } = FULL_RESULTS,
): readonly string[] {
  const finding = readFinding(logged)
  const { code, facts } = finding.mismatch
  // Neither node is known to be the correct one.
  const nodes = facts.nodes?.map((node, at) => [node, ...(facts.alikeNodes?.[at] ?? [])].join(', '))
  const names = code === 'nodes-diverge' && nodes ? nodes : ['expected', 'got']
  const labels = [...names, 'before'].map((name) => clip(escapeInvisible(name), columns / 2))
  const width = Math.max(...labels.map(({ length }) => length)) + 2
  const limit = (side: readonly string[]): readonly string[] => {
    const lines = side.flatMap((line) =>
      wrapText(escapeInvisible(line) || '(empty)', columns - width),
    )
    const hidden = lines.length - linesPerSideMax
    return hidden > 1
      ? [...lines.slice(0, linesPerSideMax), `… ${pluralize(hidden, 'more line')}`]
      : lines
  }
  const described = describeResults(finding)
  const fitted = described.map(limit)
  const sides = areAlike(fitted)
    ? tellApart(finding, described, columns - width).map(limit)
    : fitted
  return [...sides, limit(facts.previous ? [facts.previous] : [])].flatMap((lines, at) =>
    lines.map((line, index) => (index === 0 ? (labels[at] ?? '') : '').padEnd(width) + line),
  )
}

function areAlike([expected = [], actual = []]: Sides): boolean {
  return expected.join('\n') === actual.join('\n')
}

/** Finds the difference of two results that would print alike, or says that the log does not have it. */
function tellApart({ mismatch, objects }: TypedFinding, described: Sides, columns: number): Sides {
  // The log has a table's digests only if it has no rows, and they would mean nothing to the reader.
  const raw = objects.expected.length > 0 ? [] : [formatSides(mismatch)]
  const pairs = [described.map((lines) => lines.join('\n')), ...raw]
  const [expected, actual] = pairs.find(([one, other]) => one !== other) ?? []
  if (expected === undefined || actual === undefined)
    return [described[0] ?? [], ['a different result, whose difference was not recorded']]
  const { left, right } = excerptFirstDifference(expected, actual, Math.floor(columns / 2))
  return [[left], [right]]
}

/** Describes both results by what differs: a cell, some rows, an object or an error. */
function describeResults(finding: TypedFinding): Sides {
  const { mismatch, objects, steps } = finding
  const error = findErrorRow(finding)
  const { actual } = mismatch
  if (isAftermath(getMismatchStep(finding), finding) && actual.kind === 'unknown')
    return [['the server keeps answering'], [actual.message || actual.reason]]
  if (error !== undefined)
    return [[steps[mismatch.stepIndex ?? -1]?.reference ?? ''], [`a result row: ${error}`]]
  const { reference, subject } = buildSideBySideDiff(...formatSides(mismatch))
  const sides =
    objects.expected.length > 0
      ? [objects.expected, objects.actual].map((all, side, both) =>
          all.map((one, at) => describeObject(dropEqualColumns(one, both[1 - side]?.[at]))),
        )
      : (describeFacts(finding, [reference, subject]) ?? [
          describeOutcome(mismatch.expected, reference),
          describeOutcome(mismatch.actual, subject),
        ])
  const table = describeWrittenTable(finding)
  const [first] = getMismatchStep(finding)?.actual ?? []
  const lastWords =
    actual.kind === 'unknown' && first?.kind === 'error'
      ? [`after the error: ${first.message || NO_MESSAGE}`]
      : []
  const plain = sides.map((lines, at) =>
    [...lines, ...(table[at] ?? []), ...(at === 1 ? lastWords : [])].map(removePlaceholders),
  )
  // The schema of a name may be the whole difference.
  return areAlike(plain) && !areAlike(sides) ? sides : plain
}

/** If the statement with the wrong response also leaves wrong rows, describes those. */
function describeWrittenTable({ write, mismatch }: TypedFinding): Sides {
  if (!write || write.stepIndex !== mismatch.stepIndex) return []
  const { cell, expected, actual } = write.facts ?? {}
  const counts = write.code === 'wrong-row-count' ? [expected, actual] : []
  const states = cell
    ? formatCellPair(cell.expected, cell.actual)
    : counts.map((count) => `${count} row${count === '1' ? '' : 's'}`)
  return states.map((state) => [`then table ${removePlaceholders(write.table)} has ${state}`])
}

function describeFacts(
  { mismatch, write, steps }: TypedFinding,
  sides: readonly ValueSide[],
): Sides | undefined {
  // For a final state, the sides hold the rows that the wrong write left.
  const { code, facts = {} } = write && mismatch.stepIndex === undefined ? write : mismatch
  const { cell, type = '', expected, actual, name, expectedRow } = facts
  const step = steps[mismatch.stepIndex ?? -1]
  if (facts.modes) return undefined
  if (cell) {
    const column = name && expectedRow?.length !== 1 ? `  in column ${name}` : ''
    const sent = parseMarked(cell.actual ?? '', type)?.text ?? cell.actual
    const [right, wrong] = formatCellPair(cell.expected, sent)
    return [[right === wrong ? `${right} in PostgreSQL's format` : right + column], [wrong]]
  }
  if (code === 'protocol-violation' && facts.violation?.omitted)
    return [[facts.violation.omitted], ['a response without it']]
  if (code === 'protocol-violation' && facts.detail)
    return [['a valid response'], [expandMessageTypeBytes(facts.violation?.text ?? facts.detail)]]
  if (code === 'missing-result-set' && step) return [[step.reference], ['no result set']]
  if (code === 'missing-results' && step)
    return [step.expected, step.actual].map(({ length }) => [pluralize(length, 'response')])
  if (!expected || !actual) return undefined
  if (code === 'wrong-column-type') return [[expected], [resolvePgTypeName(actual) ?? actual]]
  if (code !== 'wrong-row-count') return undefined
  return [expected, actual].map((count, at) => {
    const extra = sides[at]?.lines.slice(1).filter(({ differs }) => differs) ?? []
    const rows = extra.map(({ text }) => text)
    return [`${count} row${count === '1' ? '' : 's'}${formatRows(rows, Number(count))}`]
  })
}

/** A table with more columns would push the difference out of view. */
const COLUMNS_MAX = 5

/** Of a wide table whose differing rows pair up, keeps the first column and those that differ. */
function dropEqualColumns(one: ObjectSummary, other: ObjectSummary | undefined): ObjectSummary {
  const { name, columns, extraRows } = one
  if (columns.length <= COLUMNS_MAX || other?.name !== name) return one
  const [ours = [], theirs = []] = [extraRows, other.extraRows].map((rows) =>
    rows.map((row) => row.split(' | ')),
  )
  const isWhole = [...ours, ...theirs].every(({ length }) => length === columns.length)
  if (ours.length !== theirs.length || !isWhole) return one
  const isKept = (_: string, at: number) =>
    at === 0 || ours.some((row, index) => row[at] !== theirs[index]?.[at])
  return {
    ...one,
    columns: columns.filter(isKept),
    extraRows: ours.map((row) => row.filter(isKept).join(' | ')),
  }
}

function describeObject({
  kind,
  name,
  description,
  extraRows,
  extraCount,
  columns,
}: ObjectSummary): string {
  const hasRows = kind === 'rows' || `${kind}:` === VARYING_KEY
  if (!hasRows) return `${kind} ${name}: ${description}`
  const more = extraCount - extraRows.length
  const rows = formatRows(extraRows, Number.parseInt(description, 10))
  const heading = columns.length > 1 ? ` (${columns.join(', ')})` : ''
  return `table ${name}${heading}: ${description}${rows}${more > 0 ? ` and ${formatCount(more)} more that differ` : ''}`
}

/** Lists the rows that only one side has, out of `total` rows. */
function formatRows(rows: readonly string[], total: number): string {
  const list = rows.map((row) => `(${row})`).join(', ')
  return list && `${rows.length === total ? ':' : ', including'} ${list}`
}

function describeOutcome(outcome: OutcomeSummary, { lines, hidden }: ValueSide): readonly string[] {
  switch (outcome.kind) {
    case 'error':
      return [
        `${outcome.message || NO_MESSAGE}${outcome.sqlstate ? ` (SQLSTATE ${outcome.sqlstate})` : ''}`,
      ]
    case 'error-row':
      return [`a result row: ${outcome.message}`]
    case 'unknown':
      return [outcome.message || outcome.reason]
    case 'done':
      return ['success, without a result set']
    default: {
      // Equal lines must not push the difference out of view.
      const shown = lines.filter(
        ({ differs }, at) => differs || at === 0 || lines.length <= SHORT_RESULT_LINES,
      )
      const rest = hidden + lines.length - shown.length
      return [
        ...shown.map(({ text }) => text),
        ...(rest > 0 ? [`… ${pluralize(rest, 'other line')}`] : []),
      ]
    }
  }
}

const SHORT_RESULT_LINES = 4
