import type { MissingValue } from '../../core/assertion.js'
import type { Column, Row } from '../../core/outcome.js'
import type { Determined } from '../determined/determined.js'
import { findTieGroups } from '../determined/tie-groups.js'
import type { MatchedResults } from './match-results.js'
import { matchRows } from './row-match.js'

/**
 * Lists the values of one column that the subject did not return. The column is compared as a
 * multiset, so that the result for a cell does not depend on bugs in its neighbors.
 */
export function listMissingValues(
  { columns, left, right, tolerant }: MatchedResults,
  at: number,
  comparison: Determined,
): MissingValue[] {
  const project = (rows: readonly Row[]): Row[] => rows.map((row) => [row[at] ?? null])
  const isSortKey = comparison.ties?.keys.includes(at)
  const expected = project(isSortKey ? left : dropCutTies({ columns, rows: left }, comparison))
  const tolerance = tolerant.get(at)
  const diff = matchRows(
    expected,
    project(right),
    false,
    new Map(tolerance ? [[0, tolerance]] : []),
  )
  if (diff.kind !== 'content') return []
  const partners = new Map(diff.onlyReference.map((row, index) => [row, diff.onlySubject[index]]))
  return expected
    .toSorted(compareCells)
    .flatMap((row, index) =>
      partners.has(row)
        ? [{ position: index + 1, expected: row[0] ?? null, actual: partners.get(row)?.[0] }]
        : [],
    )
}

/** If LIMIT or OFFSET cuts through rows with equal sort keys, any of those rows may be returned. */
function dropCutTies(
  result: { readonly columns: readonly Column[]; readonly rows: readonly Row[] },
  { ties, rows }: Determined,
): readonly Row[] {
  if (rows !== 'ties' || !ties) return result.rows
  const { first, last } = ties.cut
  return findTieGroups(result, ties.keys)
    .filter(({ from, to }) => !(first && from === 0) && !(last && to === result.rows.length))
    .flatMap(({ from, to }) => result.rows.slice(from, to))
}

function compareCells([left = null]: Row, [right = null]: Row): number {
  if (left === right) return 0
  if (left === null || right === null) return left === null ? -1 : 1
  return left < right ? -1 : 1
}

/** Expectation files store hashes of this text, so it must not change. */
export function printActualValue({ actual }: MissingValue): string {
  if (actual === undefined) return 'no row'
  return actual === '' || actual === 'NULL' ? `'${actual}'` : (actual ?? 'NULL')
}
