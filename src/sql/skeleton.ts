import { memoizeByText } from './cached-by-text.js'
import { normalizeIdentifier } from './identifiers.js'
import { isKeyword } from './keywords.js'
import { significantTokens, type Token } from './lexer.js'
import { normalizeTokens } from './normalize-tokens.js'

/**
 * Reduces a statement to its shape, without names or values. `insert into t values (1, 'x'), (2,
 * 'y')` has the skeleton `INSERT INTO i1 VALUES (INTEGER, VARCHAR)`.
 */
export const skeleton = memoizeByText((sql): string => {
  const tokens = normalizeTokens(significantTokens(sql), maskOf)
  const names = new Map<string, string>()
  const words = tokens.map((token, index) => {
    const mask = maskOf(tokens, index)
    return mask === NAME ? assignNumberedName(token, names) : mask
  })
  return joinSkeletonWords(words)
})

/** The mask for any name, before names are numbered. */
const NAME = 'i'

/** After one of these words, a name before a bracket is an object with a list of columns, and not a function call. */
const BEFORE_OBJECT = /^(?:into|table|exists|view|on|with|recursive|as|index|\.)$/i

/** Returns the text that replaces a token in a skeleton. All names have the same mask. */
function maskOf(tokens: readonly Token[], index: number): string {
  const token = tokens[index] as Token
  switch (token.kind) {
    case 'string':
      return 'VARCHAR'
    case 'number':
      return inferNumberType(token.text)
    case 'parameter':
      return '?'
    case 'word':
      return maskWord(token.text, tokens[index - 1], tokens[index + 1])
    case 'quoted-identifier':
    case 'placeholder':
      return NAME
    default:
      return token.text
  }
}

function maskWord(text: string, before: Token | undefined, after: Token | undefined): string {
  if (/^(true|false)$/i.test(text)) return 'BOOLEAN'
  if (isKeyword(text) || isKeyOfConstraint(text, before) || isType(before)) {
    return text.toUpperCase()
  }
  const isCall = after?.text === '(' && !BEFORE_OBJECT.test(before?.text ?? '')
  return isCall ? text.toLowerCase() : NAME
}

/** KEY is a keyword only in PRIMARY KEY and FOREIGN KEY, because catalogs have columns called `key`. */
function isKeyOfConstraint(text: string, before: Token | undefined): boolean {
  return /^key$/i.test(text) && /^(?:primary|foreign)$/i.test(before?.text ?? '')
}

/** Whether a word is the type of a cast or of a column, by the token before it: `x::HUGEINT`, `c HUGEINT`. */
function isType(before: Token | undefined): boolean {
  if (before?.text === '::') return true
  return (
    before?.kind === 'quoted-identifier' || (before?.kind === 'word' && !isKeyword(before.text))
  )
}

function assignNumberedName(token: Token, names: Map<string, string>): string {
  const key = normalizeIdentifier(token.text)
  return names.getOrInsertComputed(key, () => `${NAME}${names.size + 1}`)
}

function inferNumberType(text: string): string {
  if (/e/i.test(text)) return 'DOUBLE'
  return text.includes('.') ? 'DECIMAL' : 'INTEGER'
}

const NO_SPACE_BEFORE = new Set([')', ']', '}', ',', ';', '.', '::', ':'])
const NO_SPACE_AFTER = new Set(['(', '[', '{', '.', '::'])

function joinSkeletonWords(words: readonly string[]): string {
  return words.reduce((text, word, index) => {
    const before = words[index - 1] ?? ''
    const opensCall =
      (word === '(' || word === '[') &&
      /^(?:[a-z]\w*|DECIMAL|VARCHAR|ENUM|STRUCT|MAP)$/.test(before)
    const isListType = word === '[' && words[index - 2] === '::'
    const isTight =
      NO_SPACE_BEFORE.has(word) || NO_SPACE_AFTER.has(before) || opensCall || isListType
    return text + (index === 0 || isTight ? '' : ' ') + word
  }, '')
}
