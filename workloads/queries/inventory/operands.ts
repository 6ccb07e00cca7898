import {
  ANY_ORDER,
  cross,
  ORDERED,
  type Statement,
  statement,
} from '../../../src/building-blocks.js'

// A server that plans or rewrites queries treats a column, an expression and a parameter differently
// in each clause. These tables cross them, on the table `t` of inventory.ts.

type Parameters = Statement['params']

const bindInteger = (text: string | null) => ({ type: 'INTEGER', text })

const OPERANDS: readonly (readonly [sql: string, params?: Parameters])[] = [
  ['t.n'],
  ['t.n % 4'],
  ['t.n * $1', [bindInteger('-1')]],
  ['t.s'],
  ['upper(t.s)'],
  ['t.s || $1', [{ type: 'VARCHAR', text: 'b' }]],
  ['t.d'],
  ['t.d + $1::INTEGER', [bindInteger('1')]],
  ['(t.n > 3)'],
]

const JOINED = 't LEFT JOIN t AS u ON u.k = t.n'
const SORT_ORDERS = cross(['', ' DESC'], ['', ' NULLS FIRST', ' NULLS LAST']).map((parts) =>
  parts.join(''),
)

/** `@` stands for the operand. Each ORDER BY at the end of a query is total. */
const PLACES = [
  ...SORT_ORDERS.map((order) => `SELECT t.k, t.s FROM t ORDER BY @${order}, t.k`),
  'SELECT * FROM t ORDER BY @ DESC, t.k LIMIT 4 OFFSET 1',
  `SELECT t.k, u.s FROM ${JOINED} ORDER BY @, t.k`,
  `SELECT @ AS v, t.k FROM ${JOINED} ORDER BY 1 DESC, 2`,
  'SELECT @ AS v, count(*) AS c FROM t GROUP BY v ORDER BY v',
  'SELECT DISTINCT @ AS v FROM t',
  'SELECT DISTINCT ON (v) @ AS v, t.k FROM t ORDER BY v, t.k DESC',
  'SELECT min(@) AS low, max(@) AS high, count(@) AS c, count(DISTINCT @) AS different FROM t',
  'SELECT count(*) FILTER (WHERE @ IS NULL) AS c FROM t',
  "SELECT string_agg(t.k::VARCHAR, ',' ORDER BY @, t.k) AS v FROM t",
  'SELECT t.k % 3 AS g FROM t GROUP BY g HAVING count(@) > 3',
  'SELECT t.k FROM t WHERE @ > (SELECT min(@) FROM t)',
  'SELECT t.k, u.v FROM t FULL JOIN (SELECT @ AS v FROM t WHERE t.k < 6) AS u ON u.v = @',
  'SELECT t.k, count(*) OVER (PARTITION BY @) AS c, rank() OVER (ORDER BY @) AS r, lag(@) OVER (ORDER BY t.k) AS v FROM t',
  'SELECT @ AS v FROM t EXCEPT ALL SELECT @ FROM t WHERE t.k < 6',
  'WITH w AS (SELECT t.k, @ AS v FROM t) SELECT k FROM w WHERE v IN (SELECT v FROM w WHERE k < 4)',
]

export function listOperandQueries(): readonly Statement[] {
  return cross(PLACES, OPERANDS).map(([place, [operand, params]]) =>
    buildQuery(
      place.replaceAll('@', () => operand),
      params,
    ),
  )
}

/** `@` stands for the column, and `$1` and `$2` for two values. */
const PREDICATES = [
  '@ = $1 OR @ = $2',
  '@ >= $1 AND @ < $2',
  '@ IN ($1, $2)',
  '@ NOT IN ($1, $2)',
  '@ BETWEEN $1 AND $2',
  '@ IS DISTINCT FROM $1 AND NOT @ = $2',
]

const VALUE_PAIRS = [
  ['2', '3'],
  ['2', '2'],
  [null, '2'],
  ['2', null],
] as const

/** Filters the key and another column by each predicate. One more query shows whether the rest is false or NULL. */
export function listPredicateQueries(): readonly Statement[] {
  const outputs = PREDICATES.map((one, at) => `(${one}) AS v${at}`).join(', ')
  const forms = [
    ...PREDICATES.map((one) => `SELECT k FROM t WHERE ${one}`),
    `SELECT k, ${outputs} FROM t`,
  ]
  return cross(forms, ['k', 'n'], VALUE_PAIRS).flatMap(([form, column, values]) => {
    const sql = form.replaceAll('@', column)
    const inlined = sql.replaceAll(/\$(\d)/g, (_, number) => values[number - 1] ?? 'NULL')
    return [buildQuery(inlined), buildQuery(sql, values.map(bindInteger))]
  })
}

/** The comparison is declared, because the SQL alone does not show that `k` is unique. */
function buildQuery(sql: string, params?: Parameters): Statement {
  const compare = / FROM .* ORDER BY /.test(sql) ? ORDERED : ANY_ORDER
  return statement(sql, { compare, ...(params && { params, delivery: 'extended' }) })
}
