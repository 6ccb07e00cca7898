import type { Cell, Column, Row } from '../../core/outcome.js'
import type { CellRule, ColumnRule } from '../../core/statement.js'
import { formatCanonicalElement } from '../../values/canonical.js'
import { type DuckType, parseDuckType } from '../../values/types/duck-type.js'
import type { Tolerance } from './tolerance.js'
import { isWithinTolerance } from './tolerance.js'

const CONTAINERS = new Set(['LIST', 'ARRAY', 'MAP'])

function isContainer(column: Column | undefined): boolean {
  return column?.type.kind === 'duckdb' && CONTAINERS.has(parseDuckType(column.type.name).id)
}

/**
 * Splits a canonical list or map (see values/canonical.ts) into its elements, ignoring commas
 * within an element.
 */
function splitCanonicalElements(canonical: string): readonly string[] {
  const inside = canonical.slice(1, -1)
  if (inside === '') return []
  const elements: string[] = []
  let [start, depth] = [0, 0]
  for (let at = 0; at < inside.length; at += 1) {
    const char = inside[at] as string
    if (char === '"') at = findClosingQuote(inside, at)
    else if ('[{('.includes(char)) depth += 1
    else if (']})'.includes(char)) depth -= 1
    else if (char === ',' && depth === 0) {
      elements.push(inside.slice(start, at))
      start = at + 2
    }
  }
  return [...elements, inside.slice(start)]
}

function findClosingQuote(text: string, start: number): number {
  for (let at = start + 1; at < text.length; at += 1) {
    if (text[at] === '\\') at += 1
    else if (text[at] === '"') return at
  }
  return text.length
}

/**
 * Rows in which ignored values are replaced by placeholders, so that they can be compared exactly
 * apart from the `tolerant` columns.
 */
export interface RuledRows {
  readonly rows: readonly Row[]
  /** The tolerance within which unequal cells still match, by column index. */
  readonly tolerant: ReadonlyMap<number, Tolerance | ListedValue>
}

/** The reference's cell is a list, and the subject's cell of this type must be one of its elements. */
export interface ListedValue {
  readonly elementOf: DuckType
}

export function applyRules(
  rows: readonly Row[],
  columns: readonly Column[],
  rules: readonly ColumnRule[] = [],
): RuledRows {
  const tolerant = new Map(
    rules.flatMap(({ index, rule }) => (isTolerance(rule) ? [[index, rule] as const] : [])),
  )
  const readers = rules
    .filter(({ rule }) => rule !== 'exact' && !isTolerance(rule))
    .map(({ index, rule }) => ({ index, read: createRuleCellReader(rule, index, columns) }))
  if (readers.length === 0) return { rows, tolerant }
  const ruled = rows.map((row) => {
    const changed = [...row]
    for (const { index, read } of readers) changed[index] = read(row)
    return changed
  })
  return { rows: ruled, tolerant }
}

/** Whether two rows match in the columns that have a tolerance. The caller compares the other cells. */
export function isNear(one: Row, other: Row, tolerant: RuledRows['tolerant']): boolean {
  return [...tolerant].every(([index, rule]) => {
    const [left, right] = [one[index] ?? null, other[index] ?? null]
    if ('elementOf' in rule) return isListed(left, right, rule.elementOf)
    return isWithinTolerance(left, right, rule)
  })
}

/** A list of an unknown type cannot be split, so it allows every value. */
function isListed(list: Cell, cell: Cell, type: DuckType): boolean {
  if (list === null) return cell === null
  return (
    list.startsWith('?') ||
    splitCanonicalElements(list).includes(formatCanonicalElement(cell, type))
  )
}

function isTolerance(rule: CellRule): rule is Tolerance {
  return typeof rule === 'object' && !('memberOf' in rule)
}

function createRuleCellReader(
  rule: CellRule,
  index: number,
  columns: readonly Column[],
): (row: Row) => Cell {
  const cellOf = (row: Row): Cell => row[index] ?? null
  if (rule === 'any') return () => '…'
  if (rule === 'presence') return (row) => (cellOf(row) === null ? null : '…')
  if (rule === 'bag') return (row) => sortCellElements(cellOf(row), columns[index])
  if (typeof rule === 'object' && 'memberOf' in rule) {
    return (row) => maskIfListMember(row, index, { list: rule.memberOf, columns })
  }
  return cellOf
}

function sortCellElements(cell: Cell, column: Column | undefined): Cell {
  if (cell === null) return null
  // In DuckDB's own text form, elements may contain commas. Sorting the comma-separated pieces is
  // still independent of the element order.
  if (isContainer(column) && cell.startsWith('?'))
    return cell.replaceAll(/(?<=^\?"[[{]).*(?=[\]}]"(?: as |$))|(?<=" as ).*/gs, (all) =>
      all.split(', ').sort().join(', '),
    )
  if (!isContainer(column)) return [...cell].sort().join('')
  return `${cell[0]}${[...splitCanonicalElements(cell)].sort().join(', ')}${cell.at(-1)}`
}

/**
 * Replaces a cell with a placeholder if it is an element of the list column. Any other cell is
 * kept, and so differs.
 */
function maskIfListMember(
  row: Row,
  index: number,
  { list, columns }: { readonly list: number; readonly columns: readonly Column[] },
): Cell {
  const [cell, elements] = [row[index] ?? null, row[list] ?? null]
  if (elements === null || !isContainer(columns[list])) return cell
  const texts = [cell === null ? 'NULL' : cell, JSON.stringify(cell)]
  return splitCanonicalElements(elements).some((element) => texts.includes(element))
    ? `(an element of column ${list + 1})`
    : cell
}
