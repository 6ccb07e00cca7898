import type { AllowedRows } from '../../../core/allowed-rows.js'
import type { Statement } from '../../../core/statement.js'
import { parseCursorStatement } from '../../../sql/cursor-statement.js'
import { queryShape, stripLimit } from '../../../sql/query-shape.js'
import { type AskReference, type Cut, fetchAllTies, type RankedRows } from './ties.js'

/** The most cursors that are followed at once. The pages of an older one are looked up one by one. */
const CURSORS_MAX = 16

/**
 * Follows the cursors of a plan. The reference runs a cursor as its query with LIMIT 0, and then with a
 * LIMIT and an OFFSET for each page. The query's rows are read once for all these pages.
 */
export class CursorRows {
  private readonly queries = new Set<string>()
  private readonly rows = new Map<string, RankedRows | undefined>()
  /** The number of each cursor that a server gets as written, by its session and name. */
  private readonly numbers = new Map<string, number>()
  private declared = 0

  /** Call this for each query that has a LIMIT. */
  follow(session: string, statement: Statement): void {
    if (queryShape(statement.sql).limit?.count !== 0) return
    const query = stripLimit(statement.sql)
    this.queries.delete(query)
    this.queries.add(query)
    const [oldest = ''] = this.queries
    if (this.queries.size > CURSORS_MAX) this.queries.delete(oldest)
    const cursor = parseOriginal(statement)
    if (cursor?.kind === 'DECLARE') this.numbers.set(`${session} ${cursor.name}`, ++this.declared)
  }

  /** Call this whenever a table may have changed. */
  forgetRows(): void {
    this.rows.clear()
  }

  /** Returns undefined if the query is no cursor's, or has too many rows. */
  async fetch(
    session: string,
    { params }: Statement,
    { cut, ask }: { readonly cut: Cut; readonly ask: AskReference },
  ): Promise<RankedRows | undefined> {
    const query = stripLimit(cut.sql)
    if (!this.queries.has(query) || params.length > 0) return undefined
    const key = `${session} ${query}`
    if (!this.rows.has(key)) {
      if (this.rows.size >= CURSORS_MAX) this.forgetRows()
      this.rows.set(key, await fetchAllTies(cut, ask))
    }
    return this.rows.get(key)
  }

  /** Returns undefined unless a server gets the statement as a FETCH. */
  findNumber(session: string, statement: Statement): AllowedRows['cursor'] {
    const cursor = parseOriginal(statement)
    return cursor && this.numbers.get(`${session} ${cursor.name}`)
  }
}

function parseOriginal({ isOriginal, postgres = '' }: Statement) {
  return isOriginal ? parseCursorStatement(postgres) : undefined
}
