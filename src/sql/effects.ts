import { findClosingBracket } from './brackets.js'
import { memoizeByText } from './cached-by-text.js'
import { significantTokens, type Token, wordOf } from './lexer.js'
import { readNestedWritesAt, readWritesAt, type Write } from './named-writes.js'
import { splitStatements } from './split.js'
import { SqlText } from './sql-text.js'
import { statementKind } from './statement-kind.js'
import { findVerb } from './statement-target.js'
import { parseStringLiteral } from './string-value.js'
import { readNames } from './used-names.js'

/**
 * What a text reads and writes, as far as it says so itself. `dependence.ts` follows views,
 * macros, defaults and renames. Names are unqualified and in lower case.
 *
 * The two "anything" flags mean that the text does not say. They are a reason to wait, to keep a
 * step or to compare more, and never evidence that one difference explains another.
 */
export interface Effects {
  /** A superset of the objects that it names. It also has its columns and keywords. */
  readonly names: ReadonlySet<string>
  /** It may read objects that it does not name, as a catalog query does. */
  readonly readsAnything: boolean
  /** The objects that it names and may change. A statement's own target comes first. */
  readonly writes: readonly Write[]
  /** It may change objects that it does not name. This is the default for an unknown statement. */
  readonly writesAnything: boolean
  /** What is written whenever the object that it defines is used. */
  readonly deferred: readonly Write[]
  /** It changes a setting, the transaction, or other state of its session. */
  readonly changesSession: boolean
  /** It exports data, or reorganizes storage. */
  readonly writesFiles: boolean
}

/** Takes any text in DuckDB's or PostgreSQL's dialect, also one that has several statements or does not parse. */
export const readEffects = memoizeByText((sql): Effects => {
  const all = splitStatements(sql).map(({ text }) => readStatement(text))
  if (all.length === 1) return all[0] as Effects
  return {
    names: new Set(all.flatMap(({ names }) => [...names])),
    readsAnything: all.some((one) => one.readsAnything),
    writes: all.flatMap(({ writes }) => writes),
    writesAnything: all.some((one) => one.writesAnything),
    deferred: all.flatMap(({ deferred }) => deferred),
    changesSession: all.some((one) => one.changesSession),
    writesFiles: all.some((one) => one.writesFiles),
  }
})

/** Whether a text leaves every object, file and session as it was. */
export function changesNothing(sql: string): boolean {
  const { writes, writesAnything, changesSession, writesFiles } = readEffects(sql)
  return writes.length === 0 && !writesAnything && !changesSession && !writesFiles
}

const QUERY = /^(?:SELECT|SHOW|DESCRIBE|SUMMARIZE)$/
const SESSION =
  /^(?:BEGIN|COMMIT|ROLLBACK|SAVEPOINT|RELEASE|SET|RESET|USE|DISCARD|DEALLOCATE|LISTEN|UNLISTEN|FETCH|MOVE|CLOSE)$/
const FILES = /^(?:CHECKPOINT|FORCE|VACUUM|ANALYZE|REINDEX|EXPORT)$/
/** These store their SQL for later. */
const DEFERS = /^(?:PREPARE|CREATE (?:VIEW|MACRO|FUNCTION|PROCEDURE|TRIGGER|RULE))$/
const HAS_CODE = /^(?:DO|CREATE (?:FUNCTION|PROCEDURE))$/
/** The types of objects that hold no others. */
const PLAIN_TYPE =
  /^(?:TABLE|COLUMN|VIEW|INDEX|SEQUENCE|TYPE|DOMAIN|MACRO|FUNCTION|PROCEDURE|TRIGGER|RULE|SECRET|VARIABLE|STATEMENT|CURSOR)$/
const CATALOG = /^(?:(?:duckdb|ducklake|pragma|pg|sqlite)_|(?:information_schema|lastval)$)/

function readStatement(sql: string): Effects {
  const explained = readExplained(sql)
  if (explained?.isRun === false) {
    const { names } = readNames(significantTokens(sql))
    return { ...readEffects(''), names, readsAnything: true }
  }
  const text = explained?.text ?? sql
  const kind = statementKind(text)
  const tokens = HAS_CODE.test(kind) ? openCode(text) : significantTokens(text)
  const { names, advanced, hidden } = readNames(tokens)
  const verbAt = findVerb(tokens, kind)
  const own = readWritesAt(tokens, verbAt)
  const nested = tokens.flatMap((token, at) =>
    at === verbAt || token.kind !== 'word' ? [] : readNestedWritesAt(tokens, at),
  )
  const indirect = [...nested, ...advanced]
  const isExport =
    kind === 'COPY' && own.length === 0 && wordOf(tokens[1]) !== 'FROM' && names.has('to')
  const isKnown =
    own.length > 0 || isExport || [QUERY, SESSION, FILES].some((one) => one.test(kind))
  const writesAnything =
    !isKnown ||
    hidden.has('write') ||
    own.some(({ type }) => !PLAIN_TYPE.test(type) && kind !== 'CREATE SCHEMA') ||
    (/^(?:DROP|ALTER|TRUNCATE)/.test(kind) && tokens.some(isCascade)) ||
    (/^(?:COMMIT|ROLLBACK)$/.test(kind) && names.has('prepared'))
  return {
    names,
    readsAnything:
      writesAnything ||
      hidden.has('read') ||
      /^(?:SHOW|DESCRIBE|FETCH|EXPORT)$/.test(kind) ||
      names.values().some((name) => CATALOG.test(name)),
    writes: DEFERS.test(kind) ? own : [...own, ...indirect],
    writesAnything,
    deferred: /^(?:PREPARE|CREATE|ALTER)/.test(kind) ? indirect : [],
    changesSession: SESSION.test(kind) || hidden.has('session'),
    writesFiles: FILES.test(kind) || (isExport && !names.has('stdout')),
  }
}

/** The statement after EXPLAIN and its options. */
function readExplained(
  sql: string,
): { readonly text: string; readonly isRun: boolean } | undefined {
  if (statementKind(sql) !== 'EXPLAIN') return undefined
  const text = new SqlText(sql)
  const afterWords = text.skip(1, 'ANALYZE', 'ANALYSE', 'VERBOSE')
  const hasOptions =
    text.word(afterWords) === '(' && statementKind(text.word(afterWords + 1)) !== 'SELECT'
  const start = hasOptions ? findClosingBracket(text.tokens, afterWords) + 1 : afterWords
  const isRun = text.tokens.slice(0, start).some((token) => /^ANALY[SZ]E$/.test(wordOf(token)))
  return { text: text.slice(start), isRun }
}

/** The tokens of a statement, with those of the code in its dollar quotes. */
function openCode(sql: string): readonly Token[] {
  return significantTokens(sql).flatMap((token) =>
    token.kind === 'string' && token.text.startsWith('$')
      ? significantTokens(`;${parseStringLiteral(token.text)}`)
      : token,
  )
}

/** Excludes the action of a foreign key. */
function isCascade(token: Token, at: number, tokens: readonly Token[]): boolean {
  return wordOf(token) === 'CASCADE' && !/^(?:DELETE|UPDATE)$/.test(wordOf(tokens[at - 1]))
}
