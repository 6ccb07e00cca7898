import { getTokenEnd } from '../../sql/lexer.js'
import { queryShape } from '../../sql/query-shape.js'
import { type PlacedToken, placedTokens } from '../../sql/query-tokens.js'
import { isRead } from '../../sql/statement-kind.js'
import type { TextEdit } from '../../sql/text-edits.js'
import { findUnorderedCalls } from '../determined/unordered-calls.js'

type Tokens = readonly PlacedToken[]

/** A place in a statement at which rows arrive in an order that SQL leaves open. */
export interface OrderSite {
  /**
   * Sorts these rows by `key`, after any ORDER BY that they have. The statement then does one of the
   * things that it could do before, whatever the key is. Absent if SQL cannot express the order.
   */
  readonly sortBy?: (key: string) => readonly TextEdit[]
  /** For a LIMIT that is a plain number: a query that counts its input, and how many rows it reads. */
  readonly limit?: { readonly countSql: string; readonly taken: number }
}

/**
 * Lists the sites of one text. Only an experiment shows whether their order matters. The final LIMIT
 * of a query and the calls in its select list are no sites, because their valid results can be listed.
 * `drawsNumbers` means that a column of the written table takes its default from a sequence.
 */
export function listOrderSites(sql: string, drawsNumbers: boolean): readonly OrderSite[] {
  if (!/\b(?:select|from|nextval)\b/i.test(sql)) return []
  const usesOrder = (drawsNumbers && /\binsert\b/i.test(sql)) || HAS_CONFLICTS.test(sql)
  const tokens = placedTokens(sql)
  const levels = splitLevels(tokens)
  // The source of an INSERT may be in parentheses.
  const isBare = tokens.some(
    ({ word, depth }) => depth === 0 && /^(?:SELECT|FROM|VALUES)$/.test(word),
  )
  const isSource = (level: Tokens): boolean => usesOrder && level[0]?.depth === (isBare ? 0 : 1)
  const queries = levels.flatMap((level) => readQuery(sql, level, isSource(level)) ?? [])
  const scans = dependsOnScans(sql) ? levels.flatMap((level) => listScans(sql, level)) : []
  const numbersRows = /\bnextval\b/i.test(sql) && /^\s*UPDATE\b|\bADD\b/i.test(sql)
  return [...queries, ...scans, ...(numbersRows ? [{}] : [])]
}

const HAS_CONFLICTS = /\bON\s+CONFLICT\b|\bOR\s+(?:IGNORE|REPLACE)\s+INTO\b/i

/** The tokens of each statement and of each pair of brackets, without those of deeper brackets. */
function splitLevels(tokens: Tokens): readonly Tokens[] {
  const levels: Tokens[] = []
  const open: PlacedToken[][] = []
  for (const token of tokens) {
    levels.push(...open.splice(token.text === ';' ? 0 : token.depth + 1))
    if (token.text === ';') continue
    open[token.depth] ??= []
    open[token.depth]?.push(token)
  }
  return [...levels, ...open].filter(Boolean)
}

function findWord(level: Tokens, words: RegExp, from = 0): number {
  return level.findIndex(
    ({ word }, at) => at >= from && words.test(word) && level[at - 1]?.text !== '.',
  )
}

/** A subquery with a LIMIT, or the query whose rows a statement stores. */
function readQuery(sql: string, level: Tokens, isSource: boolean): OrderSite | undefined {
  const verb = findWord(level, /^(?:INSERT|CREATE|PREPARE)$/)
  const isNested = level[0]?.depth !== 0 && /^(?:SELECT|FROM|WITH|\()$/.test(level[0]?.word ?? '')
  const start = verb >= 0 ? findWord(level, /^(?:SELECT|FROM|WITH)$/, verb) : isNested ? 0 : -1
  if (start < 0) return undefined
  const end = level.findIndex(
    ({ word }, at) =>
      at > start &&
      /^(?:RETURNING |ON CONFLICT$|WITH (?:NO|DATA)$)/.test(`${word} ${level[at + 1]?.word}`),
  )
  const query = level.slice(start, end < 0 ? undefined : end)
  const limit = findWord(query, /^(?:LIMIT|OFFSET|FETCH)$/)
  const order = findWord(query, /^ORDER$/)
  const isSet = findWord(query, /^(?:UNION|EXCEPT|INTERSECT)$/) >= 0
  const isTotal = order >= 0 && query[order + 2]?.word === 'ALL'
  if (isTotal || (limit < 0 && !isSource)) return undefined
  const from = query[0]?.start ?? 0
  const to = getTokenEnd(query.at(limit < 0 ? -1 : limit - 1))
  const bodyEnd = order < 0 ? to : getTokenEnd(query[order - 1])
  const tail = limit < 0 ? [] : query.slice(limit).map(({ text }) => text)
  const [, count, offset = 0] = /^LIMIT (\d+)(?: OFFSET (\d+))?$/i.exec(tail.join(' ')) ?? []
  // A key numbers the rows before these clauses remove or multiply them.
  const keepsRows = findWord(query, /^(?:DISTINCT|QUALIFY|UNNEST|SAMPLE)$/) < 0
  return {
    // The ORDER BY of a set operation takes no expressions.
    sortBy: (key) => [
      ...(isSet ? [insertAt(from, 'SELECT * FROM ('), insertAt(bodyEnd, ') AS goldeneye_s')] : []),
      insertAt(to, `${order < 0 ? ' ORDER BY' : ','} ${key}`),
    ],
    ...(count &&
      keepsRows && {
        limit: {
          countSql: `SELECT count(*) FROM (${sql.slice(from, bodyEnd)})`,
          taken: Number(count) + Number(offset),
        },
      }),
  }
}

function insertAt(start: number, text: string): TextEdit {
  return { start, end: start, text }
}

/** Whether the statement numbers rows, picks one of several, or gathers them. */
function dependsOnScans(sql: string): boolean {
  const { tokens, elsewhere } = queryShape(sql)
  const isWrite = !isRead(sql)
  const open = isWrite ? tokens : elsewhere
  const picks = open.some(
    ({ word, depth }, at) =>
      word === 'MERGE' ||
      (word === 'DISTINCT' && open[at + 1]?.word === 'ON' && (isWrite || depth > 0)) ||
      (word === 'FROM' && depth === 0 && open[0]?.word === 'UPDATE'),
  )
  return (
    picks ||
    tokens.some(({ word }) => word === 'NEXTVAL') ||
    findUnorderedCalls(open, () => false).some(({ kind }) => kind !== 'float')
  )
}

const FOLLOWS_TABLE =
  /^(?:WHERE|GROUP|HAVING|WINDOW|QUALIFY|ORDER|LIMIT|OFFSET|FETCH|UNION|EXCEPT|INTERSECT|RETURNING|WHEN|WITH|SELECT)$/
const JOINS = /^(?:JOIN|INNER|LEFT|RIGHT|FULL|CROSS|NATURAL|ASOF|SEMI|ANTI|ON|USING|,)$/

/** The tables and views that a FROM clause names. */
function listScans(sql: string, level: Tokens): readonly OrderSite[] {
  // This is not the FROM of a call such as `extract(day FROM t)`.
  if (level[0]?.depth !== 0 && !/^(?:SELECT|FROM|WITH)$/.test(level[0]?.word ?? '')) return []
  let isInFrom = false
  return level.flatMap(({ word }, at) => {
    const starts =
      /^(?:FROM|USING)$/.test(word) && !/^(?:DELETE|DISTINCT)$/.test(level[at - 1]?.word ?? '')
    isInFrom = starts || (isInFrom && !FOLLOWS_TABLE.test(word))
    if (!starts && !(isInFrom && /^(?:JOIN|,)$/.test(word))) return []
    let end = at + 2
    while (level[end]?.text === '.') end += 2
    const [first, last, next] = [level[at + 1], level[end - 1], level[end]]
    if (!first || !last || first.kind === 'operator' || next?.text === '(') return []
    if (/^(?:LATERAL|SAMPLE)$/.test(first.word)) return []
    const hasAlias = next && !FOLLOWS_TABLE.test(next.word) && !JOINS.test(next.word)
    const range = { start: first.start, end: getTokenEnd(last) }
    const table = sql.slice(range.start, range.end)
    const alias = hasAlias ? '' : ` AS ${last.text}`
    return { sortBy: (key) => [{ ...range, text: `(FROM ${table} ORDER BY ${key})${alias}` }] }
  })
}
