import { iterateTopLevelIndexes } from './brackets.js'
import { normalizeIdentifier } from './identifiers.js'
import { scanSignificantTokens, significantTokens, type Token, wordOf } from './lexer.js'
import { statementKind } from './statement-kind.js'

/** The object that a DDL statement or a write names. */
export interface StatementTarget {
  /** The keywords before the name, in upper case, such as `INSERT OR REPLACE INTO`. */
  readonly head: string
  /** The name as written, with its qualifiers. */
  readonly text: string
  /** Its last part, as written. */
  readonly last: string
  /** Its last part, in lower case and without quotes. */
  readonly name: string
  /** The range of its significant tokens. */
  readonly start: number
  readonly end: number
}

const MODIFIER =
  'OR REPLACE|LOCAL|GLOBAL|TEMP|TEMPORARY|PERSISTENT|UNLOGGED|UNIQUE|SECURE|RECURSIVE|MATERIALIZED|FOREIGN|VIRTUAL|EXTERNAL'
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
  const [tokens, kind] = [significantTokens(sql), statementKind(sql)]
  const verbAt = [...iterateTopLevelIndexes(tokens)].find((at) => wordOf(tokens[at]) === kind)
  const target = readTargetAt(tokens, verbAt ?? 0)
  return target && { ...target, head: `WITH ${target.head}` }
}

function readTargetAt(tokens: readonly Token[], at: number): StatementTarget | undefined {
  const head = HEAD.exec(
    tokens
      .slice(at, at + HEAD_TOKENS)
      .map(wordOf)
      .join(' '),
  )?.[0]
  if (head === undefined) return undefined
  const start = at + head.split(' ').length
  let end = start + 1
  while (tokens[end]?.text === '.') end += 2
  const last = tokens[end - 1]
  if (!last || last.kind === 'operator') return undefined
  const text = tokens
    .slice(start, end)
    .map((token) => token.text)
    .join('')
  return { head, text, last: last.text, name: normalizeIdentifier(last.text), start, end }
}
