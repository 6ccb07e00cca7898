import type { Token } from './lexer.js'

/** 1 for an opening bracket of any kind, -1 for a closing one. */
export function getBracketDepthChange({ kind, text }: Pick<Token, 'kind' | 'text'>): -1 | 0 | 1 {
  if (kind !== 'operator' || !/^[()[\]{}]$/.test(text)) return 0
  return '([{'.includes(text) ? 1 : -1
}

/** A bracket that closes later is looked up, because scanning for each level of nesting is quadratic. */
const SCAN_LENGTH_MAX = 64
const closingBrackets = new WeakMap<readonly Token[], ReadonlyMap<number, number>>()

function pairBrackets(tokens: readonly Token[]): ReadonlyMap<number, number> {
  const pairs = new Map<number, number>()
  const opened: number[] = []
  for (const [at, token] of tokens.entries()) {
    const change = getBracketDepthChange(token)
    if (change === 1) opened.push(at)
    const open = change === -1 ? opened.pop() : undefined
    if (open !== undefined && at - open >= SCAN_LENGTH_MAX) pairs.set(open, at)
  }
  return pairs
}

/**
 * Returns the index of the bracket that closes the one at `open`, or `tokens.length` if it is never
 * closed. The array must not change afterwards.
 */
export function findClosingBracket(tokens: readonly Token[], open: number): number {
  let depth = 0
  for (let at = open; at < tokens.length; at += 1) {
    if (at === open + SCAN_LENGTH_MAX && getBracketDepthChange(tokens[open] as Token) === 1)
      return closingBrackets.getOrInsertComputed(tokens, pairBrackets).get(open) ?? tokens.length
    depth += getBracketDepthChange(tokens[at] as Token)
    if (depth === 0) return at
  }
  return tokens.length
}

/** Yields the indexes of the top-level tokens from `from` to `end`, skipping brackets and their contents. */
export function* iterateTopLevelIndexes(
  tokens: readonly Token[],
  from = 0,
  end = tokens.length,
): Generator<number> {
  for (let at = from; at < end; at += 1) {
    const change = getBracketDepthChange(tokens[at] as Token)
    if (change === 1) at = findClosingBracket(tokens, at)
    else if (change === 0) yield at
  }
}

export function splitAtCommas(tokens: readonly Token[]): readonly (readonly Token[])[] {
  const commas = [...iterateTopLevelIndexes(tokens)].filter((at) => tokens[at]?.text === ',')
  return [-1, ...commas].map((before, index) => tokens.slice(before + 1, commas[index]))
}
