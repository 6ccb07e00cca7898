import type { Rows } from '../../../core/outcome.js'
import type { QueryShape } from '../../../sql/query-shape.js'
import { findClosingBracket, type PlacedToken } from '../../../sql/query-tokens.js'
import { findUnorderedCalls, findWindowAfter } from '../unordered-calls.js'
import { sliceTokenText } from './query-text.js'
import { ALLOWED_ROWS_MAX, type AskReference } from './ties.js'

type Tokens = readonly PlacedToken[]

const FRAME_UNITS = new Set(['ROWS', 'RANGE', 'GROUPS'])
const FRAME_WORDS =
  /^(?:BETWEEN|AND|UNBOUNDED|PRECEDING|FOLLOWING|CURRENT|ROW|EXCLUDE|GROUP|TIES|NO|OTHERS)$/

/**
 * Asks the reference whether the rows that tie in the window of column `index` also agree in the
 * function's arguments and in all other columns. If so, every order of ties gives the same multiset.
 */
export async function hasOnlyEqualTies(
  { sql, shape, reference }: { sql: string; shape: QueryShape; reference: Rows },
  index: number,
  ask: AskReference,
): Promise<boolean> {
  const [items] = shape.arms
  const item = items?.length === reference.columns.length ? items[index] : undefined
  const hasEveryRow = shape.arms.length === 1 && !shape.limit && !shape.hasQualify
  if (!item || !hasEveryRow || reference.rows.length > ALLOWED_ROWS_MAX) return false
  // Floating-point sums still depend on how the additions are grouped.
  const type = reference.columns[index]?.type
  if (type?.kind !== 'duckdb' || /\b(?:FLOAT|DOUBLE)\b/.test(type.name)) return false
  const probe = buildProbe(sql, item)
  const result = probe === undefined ? undefined : await ask(probe)
  if (result?.rows.length !== reference.rows.length) return false
  const groups = new Set(result.rows.map((row) => row[index]?.split(':')[0]))
  return groups.size === new Set(result.rows.map((row) => JSON.stringify(row))).size
}

/** Replaces the window call with the text `<number of the tie group>:<arguments>`. */
function buildProbe(sql: string, item: Tokens): string | undefined {
  const [call, ...others] = findUnorderedCalls(item, () => false)
  if (call?.kind !== 'window' || !call.isWhole || others.length > 0) return undefined
  const close = findClosingBracket(item, 1)
  const window = findWindowAfter(item, close)
  const keys = window?.specification && readSortKeys(sql, window.specification)
  const [first, last] = [item[0], window && item[window.end]]
  if (!keys || !first || !last || item[close + 1]?.word !== 'OVER') return undefined
  const inputs = sliceTokenText(sql, item.slice(2, close)).replace(
    /^\*$|^DISTINCT\b|\b(?:IGNORE|RESPECT)\s+NULLS$/gi,
    '',
  )
  const order = keys.length > 0 ? `ORDER BY ${keys.join(', ')}` : ''
  const label = `dense_rank() OVER (${order}) || ':' || row(${inputs || 0})::VARCHAR`
  return `${sql.slice(0, first.start)}${label}${sql.slice(last.start + 1)}`
}

/** Returns the PARTITION BY and ORDER BY lists, unless the window inherits some or its frame is not constant. */
function readSortKeys(sql: string, tokens: Tokens): readonly string[] | undefined {
  const starts = tokens.flatMap(({ word, depth }, at) =>
    depth === tokens[0]?.depth && (FRAME_UNITS.has(word) || tokens[at + 1]?.word === 'BY')
      ? [at]
      : [],
  )
  if (tokens.length > 0 && starts[0] !== 0) return undefined
  const clauses = starts.map((start, at) => tokens.slice(start, starts[at + 1]))
  const isList = (clause: Tokens) => clause[1]?.word === 'BY'
  const frame = clauses.flatMap((clause) => (isList(clause) ? [] : clause.slice(1)))
  if (!frame.every(({ kind, word }) => kind === 'number' || FRAME_WORDS.test(word)))
    return undefined
  return clauses.filter(isList).map((clause) => sliceTokenText(sql, clause.slice(2)))
}
