import type { Column, Row, Rows } from '../../core/outcome.js'
import type { Ties } from '../determined/determined.js'
import { findTieGroups, sortKeys } from '../determined/tie-groups.js'
import { applyRules, type RuledRows } from './cell-rule.js'
import type { ComparableRows } from './cells.js'
import { comparableRows } from './cells.js'
import type { RowRules } from './compare-columns.js'
import type { RowDiff } from './row-diff.js'
import { matchRows } from './row-match.js'

/** Two results in comparable form, and how their rows differ. */
export interface MatchedResults {
  readonly columns: readonly Column[]
  readonly canonical: ComparableRows
  /** The canonical rows of the reference and of the subject, after the statement's cell rules. */
  readonly left: readonly Row[]
  readonly right: readonly Row[]
  readonly tolerant: RuledRows['tolerant']
  readonly diff: RowDiff
}

export function matchResults(
  reference: Rows,
  subject: Rows,
  { comparison, profile }: RowRules,
): MatchedResults {
  const { columns } = reference
  const canonical = comparableRows(reference, subject, profile.types)
  const { rows: left, tolerant } = applyRules(canonical.reference, columns, comparison.columns)
  const { rows: right } = applyRules(canonical.subject, columns, comparison.columns)
  const diff =
    comparison.rows === 'ties' && comparison.ties
      ? matchInTies(left, right, comparison.ties, { columns, tolerant })
      : matchRows(left, right, comparison.rows === 'ordered', tolerant)
  return { columns, canonical, left, right, tolerant, diff }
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
