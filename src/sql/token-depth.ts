import { significantTokens, type Token } from './lexer.js'

export interface TokenWithDepth {
  readonly token: Token
  /** Upper case for a word, the text itself for anything else. */
  readonly word: string
  readonly depth: number
}

export function tokenizeWithDepth(sql: string): readonly TokenWithDepth[] {
  let depth = 0
  return significantTokens(sql).map((token) => {
    if (token.text === ')') depth -= 1
    const word = token.kind === 'word' ? token.text.toUpperCase() : token.text
    const placed = { token, word, depth }
    if (token.text === '(') depth += 1
    return placed
  })
}
