import { tokenize } from '../../sql/lexer.js'
import { splitStatements } from '../../sql/split.js'
import type { Description } from '../../targets/duckdb/describe.js'
import { DelegatingSession } from '../delegating-session.js'
import {
  EngineError,
  type EngineParameter,
  type EngineResult,
  type EngineSession,
} from '../engine.js'
import { inferArrayTypes } from './array-parameters.js'
import { emulateCtid } from './ctid.js'
import { rewritePgAttributeOids } from './pg-attribute.js'
import { findShim, type Shim } from './shims.js'

/** A session for clients that expect PostgreSQL. It emulates or rewrites PostgreSQL-only statements. */
export class DialectSession extends DelegatingSession {
  /**
   * `open` creates a new session for DISCARD ALL. `deallocate` removes one prepared statement or
   * all, and returns false if the name is unknown.
   */
  constructor(
    inner: EngineSession,
    private readonly open: () => Promise<EngineSession>,
    private readonly deallocate: (name: string | undefined) => boolean,
  ) {
    super(inner)
  }

  /** Bypasses DuckDB's parser if the SQL contains a PostgreSQL-only statement. */
  override async split(sql: string): Promise<readonly string[]> {
    const texts = splitStatements(sql).map(({ text }) => text)
    if (texts.some((text) => findShim(text))) return texts
    return this.inner.split(sql)
  }

  override async describe(
    sql: string,
    parameterTypes: readonly (string | undefined)[],
  ): Promise<Description> {
    const shim = findShim(sql)
    switch (shim?.kind) {
      case undefined: {
        const text = translateForDuckDB(sql)
        return this.inner.describe(text, await inferArrayTypes(this.inner, text, parameterTypes))
      }
      case 'answer':
        return { parameters: [], columns: shim.result.columns }
      default:
        return { parameters: [], columns: undefined }
    }
  }

  override async execute(
    sql: string,
    parameters: readonly EngineParameter[],
  ): Promise<EngineResult> {
    const shim = findShim(sql)
    return shim ? this.answer(shim) : this.inner.execute(translateForDuckDB(sql), parameters)
  }

  private async answer(shim: Shim): Promise<EngineResult> {
    switch (shim.kind) {
      case 'answer':
        refuseIfAborted(this.inner)
        return shim.result
      case 'deallocate':
        return this.answerDeallocate(shim)
      case 'renew':
        return this.renew()
      case 'rewrite':
        return this.executeAsOne(shim.statements)
    }
  }

  /** `DROP TABLE a, b` drops both tables or neither. DuckDB cannot empty tables with foreign keys in one transaction. */
  private async executeAsOne(statements: readonly string[]): Promise<EngineResult> {
    const needsTransaction =
      statements.length > 1 && /^\s*drop/i.test(statements[0] ?? '') && this.inner.status() === 'I'
    if (needsTransaction) await this.inner.execute('BEGIN', [])
    let last = NOTHING
    try {
      for (const sql of statements) last = await this.inner.execute(sql, [])
    } catch (error) {
      if (needsTransaction) await this.inner.execute('ROLLBACK', [])
      throw error
    }
    if (needsTransaction) await this.inner.execute('COMMIT', [])
    return last
  }

  private async answerDeallocate(
    shim: Extract<Shim, { readonly kind: 'deallocate' }>,
  ): Promise<EngineResult> {
    refuseIfAborted(this.inner)
    const { name, verb, otherwise } = shim
    if (this.deallocate(name) || otherwise === undefined) return { ...NOTHING, verb }
    return this.inner.execute(otherwise, [])
  }

  private async renew(): Promise<EngineResult> {
    refuseIfAborted(this.inner)
    if (this.inner.status() !== 'I')
      throw new EngineError(
        'DISCARD ALL cannot run inside a transaction block',
        'transaction',
        '25001',
      )
    this.deallocate(undefined)
    const before = this.inner
    this.inner = await this.open()
    await before.close()
    return { ...NOTHING, verb: 'DISCARD ALL' }
  }
}

/** Translates PostgreSQL clients' type lookups, ctids and bytea literals for DuckDB. */
function translateForDuckDB(sql: string): string {
  const connectQuery = CONNECT_QUERIES.find(([asked]) => asked.test(sql))
  if (connectQuery) return sql.replace(...connectQuery)
  return emulateCtid(rewriteByteaLiterals(rewritePgAttributeOids(sql)), 'text')
}

/**
 * Queries that clients send on every connect. DuckDB lacks these functions or has them in a
 * different schema.
 */
const CONNECT_QUERIES: readonly (readonly [asked: RegExp, instead: string])[] = [
  [/^\s*select\s+pg_catalog\.version\(\)\s*$/i, 'SELECT version() AS version'],
  [/^\s*select\s+pg_advisory_unlock_all\(\)\s*$/i, "SELECT '' AS pg_advisory_unlock_all"],
]

const NOTHING: EngineResult = { columns: undefined, rows: [], verb: '', affected: undefined }

/** Throws DuckDB's error for an aborted transaction, for statements that never reach DuckDB. */
export function refuseIfAborted(session: EngineSession): void {
  if (session.status() !== 'E') return
  const message = 'TransactionContext Error: Current transaction is aborted (please ROLLBACK)'
  throw new EngineError(message, 'transaction', '25P02')
}

const INLINED = /^\s*insert\s+into\s+[^\s(]*ducklake_inlined_data_/i
const HEX = /^'\\x((?:[0-9a-f]{2})*)'$/i

/**
 * Rewrites bytea literals. DuckLake writes `'\xc3a9'` for two bytes, as in PostgreSQL, but DuckDB
 * reads one byte and the letters `a9`.
 */
function rewriteByteaLiterals(sql: string): string {
  if (!INLINED.test(sql)) return sql
  const texts = tokenize(sql).map(({ kind, text }) => {
    const hex = kind === 'string' ? HEX.exec(text)?.[1] : undefined
    return hex === undefined ? text : `'${hex.replace(/../g, '\\x$&')}'`
  })
  return texts.join('')
}
