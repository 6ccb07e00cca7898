import { toCanonicalSql } from './canonical-sql.js'
import { type Token, tokenize } from './lexer.js'

/**
 * Whether two catalog definitions mean the same. The catalog holds defaults, checks, views, macros and
 * indexes as SQL text, which each DuckDB version prints differently. Every rule here keeps the meaning,
 * so it also applies where the versions are unknown, as in a recorded suite or a rolling upgrade.
 */
export function isSameDefinition(left: string | undefined, right: string | undefined): boolean {
  if (left === right) return true
  if (left === undefined || right === undefined) return false
  // Row digests, enum labels and the comments of schemas hold no SQL.
  return [left, right].some((one) => HAS_SQL.test(one)) && normalize(left) === normalize(right)
}

const HAS_SQL = /^(?:"|unique=|CREATE |(?:table_)?macro |CHECK|FOREIGN KEY )|CAST\(/
/** An index's expressions, which are quoted as the elements of a list. */
const INDEX_EXPRESSIONS = /^unique=.*?\] (?=CREATE )/s
/** 1.5 does not print the options of an ART index, which have no effect. */
const ART_OPTIONS = /^(unique=(?:(?! USING ).)*?\)) WITH \([^()]*\)(?=;)/s
/** Repeats the fields around it. 1.5 omits it if a table references itself. */
const FOREIGN_KEY_TEXT =
  /(?=FOREIGN)(?<=FOREIGN KEY \[[^\]]*\] )FOREIGN KEY \([^()]*\) REFERENCES [^()]*\([^()]*\)(?= [^()]+? \[)/g
const NEXT_CONSTRAINT = /(?<=\]), (?=(?:CHECK|FOREIGN KEY|NOT NULL|PRIMARY KEY|UNIQUE) \[)/
const NEXT_COLUMN = /, (?="[^"]*(?:""[^"]*)*" [A-Z])/

function normalize(definition: string): string {
  const text = definition
    .replace(INDEX_EXPRESSIONS, (list) => list.replaceAll(/\\(.)|'/gs, '$1'))
    .replace(ART_OPTIONS, '$1')
    .replaceAll(FOREIGN_KEY_TEXT, '')
  // Constraints are sorted by their text, so their order depends on the version, too.
  return JSON.stringify(text.split(NEXT_CONSTRAINT).map(normalizeSql).sort())
}

/** The comment of a column or an object is not SQL, so it stays as it is. */
function normalizeSql(definition: string): string {
  let normalized = ''
  for (let text = definition; ;) {
    const { tokens, commentAt } = readUpToComment(text)
    normalized += toCanonicalSql(tokens)
    if (commentAt === undefined) return normalized
    const end = text.slice(commentAt).search(NEXT_COLUMN)
    if (end < 0) return normalized + text.slice(commentAt)
    normalized += text.slice(commentAt, commentAt + end)
    text = text.slice(commentAt + end)
  }
}

const FIRST_WINDOW_LENGTH = 128

/** Reads a window that doubles, so that a table with many comments is not read again for each. */
function readUpToComment(text: string): { tokens: readonly Token[]; commentAt?: number } {
  for (let length = FIRST_WINDOW_LENGTH; ; length *= 2) {
    // Names in lists are not quoted, so what looks like a SQL comment is part of the definition.
    const tokens = tokenize(text.slice(0, length)).filter((token) => token.text.trim() !== '')
    const comment = tokens.findIndex(
      ({ text: word }, at) =>
        word === 'COMMENT' || (word === 'comment' && tokens[at + 1]?.text.startsWith('=')),
    )
    const isWhole = length >= text.length
    // The window may have cut its last token short.
    if (comment >= 0 && (isWhole || comment < tokens.length - 1))
      return { tokens: tokens.slice(0, comment), commentAt: tokens[comment]?.start }
    if (isWhole) return { tokens }
  }
}
