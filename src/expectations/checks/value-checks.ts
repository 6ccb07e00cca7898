import type { Determined } from '../../judge/determined/determine.js'
import { findTieGroups } from '../../judge/determined/tie-groups.js'
import { applyRules, type RuledRows } from '../../judge/rows/cell-rule.js'
import { matchRows } from '../../judge/rows/row-match.js'
import type { Cell, Column, Row } from '../../model/outcome.js'
import { rankUnusual } from '../../values/ordinary.js'
import type { NamedCheck, WrongCell } from './check-result.js'

/** Both results as canonical text, with the reference's columns. */
export interface CanonicalResults {
  readonly columns: readonly Column[]
  readonly reference: readonly Row[]
  readonly subject: readonly Row[]
}

/** The indices of the columns whose values the statement determines. */
export function listComparedColumns(columns: readonly Column[], comparison: Determined): number[] {
  const ignored = comparison.columns?.filter(({ rule }) => rule === 'any') ?? []
  return [...columns.keys()].filter((at) => !ignored.some(({ index }) => index === at))
}

/**
 * Compares each column as a multiset of values. Pairing whole rows would make the result for one
 * cell depend on its neighbors, so that fixing one bug could move the failures of another.
 */
export function checkValues(
  results: CanonicalResults,
  comparison: Determined,
  describeType: (column: number) => string,
): ReadonlyMap<number, NamedCheck> {
  const { columns } = results
  const reference = applyRules(results.reference, columns, comparison.columns)
  const subject = applyRules(results.subject, columns, comparison.columns)
  const required = dropCutTies({ columns, rows: reference.rows }, comparison)
  const checkColumn = (at: number): NamedCheck => {
    const name = `value:${at + 1}`
    const rows = comparison.ties?.keys.includes(at) ? reference.rows : required
    const cells = findWrongCells({ ...reference, rows }, subject.rows, at)
      .map((cell) => ({ cell, rank: rankUnusual(cell.expected) }))
      .sort((one, other) => one.rank - other.rank)
      .map(({ cell }) => cell)
    const [first] = cells
    if (!first) return { name }
    const { expected, actual } = first
    const observed = JSON.stringify(cells.map((cell) => cell.actual).sort())
    const title = `Wrong ${describeType(at)}`
    return { name, failure: { kind: 'value', title, expected, actual, observed, cells } }
  }
  return new Map(listComparedColumns(columns, comparison).map((at) => [at, checkColumn(at)]))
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

function findWrongCells(reference: RuledRows, subject: readonly Row[], at: number): WrongCell[] {
  const project = (rows: readonly Row[]): Row[] => rows.map((row) => [row[at] ?? null])
  const expected = project(reference.rows)
  const tolerance = reference.tolerant.get(at)
  const tolerant = new Map(tolerance ? [[0, tolerance]] : [])
  const diff = matchRows(expected, project(subject), false, tolerant)
  if (diff.kind !== 'content') return []
  // The pairing is only displayed. It is exact if both sides return their rows in the same order.
  const partners = new Map(diff.onlyReference.map((row, index) => [row, diff.onlySubject[index]]))
  return expected.toSorted(compareCells).flatMap((row, index) => {
    if (!partners.has(row)) return []
    const partner = partners.get(row)
    const actual = partner ? formatCell(partner[0]) : 'no row'
    return [{ position: index + 1, expected: formatCell(row[0]), actual }]
  })
}

function compareCells([left = null]: Row, [right = null]: Row): number {
  if (left === right) return 0
  if (left === null || right === null) return left === null ? -1 : 1
  return left < right ? -1 : 1
}

function formatCell(cell: Cell = null): string {
  if (cell === '' || cell === 'NULL') return `'${cell}'`
  return cell ?? 'NULL'
}
