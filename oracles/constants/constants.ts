import { isStar, mayBeNondeterministic, type QueryParts } from '../../src/building-blocks.js'
import { defineContradictionOracle } from '../contradictions/contradiction-oracle.js'
import { buildViolationQuery, failOnAnyRow, type Rule } from '../contradictions/rule.js'
import { replaceConstantsWithColumns } from './columns-for-constants.js'

/** Functions that describe how an expression is written or stored rather than its value. */
const ABOUT_EXPRESSION = /\b(?:alias|typeof|pg_typeof|get_type|vector_type|stats)\s*\(/i

const columns: Rule = {
  name: 'columns',
  says: [
    'a query with constants has the same rows as the one that reads them from the columns of one_row.',
    'This compares the numbers of rows and sums over the hashes of their texts, and gives a row where they differ.',
  ],
  question: ({ parts: query }) => {
    if (!query) return undefined
    const { ctes, from, condition, groupBy } = query
    const items = query.items.filter((item) => !ABOUT_EXPRESSION.test(item))
    if (groupBy !== undefined || items.some(isStar)) return undefined
    if (mayBeNondeterministic(ctes, from, condition, ...items)) return undefined
    return buildConstantsCheck({ ...query, items })
  },
  wrongIn: failOnAnyRow(
    'constant-folding',
    'a query returns different rows if its constants are replaced with columns',
  ),
}

function buildConstantsCheck({ ctes, items, from, condition }: QueryParts): string | undefined {
  const list = items.map((item, at) => `${item} AS x${at}`).join(', ') || 'true AS x'
  const replaced = replaceConstantsWithColumns([
    list,
    ...(condition === undefined ? [] : [condition]),
  ])
  if (!replaced) return undefined
  const { withConstants, withColumns, constants } = replaced
  const names = constants.map((_, at) => `c${at}`).join(', ')
  const oneRow = `(VALUES (${constants.join(', ')})) AS one_row(${names})`
  const values = [
    `${buildChecksumQuery(withConstants, from)} AS with_constants`,
    `${buildChecksumQuery(withColumns, `${from}, ${oneRow}`)} AS with_columns`,
  ]
  return buildViolationQuery(ctes, values, 'with_constants <> with_columns')
}

function buildChecksumQuery([list, condition]: readonly string[], from: string): string {
  const where = condition === undefined ? '' : ` WHERE ${condition}`
  const rows = `(SELECT ${list} FROM ${from}${where}) AS q`
  return `(SELECT 'rows: ' || count(*) || ', hashes: ' || coalesce(sum(hash(q::VARCHAR)), 0) FROM ${rows})`
}

export const constants = defineContradictionOracle({
  name: 'constants',
  summary:
    'Without a reference: a query returns the same rows if its constants are replaced with columns.',
  rules: [columns],
})
