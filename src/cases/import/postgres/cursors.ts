import type { ClosePortalStmt, DeclareCursorStmt, FetchStmt } from 'libpg-query'
import { LIMITATION } from '../../../core/input.js'
import { parseCursorStatement } from '../../../sql/cursor-statement.js'
import { changesNothing } from '../../../sql/effects.js'
import { stripLimit } from '../../../sql/query-shape.js'
import {
  type DialectTexts,
  joinTexts,
  type Source,
  type Translation,
  toDialectTexts,
  unwrapNode,
} from './source.js'

/** PostgreSQL's flags in `DeclareCursorStmt.options`. */
const BINARY = 0x1
const HOLD = 0x20

/** Stands for a statement that only moves or closes a cursor. */
const NO_OPERATION = { sql: 'SELECT 1' }

const NOT_OPEN = 'names a cursor that is not open'

/** The rows of a cursor: those of `query` from `offset` on, and at most `limit`. */
interface CursorRows {
  /** A query to which LIMIT and OFFSET can be appended. */
  readonly query: DialectTexts
  readonly offset: number
  readonly limit: number
}

interface Cursor extends CursorRows {
  readonly isHeld: boolean
  /** Whether its DECLARE is skipped. */
  readonly isSkipped: boolean
  /** Whether the transaction that declared it has committed. A later ROLLBACK does not close it. */
  isCommitted: boolean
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
    if (this.open.has(portalname)) return [`declares a cursor that is open already ${LIMITATION}`]
    const rows = readCursorRows(source, node)
    const isSkipped =
      source.tokens.some(({ kind }) => kind === 'parameter') ||
      !changesNothing(rows.query.sql) ||
      (options & BINARY) !== 0
    const lostBecause = isSkipped
      ? `uses a cursor that is binary, or has parameters or side effects ${LIMITATION}`
      : undefined
    const isCommitted = !isInTransaction
    this.open.set(portalname, { ...rows, isHeld, isSkipped, isCommitted, position: 0, lostBecause })
    return [lostBecause ?? joinTexts([rows.query, 'LIMIT 0'])]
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
    const [passed, asked] = isAbsolute ? [count - 1, 1] : [cursor.position, count]
    cursor.position = passed + asked
    if (ismove) return [NO_OPERATION]
    if (passed >= cursor.limit) return [joinTexts([cursor.query, 'LIMIT 0'])]
    const [offset, limit] = [cursor.offset + passed, Math.min(asked, cursor.limit - passed)]
    return [
      joinTexts([
        cursor.query,
        limit < Infinity && `LIMIT ${limit}`,
        offset > 0 && `OFFSET ${offset}`,
      ]),
    ]
  }

  close({ portalname }: ClosePortalStmt): Translation {
    const isOpen = portalname === undefined || this.open.get(portalname)?.isSkipped === false
    if (portalname === undefined) this.open.clear()
    else this.open.delete(portalname)
    return [isOpen ? NO_OPERATION : NOT_OPEN]
  }

  /** A cursor keeps the rows that its query had, but the translation would see the change. */
  markChanged(): void {
    for (const cursor of this.open.values())
      cursor.lostBecause ??= `fetches from a cursor after a write ${LIMITATION}`
  }

  endTransaction(isCommitted: boolean): void {
    for (const [name, cursor] of this.open) {
      cursor.isCommitted ||= cursor.isHeld && isCommitted
      if (!cursor.isCommitted) this.open.delete(name)
    }
  }
}

/** A page keeps the query's own ORDER BY, so that its order is compared and its ties are known. */
function readCursorRows(source: Source, node: DeclareCursorStmt): CursorRows {
  const { sql, postgres = sql } = source.written()
  const [own = '', other = ''] = [sql, postgres].map((one) => parseCursorStatement(one)?.query)
  const all = { query: toDialectTexts(own, other), offset: 0, limit: Infinity }
  const { limitCount, limitOffset } = unwrapNode('SelectStmt', node.query) ?? {}
  if (!limitCount && !limitOffset) return all
  const [clause, limit = Infinity, offset = 0] =
    /^(?:\s+LIMIT\s+(\d+))?(?:\s+OFFSET\s+(\d+))?$/i.exec(own.slice(stripLimit(own).length)) ?? []
  if (!clause)
    return { ...all, query: joinTexts(['SELECT * FROM (', all.query, ') AS fetched'], '') }
  const query = toDialectTexts(stripLimit(own), stripLimit(other))
  return { query, offset: Number(offset), limit: Number(limit) }
}
