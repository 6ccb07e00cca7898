import {
  type Plan,
  planOfStatements,
  type Statement,
  splitEvenly,
  statement,
  type WorkloadContext,
} from '../../../src/building-blocks.js'
import { listAggregateQueries, listWindowQueries } from './aggregates.js'
import { listKeywordQueries } from './keywords.js'
import { listOperandQueries, listPredicateQueries } from './operands.js'
import { listOverloadQueries, STATEFUL_QUERIES } from './overloads.js'

const QUERIES_PER_PLAN_MAX = 64

/** No column is stored in its sort order, and each but the key has ties and NULLs. */
const ROWS = [
  "7, 20, 'b', '2024-02-29'",
  "2, NULL, 'A', '1999-12-31'",
  "11, -3, NULL, '2024-03-01'",
  "4, 21, 'a', NULL",
  "9, 20, 'ab', '1969-07-20'",
  "1, 2, 'C', '2024-02-29'",
  "12, 0, 'b', '2000-01-01'",
  '5, NULL, NULL, NULL',
  "10, 35, 'B', '2038-01-19'",
  "3, 20, 'c', '1970-01-01'",
  "8, 3, 'aa', '1999-12-31'",
  "6, 2, 'd', '2024-01-31'",
]

/** Builds the queries that every suite has, so that no common form of a query depends on its seed. */
export function buildInventoryPlans(context: WorkloadContext): readonly Plan[] {
  const { supports } = context
  const isKnown = (call: string): boolean =>
    (call.match(/\b[a-z]\w+(?=\()/g) ?? []).every(
      (name) => context.sql?.functions?.has(name) ?? true,
    )
  const table = [
    `CREATE ${supports('schemas') ? '' : 'TEMP '}TABLE t (k INTEGER${supports('on-conflict') ? ' PRIMARY KEY' : ''}, n INTEGER, s VARCHAR, d DATE)`,
    `INSERT INTO t VALUES (${ROWS.join('), (')})`,
  ]
  const ofTable = [...listOperandQueries(), ...listPredicateQueries()]
  const withCalls = [...listAggregateQueries(), ...listWindowQueries()]
  return [
    ...buildPlans('overloads', listOverloadQueries(isKnown)),
    ...buildPlans('overloads', supports('schemas') ? STATEFUL_QUERIES : [], ['CREATE SEQUENCE q']),
    ...buildPlans('clauses', [...ofTable, ...withCalls.filter(({ sql }) => isKnown(sql))], table),
    ...buildPlans('keywords', listKeywordQueries()),
  ]
}

function buildPlans(
  feature: string,
  queries: readonly Statement[],
  setup: readonly string[] = [],
): readonly Plan[] {
  return splitEvenly(queries, QUERIES_PER_PLAN_MAX).map((some) => ({
    ...planOfStatements([...setup.map((sql) => statement(sql)), ...some]),
    ...(setup.length > 0 && { sessions: [{ name: 'a', node: 'leader' }] }),
    features: [feature],
  }))
}
