import { isStar, mayBeNondeterministic } from '../../src/building-blocks.js'
import {
  buildPartitionConditions,
  buildViolationQuery,
  failOnAnyRow,
  type Rule,
} from '../contradictions/rule.js'

export const where: Rule = {
  name: 'where',
  says: [
    'a condition is true, false or NULL for each row, so these parts are all rows;',
    'and a filter keeps as many rows as its condition is true for. This gives a row where that is not so.',
  ],
  question: ({ parts: query }) => {
    if (!query) return undefined
    const { ctes, from, condition } = query
    if (condition === undefined || mayBeNondeterministic(ctes, from, condition)) return undefined
    // Instead of a cross product, only the rows that the join keeps are partitioned.
    const whole = query.isJoinedByCondition ? `${from} WHERE (${condition})` : from
    const rows = (filter: string) =>
      `(SELECT count(*) FROM ${whole} ${whole === from ? 'WHERE' : 'AND'} ${filter})`
    const values = [
      `(SELECT count(*) FROM ${whole}) AS every_row`,
      `${rows(whole === from ? condition : `(${condition})`)} AS true_rows`,
      `${rows(`NOT (${condition})`)} AS false_rows`,
      `${rows(`(${condition}) IS NULL`)} AS null_rows`,
      `(SELECT count(CASE WHEN ${condition} THEN 1 END) FROM ${whole}) AS found_true`,
    ]
    const wrong = 'every_row <> true_rows + false_rows + null_rows OR true_rows <> found_true'
    return buildViolationQuery(ctes, values, wrong)
  },
  wrongIn: (answers) => {
    const last = answers.at(-1)
    const row = last?.kind === 'rows' ? last.rows.at(-1) : undefined
    if (!row) return undefined
    const [all, whenTrue, whenFalse, whenNull, found] = row
    const parts = `true for ${whenTrue}, false for ${whenFalse} and NULL for ${whenNull} of ${all} rows`
    const isWhole = Number(all) === Number(whenTrue) + Number(whenFalse) + Number(whenNull)
    if (isWhole) {
      const summary = `a filter keeps ${whenTrue} rows, but its condition is true for ${found}`
      const facts = { expected: String(found), actual: String(whenTrue) }
      return { code: 'filter-count', facts, summary, details: parts }
    }
    const facts = { counts: [whenTrue, whenFalse, whenNull, all].map(String) }
    const summary = `the condition of a query is ${parts}`
    return { code: 'where-partition', facts, summary, details: parts }
  },
}

/**
 * GROUP BY forms that cannot be reused: ALL and ordinals depend on the select list, and grouping
 * sets repeat groups.
 */
const NO_KEYS = /^(?:ALL\b|\d|ROLLUP\b|CUBE\b|GROUPING\b|\*)|,\s*(?:\d|ROLLUP\b|CUBE\b|GROUPING\b)/i

export const having: Rule = {
  name: 'having',
  says: [
    'the condition of HAVING is true, false or NULL for each group, so these parts are all groups;',
    'and HAVING keeps as many as its condition is true for. This gives a row where that is not so.',
  ],
  wrongIn: failOnAnyRow(
    'having-partition',
    'the groups that HAVING keeps and removes do not add up to all groups',
  ),
  question: ({ parts: query }) => {
    if (!query || (query.isJoinedByCondition && !query.having)) return undefined
    const { ctes, from, condition, groupBy, having: own } = query
    if (groupBy === undefined || NO_KEYS.test(groupBy)) return undefined
    // If the query has no HAVING, derive one from its WHERE condition.
    const kept = own ?? (condition && `bool_or(${condition})`)
    if (kept === undefined || mayBeNondeterministic(ctes, from, condition, groupBy, kept))
      return undefined
    const rows = own !== undefined && condition ? `${from} WHERE ${condition}` : from
    const groups = (by: string) => `(SELECT count(*) FROM (SELECT 1 FROM ${rows} GROUP BY ${by}))`
    const [whenTrue, whenFalse, whenNull] = buildPartitionConditions(kept).map((one) =>
      groups(`${groupBy} HAVING ${one}`),
    )
    const found = `(SELECT count(CASE WHEN kept THEN 1 END) FROM (SELECT (${kept}) AS kept FROM ${rows} GROUP BY ${groupBy}))`
    const values = [
      `${groups(groupBy)} AS every_group`,
      `${whenTrue} AS true_groups`,
      `${whenFalse} AS false_groups`,
      `${whenNull} AS null_groups`,
      `${found} AS found_true`,
    ]
    const wrong =
      'every_group <> true_groups + false_groups + null_groups OR true_groups <> found_true'
    return buildViolationQuery(ctes, values, wrong)
  },
}

export const distinct: Rule = {
  name: 'distinct',
  says: [
    'a condition is true, false or NULL for each row, so the different rows of these parts',
    'are the different rows of the whole. This gives a row where their numbers differ.',
  ],
  wrongIn: failOnAnyRow(
    'distinct-partition',
    'the distinct rows of a query differ from those of its partitions',
  ),
  question: ({ parts: query }) => {
    if (!query || query.isJoinedByCondition) return undefined
    const { ctes, items, from, condition, groupBy } = query
    if (condition === undefined || groupBy !== undefined || items.some(isStar)) return undefined
    if (mayBeNondeterministic(ctes, from, condition, ...items)) return undefined
    const list = items.join(', ')
    const parts = buildPartitionConditions(condition).map(
      (one) => `SELECT ${list} FROM ${from} WHERE ${one}`,
    )
    const values = [
      `(SELECT count(DISTINCT row(${list})) FROM ${from}) AS different_rows`,
      `(SELECT count(*) FROM (${parts.join(' UNION ')})) AS in_parts`,
    ]
    return buildViolationQuery(ctes, values, 'different_rows <> in_parts')
  },
}

/** Maps each aggregate to the one that combines its partial results. */
const COMBINING_AGGREGATES: ReadonlyMap<string, string> = new Map([
  ['count', 'sum'],
  ...['sum', 'min', 'max', 'bool_and', 'bool_or', 'bit_and', 'bit_or', 'bit_xor'].map(
    (name) => [name, name] as const,
  ),
])

const CALLS_MAX = 3

export const aggregate: Rule = {
  name: 'aggregate',
  says: [
    'a condition is true, false or NULL for each row, so the aggregates of these parts give',
    'those of all rows. This gives a row where they do not.',
  ],
  question: ({ parts: query }) => {
    if (!query || query.isJoinedByCondition) return undefined
    const { ctes, items, from, condition } = query
    if (condition === undefined || mayBeNondeterministic(ctes, from, condition, ...items))
      return undefined
    const calls = items
      .filter((item) => !isStar(item))
      .flatMap(buildAggregateCalls)
      .slice(0, CALLS_MAX)
    if (calls.length === 0) return undefined
    const list = calls.map(({ call }, at) => `${call} AS v${at}`).join(', ')
    const parts = buildPartitionConditions(condition).map(
      (one) => `SELECT ${list} FROM ${from} WHERE ${one}`,
    )
    const both = calls.map(({ together }, at) => `${together}(v${at}) AS v${at}`).join(', ')
    // Skip floats, whose last digits depend on the order of additions.
    const wrong = calls.map(
      (_, at) => `whole.v${at} IS DISTINCT FROM parts.v${at} AND typeof(whole.v${at}) <> 'DOUBLE'`,
    )
    return `${ctes}${ctes === '' ? '' : ' '}SELECT * FROM (SELECT ${list} FROM ${from}) AS whole,
  (SELECT ${both} FROM (${parts.join('\n    UNION ALL ')}) AS each_part) AS parts
WHERE ${wrong.join('\n  OR ')}`
  },
  wrongIn: failOnAnyRow(
    'aggregate-partition',
    'an aggregate over all rows differs from the combined aggregates of its partitions',
  ),
}

interface Call {
  readonly call: string
  readonly together: string
}

/** Uses an aggregate item as it is, and wraps any other expression in max, min and count. */
function buildAggregateCalls(item: string): readonly Call[] {
  const [, name = ''] = /^(\w+)\(.*\)$/s.exec(item) ?? []
  const together = COMBINING_AGGREGATES.get(name.toLowerCase())
  if (together) return [{ call: item, together }]
  return [
    { call: `max(${item})`, together: 'max' },
    { call: `min(${item})`, together: 'min' },
    { call: `count(${item})`, together: 'sum' },
  ]
}
