import type { Evidence } from '../../core/history.js'
import { type DifferingCell, LOCATION } from '../../core/mismatch-location.js'
import type { Cell, Column, Outcome, Row, Rows } from '../../core/outcome.js'
import type { Profile } from '../../core/profile.js'
import type { Mismatch } from '../../core/verdict.js'
import { classifyValueDifference } from '../../values/compare/value-difference.js'
import { rankUnusual } from '../../values/ordinary.js'
import { isMarked, recoverIntendedValue } from '../../values/postgres/column-reader.js'
import { anyDuckType } from '../../values/types/duck-type.js'
import { comparableRows } from './cells.js'
import { diffRows, type RowDiff } from './row-diff.js'
import { inferSentFormats } from './sent-formats.js'

export const PARTNERS_MAX = 200

/** How many rows with more ordinary values are tried in place of the first wrong row. */
const CANDIDATES_MAX = 20

/** Returns the cell that a value mismatch is about. If its oracle names none, that is the step's first wrong cell. */
export function findWrongCell(
  { reference, subject }: Evidence,
  { stepIndex = -1, [LOCATION]: location }: Pick<Mismatch, 'stepIndex' | typeof LOCATION>,
  types: Profile['types'],
): DifferingCell | undefined {
  const actual = subject.records[stepIndex]?.outcomes ?? []
  return (
    location?.cell ??
    reference.records[stepIndex]?.outcomes.flatMap((one, at) =>
      findDifferingCells(one, actual[at], types),
    )[0]
  )
}

/** Returns the cells that differ in the pair of rows that `pickRowPair` chooses. */
export function findDifferingCells(
  reference: Outcome | undefined,
  subject: Outcome | undefined,
  types: Profile['types'],
) {
  if (reference?.kind !== 'rows' || subject?.kind !== 'rows') return []
  if (reference.columns.length !== subject.columns.length) return []
  // Prefer a wrong value to a column that merely arrived in the wrong format.
  const sent = inferSentFormats(subject, reference)
  const wrong = sent === subject ? [] : findFirstPairCells(reference, sent, types)
  return wrong.length > 0 ? wrong : findFirstPairCells(reference, subject, types)
}

function findFirstPairCells(reference: Rows, subject: Rows, types: Profile['types']) {
  const both = comparableRows(reference, subject, types)
  const diff = diffRows(both.reference, both.subject, false)
  if (diff.kind !== 'content') return []
  const [row, partner] = pickRowPair(diff, reference.columns)
  return row.length > 0 && partner.length > 0 ? diffRowCells(reference, row, partner) : []
}

/**
 * Picks the wrong row to show first, and the subject's most similar row. A missing row is empty.
 * The first wrong cell determines the symptom, and so the finding's id. Among the rows with that
 * symptom, the one with the most ordinary value is chosen.
 */
export function pickRowPair(
  { onlyReference, onlySubject }: RowDiff & { readonly kind: 'content' },
  columns: readonly Column[],
): readonly [Row, Row] {
  const partners = onlySubject.slice(0, PARTNERS_MAX)
  const pairAt = (index: number): readonly [Row, Row] => {
    const row = onlyReference[index] ?? []
    return [
      row,
      findMostSimilarRow(row, [...partners.slice(index, index + 1), ...partners], columns) ?? [],
    ]
  }
  const first = pairAt(0)
  const symptom = onlyReference.length > 1 && findSymptom(first, columns)
  if (!symptom) return first
  const candidates = onlyReference
    .slice(0, partners.length)
    .map((row, index) => ({ index, rank: rankUnusual(row[symptom.at] ?? null) }))
    .sort((one, other) => one.rank - other.rank)
  for (const { index } of candidates.slice(0, CANDIDATES_MAX)) {
    const pair = pairAt(index)
    if (findSymptom(pair, columns)?.key === symptom.key) return pair
  }
  return first
}

/**
 * Returns the first column in which two rows differ, and the symptom. Returns undefined for
 * truncated text, whose length is part of the finding's id.
 */
function findSymptom(
  [row, partner]: readonly [Row, Row],
  columns: readonly Column[],
): { readonly at: number; readonly key: string } | undefined {
  const at = row.findIndex((cell, index) => cell !== partner[index])
  const declared = columns[at]?.type
  const type = declared?.kind === 'duckdb' && anyDuckType(declared.name)
  const difference = type && classifyValueDifference(row[at] ?? null, partner[at] ?? null, type)
  if (!difference || difference.change.code === 'truncated') return undefined
  return { at, key: JSON.stringify([at, difference]) }
}

/**
 * Returns the row most similar to `row`. A cell that clients misread counts as its intended value.
 * An unreadable cell could be any value, so it counts half.
 */
export function findMostSimilarRow(row: Row, others: readonly Row[], columns: readonly Column[]) {
  const types = columns.map(({ type }) => type.kind === 'duckdb' && anyDuckType(type.name))
  const likeness = (cell: Cell, at: number) => {
    const meant = cell && types[at] ? (recoverIntendedValue(cell, types[at]) ?? cell) : cell
    return cell === row[at] || meant === row[at] ? 2 : Number(isMarked(cell))
  }
  const counts = others.map((other) => other.reduce((sum, cell, at) => sum + likeness(cell, at), 0))
  return others[counts.indexOf(Math.max(...counts))]
}

function diffRowCells({ columns }: Rows, row: Row, partner: Row) {
  return columns.flatMap((column, at) => {
    const [reference, subject] = [row[at] ?? null, partner[at] ?? null]
    return reference === subject ? [] : [{ column, reference, subject }]
  })
}
