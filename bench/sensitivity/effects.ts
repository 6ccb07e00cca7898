import type { EngineResult } from '../../src/lab/engine.js'

/** The result of a statement (`at`), the final rows of a table, or with neither, the final catalog. */
export interface Place {
  readonly at?: number
  readonly table?: string
}

/** What a client sees in one place, as text. */
export interface Observation {
  readonly place: Place
  /** Everything but the values: the command tag, the row count and the column names, or an error class. */
  readonly shape: string
  readonly rows: string
  readonly cells: EngineResult['rows']
  readonly columns: readonly { readonly name: string; readonly values: string }[]
}

/** A place in which two runs differ. */
export interface Effect {
  /** The key of its observation. */
  readonly key?: string
  readonly place: Place
  /** Set if only the values of these columns differ. */
  readonly columns?: readonly string[]
}

export function observe(place: Place, result: EngineResult, isOrdered = false): Observation {
  const { verb, columns = [] } = result
  // A query plan has timings, so it differs between any two runs.
  const rows = columns.some(({ name }) => name === 'explain_value') ? [] : result.rows
  // DuckDB counts the truncated rows, but the command tag has no place for the count.
  const affected = verb === 'TRUNCATE TABLE' ? undefined : result.affected
  const print = (values: readonly unknown[]): string => {
    const lines = values.map(printCell)
    return (isOrdered ? lines : lines.toSorted()).join('\n')
  }
  return {
    place,
    shape: [verb, affected, rows.length, ...columns.map(({ name }) => name)].join(),
    rows: print(rows),
    cells: rows,
    columns: columns.map(({ name }, at) => ({ name, values: print(rows.map((row) => row[at])) })),
  }
}

export function printCell(value: unknown): string {
  return JSON.stringify(value, printNumber)
}

/** JSON has no big integers, NaN or infinities. */
function printNumber(_: string, value: unknown): unknown {
  return typeof value === 'bigint' || typeof value === 'number' ? `#${value}` : value
}

export function listDifferences(
  before: ReadonlyMap<string, Observation>,
  after: ReadonlyMap<string, Observation>,
): readonly Effect[] {
  return [...new Map([...before, ...after])].flatMap(([key, { place }]): Effect[] => {
    const [one, other] = [before.get(key), after.get(key)]
    if (!one || !other || one.shape !== other.shape) return [{ key, place }]
    if (one.rows === other.rows) return []
    const columns = one.columns.filter(({ values }, at) => values !== other.columns[at]?.values)
    return [{ key, place, ...(columns.length > 0 && { columns: columns.map(({ name }) => name) }) }]
  })
}
