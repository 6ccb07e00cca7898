import type { Cell, Column, Row, Rows } from '../../core/outcome.js'
import { parseDuckType } from '../../values/types/duck-type.js'

export function findTieGroups(
  { rows, columns }: Pick<Rows, 'rows' | 'columns'>,
  keys: readonly number[],
) {
  const keyOf = sortKeys(columns, keys)
  const groups: { from: number; to: number }[] = []
  let last: string | undefined
  for (const [at, row] of rows.entries()) {
    const key = keyOf(row)
    const group = groups.at(-1)
    if (group && key === last) group.to = at + 1
    else groups.push({ from: at, to: at + 1 })
    last = key
  }
  return groups
}

/** Returns a function that gives two rows the same key if SQL considers them equal in these columns. */
export function sortKeys(
  columns: readonly Column[],
  keys: readonly number[],
): (row: Row) => string {
  const readers = keys.map((key) => [key, sortKeyReader(columns[key])] as const)
  return (row) => JSON.stringify(readers.map(([key, read]) => read(row[key] ?? null)))
}

/** SQL treats some values as equal whose canonical texts differ: 0 and -0, or one month and thirty days. */
function sortKeyReader(column: Column | undefined): (cell: Cell) => Cell {
  if (column?.type.kind !== 'duckdb') return (cell) => cell
  const { name } = parseDuckType(column.type.name)
  if (/\b(FLOAT|DOUBLE)\b/.test(name)) {
    return (cell) => cell?.replaceAll(/(?<![\w.])-0(?![\w.])/g, '0') ?? null
  }
  if (name === 'INTERVAL') return toIntervalSortKey
  return (cell) => cell
}

const MICROS_PER_DAY = 86_400_000_000n

/** DuckDB sorts intervals as if every month had thirty days. */
function toIntervalSortKey(cell: Cell): Cell {
  const parts = /^(-?\d+) months (-?\d+) days (-?\d+) microseconds$/.exec(cell ?? '')
  if (!parts) return cell
  const [months, days, micros] = parts.slice(1).map((part) => BigInt(part))
  return String(((months ?? 0n) * 30n + (days ?? 0n)) * MICROS_PER_DAY + (micros ?? 0n))
}
