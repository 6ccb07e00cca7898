import type { AllowedPart, AllowedValues } from '../../core/allowed-rows.js'
import { LOCATION } from '../../core/mismatch-location.js'
import type { Column, Row, Rows } from '../../core/outcome.js'
import type { Profile } from '../../core/profile.js'
import type { ColumnRule } from '../../core/statement.js'
import { parseDuckType } from '../../values/types/duck-type.js'
import {
  type Difference,
  describeChange,
  describeRow,
  describeRows,
  describeSides,
  rowFacts,
} from '../describe.js'
import type { Determined } from '../determined/determined.js'
import { applyRules, type ListedValue } from './cell-rule.js'
import { type ComparableRows, comparableRows } from './cells.js'
import { diffRows, type RowDiff, serializeRow } from './row-diff.js'
import { matchRows } from './row-match.js'

interface AllowedRules {
  readonly comparison: Determined
  readonly profile: Profile
  readonly both: ComparableRows
}

/**
 * Checks the nondeterministic parts of a result against the other results that the reference could
 * have returned.
 */
export function compareAllowed(
  reference: Rows,
  subject: Rows,
  { comparison, profile, both }: AllowedRules,
): Difference | undefined {
  const { parts, values } = comparison.allowed ?? {}
  if (parts) {
    const comparable = toComparableParts(parts, [reference, subject], profile)
    return describeDisallowedRow(
      findDisallowedRow(both.subject, comparable, comparison.allowed?.varying),
      reference.columns,
    )
  }
  if (!values) return undefined
  const listed = { ...values, rows: toComparable({ ...reference, ...values }, subject, profile) }
  const answers = [both.reference, both.subject].map((rows) =>
    diffAgainstValueLists(listed, { columns: reference.columns, rows }, comparison.columns),
  )
  // The protocol may lose different details of a type inside a list. If even the reference's rows
  // do not match the lists, the lists are unusable.
  if (answers[0]?.kind !== 'same') return undefined
  return (
    describeUnlistedValue(answers[1], values, reference.columns) ??
    compareRowNumbers(both, values, reference)
  )
}

function toComparable(allowed: Rows, subject: Rows, { types }: Profile): readonly Row[] {
  return comparableRows(allowed, { ...subject, rows: [] }, types).reference
}

/** Caches, because all pages of a cursor may share one part with all its rows. */
const comparableCache = new WeakMap<
  readonly Row[],
  { readonly types: string; readonly profile: Profile; readonly rows: readonly Row[] }
>()
const countCache = new WeakMap<
  readonly Row[],
  { readonly varying: string; readonly counts: ReadonlyMap<string, number> }
>()

/** Removes the details from the allowed rows that the subject's protocol or profile loses. */
export function toComparableParts(
  parts: readonly AllowedPart[],
  [reference, subject]: readonly [Rows, Rows],
  profile: Profile,
): readonly AllowedPart[] {
  const types = subject.columns.map(({ type }) => type.kind).join()
  return parts.map((part) => {
    const known = comparableCache.get(part.rows)
    if (known?.types === types && known.profile === profile) return { ...part, rows: known.rows }
    const rows = toComparable({ ...reference, rows: part.rows }, subject, profile)
    if (rows !== part.rows) comparableCache.set(part.rows, { types, profile, rows })
    return { ...part, rows }
  })
}

/** Returns a function that identifies a row by all but its `varying` columns. */
export function createRowKey(varying: readonly number[] = []): (row: Row) => string {
  return (row) => serializeRow(row.filter((_, at) => !varying.includes(at)))
}

/** Counts the rows by their key. */
export function countRows(
  rows: readonly Row[],
  varying: readonly number[] = [],
): ReadonlyMap<string, number> {
  const known = countCache.get(rows)
  if (known?.varying === varying.join()) return known.counts
  const counts = new Map<string, number>()
  for (const key of rows.map(createRowKey(varying))) counts.set(key, (counts.get(key) ?? 0) + 1)
  if (rows.length > 1) countCache.set(rows, { varying: varying.join(), counts })
  return counts
}

interface RowOutsidePart {
  readonly row: Row
  readonly part: AllowedPart
}

/**
 * Returns the first row that is not allowed in its part of the result, or that appears more often
 * than allowed. The `varying` columns are left out.
 */
export function findDisallowedRow(
  rows: readonly Row[],
  parts: readonly AllowedPart[],
  varying: readonly number[] = [],
): RowOutsidePart | undefined {
  const toKey = createRowKey(varying)
  for (const part of parts) {
    const counts = countRows(part.rows, varying)
    const used = new Map<string, number>()
    for (const row of rows.slice(part.from, part.to)) {
      const key = toKey(row)
      const count = (used.get(key) ?? 0) + 1
      if (count > (counts.get(key) ?? 0)) return { row, part }
      used.set(key, count)
    }
  }
  return undefined
}

function describeDisallowedRow(
  found: RowOutsidePart | undefined,
  columns: readonly Column[],
): Difference | undefined {
  if (!found) return undefined
  const { row, part } = found
  const count = part.rows.length
  const heading = `${part.to - part.from} of these rows:\n`
  const wrong = count === 1 ? 'is not the only row' : `is none of the ${count} rows`
  return {
    mismatch: 'value',
    code: 'wrong-value',
    summary: `(${describeRow(row)}) ${wrong} that can appear at this position`,
    ...describeSides(
      [part.rows, [row]],
      (rows, side) => (side === 0 ? heading : '') + describeRows(columns, rows),
    ),
    [LOCATION]: { row },
  }
}

/**
 * Compares rows as a multiset, requiring the cells of some columns to be among the values listed in
 * `allowed`.
 */
export function diffAgainstValueLists(
  allowed: AllowedValues,
  answer: Pick<Rows, 'columns' | 'rows'>,
  rules: readonly ColumnRule[] = [],
): RowDiff {
  const others = rules.filter(({ index }) => !allowed.lists.includes(index))
  const left = applyRules(allowed.rows, answer.columns, others)
  const right = applyRules(answer.rows, answer.columns, others)
  const listed = allowed.lists.map((index): readonly [number, ListedValue] => {
    const type = answer.columns[index]?.type
    return [index, { elementOf: parseDuckType(type?.kind === 'duckdb' ? type.name : 'VARCHAR') }]
  })
  return matchRows(left.rows, right.rows, false, new Map([...left.tolerant, ...listed]))
}

function describeUnlistedValue(
  diff: RowDiff | undefined,
  { lists }: AllowedValues,
  columns: readonly Column[],
): Difference | undefined {
  if (diff?.kind !== 'content') return undefined
  const shown = diff.onlyReference.map((row) =>
    row.map((cell, index) => (lists.includes(index) ? `one of ${cell}` : cell)),
  )
  const pair = [shown[0] ?? [], diff.onlySubject[0] ?? []] as const
  return {
    mismatch: 'value',
    code: 'wrong-value',
    summary: describeChange(columns, pair),
    ...describeSides(
      [shown, diff.onlySubject],
      (rows) => describeRows(columns, rows),
      rowFacts(pair),
    ),
  }
}

/**
 * Checks that the row numbers match as a multiset. Each may be valid for its own row while two tied
 * rows wrongly share one.
 */
function compareRowNumbers(
  both: ComparableRows,
  { numbering }: AllowedValues,
  { columns }: Rows,
): Difference | undefined {
  for (const index of numbering) {
    const [left, right] = [both.reference, both.subject].map((rows) =>
      rows.map((row) => [row[index] ?? null]),
    )
    const diff = diffRows(left ?? [], right ?? [], false)
    if (diff.kind !== 'content') continue
    const column = columns.slice(index, index + 1)
    return {
      mismatch: 'value',
      code: 'wrong-value',
      summary: `column ${column[0]?.name} numbers the rows differently`,
      reference: describeRows(column, diff.onlyReference),
      subject: describeRows(column, diff.onlySubject),
    }
  }
  return undefined
}
