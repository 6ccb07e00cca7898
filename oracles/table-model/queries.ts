import {
  type Cell,
  duckdbTextOf,
  type ErrorClass,
  type Evaluate,
  lostOnWire,
  type Outcome,
  parseDuckType,
  quoteIdentifier,
  type Row,
} from '../../src/building-blocks.js'
import { NotPredicted, printStringLiteral } from './command.js'
import { type ModelColumn, type ModelTable, requireKnownTable, type Tables } from './tables.js'

/** The model predicts that the statement fails with this error class. */
export class Refused extends Error {
  override readonly name = 'Refused'
  constructor(readonly errorClass: ErrorClass) {
    super(errorClass)
  }
}

/**
 * Error classes caused by the data. Any other error means that the model's query is wrong, not the
 * statement.
 */
const DATA_ERROR_CLASSES: ReadonlySet<ErrorClass> = new Set([
  'conversion',
  'out-of-range',
  'invalid-input',
])

type Answer = Extract<Outcome, { kind: 'rows' }>

/**
 * Runs a model query. A data error throws Refused, because the modeled statement must fail
 * in the same way.
 */
export async function runModelQuery(evaluate: Evaluate, query: string): Promise<Answer> {
  const outcome = await evaluate(query)
  if (outcome.kind === 'rows') return outcome
  if (outcome.kind === 'error' && DATA_ERROR_CLASSES.has(outcome.errorClass))
    throw new Refused(outcome.errorClass)
  throw new NotPredicted('an expression uses objects that the model does not have')
}

/** The column that holds each row's number, which maps result rows back to the model's rows. */
export const ROW = quoteIdentifier('goldeneye row')

/** Builds a CTE from rows of values. Values are written as strings, and each column is cast once. */
export function buildValuesCte(
  name: string,
  columns: readonly Pick<ModelColumn, 'name' | 'type'>[],
  rows: readonly Row[],
): string {
  const types = columns.map(({ type }) => parseDuckType(type))
  if (types.some((type) => lostOnWire(type) !== undefined))
    throw new NotPredicted('it reads a column whose values have no unique text form')
  const values = rows.map(
    (row) => `(${row.map((cell, at) => printCellLiteral(cell, types[at])).join(', ')})`,
  )
  const isEmpty = rows.length === 0
  const nothing = `(${columns.map(() => 'NULL').join(', ')})`
  const casts = columns.map(
    (column, at) => `CAST(c${at} AS ${column.type}) AS ${quoteIdentifier(column.name)}`,
  )
  const places = columns.map((_, at) => `c${at}`).join(', ')
  const from = `(VALUES ${isEmpty ? nothing : values.join(', ')}) AS r(${places})`
  const ending = isEmpty ? ' WHERE false' : ''
  return `${quoteIdentifier(name)} AS (SELECT ${casts.join(', ')} FROM ${from}${ending})`
}

function printCellLiteral(
  cell: Cell | undefined,
  type: ReturnType<typeof parseDuckType> | undefined,
) {
  if (cell === null || cell === undefined || !type) return 'NULL'
  return printStringLiteral(duckdbTextOf(cell, type))
}

/** The columns that a piece of SQL may read: those that it names, or all of them if it uses `*`. */
export type NeededColumns = ReadonlySet<string> | 'all'

/**
 * Builds a CTE for a model table, optionally renamed. With `isNumbered`, the first column is the
 * row number.
 */
export function buildTableCte(
  table: ModelTable & { readonly rows: ReadonlyMap<number, Row> },
  needed: NeededColumns,
  { name = table.name, isNumbered = false } = {},
): string {
  const used = [...table.columns.keys()].filter(
    (at) => needed === 'all' || needed.has(table.columns[at]?.name.toLowerCase() ?? ''),
  )
  // A relation needs at least one column, even if the query only counts its rows.
  const isHidden = isNumbered || used.length === 0
  const number = { name: 'goldeneye row', type: 'INTEGER' }
  const columns = used.map((at) => table.columns[at] as ModelColumn)
  const rows = [...table.rows].map(([key, row]) => {
    const cells = used.map((at) => row[at] ?? null)
    return isHidden ? [String(key), ...cells] : cells
  })
  return buildValuesCte(name, isHidden ? [number, ...columns] : columns, rows)
}

/**
 * Builds a WITH clause from the CTEs in `more` and the named tables. Returns an empty string if
 * there are none.
 */
export function buildWithClause(
  tables: Tables,
  names: Iterable<string>,
  needed: NeededColumns,
  more: readonly string[] = [],
): string {
  const read = [...new Set(names)].filter((name) => tables.has(name))
  const all = [
    ...more,
    ...read.map((name) => buildTableCte(requireKnownTable(tables, name), needed)),
  ]
  return all.length === 0 ? '' : `WITH ${all.join(', ')} `
}
