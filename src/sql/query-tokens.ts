import { memoizeByText } from './cached-by-text.js'
import { significantTokens, type Token } from './lexer.js'

/** A token with its bracket nesting depth. A bracket itself has the depth of the text around it. */
export interface PlacedToken extends Token {
  readonly depth: number
  /** The upper-case text of a word or operator. Empty for other tokens. */
  readonly word: string
}

const OPENS = new Set(['(', '[', '{'])
const CLOSES = new Set([')', ']', '}'])

/** The tokens of a statement without spaces, comments and trailing semicolons, each with its depth. */
export const placedTokens = memoizeByText(placeTokens)

function placeTokens(sql: string): readonly PlacedToken[] {
  let depth = 0
  const placed = significantTokens(sql).map(({ kind, text, start }): PlacedToken => {
    if (CLOSES.has(text)) depth = Math.max(0, depth - 1)
    const isWord = kind === 'word' || kind === 'operator'
    const here = { kind, text, start, depth, word: isWord ? text.toUpperCase() : '' }
    if (OPENS.has(text)) depth += 1
    return here
  })
  return placed.slice(0, placed.findLastIndex(({ text }) => text !== ';') + 1)
}

/** The index of the bracket that closes the one at `open`, or the last index if none does. */
export function findClosingBracket(tokens: readonly PlacedToken[], open: number): number {
  const depth = tokens[open]?.depth ?? 0
  for (let at = open + 1; at < tokens.length; at += 1) {
    if ((tokens[at]?.depth ?? 0) <= depth) return at
  }
  return tokens.length - 1
}

export function splitAtCommas(tokens: readonly PlacedToken[]): readonly (readonly PlacedToken[])[] {
  const depth = tokens[0]?.depth ?? 0
  const lists: PlacedToken[][] = [[]]
  for (const token of tokens) {
    if (token.text === ',' && token.depth === depth) lists.push([])
    else lists.at(-1)?.push(token)
  }
  return lists.filter((list) => list.length > 0)
}
