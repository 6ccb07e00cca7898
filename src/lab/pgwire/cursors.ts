import { type CursorStatement, parseCursorStatement } from '../../sql/cursor-statement.js'
import { splitStatements } from '../../sql/split.js'
import { isRead, statementKind } from '../../sql/statement-kind.js'
import type { Description } from '../../targets/duckdb/describe.js'
import { DelegatingSession } from '../delegating-session.js'
import { EngineError, type EngineParameter, type EngineResult } from '../engine.js'
import { refuseIfAborted } from './dialect.js'

interface Cursor {
  readonly query: string
  readonly parameters: readonly EngineParameter[]
  readonly columns: Description['columns']
  readonly isHeld: boolean
  /** Whether the transaction that declared it has committed. */
  isCommitted: boolean
  result?: EngineResult
  /** The current row, from 1. It is 0 before the first row, and one more than the row count after the last. */
  position: number
}

const DECLARE_OPTIONS =
  /^(?:(?:A?SENSITIVE|INSENSITIVE|NO SCROLL|SCROLL) )*CURSOR(?: WITH(?:OUT)? HOLD)?$/

/**
 * Implements DECLARE, FETCH, MOVE and CLOSE. A cursor reads all rows of its query at its first FETCH, or
 * earlier if the session is about to change them.
 */
export class CursorSession extends DelegatingSession {
  private readonly open = new Map<string | undefined, Cursor>()

  override async split(sql: string): Promise<readonly string[]> {
    const texts = splitStatements(sql).map(({ text }) => text)
    return texts.some((text) => parseCursorStatement(text)) ? texts : this.inner.split(sql)
  }

  override async describe(
    sql: string,
    types: readonly (string | undefined)[],
  ): Promise<Description> {
    const one = parseCursorStatement(sql)
    if (!one) return this.inner.describe(sql, types)
    if (one.kind === 'DECLARE')
      return { ...(await this.inner.describe(one.query, types)), columns: undefined }
    const cursor = one.kind === 'FETCH' ? this.open.get(one.name) : undefined
    return { parameters: [], columns: cursor?.columns }
  }

  override async execute(
    sql: string,
    parameters: readonly EngineParameter[],
  ): Promise<EngineResult> {
    const one = parseCursorStatement(sql)
    if (!one) return this.executeOther(sql, parameters)
    refuseIfAborted(this.inner)
    if (one.kind === 'DECLARE') return this.declare(one, parameters)
    if (one.kind !== 'CLOSE') return this.fetch(one)
    if (one.name === undefined) this.open.clear()
    else if (!this.open.delete(one.name)) throw buildMissingCursorError(one)
    return buildDone(one.name === undefined ? 'CLOSE CURSOR ALL' : 'CLOSE CURSOR')
  }

  private async declare(
    { name, words, query }: CursorStatement,
    parameters: readonly EngineParameter[],
  ): Promise<EngineResult> {
    if (words.includes('BINARY'))
      throw new EngineError('binary cursors are not supported', 'not-implemented')
    if (!DECLARE_OPTIONS.test(words.join(' ')) || statementKind(query) !== 'SELECT')
      throw new EngineError('syntax error in DECLARE', 'parser')
    const [isHeld, isIdle] = [words.includes('WITH'), this.status() === 'I']
    if (isIdle && !isHeld)
      throw new EngineError(
        'DECLARE CURSOR can only be used in transaction blocks',
        'transaction',
        '25P01',
      )
    if (this.open.has(name))
      throw new EngineError(`cursor "${name}" already exists`, 'catalog', '42P03')
    const types = parameters.map(({ type }) => type)
    const { columns } = await this.inner.describe(query, types)
    const cursor: Cursor = { query, parameters, columns, isHeld, isCommitted: isIdle, position: 0 }
    if (isIdle) await this.read(cursor)
    this.open.set(name, cursor)
    return buildDone('DECLARE CURSOR')
  }

  private async fetch(one: CursorStatement): Promise<EngineResult> {
    const cursor = this.open.get(one.name)
    if (!cursor) throw buildMissingCursorError(one)
    const { columns, rows: all } = await this.read(cursor)
    const { rows, position } = takeRows(all, cursor.position, one.words.join(' '))
    cursor.position = Math.max(0, Math.min(position, all.length + 1))
    return one.kind === 'MOVE'
      ? { ...buildDone('MOVE'), affected: rows.length }
      : { columns, rows, verb: 'FETCH', affected: undefined }
  }

  private async read(cursor: Cursor): Promise<EngineResult> {
    cursor.result ??= await this.inner.execute(cursor.query, cursor.parameters)
    return cursor.result
  }

  private async executeOther(
    sql: string,
    parameters: readonly EngineParameter[],
  ): Promise<EngineResult> {
    if (this.open.size === 0) return this.inner.execute(sql, parameters)
    const kind = statementKind(sql)
    if (this.status() === 'T' && kind !== 'ROLLBACK' && !isRead(sql))
      for (const cursor of this.open.values())
        if (cursor.isHeld || kind !== 'COMMIT') await this.read(cursor)
    let verb: string | undefined
    try {
      const result = await this.inner.execute(sql, parameters)
      verb = result.verb
      return result
    } finally {
      if (verb === 'DISCARD ALL') this.open.clear()
      if (this.status() === 'I') this.endTransaction(verb === 'COMMIT')
    }
  }

  private endTransaction(hasCommitted: boolean): void {
    for (const [name, cursor] of this.open) {
      cursor.isCommitted ||= hasCommitted && cursor.isHeld
      if (!cursor.isCommitted) this.open.delete(name)
    }
  }
}

const SHORT_DIRECTIONS: Readonly<Record<string, string>> = {
  NEXT: 'FORWARD',
  PRIOR: 'BACKWARD',
  FIRST: 'ABSOLUTE 1',
  LAST: 'ABSOLUTE - 1',
}

/** Returns the rows that a FETCH passes, and its last position, which may lie outside the rows. */
function takeRows<Row>(
  all: readonly Row[],
  from: number,
  direction: string,
): { readonly rows: readonly Row[]; readonly position: number } {
  const parts = /^(FORWARD|BACKWARD|ABSOLUTE|RELATIVE)? ?(- ?)?(\d+|ALL)?$/.exec(
    SHORT_DIRECTIONS[direction] ?? direction,
  )
  if (!parts) throw new EngineError(`syntax error at or near "${direction}"`, 'parser')
  const [, way, minus, digits = '1'] = parts
  const count = (digits === 'ALL' ? Infinity : Number(digits)) * (minus ? -1 : 1)
  const position =
    way === 'ABSOLUTE'
      ? count + (count < 0 ? all.length + 1 : 0)
      : from + (way === 'BACKWARD' ? -count : count)
  if (way === 'ABSOLUTE' || way === 'RELATIVE' || count === 0)
    return { rows: position > 0 ? all.slice(position - 1, position) : [], position }
  if (position > from) return { rows: all.slice(from, position), position }
  return { rows: all.slice(Math.max(0, position - 1), Math.max(0, from - 1)).reverse(), position }
}

function buildDone(verb: string): EngineResult {
  return { columns: undefined, rows: [], verb, affected: undefined }
}

function buildMissingCursorError({ name }: CursorStatement): EngineError {
  return new EngineError(`cursor "${name}" does not exist`, 'catalog', '34000')
}
