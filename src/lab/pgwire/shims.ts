import { foldPostgresIdentifier } from '../../sql/identifiers.js'
import { significantTokens } from '../../sql/lexer.js'
import type { EngineResult } from '../engine.js'
import { POSTGRES_SETTINGS } from './settings.js'

/** How to emulate a PostgreSQL-only statement. */
export type Shim =
  | { readonly kind: 'answer'; readonly result: EngineResult }
  /** Statements to execute in order. The last one provides the result. */
  | { readonly kind: 'rewrite'; readonly statements: readonly string[] }
  /** DISCARD ALL */
  | { readonly kind: 'renew' }
  | {
      readonly kind: 'deallocate'
      /** Undefined for DEALLOCATE ALL. */
      readonly name: string | undefined
      readonly verb: string
      /** Executed when the protocol has no prepared statement with this name. */
      readonly otherwise: string | undefined
    }

/** Returns undefined for statements that go to DuckDB unchanged, which is nearly all of them. */
export function findShim(sql: string): Shim | undefined {
  const first = /^[\s(]*([A-Za-z]+)/.exec(sql)?.[1]?.toUpperCase()
  const shim = first === undefined ? undefined : SHIMS[first]
  return shim?.(
    significantTokens(sql).map(({ text }) => text),
    sql,
  )
}

/** Shim builders by first keyword. Each receives the statement's tokens and its SQL. */
const SHIMS: Readonly<Record<string, (words: readonly string[], sql: string) => Shim | undefined>> =
  {
    SET: setStatement,
    RESET: ([, name = '']) =>
      /^all$/i.test(name) || POSTGRES_SETTINGS.has(normalizeSettingName(name))
        ? buildNoOpShim('RESET')
        : undefined,
    SHOW: showStatement,
    DISCARD: ([, what = '']) =>
      /^all$/i.test(what) ? { kind: 'renew' } : buildNoOpShim(`DISCARD ${what.toUpperCase()}`),
    DEALLOCATE: buildDeallocateShim,
    UNLISTEN: () => buildNoOpShim('UNLISTEN'),
    BEGIN: buildBeginShim,
    START: buildBeginShim,
    DROP: (_, sql) => splitPerObjectName(sql, /^\s*drop\s+\w+\s+(?:if\s+exists\s+)?/i),
    TRUNCATE: (_, sql) => splitPerObjectName(sql, /^\s*truncate\s+(?:table\s+)?/i),
    CREATE: createStatement,
  }

function buildNoOpShim(verb: string): Shim {
  return {
    kind: 'answer',
    result: { columns: undefined, rows: [], verb, affected: undefined },
  }
}

function setStatement([, ...words]: readonly string[]): Shim | undefined {
  const isIgnored = /^(?:session characteristics|transaction|names)\b/i.test(words.join(' '))
  const name = /^(?:session|local)$/i.test(words[0] ?? '') ? words[1] : words[0]
  return isIgnored || POSTGRES_SETTINGS.has(normalizeSettingName(name ?? ''))
    ? buildNoOpShim('SET')
    : undefined
}

function normalizeSettingName(word: string): string {
  return word.replace(/^"(.*)"$/, '$1').toLowerCase()
}

/** Emulates SHOW only for known settings. DuckDB's own SHOW describes tables. */
function showStatement([, ...words]: readonly string[]): Shim | undefined {
  const isLevel = /^transaction isolation level\b/i.test(words.join(' '))
  if (!isLevel && words.length !== 1) return undefined
  const name = isLevel ? 'transaction_isolation' : normalizeSettingName(words[0] ?? '')
  if (name === 'timezone') return showResult('TimeZone', 'UTC')
  const value = POSTGRES_SETTINGS.get(name)
  return value === undefined ? undefined : showResult(name, value)
}

function showResult(name: string, value: string): Shim {
  const columns = [{ name, type: 'VARCHAR' }]
  return { kind: 'answer', result: { columns, rows: [[value]], verb: 'SHOW', affected: undefined } }
}

function buildDeallocateShim([, ...words]: readonly string[], sql: string): Shim {
  const [name = ''] = /^prepare$/i.test(words[0] ?? '') ? words.slice(1) : words
  if (/^all$/i.test(name))
    return { kind: 'deallocate', name: undefined, verb: 'DEALLOCATE ALL', otherwise: undefined }
  const plain = foldPostgresIdentifier(name)
  return { kind: 'deallocate', name: plain, verb: 'DEALLOCATE', otherwise: sql }
}

/** Drops the isolation level, because DuckDB has only one. READ ONLY is kept. */
function buildBeginShim(words: readonly string[]): Shim | undefined {
  const has = (pattern: RegExp) => words.some((word) => pattern.test(word))
  if (!has(/^(?:isolation|deferrable)$/i)) return undefined
  const readOnly = has(/^only$/i) ? ' READ ONLY' : ''
  return { kind: 'rewrite', statements: [`BEGIN TRANSACTION${readOnly}`] }
}

const NAME = '(?:"[^",]+"|\\w+)(?:\\.(?:"[^",]+"|\\w+))*'
const NAMES = new RegExp(`^(${NAME}(?:\\s*,\\s*${NAME})+)(\\s+(?:cascade|restrict))?\\s*$`, 'i')

/** DuckDB drops and truncates one object at a time, so `DROP TABLE a, b` becomes two statements. */
function splitPerObjectName(sql: string, head: RegExp): Shim | undefined {
  const [begin = ''] = head.exec(sql) ?? []
  const [, names, end = ''] = NAMES.exec(sql.slice(begin.length)) ?? []
  if (begin === '' || names === undefined) return undefined
  return { kind: 'rewrite', statements: names.split(',').map((name) => begin + name.trim() + end) }
}

/**
 * Removes `fillfactor`, which DuckDB does not know, and `ON COMMIT DROP`. The table then lasts
 * until its session ends.
 */
function createStatement(_: readonly string[], sql: string): Shim | undefined {
  const plain = sql
    .replace(/\)\s*with\s*\(\s*fillfactor\s*=\s*\d+\s*\)\s*$/i, ')')
    .replace(/\)\s*on\s+commit\s+drop\s*$/i, ')')
  return plain === sql ? undefined : { kind: 'rewrite', statements: [plain] }
}
