import {
  type Column,
  type Dice,
  findTypeNameByOid,
  pickAny,
  questionText,
  quoteIdentifier,
  quoteString,
  type Rows,
  shuffle,
} from '../../src/building-blocks.js'

export const ORACLE = 'pruned-reads'

/** Two ways to compute one value of a table. */
interface ReadPair {
  readonly name: string
  /** A query that an engine can answer from statistics, from an index, or by skipping data. */
  readonly pruned: string
  /** The same as an aggregate of `v`, the column's values. */
  readonly scanned: string
}

/** The queries of one check, which all read the same column. */
export interface ColumnReads {
  readonly table: string
  readonly column: string
  readonly pairs: readonly ReadPair[]
}

/** The types that have statistics, and min() and max() in both DuckDB and PostgreSQL. */
const ORDERED_TYPE =
  /^(?:U?(?:TINY|SMALL|BIG|HUGE)?INT(?:EGER|[248])?|DECIMAL|NUMERIC|FLOAT[48]?|DOUBLE|DATE|TIMESTAMP)(?:\([\d, ]+\))?$/i
const TEXT_TYPE = /^(?:VARCHAR|TEXT)$/i
/** A value that is the same literal in both dialects. */
const PLAIN_VALUE = /^[\p{L}\d .:/=+%'-]{0,60}$/u
/** Each pair adds a few milliseconds to every write. */
const PAIRS_PER_CHECK = 3

interface SampledTable {
  readonly table: string
  /** Some of its rows, which supply the constants. */
  readonly sample: Rows
  readonly canSort: boolean
  /** Set if text may have a collation, which the scan would lose. */
  readonly skipsText: boolean
}

/** Draws a column and a few queries on it. */
export function drawColumnReads(
  { table, sample, canSort, skipsText }: SampledTable,
  dice: Dice,
): ColumnReads | undefined {
  const isUsable = (type: string): boolean =>
    ORDERED_TYPE.test(type) || (!skipsText && TEXT_TYPE.test(type))
  const chosen = pickAny(
    dice,
    sample.columns.filter((one) => isUsable(getTypeName(one))),
  )
  if (!chosen) return undefined
  const column = quoteIdentifier(chosen.name)
  const position = sample.columns.indexOf(chosen)
  const values = sample.rows.flatMap((row) => row[position] ?? [])
  const value = pickAny(dice, values.filter((text) => PLAIN_VALUE.test(text)).sort())
  const unsorted = [...listAggregates(table, column), ...listFilters(table, column, value)]
  const pairs = [
    ...(canSort ? drawSortedReads(table, column, dice) : []),
    ...shuffle(dice, unsorted),
  ]
  return { table, column, pairs: pairs.slice(0, PAIRS_PER_CHECK) }
}

function getTypeName({ type }: Column): string {
  return (type.kind === 'pg' ? findTypeNameByOid(type.oid) : type.name) ?? ''
}

function listAggregates(table: string, column: string): readonly ReadPair[] {
  return [
    { name: 'minimum', pruned: `SELECT min(${column}) FROM ${table}`, scanned: 'min(v)' },
    { name: 'maximum', pruned: `SELECT max(${column}) FROM ${table}`, scanned: 'max(v)' },
    { name: 'row_count', pruned: `SELECT count(*) FROM ${table}`, scanned: 'count(*)' },
  ]
}

function listFilters(
  table: string,
  column: string,
  value: string | undefined,
): readonly ReadPair[] {
  const constant = value === undefined ? undefined : quoteString(value)
  const tests = {
    null_rows: 'IS NULL',
    non_null_rows: 'IS NOT NULL',
    ...(constant && {
      equal_rows: `= ${constant}`,
      greater_rows: `> ${constant}`,
      rows_up_to: `<= ${constant}`,
    }),
  }
  return Object.entries(tests).map(([name, test]) => ({
    name,
    pruned: `SELECT count(*) FROM ${table} WHERE ${column} ${test}`,
    scanned: `count(CASE WHEN v ${test} THEN 1 END)`,
  }))
}

function drawSortedReads(table: string, column: string, dice: Dice): readonly ReadPair[] {
  return Object.entries({ lowest: 'ASC', highest: 'DESC' }).map(([name, direction]) => {
    const select = `SELECT ${column} FROM ${table} ORDER BY ${column} ${direction}`
    if (dice.chance(3, 4))
      return {
        name,
        pruned: `${select} NULLS LAST LIMIT 1`,
        scanned: direction === 'ASC' ? 'min(v)' : 'max(v)',
      }
    const [nulls, offset] = [dice.pick(['FIRST', 'LAST']), dice.pick([0, 1, 5])]
    return {
      name,
      pruned: `${select} NULLS ${nulls} LIMIT 1 OFFSET ${offset}`,
      scanned: `(array_agg(v ORDER BY v ${direction} NULLS ${nulls}))[${offset + 1}]`,
    }
  })
}

/**
 * Prints one statement, so that both forms read the same snapshot even on a lagging node. The scan
 * passes its values through an array, which hides the table's statistics from the optimizer.
 */
export function printComparison({ table, column, pairs }: ColumnReads): string {
  const items = pairs.map(
    ({ name, pruned, scanned }) => `  (${pruned}) AS ${name}, ${scanned} AS ${name}_by_scan`,
  )
  const differs = pairs.map(({ name }) => `${name} IS DISTINCT FROM ${name}_by_scan`)
  return questionText(
    { oracle: ORACLE, rule: 'scan' },
    ['Returns a row only if a query and a full scan give different results.'],
    `SELECT * FROM (SELECT\n${items.join(',\n')}
  FROM (SELECT unnest(array_agg(${column})) AS v FROM ${table}) AS scanned
) AS results WHERE ${differs.join(' OR ')}`,
  )
}

/** Returns the column that a statement of `printComparison` reads. */
export function findScannedColumn(sql: string): string | undefined {
  return /\bunnest\(array_agg\("((?:[^"]|"")+)"\)\)/.exec(sql)?.[1]?.replaceAll('""', '"')
}
