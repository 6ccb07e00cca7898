import type { Statement } from '../../../core/statement.js'
import { isStar } from '../../../sql/query-parts.js'
import { splitStatements } from '../../../sql/split.js'
import { SqlText } from '../../../sql/sql-text.js'
import { toSimpleQuery } from '../../../triage/reduce/plans/delivery.js'

const LIST_ENDS = new Set(['FROM', 'WHERE', 'GROUP', 'HAVING', 'WINDOW', 'QUALIFY', 'ORDER'])
/** With these, a shorter select list could make the rows nondeterministic or the query invalid. */
const NEEDS_ALL_ITEMS = new Set(['UNION', 'EXCEPT', 'INTERSECT', 'LIMIT', 'OFFSET', 'FETCH'])

export interface SelectList {
  readonly length: number
  /** Builds the query with only the items at these indexes. */
  readonly keep: (indexes: readonly number[]) => Statement
}

/** Undefined unless the statement is one query with several expressions that can be sent separately. */
export function readSelectList(given: Statement): SelectList | undefined {
  const { same: _, compare, wire, ...one } = given.params.length > 0 ? toSimpleQuery(given) : given
  const hasLinkedColumns = compare?.columns?.some(
    ({ rule }) => typeof rule === 'object' && 'memberOf' in rule,
  )
  // A leading comment addresses another oracle.
  const isQuery = /^(?:SELECT|WITH)\b/i.test(one.sql) && splitStatements(one.sql).length === 1
  if (!isQuery || one.postgres !== undefined || hasLinkedColumns) return undefined
  const sql = new SqlText(one.sql)
  const outer = sql.listTopLevel()
  const select = outer.find((at) => sql.word(at) === 'SELECT')
  if (select === undefined || sql.isAt(select + 1, 'DISTINCT')) return undefined
  if (outer.some((at) => NEEDS_ALL_ITEMS.has(sql.word(at)))) return undefined
  const isEnd = (at: number) => LIST_ENDS.has(sql.word(at)) && sql.word(at - 1) !== 'DISTINCT'
  const end = outer.find((at) => at > select && (isEnd(at) || sql.word(at) === ';'))
  const items = sql.split(select + 1, end).map(({ text }) => text)
  if (items.length < 2 || items.some(isStar)) return undefined
  const { formats: __, ...form } = wire ?? {}
  const tail = end === undefined ? '' : ` ${sql.slice(end)}`
  const keep = (indexes: readonly number[]): Statement => ({
    ...one,
    sql: `${sql.slice(0, select + 1)} ${indexes.map((at) => items[at]).join(', ')}${tail}`,
    ...(Object.keys(form).length > 0 && { wire: form }),
    ...(compare && {
      compare: {
        ...compare,
        rows: compare.rows === 'ordered' ? 'bag' : compare.rows,
        columns: compare.columns
          ?.map(({ index, rule }) => ({ index: indexes.indexOf(index), rule }))
          .filter(({ index }) => index >= 0),
      },
    }),
  })
  return { length: items.length, keep }
}
