import { memoizeByText } from './cached-by-text.js'
import { isKeyword } from './keywords.js'
import { significantTokens, type Token } from './lexer.js'

/** Too common to explain why a statement's values change. */
const COMMON = new Set(['(', ')', '[', ']', '{', '}', ',', ';', '.', ':', '::', '=', '*', 'count'])

/** After these tokens, `name(` starts a column list rather than a function call. */
const BEFORE_COLUMNS = /^(?:into|table|exists|view|on|with|recursive|as|index|\.|\))$/i

/** The operators and functions of a statement, such as `~`, `//`, `X''` and `list_transform`. */
export const usesOf = memoizeByText((sql): readonly string[] => {
  const tokens = significantTokens(sql)
  const used = tokens.flatMap(
    (token, at) => readOperatorOrFunction(token, tokens[at - 1], tokens[at + 1]) ?? [],
  )
  return [...new Set(used)].filter((use) => !COMMON.has(use)).sort()
})

function readOperatorOrFunction(
  { kind, text }: Token,
  before: Token | undefined,
  after: Token | undefined,
): string | undefined {
  if (kind === 'operator') return text
  if (kind === 'string') return /^[xb]'/i.test(text) ? `${text[0]?.toUpperCase()}''` : undefined
  const isCall = kind === 'word' && after?.text === '(' && !isKeyword(text)
  return isCall && !BEFORE_COLUMNS.test(before?.text ?? '') ? text.toLowerCase() : undefined
}
