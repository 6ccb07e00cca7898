import type { OriginalForm } from '../../core/input.js'
import type { Parameter } from '../../core/statement.js'
import { splitAtCommas } from '../../sql/brackets.js'
import { parseCopyToStdout } from '../../sql/copy-to-stdout.js'
import { parseCursorStatement } from '../../sql/cursor-statement.js'
import { significantTokens, tokenize, wordOf } from '../../sql/lexer.js'
import { isCursorKind } from '../../sql/original.js'
import { stripLimit } from '../../sql/query-shape.js'
import { splitStatements } from '../../sql/split.js'
import { isDml } from '../../sql/statement-classes.js'
import { statementKind } from '../../sql/statement-kind.js'
import {
  addStorageClause,
  createsTable,
  isOrdinaryStorage,
  splitStorageClause,
} from '../../sql/storage-clause.js'
import type { DialectTexts } from './postgres/source.js'
import { isArithmeticTerm } from './untyped-value.js'

/** A statement with its parameters, before the untyped ones became literals. */
export interface BoundForm {
  readonly sql: string
  readonly params: readonly Parameter[]
}

/**
 * Decides whether a server gets a statement as written, although the reference gets its translation. That is
 * safe only if DuckDB lacks the syntax. A server could run any other original with DuckDB's meaning, which the
 * translation has changed on purpose.
 */
export function findOriginalForm(
  written: string,
  texts: readonly DialectTexts[],
  bound?: BoundForm,
): OriginalForm | undefined {
  const translation = texts.map(({ sql }) => sql)
  const [only, ...more] = texts
  const isSame = more.length === 0 && only?.sql === written
  if (!only || (isSame && !bound) || splitStatements(written).length !== 1) return undefined
  const stored = bound ? undefined : findStorageOriginal(written, texts)
  if (stored) return stored
  if (!bound) return lacksOnlySyntax(written, texts) ? { sql: written, translation } : undefined
  // In a write, translation also converts the literals of arrays and bytes, which the server must read as parameters.
  const isAlike = isSame || onlySpellsOutArrays(written, only) || isDml(statementKind(written))
  return isAlike && more.length === 0 && !computesWithParameter(bound.sql)
    ? { ...bound, translation }
    : undefined
}

/** Only the last statement of a translation creates the table. Options that merely tune it are not sent. */
function findStorageOriginal(
  written: string,
  texts: readonly DialectTexts[],
): OriginalForm | undefined {
  const storage = splitStorageClause(written)
  const { sql = '', postgres = sql } = texts.at(-1) ?? {}
  if (!storage || !createsTable(sql) || splitStorageClause(sql)) return undefined
  const hasOwnStorage = !isOrdinaryStorage(storage)
  if (!hasOwnStorage && storage.method === undefined) return undefined
  const original = postgres === storage.rest ? written : addStorageClause(postgres, storage.text)
  return { sql: original, translation: [sql], hasOwnStorage }
}

function lacksOnlySyntax(written: string, texts: readonly DialectTexts[]): boolean {
  const kind = statementKind(written)
  const first = texts[0] as DialectTexts
  const copy = parseCopyToStdout(written)
  if (copy) return copy.layout !== undefined && texts.length === 1 && first.sql === copy.query
  // The query of a cursor must need no translation. Otherwise the server gets none of its statements as written.
  if (isCursorKind(kind))
    return first.postgres === undefined && (kind !== 'DECLARE' || hasSameQuery(written, first.sql))
  return texts.length === 1 ? onlyDropsWords(written, first) : isSplitAtCommas(written, texts)
}

function hasSameQuery(declare: string, translation: string): boolean {
  const query = stripLimit(parseCursorStatement(declare)?.query ?? declare)
  return listWords(translation).join(' ').includes(listWords(query).join(' '))
}

/** `= ANY('{1,2}')`, and the IN list that DuckDB gets for it. */
const ARRAY_TEST =
  /(?:=|<>|!=)\s*(?:ANY|SOME|ALL)\s*\(\s*(?:'[^']*(?:''[^']*)*'|\[\])\s*\)|\b(?:NOT )?IN \((?:(?:'[^']*'|NULL),?)+\)/gi

function onlySpellsOutArrays(written: string, { sql, postgres }: DialectTexts): boolean {
  const [before = '', after = ''] = [written, sql].map((text) => text.replace(ARRAY_TEST, ' '))
  return postgres === written && onlyDropsWords(before, { sql: after, postgres: before })
}

/** For example, DuckDB gets no FOR UPDATE and no isolation level. */
function onlyDropsWords(written: string, { sql, postgres }: DialectTexts): boolean {
  if (postgres !== written) return false
  const all = listWords(written)
  let at = 0
  return listWords(sql).every((word) => {
    at = all.indexOf(word, at) + 1
    return at > 0
  })
}

/** Whether each action of an ALTER TABLE, or each object of a DROP, became one statement and is otherwise unchanged. */
function isSplitAtCommas(written: string, texts: readonly DialectTexts[]): boolean {
  const kind = statementKind(written)
  const parts = splitAtCommas(significantTokens(written))
  if (!/^(?:ALTER TABLE|DROP \w+)$/.test(kind) || parts.length !== texts.length) return false
  const squeeze = (words: readonly string[]): string =>
    words.filter((word) => !/^(?:COLUMN|CASCADE|SET|DATA)$/.test(word)).join(' ')
  return texts.every(({ sql }, at) => {
    const part = (parts[at] ?? []).map((token) => wordOf(token) || token.text)
    return statementKind(sql) === kind && squeeze(listWords(sql)).endsWith(squeeze(part))
  })
}

/** In a result column such as `price * $1`, the type of a literal and the inferred type give different scales. */
function computesWithParameter(sql: string): boolean {
  const tokens = tokenize(sql)
  const isQuery = statementKind(sql) === 'SELECT'
  const border = tokens.findIndex((token) => wordOf(token) === (isQuery ? 'WHERE' : 'RETURNING'))
  const isInResult = (at: number): boolean =>
    isQuery ? border < 0 || at < border : border >= 0 && at > border
  return tokens.some(
    ({ kind }, at) => kind === 'parameter' && isInResult(at) && isArithmeticTerm(tokens, at),
  )
}

function listWords(sql: string): readonly string[] {
  return significantTokens(sql).map((token) => wordOf(token) || token.text)
}
