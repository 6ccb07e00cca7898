import type { AllowedValues } from '../../../core/allowed-rows.js'
import type { Rows } from '../../../core/outcome.js'
import type { QueryShape } from '../../../sql/query-shape.js'
import { MATCHED_ROWS_MAX } from '../../rows/row-match.js'
import { mapItemsToColumns } from '../select-items.js'
import { ALLOWED_ROWS_MAX, type AskReference } from './ties.js'
import { buildValueList, type ValueList } from './value-lists.js'

interface ListedColumn extends ValueList {
  readonly index: number
}

/**
 * Reruns the query with each nondeterministic column replaced by the list of its allowed values.
 * Returns undefined if that is unsupported or too expensive.
 */
export async function fetchAllowedValues(
  { sql, shape, reference }: { sql: string; shape: QueryShape; reference: Rows },
  loose: ReadonlySet<number>,
  ask: AskReference,
): Promise<AllowedValues | undefined> {
  const [items] = shape.arms
  const isPlain = shape.arms.length === 1 && !shape.limit && shape.distinct === 'no'
  if (!items || !isPlain || reference.rows.length > MATCHED_ROWS_MAX) return undefined
  const places = mapItemsToColumns(items, reference.columns.length)
  const listed = items.flatMap((item, at): readonly ListedColumn[] => {
    const [index, ...more] = places?.[at] ?? []
    const list = index !== undefined && loose.has(index) ? buildValueList(sql, item) : undefined
    return list && index !== undefined && more.length === 0 ? [{ ...list, index }] : []
  })
  if (listed.length === 0) return undefined
  const body = stripOrderBy(sql, shape)
  if (!(await isAffordable(body, listed, ask))) return undefined
  const answer = await ask(replaceCalls(body, listed, ({ sql: list }) => list))
  if (!answer || answer.rows.length !== reference.rows.length) return undefined
  return {
    columns: answer.columns,
    rows: answer.rows,
    lists: listed.map(({ index }) => index),
    numbering: listed.flatMap(({ index, isNumbering }) => (isNumbering ? [index] : [])),
  }
}

/** Strips ORDER BY, which could name a replaced column. The rows are compared as a multiset here anyway. */
function stripOrderBy(sql: string, { tokens, order }: QueryShape): string {
  const [first] = order?.[0] ?? []
  const by = first ? tokens[tokens.indexOf(first) - 2] : undefined
  const [start, last] = [tokens[0]?.start ?? 0, tokens.at(-1)]
  const end = by?.start ?? (last && last.start + last.text.length)
  // Replace leading parentheses with spaces, so that every token keeps its offset.
  return ' '.repeat(start) + sql.slice(start, end)
}

async function isAffordable(sql: string, listed: readonly ListedColumn[], ask: AskReference) {
  const sized = listed.filter(({ size }) => size !== undefined)
  if (sized.length === 0) return true
  const answer = await ask(replaceCalls(sql, listed, ({ size }) => size ?? 'NULL'))
  const counts = answer?.rows.flatMap((row) => sized.map(({ index }) => Number(row[index])))
  return counts !== undefined && counts.reduce((sum, count) => sum + count, 0) <= ALLOWED_ROWS_MAX
}

function replaceCalls(
  sql: string,
  listed: readonly ListedColumn[],
  write: (list: ValueList) => string,
): string {
  return listed.toReversed().reduce((text, list) => {
    const [first, last] = [list.call[0], list.call.at(-1)]
    if (!first || !last) return text
    return text.slice(0, first.start) + write(list) + text.slice(last.start + last.text.length)
  }, sql)
}
