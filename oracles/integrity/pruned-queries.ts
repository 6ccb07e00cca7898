import {
  type Column,
  type ColumnReads,
  type Dice,
  findTypeNameByOid,
  listAggregates,
  listFilters,
  pickAny,
  quoteIdentifier,
  quoteString,
  type ReadPair,
  type Rows,
  readExtreme,
  shuffle,
} from '../../src/building-blocks.js'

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
  const unsorted = [...listAggregates(table, column), ...listFilters(table, column, tests)]
  const pairs = [
    ...(canSort ? drawSortedReads(table, column, dice) : []),
    ...shuffle(dice, unsorted),
  ]
  return { table, column, pairs: pairs.slice(0, PAIRS_PER_CHECK) }
}

function getTypeName({ type }: Column): string {
  return (type.kind === 'pg' ? findTypeNameByOid(type.oid) : type.name) ?? ''
}

function drawSortedReads(table: string, column: string, dice: Dice): readonly ReadPair[] {
  return (['ASC', 'DESC'] as const).map((direction) => {
    const extreme = readExtreme(table, column, direction)
    if (dice.chance(3, 4)) return extreme
    const [nulls, offset] = [dice.pick(['FIRST', 'LAST']), dice.pick([0, 1, 5])]
    const order = `${direction} NULLS ${nulls}`
    return {
      name: extreme.name,
      pruned: `SELECT ${column} FROM ${table} ORDER BY ${column} ${order} LIMIT 1 OFFSET ${offset}`,
      scanned: `(array_agg(v ORDER BY v ${order}))[${offset + 1}]`,
    }
  })
}

/** Returns the column that a statement of `printComparison` reads. */
export function findScannedColumn(sql: string): string | undefined {
  return /\bunnest\(array_agg\("((?:[^"]|"")[^"]*(?:""[^"]*)*)"\)\)/
    .exec(sql)?.[1]
    ?.replaceAll('""', '"')
}
