import { ANY_ORDER, cross, type Statement, statement } from '../../../src/building-blocks.js'

// The aggregates and window functions that PostgreSQL has too, on the table `t` of inventory.ts.
// test/postgres/overloads.ts compares them with both catalogs.

const call = (names: string, args: string) => names.split(' ').map((name) => `${name}(${args})`)

const EXACT = [
  ...call('count min max sum mode bit_and bit_or bit_xor', 'n'),
  ...call('bool_and bool_or', 'n > 0'),
  ...call('regr_count', 'n, k'),
  ...call('array_agg string_agg', 's ORDER BY k'),
]

/** Their last digits depend on the order of the rows. */
const ROUNDED = [
  ...call('avg stddev stddev_pop stddev_samp variance var_pop var_samp', 'n'),
  ...call('corr covar_pop covar_samp regr_avgx regr_avgy regr_intercept regr_r2', 'n, k'),
  ...call('regr_slope regr_sxx regr_sxy regr_syy', 'n, k'),
]

/** All rows, one row, only a NULL, and no row. */
const INPUTS = ['', ...['k = 1', 'k = 5', 'k = 0'].map((one) => ` FILTER (WHERE ${one})`)]

/** Results are text, because some servers cannot send a list or a HUGEINT. */
export function listAggregateQueries(): readonly Statement[] {
  return [
    ...EXACT.map((one) => INPUTS.map((input) => `CAST(${one}${input} AS VARCHAR)`)),
    ...ROUNDED.map((one) => INPUTS.map((input) => `round(${one}${input}, 6)`)),
  ].map(selectFromTable)
}

/** In ascending order. */
const BOUNDS = ['UNBOUNDED PRECEDING', '1 PRECEDING', 'CURRENT ROW', '1 FOLLOWING']
const EXTENTS = BOUNDS.flatMap((start, at) =>
  [...BOUNDS.slice(Math.max(at, 1)), 'UNBOUNDED FOLLOWING'].map(
    (end) => `BETWEEN ${start} AND ${end}`,
  ),
)

const RANKS = call('rank dense_rank percent_rank cume_dist', '')
const SUMS = call('count max', 'k')
const BY_POSITION = [
  ...call('row_number', ''),
  ...call('ntile', '4'),
  ...call('lag lead first_value last_value', 'n'),
  ...call('nth_value', 'n, 2'),
]

/** Crosses each function with each frame. The order has ties only where they cannot change the result. */
export function listWindowQueries(): readonly Statement[] {
  return cross([...RANKS, ...SUMS, ...BY_POSITION], ['ROWS', 'RANGE', 'GROUPS']).map(
    ([one, unit]) => {
      const allowsTies = RANKS.includes(one) || (SUMS.includes(one) && unit !== 'ROWS')
      const order = allowsTies ? 'ORDER BY n' : 'PARTITION BY k % 2 ORDER BY k'
      return selectFromTable([
        'k',
        ...EXTENTS.map((extent) => `${one} OVER (${order} ${unit} ${extent})`),
      ])
    },
  )
}

/** A query has one function, because a call that fails hides the others. */
function selectFromTable(items: readonly string[]): Statement {
  const list = items.map((one, at) => `${one} AS v${at}`).join(', ')
  return statement(`SELECT ${list} FROM t`, { compare: ANY_ORDER })
}
