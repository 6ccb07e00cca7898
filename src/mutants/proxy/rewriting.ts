import { tokenize } from '../../sql/lexer.js'
import { splitStatements } from '../../sql/split.js'
import { statementKind } from '../../sql/statement-kind.js'
import type { WireMessage } from '../../wire/server/frame-reader.js'
import { readFrontendMessage } from '../../wire/server/frontend-message.js'
import { buildQueryMessage, buildWireMessage } from '../../wire/server/messages.js'
import type { Interceptor, ProxyMutant } from './fault.js'

export type SqlRewrite = (sql: string) => string

/**
 * Masks strings, quoted names and comments as `'1'`, `_quoted2_`, `/*3*\/` during a rewrite, so that
 * patterns match only SQL syntax. A quoted name thus matches like any other, and always gets the same mask.
 */
export function withMaskedLiterals(change: SqlRewrite): SqlRewrite {
  return (sql) => {
    const texts: string[] = []
    const numbers = new Map<string, number>()
    const hidden = tokenize(sql).map(({ kind, text }) => {
      const [begin, end = begin] = HIDDEN[kind] ?? []
      // Patterns take quadratic time on a long run of spaces.
      if (begin === undefined) return text.length > SPACES_MAX && text.trim() === '' ? '\n' : text
      const number = numbers.getOrInsertComputed(text, () => texts.push(text) - 1)
      return `${begin}${number}${end}`
    })
    const shown = hidden.join('')
    const changed = change(shown)
    if (changed === shown) return sql
    return changed.replace(
      /'\d+'|_quoted\d+_|\/\*\d+\*\//g,
      (mask) => texts[Number(mask.replace(/\D/g, ''))] ?? '',
    )
  }
}

const SPACES_MAX = 100

const HIDDEN: Readonly<Record<string, readonly string[]>> = {
  string: ["'"],
  'quoted-identifier': ['_quoted', '_'],
  comment: ['/*', '*/'],
  unterminated: ['/*', '*/'],
}

const DEPTH_MAX = 12

/** Matches balanced parentheses and their contents. */
export const BRACKETS = String.raw`\((?:${buildNestedParensPattern(DEPTH_MAX)})\)`

function buildNestedParensPattern(depth: number): string {
  return depth === 0
    ? '[^()]*'
    : String.raw`[^()]*(?:\((?:${buildNestedParensPattern(depth - 1)})\)[^()]*)*`
}

/** Matches up to one of these words, the closing parenthesis, or the end of the statement. */
export function buildUpToKeywordPattern(words: string): string {
  return String.raw`(?:[^()]|${BRACKETS})*?(?=\s*(?:\b(?:${words})\b|[;)]|$))`
}

type Replacement = string | ((found: string, ...groups: string[]) => string)

/**
 * Builds a case-insensitive SQL replacement that also applies inside parentheses. A space in the
 * pattern matches any whitespace.
 */
export function createSqlReplacement(pattern: string, by: Replacement): SqlRewrite {
  const source = pattern.replaceAll(' ', String.raw`\s+`)
  const isWord = /^(?:\w|\(*\\[wd])/.test(pattern)
  const found = new RegExp(isWord ? String.raw`\b${source}` : source, 'gi')
  const change = (text: string): string =>
    text.replace(found, (all: string, ...more: (string | undefined)[]) => {
      const groups = more.slice(0, -2).map((one = '') => (one.startsWith('(') ? change(one) : one))
      if (typeof by !== 'string') return by(all, ...groups)
      return by.replace(/\$(\d)/g, (_, number) => groups[Number(number) - 1] ?? '')
    })
  return withMaskedLiterals(change)
}

/** Changes only the statements of one kind (see statementKind). */
export function restrictToStatementKind(kind: string, rewrite: SqlRewrite): SqlRewrite {
  return (sql) => (statementKind(sql) === kind ? rewrite(sql) : sql)
}

/** Defines a mutant that executes a different statement than the client sent. */
export function rewriteMutant(
  summary: string,
  rewrite: SqlRewrite,
): ProxyMutant & { readonly rewrite: SqlRewrite } {
  return { summary, rewrite, fault: () => () => createRewriteInterceptor(rewrite) }
}

/** Splits a COPY around its inner query, which is how DuckDB's postgres extension reads. */
const COPIED = /^(\s*copy\s*\()([\s\S]*)(\)\s*to\s+stdout\b[\s\S]*)$/i

export function createRewriteInterceptor(rewrite: SqlRewrite): Interceptor {
  const withCopied: SqlRewrite = (sql) => {
    const [, before, copied, after] = COPIED.exec(sql) ?? []
    return copied === undefined ? rewrite(sql) : `${before}${rewrite(copied)}${after}`
  }
  return (request, connection) => connection.exchange(rewriteMessages(request.frames, withCopied))
}

export function rewriteMessages(
  frames: readonly WireMessage[],
  rewrite: SqlRewrite,
): readonly WireMessage[] {
  return frames.map((one) => {
    const message = readFrontendMessage(one)
    if (message.kind === 'query') {
      const given = splitStatements(message.sql).map(({ text }) => text)
      const sql = given.map((text) => rewrite(text)).join(';\n')
      return sql === given.join(';\n') ? one : buildQueryMessage(sql)
    }
    if (message.kind !== 'parse') return one
    return buildWireMessage('P', (writer) => {
      writer.cstring(message.name).cstring(rewrite(message.sql))
      writer.uint16(message.parameterOids.length)
      for (const oid of message.parameterOids) writer.uint32(oid)
    })
  })
}
