import type { TableRows } from '../../core/state.js'
import { quoteIdentifier, quoteString } from '../../sql/identifiers.js'
import { splitQuery } from '../../sql/query-parts.js'
import { subtractRows } from '../state-mismatch.js'
import { type DataDifference, keepColumns, listUnmatchedRows } from './differences.js'

/** An order to try. It is only a guess: a key that names a missing column just fails. */
export interface SortKey {
  readonly sql: string
  /** Set if the key only asks whether the subject has a row's values in these columns. */
  readonly columns?: readonly number[]
}

export const POSITION = 'row_number() OVER ()'

/** Orders that need no knowledge of the rows. */
export const BLIND_KEYS: readonly string[] = [
  `${POSITION} DESC`,
  `hash(${POSITION})`,
  `hash(${POSITION}, 1)`,
  POSITION,
]

/** A key lists the subject's values, so that more rows make it too slow. */
const ROWS_MAX = 10_000
const RANKED_ROWS_MAX = 2000
/** How many of the columns that identify a row are tried, and how many of those that differ. */
const COLUMNS_MAX = 2

/**
 * Orders with the subject's rows first, which explain the rows that it has returned or copied, and
 * with those rows last, which explain the rows that it has changed or deleted. `query` has the difference.
 */
export function listSubjectKeys({ rows }: DataDifference, query = ''): readonly SortKey[] {
  const condition = splitQuery(query)?.condition
  const filters = condition ? sortBothWays(`coalesce((${condition}), false)`) : []
  if (!rows || rows.actual.rows.length > ROWS_MAX) return filters
  const { expected, actual } = rows
  const columns = actual.columns.length > 0 ? actual.columns : expected.columns
  const all = [...columns.keys()]
  const pick = (table: TableRows, some: readonly number[]) =>
    keepColumns({ ...table, columns }, (at) => some.includes(at))
  const isUnique = (at: number) =>
    new Set(actual.rows.map((row) => row[at])).size === actual.rows.length
  const unique = all.filter(isUnique).slice(0, COLUMNS_MAX)
  const wrong = all
    .filter((at) => subtractRows(pick(actual, [at]), pick(expected, [at])).length > 0)
    .slice(0, COLUMNS_MAX)
  const id = unique.slice(0, 1)
  const sets = [...[...wrong, ...unique].map((at) => [at]), all, ...wrong.map((at) => [...id, at])]
  const unmatched = { columns, rows: listUnmatchedRows(rows) }
  const keys = [
    ...sets.flatMap((some) => sortBothWays(printIsIn(pick(actual, some)), some)),
    ...filters,
    // A copy may have other names, and then the first column of its source is the best guess.
    ...unique.map((at) => ({ sql: `${printIsIn(pick(actual, [at]), '#1')} DESC`, columns: [at] })),
    ...id.map((at) => ({ sql: `${printIsIn(pick(unmatched, [at]))} DESC, ${POSITION} DESC` })),
    ...(actual.rows.length > RANKED_ROWS_MAX ? [] : listRankings({ ...actual, columns }, unique)),
  ]
  return [...new Map(keys.map((key) => [key.sql, key])).values()]
}

/** If one column has the numbers that a statement gave to its rows, it shows the order of another. */
function listRankings({ columns, rows }: TableRows, unique: readonly number[]): SortKey[] {
  return unique.flatMap((at) => {
    const by = unique.find((other) => other !== at) ?? at
    const sorted = rows.toSorted((one, other) => Number(one[by]) - Number(other[by]))
    return [sorted, rows].flatMap((some) => {
      const table = keepColumns({ columns, rows: some }, (index) => index === at)
      return [printNames(table), '#1'].map((names) => ({
        sql: `list_position(${printRows(table)}, concat_ws('|', ${names}))`,
      }))
    })
  })
}

function sortBothWays(sql: string, columns?: readonly number[]): SortKey[] {
  return ['DESC', 'ASC'].map((direction) => ({ sql: `${sql} ${direction}`, columns }))
}

function printIsIn(table: TableRows, names = printNames(table)): string {
  return `concat_ws('|', ${names}) IN (SELECT unnest(${printRows(table)}))`
}

function printNames({ columns }: TableRows): string {
  return columns.map(quoteIdentifier).join(', ')
}

/** Like `concat_ws`, this leaves out NULLs. */
function printRows({ rows }: TableRows): string {
  const texts = rows.map((row) => row.filter((cell) => cell !== null).join('|'))
  return `[${[...new Set(texts)].map(quoteString).join(', ')}]::VARCHAR[]`
}

/** One key for each way to take `taken` of `count` rows in order. Undefined if there are more than `most`. */
export function listEveryChoice(count: number, taken: number, most: number): string[] | undefined {
  if (count > most) return undefined
  const positions = Array.from({ length: count }, (_, at) => at + 1)
  let choices: number[][] = [[]]
  for (let left = Math.min(count, taken); left > 0; left -= 1) {
    choices = choices.flatMap((one) =>
      positions.flatMap((at) => (one.includes(at) ? [] : [[...one, at]])),
    )
    if (choices.length > most) return undefined
  }
  return choices.map((one) => `list_position([${one}], ${POSITION})`)
}
