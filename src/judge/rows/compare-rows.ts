import type { Column, Row, Rows } from '../../model/outcome.js'
import type { Profile } from '../../model/profile.js'
import type { Ignored } from '../../model/verdict.js'
import { WITHOUT_PROFILE } from '../../model/without-profile.js'
import { getBaseTypeName, parseDuckType } from '../../types/duck-type.js'
import { isFittingOid } from '../../types/fitting-oid.js'
import { findPgTypeByOid, getPgKindOfSharedType, OID } from '../../types/sql-types.js'
import { describeWrongModifier } from '../../types/type-modifier.js'
import { parseMarked } from '../../values/postgres/column-reader.js'
import {
  type Described,
  type Difference,
  describeChange,
  describeRows,
  rowFacts,
  typeName,
} from '../describe.js'
import type { Determined, Ties } from '../determined/determine.js'
import { findTieGroups, sortKeys } from '../determined/tie-groups.js'
import { compareAllowed } from './allowed-rows.js'
import { applyRules, type RuledRows } from './cell-rule.js'
import { comparableRows } from './cells.js'
import { pickRowPair } from './differing-cells.js'
import type { RowDiff } from './row-diff.js'
import { matchRows } from './row-match.js'
import { inferSentFormats } from './sent-formats.js'

export interface RowRules {
  readonly comparison: Determined
  readonly profile: Profile
  /** The endpoint has been seen to send DECIMAL precisions, so a DECIMAL without one has lost it. */
  readonly hasPrecisions?: boolean
}

export function compareRows(reference: Rows, subject: Rows, rules: RowRules) {
  if (rules.comparison.rows === 'none') return { difference: undefined, ignored: [] }
  const difference = compareColumns(reference.columns, subject.columns, rules)
  if (difference) return { difference, ignored: [] }
  const compared = compareInSentFormat(reference, subject, rules)
  const ignored = [
    ...compared.ignored,
    ...noteUnknownTypeOids(subject.columns),
    ...noteUndeclaredTypes(reference.columns, subject.columns, rules.profile),
  ]
  return { ...compared, ignored }
}

/**
 * Notes DuckDB-only types that cannot be checked exactly: several OIDs are valid for them, and only
 * a profile says which one the endpoint uses.
 */
function noteUndeclaredTypes(
  reference: readonly Column[],
  subject: readonly Column[],
  { types }: Profile,
): readonly Ignored[] {
  const isUndeclared = reference.some(({ type }, at) => {
    if (type.kind !== 'duckdb' || subject[at]?.type.kind !== 'pg') return false
    const key = getBaseTypeName(parseDuckType(type.name))
    return getPgKindOfSharedType(key) === undefined && !types.has(key)
  })
  return isUndeclared ? [WITHOUT_PROFILE] : []
}

/**
 * Notes columns with an unknown type OID that the profile allows. Their text is parsed as the
 * reference's type.
 */
function noteUnknownTypeOids(columns: readonly Column[]): readonly Ignored[] {
  return columns.flatMap(({ name, type }) => {
    const isKnown = type.kind !== 'pg' || type.oid === 0 || findPgTypeByOid(type.oid) !== undefined
    if (isKnown) return []
    return [{ what: `the type of column ${name}`, because: `type oid ${type.oid} is not known` }]
  })
}

function compareColumns(reference: readonly Column[], subject: readonly Column[], rules: RowRules) {
  if (reference.length !== subject.length) {
    return buildDifference(
      'type',
      { code: 'wrong-column-count', summary: 'the number of columns differs' },
      [formatColumns(reference), formatColumns(subject)],
    )
  }
  for (const [index, column] of reference.entries()) {
    const other = subject[index] as Column
    if (isUndescribed(other)) continue
    if (isWrittenName(column.name) && column.name !== other.name) {
      const summary = `column ${index + 1} has the wrong name`
      return buildDifference('column-names', { code: 'wrong-column-name', summary }, [
        column.name,
        other.name,
      ])
    }
    const fault = describeWrongType(column, other, rules)
    if (fault) return buildDifference('type', fault, [typeName(column.type), typeName(other.type)])
    const misread = findMisreadModifier(column, other)
    if (misread) return misread
  }
  return undefined
}

/** COPY results have no column names or types. */
export function isUndescribed({ name, type }: Column): boolean {
  return type.kind === 'pg' && type.oid === 0 && name === ''
}

/**
 * Whether the user wrote a column's name. DuckDB names `SELECT 1` after its value, and generates
 * names such as `count_star()` that differ between builds.
 */
export function isWrittenName(name: string): boolean {
  return !/[()"']| COLLATE |^[\d.]+$/.test(name)
}

/** Detects a correct type with a modifier that clients would misread. */
export function findMisreadModifier({ name, type: left }: Column, { type: right }: Column) {
  if (left.kind !== 'duckdb' || right.kind !== 'pg') return undefined
  const misread = describeWrongModifier(parseDuckType(left.name), right.oid, right.modifier)
  if (misread === undefined) return undefined
  const said = `a type with the modifier ${right.modifier}`
  const summary = `column ${name} has ${said}, from which clients read ${misread}`
  return buildDifference('type', { code: 'wrong-type-modifier', summary }, [left.name, said])
}

/** Describes a wrong column type and how clients would read it. Returns undefined if the type is correct. */
function describeWrongType(
  reference: Column,
  subject: Column,
  rules: RowRules,
): Described | undefined {
  const summary = `column ${reference.name} has the wrong type`
  const wrong: Described = { code: 'wrong-column-type', summary }
  const [left, right] = [reference.type, subject.type]
  if (left.kind === 'duckdb' && right.kind === 'duckdb') {
    return left.name === right.name ? undefined : wrong
  }
  if (left.kind === 'pg' && right.kind === 'pg') return left.oid === right.oid ? undefined : wrong
  if (left.kind !== 'duckdb' || right.kind !== 'pg') return undefined
  const type = parseDuckType(left.name)
  const declared = rules.profile.types.get(getBaseTypeName(type))
  if (declared && !declared.oids.includes(right.oid)) return wrong
  if (!declared && !isFittingOid(type, right.oid))
    return { ...wrong, summary: `${summary}: clients read ${getClientTypeName(right.oid)}` }
  const isBare = type.id === 'DECIMAL' && right.oid === OID.numeric && right.modifier < 0
  return isBare && rules.hasPrecisions
    ? { code: 'lost-precision', summary: `${summary}: it has lost its precision` }
    : undefined
}

/** Returns the PostgreSQL type as which clients parse a column, or text for an unknown OID. */
function getClientTypeName(oid: number): string {
  const type = findPgTypeByOid(oid)
  return type ? `${type.kind}${type.isArray ? '[]' : ''}` : 'text'
}

/**
 * An endpoint may send a different format (text or binary) than it declared or was asked for. Wrong
 * values in the actual format are reported before the wrong format.
 */
function compareInSentFormat(reference: Rows, subject: Rows, rules: RowRules) {
  const compared = compareContents(reference, subject, rules)
  const sent = compared.difference ? inferSentFormats(subject, reference) : subject
  const again = sent === subject ? compared : compareContents(reference, sent, rules)
  return again.difference ? again : { ...again, difference: findWrongFormat(subject, sent) }
}

function findWrongFormat(subject: Rows, sent: Rows): Difference | undefined {
  for (const [index, { type }] of subject.columns.entries()) {
    const came = sent.columns[index]?.type
    if (type.kind !== 'pg' || came?.kind !== 'pg') continue
    const [said = 'text', really = 'text'] = [type.format, came.format]
    const facts = { expected: said, actual: really }
    if (type.isUnasked && really === 'binary')
      return buildDifference(
        'protocol',
        { code: 'unrequested-binary', facts: { actual: really }, summary: BINARY_UNASKED },
        ['text', 'binary'],
      )
    if (said === really) continue
    const summary = `results are described as ${said} and come as ${really}`
    return buildDifference('protocol', { code: 'misdescribed-format', facts, summary }, [
      said,
      really,
    ])
  }
  return undefined
}

const BINARY_UNASKED = 'results are sent in binary although the client requested text'

function compareContents(reference: Rows, subject: Rows, rules: RowRules) {
  const { comparison, profile } = rules
  if (comparison.rows === 'columns') return { difference: undefined, ignored: [] }
  if (comparison.rows === 'count') {
    return { difference: compareCounts(reference, subject), ignored: [] }
  }
  const { columns } = reference
  const both = comparableRows(reference, subject, profile.types)
  const left = applyRules(both.reference, columns, comparison.columns)
  const right = applyRules(both.subject, columns, comparison.columns)
  const diff =
    comparison.rows === 'ties' && comparison.ties
      ? matchInTies(left.rows, right.rows, comparison.ties, { columns, tolerant: left.tolerant })
      : matchRows(left.rows, right.rows, comparison.rows === 'ordered', left.tolerant)
  const difference =
    describeRowDiff(diff, {
      columns,
      left: left.rows,
      right: right.rows,
      tolerant: left.tolerant,
    }) ??
    (comparison.allowed && compareAllowed(reference, subject, { ...rules, both }))
  return { difference, ignored: both.ignored }
}

function compareCounts(reference: Rows, subject: Rows): Difference | undefined {
  const [left, right] = [reference.rows.length, subject.rows.length]
  if (left === right) return undefined
  return buildDifference('row-count', describeRowCounts(left, right), [`${left}`, `${right}`])
}

interface RowsOfBothSides {
  readonly columns: readonly Column[]
  readonly left: readonly Row[]
  readonly right: readonly Row[]
  readonly tolerant: RuledRows['tolerant']
}

function describeRowDiff(diff: RowDiff, { columns, left, right, tolerant }: RowsOfBothSides) {
  if (diff.kind === 'same') return undefined
  const shown = (sides: readonly (readonly Row[])[]) =>
    sides.map((rows) => describeRows(columns, rows))
  if (diff.kind === 'order') {
    const summary = `the rows are the same, but row ${diff.rowIndex + 1} is in the wrong position`
    return buildDifference('order', { code: 'wrong-order', summary }, shown([left, right]))
  }
  if (left.length !== right.length) {
    const sides = shown([diff.onlyReference, diff.onlySubject])
    return buildDifference('row-count', describeRowCounts(left.length, right.length), sides)
  }
  const pair = pickRowPair(diff, columns)
  const summary = describeChange(columns, pair, tolerant)
  const sides = shown([
    moveFirst(diff.onlyReference, pair[0]),
    moveFirst(diff.onlySubject, pair[1]),
  ])
  const rule = hasWrongFormat(pair, columns) && { postgresRule: 'value-format' as const }
  const facts = { ...rowFacts(pair), ...rule }
  return buildDifference('value', { code: 'wrong-value', facts, summary }, sides)
}

function moveFirst(rows: readonly Row[], row: Row): readonly Row[] {
  const at = rows.indexOf(row)
  return at <= 0 ? rows : [row, ...rows.toSpliced(at, 1)]
}

/** Whether a PostgreSQL client cannot decode the first wrong cell, or decodes it as a different value. */
function hasWrongFormat([expected, actual]: readonly [Row, Row], list: readonly Column[]): boolean {
  const at = expected.findIndex((cell, index) => cell !== actual[index])
  const type = list[at]?.type
  return type?.kind === 'duckdb' && parseMarked(actual[at] ?? '', type.name) !== undefined
}

function describeRowCounts(reference: number, subject: number): Described {
  return {
    code: 'wrong-row-count',
    facts: { expected: `${reference}`, actual: `${subject}` },
    summary: `the reference has ${reference} row${reference === 1 ? '' : 's'}, the subject ${subject}`,
  }
}

function formatColumns(list: readonly Column[]): string {
  return list.map((column) => `${column.name} ${typeName(column.type)}`).join(', ')
}

function buildDifference(
  mismatch: Difference['mismatch'],
  described: Described,
  [reference, subject]: readonly string[],
): Difference {
  return { mismatch, ...described, reference: reference ?? '', subject: subject ?? '' }
}

/**
 * Compares sort keys position by position, and rows with equal keys as a multiset. In a group that
 * LIMIT or OFFSET may split, only the keys are compared.
 */
function matchInTies(
  reference: readonly Row[],
  subject: readonly Row[],
  { keys, cut }: Ties,
  { columns, tolerant }: { readonly columns: readonly Column[] } & Pick<RuledRows, 'tolerant'>,
): RowDiff {
  if (reference.length !== subject.length) return matchRows(reference, subject, false, tolerant)
  const keyOf = sortKeys(columns, keys)
  const firstOutOfPlace = reference.findIndex((row, at) => keyOf(row) !== keyOf(subject[at] as Row))
  if (firstOutOfPlace >= 0) {
    const diff = matchRows(reference, subject, false, tolerant)
    return diff.kind === 'same' ? { kind: 'order', rowIndex: firstOutOfPlace } : diff
  }
  for (const { from, to } of findTieGroups({ columns, rows: reference }, keys)) {
    if ((cut.first && from === 0) || (cut.last && to === reference.length)) continue
    const [left, right] = [reference.slice(from, to), subject.slice(from, to)]
    const diff = matchRows(left, right, false, tolerant)
    if (diff.kind !== 'same') return diff
  }
  return { kind: 'same' }
}
