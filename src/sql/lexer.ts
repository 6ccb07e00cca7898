import { clip } from '../core/clip.js'
import { UsageError } from '../core/errors.js'
import { formatLimit, TOKENS_MAX } from '../core/limits.js'
import { findQuotedTokenEnd } from '../core/quoted-end.js'
import { memoizeByText } from './cached-by-text.js'

/** DuckDB's lexical rules, which are PostgreSQL's, with `?` as a parameter and placeholders `${kind:name}`. */
type TokenKind =
  | 'whitespace'
  | 'comment'
  | 'word'
  | 'quoted-identifier'
  | 'string'
  | 'number'
  | 'parameter'
  | 'placeholder'
  | 'operator'
  /** A string, quoted identifier or comment that is not closed. It extends to the end of the text. */
  | 'unterminated'

export interface Token {
  readonly kind: TokenKind
  readonly text: string
  /** The offset in the text, in UTF-16 code units. */
  readonly start: number
}

/** Character class flags. They determine which token a character starts, and whether it continues a word. */
const SPACE = 1
const LETTER = 2
const DIGIT = 4
/** `$` can continue a word but cannot start one. */
const IN_WORD = 8
const PUNCTUATION = 16
const OPERATOR = 32

const CLASSES = Uint8Array.from({ length: 128 }, (_, code) => {
  const char = String.fromCharCode(code)
  if (/\s/.test(char)) return SPACE
  if (/[A-Za-z_]/.test(char)) return LETTER | IN_WORD
  if (/\d/.test(char)) return DIGIT | IN_WORD
  if (char === '$') return IN_WORD
  if (/[()[\]{},;.:]/.test(char)) return PUNCTUATION
  return /[+\-*/<>=~!@#%^&|`]/.test(char) ? OPERATOR : 0
})

/** A non-ASCII character is either whitespace or part of a word. */
function classifyCharacter(code: number): number {
  if (code < 128) return CLASSES[code] ?? 0
  return /\s/.test(String.fromCharCode(code)) ? SPACE : LETTER | IN_WORD
}

/** Tokenizes any text losslessly: joining the tokens gives the original text. Throws UsageError above the limit. */
export const tokenize = memoizeByText((text): readonly Token[] => {
  const tokens: Token[] = []
  let [at, count] = [0, 0]
  while (at < text.length) {
    const token = scanTokenAt(text, at)
    tokens.push(token)
    at += token.text.length
    if (token.kind === 'whitespace' || ++count <= TOKENS_MAX) continue
    const words = tokens.slice(0, 6).flatMap((one) => (isIdentifier(one) ? one.text : []))
    throw buildTooManyTokensError(`the statement "${clip(words.join(' '), 80)} ..."`)
  }
  return tokens
})

export function buildTooManyTokensError(statement: string): UsageError {
  return new UsageError(
    `${statement} has more than ${formatLimit(TOKENS_MAX)} words, values and signs, which is the limit.`,
    'Split it into several statements, or load its rows with COPY.',
  )
}

/**
 * Returns an unquoted word in uppercase, or an empty string for any other token. A quoted name is
 * never a keyword.
 */
export function wordOf(token: Token | undefined): string {
  return token?.kind === 'word' ? token.text.toUpperCase() : ''
}

/** A word or a quoted identifier. A word may also be a keyword. */
export function isIdentifier(token: Token | undefined): boolean {
  return token?.kind === 'word' || token?.kind === 'quoted-identifier'
}

/** The offset after a token, or 0 without one. */
export function getTokenEnd(token: Token | undefined): number {
  return token ? token.start + token.text.length : 0
}

export function isSignificant(token: Token): boolean {
  return token.kind !== 'whitespace' && token.kind !== 'comment'
}

export const significantTokens = memoizeByText((text): readonly Token[] =>
  tokenize(text).filter(isSignificant),
)

/** Yields the significant tokens without keeping them, for callers that read a text only once. */
export function* scanSignificantTokens(text: string): Generator<Token, undefined> {
  for (let at = 0; at < text.length;) {
    const token = scanTokenAt(text, at)
    at += token.text.length
    if (isSignificant(token)) yield token
  }
}

/** The token that begins at `start`, which must be inside the text. */
export function scanTokenAt(text: string, start: number): Token {
  const code = text.charCodeAt(start)
  const kinds = classifyCharacter(code)
  if (kinds & SPACE)
    return createToken('whitespace', text, start, findCharClassEnd(SPACE, text, start))
  if (kinds & LETTER) {
    const next = text[start + 1]
    return (
      (next === "'" || next === '&' ? scanQuotedToken(text, start) : undefined) ??
      scanWord(text, start)
    )
  }
  if (kinds & DIGIT) return scanPattern('number', NUMBER, text, start)
  switch (text[start]) {
    case "'":
    case '"':
      return scanQuotedToken(text, start) ?? scanWord(text, start)
    case '$':
      return scanDollarToken(text, start)
    case '?':
      return scanPattern('parameter', /\?\d*/y, text, start)
    case '-':
      return text[start + 1] === '-' ? scanLineComment(text, start) : scanOperator(text, start)
    case '/':
      return text[start + 1] === '*' ? scanBlockComment(text, start) : scanOperator(text, start)
    case '.':
      return scanPattern('number', NUMBER, text, start, 1)
    default:
      return scanOperator(text, start)
  }
}

const NUMBER = /(?:\d[\d_]*(?:\.(?!\.)[\d_]*)?|\.\d[\d_]*)(?:[eE][+-]?\d+(?:_\d+)*)?/y

function createToken(kind: TokenKind, text: string, start: number, end: number): Token {
  return { kind, text: text.slice(start, end), start }
}

/** Builds a delimited token. An unterminated one extends to the end of the text. */
function createDelimitedToken(
  end: number | undefined,
  kind: TokenKind,
  text: string,
  start: number,
): Token {
  return end === undefined
    ? createToken('unterminated', text, start, text.length)
    : createToken(kind, text, start, end)
}

/**
 * Finds the end of a run of characters of one class. This is a loop because most regular
 * expressions overflow the stack on megabytes of text.
 */
function findCharClassEnd(kinds: number, text: string, start: number): number {
  let end = start + 1
  while (end < text.length && classifyCharacter(text.charCodeAt(end)) & kinds) end += 1
  return end
}

function scanWord(text: string, start: number): Token {
  return createToken('word', text, start, findCharClassEnd(IN_WORD, text, start))
}

/**
 * Matches a sticky pattern. If it does not match, the first `otherwise` characters become an
 * operator token.
 */
function scanPattern(kind: TokenKind, pattern: RegExp, text: string, start: number, otherwise = 0) {
  pattern.lastIndex = start
  if (pattern.test(text)) return createToken(kind, text, start, pattern.lastIndex)
  return createToken('operator', text, start, start + otherwise)
}

/** Reads a quoted token such as `'a'`, `E'a'`, `U&'a'` or `"a"`. Undefined if no quote follows the prefix. */
function scanQuotedToken(text: string, start: number): Token | undefined {
  const first = text[start] ?? ''
  const isUnicode = /[uU]/.test(first) && text[start + 1] === '&'
  const at = isUnicode ? start + 2 : /[eExXbBnN]/.test(first) ? start + 1 : start
  const quote = text[at]
  if (quote === '"' && (isUnicode || at === start))
    return createDelimitedToken(findQuotedTokenEnd(text, at, '"'), 'quoted-identifier', text, start)
  if (quote !== "'") return undefined
  const hasEscapes = first === 'e' || first === 'E'
  const end = hasEscapes ? findEscapeStringEnd(text, at) : findQuotedTokenEnd(text, at, "'")
  return createDelimitedToken(end, 'string', text, start)
}

function findEscapeStringEnd(text: string, start: number): number | undefined {
  for (let at = start + 1; at < text.length; at += 1) {
    if (text[at] === '\\') at += 1
    else if (text[at] !== "'") continue
    else if (text[at + 1] !== "'") return at + 1
    else at += 1
  }
  return undefined
}

/** A name: letters, digits and non-ASCII characters other than whitespace. It cannot start with a digit. */
const NAME = '[^\\s\\x00-@[-^`{-\\x7f][^\\s\\x00-/:-@[-^`{-\\x7f]*'
const PLACEHOLDER = /\$\{[^{}\s;]*\}/y
const DOLLAR_QUOTE = new RegExp(`\\$(?:${NAME})?\\$`, 'y')
const PARAMETER = new RegExp(`\\$(?:\\d+|${NAME})`, 'y')

function scanDollarToken(text: string, start: number): Token {
  PLACEHOLDER.lastIndex = start
  if (PLACEHOLDER.test(text)) return createToken('placeholder', text, start, PLACEHOLDER.lastIndex)
  DOLLAR_QUOTE.lastIndex = start
  const quote = DOLLAR_QUOTE.exec(text)?.[0]
  if (quote === undefined) return scanPattern('parameter', PARAMETER, text, start, 1)
  const close = text.indexOf(quote, start + quote.length)
  return createDelimitedToken(close < 0 ? undefined : close + quote.length, 'string', text, start)
}

function scanLineComment(text: string, start: number): Token {
  return scanPattern('comment', /--[^\r\n]*/y, text, start)
}

function scanBlockComment(text: string, start: number): Token {
  const edge = /\/\*|\*\//g
  edge.lastIndex = start
  let depth = 0
  for (let found = edge.exec(text); found; found = edge.exec(text)) {
    depth += found[0] === '/*' ? 1 : -1
    if (depth === 0) return createToken('comment', text, start, edge.lastIndex)
  }
  return createDelimitedToken(undefined, 'comment', text, start)
}

/** PostgreSQL's limit on the length of an operator. */
const OPERATOR_LENGTH_MAX = 63
const KEEPS_SIGN = /[~!@#%^&|`]/

/** Reads an operator by PostgreSQL's rules: it ends before a comment, and `=-` is two operators while `@-` is one. */
function scanOperator(text: string, start: number): Token {
  const code = text.charCodeAt(start)
  if (classifyCharacter(code) & PUNCTUATION) {
    const isDouble = text[start] === ':' && /[:=]/.test(text[start + 1] ?? '')
    return createToken('operator', text, start, start + (isDouble ? 2 : 1))
  }
  if (!(classifyCharacter(code) & OPERATOR))
    return { kind: 'operator', text: String.fromCodePoint(text.codePointAt(start) ?? 0), start }
  if (text.startsWith('=>', start)) return createToken('operator', text, start, start + 2)
  const longest = text.slice(start, start + OPERATOR_LENGTH_MAX)
  let found = longest.slice(0, findCharClassEnd(OPERATOR, longest, 0))
  const comment = found.slice(1).search(/--|\/\*/)
  if (comment >= 0) found = found.slice(0, comment + 1)
  // `#2` is DuckDB's reference to a column by position.
  if (
    found.length > 1 &&
    /^#\d/.test(text.slice(start + found.length - 1, start + found.length + 1))
  )
    found = found.slice(0, -1)
  while (found.length > 1 && /[+-]$/.test(found) && !KEEPS_SIGN.test(found)) {
    found = found.slice(0, -1)
  }
  return { kind: 'operator', text: found, start }
}

/**
 * Returns up to `count` leading words in uppercase, without tokenizing the rest. Stops at the first
 * token that is not a word.
 */
export function readLeadingWords(sql: string, count: number): readonly string[] {
  const words: string[] = []
  for (const token of scanSignificantTokens(sql)) {
    if (token.kind !== 'word' || words.length >= count) break
    words.push(token.text.toUpperCase())
  }
  return words
}
