import type { ClosePortalStmt, DeclareCursorStmt, FetchStmt } from 'libpg-query'
import { LIMITATION } from '../../../core/input.js'
import { hasSideEffects } from '../../../sql/side-effects.js'
import {
  type DialectTexts,
  joinTexts,
  type Source,
  type Translation,
  unwrapNode,
} from './source.js'

/** PostgreSQL's flags in `DeclareCursorStmt.options`. */
const BINARY = 0x1
const HOLD = 0x20

/** Stands for a statement that only moves or closes a cursor. */
const NO_OPERATION = { sql: 'SELECT 1' }

const NOT_OPEN = 'names a cursor that is not open'

interface Cursor {
  /** A query to which LIMIT and OFFSET can be appended. */
  readonly query: DialectTexts
  readonly isHeld: boolean
  /** The number of rows that have been passed, or more if the cursor is at its end. */
  position: number
  /** Why its rows are no longer known. */
  lostBecause?: string
}

/** Translates the cursors of one session. DuckDB has none, so each FETCH runs the query again for its rows. */
export class Cursors {
  private readonly open = new Map<string, Cursor>()

  get isEmpty(): boolean {
    return this.open.size === 0
  }

  declare(source: Source, node: DeclareCursorStmt, isInTransaction: boolean): Translation {
    const { portalname = '', options = 0 } = node
    const isHeld = (options & HOLD) !== 0
    if (!isInTransaction && !isHeld) return ['only PostgreSQL has DECLARE']
    const written = source.written({ from: source.find(/^FOR$/) + 1, to: source.tokens.length })
    const { limitCount, limitOffset } = unwrapNode('SelectStmt', node.query) ?? {}
    const wrapped = joinTexts(['SELECT * FROM (', written, ') AS fetched'], '')
    const cursor: Cursor = {
      query: limitCount || limitOffset ? wrapped : written,
      isHeld,
      position: 0,
    }
    this.open.set(portalname, cursor)
    const hasParameters = source.tokens.some(({ kind }) => kind === 'parameter')
    if (!hasParameters && !hasSideEffects(written.sql) && (options & BINARY) === 0)
      return [joinTexts([cursor.query, 'LIMIT 0'])]
    cursor.lostBecause = `uses a cursor that is binary, or has parameters or side effects ${LIMITATION}`
    return [cursor.lostBecause]
  }

  fetch(source: Source, { portalname = '', direction, howMany, ismove }: FetchStmt): Translation {
    const cursor = this.open.get(portalname)
    if (!cursor) return [NOT_OPEN]
    const count = source.find(/^ALL$/) < source.tokens.length ? Infinity : Number(howMany ?? 0)
    const isAbsolute = direction === 'FETCH_ABSOLUTE'
    const isForward = direction === undefined || direction === 'FETCH_FORWARD'
    if (!(isAbsolute || isForward) || count <= 0)
      cursor.lostBecause ??= `moves a cursor backward or relatively ${LIMITATION}`
    if (cursor.lostBecause !== undefined) return [cursor.lostBecause]
    const [offset, limit] = isAbsolute ? [count - 1, 1] : [cursor.position, count]
    cursor.position = offset + limit
    if (ismove) return [NO_OPERATION]
    if (offset === Infinity) return [joinTexts([cursor.query, 'LIMIT 0'])]
    return [
      joinTexts([
        cursor.query,
        limit < Infinity && `LIMIT ${limit}`,
        offset > 0 && `OFFSET ${offset}`,
      ]),
    ]
  }

  close({ portalname }: ClosePortalStmt): Translation {
    const cursor = this.open.get(portalname ?? '')
    if (portalname === undefined) this.open.clear()
    else this.open.delete(portalname)
    return cursor && cursor.lostBecause === undefined ? [NO_OPERATION] : [NOT_OPEN]
  }

  /** A cursor keeps the rows that its query had, but the translation would see the change. */
  markChanged(): void {
    for (const cursor of this.open.values())
      cursor.lostBecause ??= `fetches from a cursor after a write ${LIMITATION}`
  }

  endTransaction(isCommitted: boolean): void {
    for (const [name, { isHeld }] of this.open) if (!isHeld || !isCommitted) this.open.delete(name)
  }
}
