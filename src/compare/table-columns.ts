import { ALL_VOLATILE } from '../core/replicas.js'
import { shortHash } from '../core/short-hash.js'
import { ROWS_KEY, type StateContents, type TableRows } from '../core/state.js'

/** How one table differs between two states, without the columns that are excused. */
export interface TableDifference {
  /** All columns of the table. Undefined if only the number of rows could be compared. */
  readonly columns?: readonly string[]
  /** A hash of the second state's wrong data for each part that differs: a column's number, `ROW_COUNT` or `PAIRING`. */
  readonly parts: ReadonlyMap<string, string>
  /** For each column that differs, hashes of what stays the same even if its wrong values are random. */
  readonly shapes?: ReadonlyMap<string, string>
}

export const ROW_COUNT = 'count'
/** The columns that have the right values combine them into different rows. */
export const PAIRING = 'pairing'

const HASH_LENGTH = 8
const SHAPE_HASH_LENGTH = 4

/** Compares a table column by column. Undefined unless the key stands for a table's rows in both states. */
export function compareColumns(
  key: string,
  states: readonly [StateContents, StateContents],
  excused: readonly string[] = [],
): TableDifference | undefined {
  const [expected, actual] = states.map(({ objects }) => objects.get(key)?.split(' ', 1)[0])
  if (!key.startsWith(ROWS_KEY) || expected === undefined || actual === undefined) return undefined
  const parts = new Map(expected === actual ? [] : [[ROW_COUNT, shortHash(actual, HASH_LENGTH)]])
  const isSummed = states.some(({ columnSums }) => columnSums?.has(key))
  const [left, right] = states.map((one) => (isSummed ? one.columnSums : one.tables)?.get(key))
  if (
    excused.includes(ALL_VOLATILE) ||
    !left ||
    !right ||
    left.columns.join() !== right.columns.join()
  )
    return { parts }
  const compare = (part: string, indices: readonly number[]): boolean => {
    const print = isSummed ? printSums : printValues
    const values = print(right, indices)
    const isSame = values === print(left, indices)
    if (!isSame) parts.set(part, shortHash(values, HASH_LENGTH))
    return isSame
  }
  const compared = left.columns.flatMap((name, at) => (excused.includes(name) ? [] : at))
  const same = compared.filter((at) => compare(`${at + 1}`, [at]))
  if (same.length > 1) compare(PAIRING, same)
  const wrong = isSummed ? [] : compared.filter((at) => !same.includes(at))
  const shapes = new Map(wrong.flatMap((at) => hashShapes(right, at)))
  return { columns: left.columns, parts, shapes }
}

/** Whether a part's name stands for the shape of a column, such as `2.nulls`. */
export function isShapePart(name: string): boolean {
  return name.includes('.')
}

function hashShapes({ rows }: TableRows, at: number): readonly (readonly [string, string])[] {
  const values = rows.flatMap((row) => row[at] ?? [])
  const shapes = {
    nulls: rows.length - values.length,
    distinct: new Set(values).size,
    lengths: values.map(({ length }) => length).sort(),
  }
  return Object.entries(shapes).map(([name, shape]) => [
    `${at + 1}.${name}`,
    shortHash(`${shape}`, SHAPE_HASH_LENGTH),
  ])
}

function printSums(table: TableRows, indices: readonly number[]): string {
  const isUsed = (_: unknown, at: number) =>
    indices.length > 1 ? indices.includes(at - 1) : at === 0
  return printValues({ ...table, rows: table.rows.filter(isUsed) }, indices)
}

function printValues({ rows }: TableRows, indices: readonly number[]): string {
  return rows
    .map((row) => JSON.stringify(indices.map((at) => row[at])))
    .sort()
    .join()
}

export function omitColumns(
  { columns, rows }: TableRows,
  names: readonly string[] = [],
): TableRows {
  const isKept = (_: unknown, at: number): boolean => !names.includes(columns[at] ?? '')
  return { columns: columns.filter(isKept), rows: rows.map((row) => row.filter(isKept)) }
}
