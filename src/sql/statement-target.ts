import { iterateTopLevelIndexes } from './brackets.js'
import { normalizeIdentifier } from './identifiers.js'
import { scanSignificantTokens, significantTokens, type Token, wordOf } from './lexer.js'
import { statementKind } from './statement-kind.js'
import { parseStringLiteral } from './string-value.js'

export interface Name {
  /** The name as written, with its qualifiers. */
  readonly text: string
  /** Its last part, as written. */
  readonly last: string
  /** Its last part, in lower case and without quotes. */
  readonly name: string
}

/** A name with the range of its significant tokens. */
export interface PlacedName extends Name {
  readonly start: number
  readonly end: number
}

/** The object that a DDL statement or a write names. */
export interface StatementTarget extends PlacedName {
  /** The keywords before the name, in upper case, such as `INSERT OR REPLACE INTO`. */
  readonly head: string
}

const MODIFIER =
  'OR REPLACE|LOCAL|GLOBAL|TEMP|TEMPORARY|PERSISTENT|UNLOGGED|UNIQUE|SECURE|RECURSIVE|MATERIALIZED|FOREIGN|VIRTUAL|EXTERNAL|CONSTRAINT'
const DDL = String.raw`(?:CREATE|ALTER|DROP)(?: (?:${MODIFIER}))* (?:MACRO TABLE|INDEX CONCURRENTLY|\w+)(?: IF(?: NOT)? EXISTS)?`
const WRITE = String.raw`(?:INSERT(?: OR \w+)?|MERGE) INTO|UPDATE|DELETE FROM|TRUNCATE(?: TABLE)?|COPY(?! FROM )`
const HEAD = new RegExp(`^(?:${DDL}|${WRITE})(?: ONLY)?(?= |$)`)
const HEAD_TOKENS = 20

/** Reads only the first tokens, because the rest of a statement may be very long. */
export function readHeadTokens(sql: string): readonly Token[] {
  const tokens: Token[] = []
  for (const token of scanSignificantTokens(sql)) if (tokens.push(token) === HEAD_TOKENS) break
  return tokens
}

/** Also works for statements that are cut off or do not parse. */
export function readTarget(sql: string): StatementTarget | undefined {
  const first = readHeadTokens(sql)
  if (wordOf(first[0]) !== 'WITH') return readTargetAt(first, 0)
  const tokens = significantTokens(sql)
  const target = readTargetAt(tokens, findVerb(tokens, statementKind(sql)))
  return target && { ...target, head: `WITH ${target.head}` }
}

/** The position of a statement's verb, which may follow a WITH clause. */
export function findVerb(tokens: readonly Token[], kind: string): number {
  if (wordOf(tokens[0]) !== 'WITH') return 0
  return iterateTopLevelIndexes(tokens).find((at) => wordOf(tokens[at]) === kind) ?? 0
}

export function readTargetAt(tokens: readonly Token[], at: number): StatementTarget | undefined {
  const head = HEAD.exec(
    tokens
      .slice(at, at + HEAD_TOKENS)
      .map(wordOf)
      .join(' '),
  )?.[0]
  if (head === undefined) return undefined
  const name = readNameAt(tokens, at + head.split(' ').length)
  return name && { head, ...name }
}

/** Reads `a.b.c`. DuckDB also takes a string as a name. */
export function readNameAt(tokens: readonly Token[], start: number): PlacedName | undefined {
  let end = start + 1
  while (tokens[end]?.text === '.') end += 2
  const last = tokens[end - 1]
  if (!last || last.kind === 'operator') return undefined
  const text = tokens
    .slice(start, end)
    .map((token) => token.text)
    .join('')
  const name =
    last.kind === 'string'
      ? parseStringLiteral(last.text).toLowerCase()
      : normalizeIdentifier(last.text)
  return { text, last: last.text, name, start, end }
}
