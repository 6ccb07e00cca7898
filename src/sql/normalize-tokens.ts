import { NESTING_MAX } from '../core/limits.js'
import {
  findClosingBracket,
  getBracketDepthChange,
  iterateTopLevelIndexes,
  splitAtCommas,
} from './brackets.js'
import { isKeyword } from './keywords.js'
import type { Token } from './lexer.js'

/** Maps a token to a mask that all tokens of its kind share. For example, every string has the same mask. */
export type TokenMask = (tokens: readonly Token[], index: number) => string

/**
 * Normalizes tokens so that equivalent statements get the same skeleton. The result need not be
 * valid SQL.
 */
export function normalizeTokens(tokens: readonly Token[], mask: TokenMask): readonly Token[] {
  const steps = [rewriteCastsAsOperators, removeAliases, removeUnarySigns, collapseDoubleBrackets]
  const plain = steps.reduce((current, step) => step(current), dropTrailingSemicolons(tokens))
  return shortenClauses(plain, mask)
}

function dropTrailingSemicolons(tokens: readonly Token[]): readonly Token[] {
  return tokens.slice(0, tokens.findLastIndex(({ text }) => text !== ';') + 1)
}

/** Rewrites `CAST(x AS T)` to `x::T`, or to `(x)::T` if x has more than one token. */
function rewriteCastsAsOperators(tokens: readonly Token[]): readonly Token[] {
  const replacements = new Map<number, readonly Token[]>()
  for (const [at, { text }] of tokens.entries()) {
    if (!/^cast$/i.test(text) || tokens[at + 1]?.text !== '(') continue
    const end = findClosingBracket(tokens, at + 1)
    const as = findCastAsKeyword(tokens, at + 2, end)
    if (as === undefined) break
    const cast: Token = { kind: 'operator', text: '::', start: tokens[as]?.start ?? 0 }
    const keepsBrackets = as > at + 3
    replacements.set(at, []).set(end, [])
    replacements.set(as, keepsBrackets ? [...tokens.slice(end, end + 1), cast] : [cast])
    if (!keepsBrackets) replacements.set(at + 1, [])
  }
  return tokens.flatMap((token, at) => replacements.get(at) ?? token)
}

function findCastAsKeyword(
  tokens: readonly Token[],
  from: number,
  end: number,
): number | undefined {
  return [...iterateTopLevelIndexes(tokens, from, end)].find((at) =>
    /^as$/i.test(tokens[at]?.text ?? ''),
  )
}

/** Removes aliases. `WITH c AS (...)`, `AS SELECT` and the names in an ATTACH are kept. */
function removeAliases(tokens: readonly Token[]): readonly Token[] {
  const kept: Token[] = []
  for (let at = 0; at < tokens.length; at += 1) {
    if (!isAlias(tokens, at)) {
      kept.push(tokens[at] as Token)
      continue
    }
    at += 1
    if (tokens[at + 1]?.text === '(') at = findClosingBracket(tokens, at + 1)
  }
  return kept
}

function isAlias(tokens: readonly Token[], at: number): boolean {
  const [name, token] = [tokens[at + 1], tokens[at]]
  if (
    token?.kind !== 'word' ||
    !/^as$/i.test(token.text) ||
    /^attach$/i.test(tokens[0]?.text ?? '')
  )
    return false
  return name?.kind === 'quoted-identifier' || (name?.kind === 'word' && !isKeyword(name.text))
}

function removeUnarySigns(tokens: readonly Token[]): readonly Token[] {
  return tokens.filter(({ text }, at) => {
    if (text !== '-' && text !== '+') return true
    const before = tokens[at - 1]
    const isBinary =
      before !== undefined &&
      (before.kind === 'number' ||
        before.kind === 'quoted-identifier' ||
        before.kind === 'string' ||
        before.kind === 'parameter' ||
        before.text === ')' ||
        before.text === ']' ||
        (before.kind === 'word' && !isKeyword(before.text)))
    return isBinary || tokens[at + 1]?.kind !== 'number'
  })
}

/** Rewrites `((x))` to `(x)`. */
function collapseDoubleBrackets(tokens: readonly Token[]): readonly Token[] {
  const dropped = new Set<number>()
  tokens.forEach(({ text }, at) => {
    if (text !== '(' || tokens[at + 1]?.text !== '(') return
    const [outer, inner] = [findClosingBracket(tokens, at), findClosingBracket(tokens, at + 1)]
    if (outer !== inner + 1) return
    dropped.add(at)
    dropped.add(outer)
  })
  return tokens.filter((_, at) => !dropped.has(at))
}

const CLAUSE_WORDS = new Set(
  `SELECT DISTINCT FROM WHERE GROUP HAVING ORDER BY LIMIT OFFSET RETURNING QUALIFY WINDOW UNION EXCEPT INTERSECT JOIN ON
  USING VALUES SET`.split(/\s+/),
)

function isLead({ kind, text }: Token): boolean {
  return text === ';' || (kind === 'word' && CLAUSE_WORDS.has(text.toUpperCase()))
}

/** Shortens each clause, starting with those inside brackets. Very deep ones stay as they are. */
function shortenClauses(tokens: readonly Token[], mask: TokenMask, depth = 0): readonly Token[] {
  if (depth > NESTING_MAX) return tokens
  const clauses: Token[][] = [[]]
  for (let at = 0; at < tokens.length; at += 1) {
    const token = tokens[at] as Token
    if (isLead(token)) clauses.push([])
    clauses.at(-1)?.push(token)
    if (getBracketDepthChange(token) !== 1) continue
    const end = findClosingBracket(tokens, at)
    const inside = shortenClauses(tokens.slice(at + 1, end), mask, depth + 1)
    for (const one of inside.concat(tokens.slice(end, end + 1))) clauses.at(-1)?.push(one)
    at = end
  }
  return clauses.flatMap((clause) => deduplicateClauseItems(clause, mask))
}

/** Removes items that have the same shape as the item before them, and sorts the items of a SELECT by their shapes. */
function deduplicateClauseItems(clause: readonly Token[], mask: TokenMask): readonly Token[] {
  const lead = clause.slice(0, clause[0] && isLead(clause[0]) ? 1 : 0)
  const parts = splitAtCommas(clause.slice(lead.length))
  if (parts.length === 1) return clause
  const items = parts.map((item) => ({
    item,
    shape: item.map((_, at) => mask(item, at)).join(' '),
  }))
  const word = lead[0]?.text ?? ''
  const ordered = /^(?:select|distinct|returning)$/i.test(word)
    ? items.toSorted((one, other) => compareStrings(one.shape, other.shape))
    : items
  // Keep all tables in a FROM, because two tables are a join even if they have the same shape.
  const isFrom = /^from$/i.test(word)
  const kept = ordered.filter(({ shape }, at) => isFrom || shape !== ordered[at - 1]?.shape)
  return [...lead, ...kept.flatMap(({ item }, at) => (at > 0 ? [COMMA, ...item] : item))]
}

const COMMA: Token = { kind: 'operator', text: ',', start: 0 }

function compareStrings(one: string, other: string): number {
  return one < other ? -1 : one > other ? 1 : 0
}
