import {
  type ColumnReads,
  type Dice,
  listAggregates,
  listFilters,
  quoteIdentifier,
  type ReadPair,
  readExtreme,
  type StoredColumn,
  type StoredTable,
  shuffle,
} from '../../../src/building-blocks.js'

/** Each query takes as long as a write, so a case draws only a few. Most changes concern the first column. */
export function drawStatisticsReads(
  { name, columns }: StoredTable,
  count: number,
  dice: Dice,
): ColumnReads {
  const column = dice.pick(dice.chance(1, 2) ? columns.slice(0, 1) : columns)
  const pairs = shuffle(dice, listStatisticsReads(name, column)).slice(0, count)
  return { table: name, column: quoteIdentifier(column.name), pairs }
}

/** Lists the queries that go wrong if the statistics or an index of a column still describe its old values. */
function listStatisticsReads(table: string, column: StoredColumn): readonly ReadPair[] {
  const { name, bounds: [low, high] = [], isInexact } = column
  const filters = listFilters(table, name, {
    null_rows: 'IS NULL',
    non_null_rows: 'IS NOT NULL',
    ...(low && {
      rows_below_minimum: `< ${low}`,
      rows_at_minimum: `= ${low}`,
      rows_at_maximum: `= ${high}`,
      rows_above_maximum: `> ${high}`,
    }),
  })
  if (!low || isInexact) return filters
  const extremes = [readExtreme(table, name, 'ASC'), readExtreme(table, name, 'DESC')]
  return [...filters, ...listAggregates(table, name), ...extremes]
}
