import { splitStatements } from '../../../sql/split.js'
import { endsTransaction, statementKind } from '../../../sql/statement-kind.js'
import type { TraceRecord } from '../trace/trace-record.js'
import { findLockedTable, HEAD_LENGTH } from './waits.js'

type SentText = Pick<TraceRecord, 'connection' | 'sql' | 'failed' | 'waits'>

/**
 * If a transaction updates a table that another one wrote in the meantime, moves all its statements
 * to where it ends. DuckDB would otherwise report a conflict.
 */
export function serializeOverlaps<T extends SentText>(texts: readonly T[]): readonly T[] {
  const late = new Overlaps()
  for (const [index, text] of texts.entries()) late.add(text, index)
  if (late.byEnd.size === 0) return texts
  const moved = new Set([...late.byEnd.values()].flat())
  return texts.flatMap((text, index) => [
    ...(late.byEnd.get(index) ?? []).flatMap((one) => clearWaitMarker(texts[one])),
    ...(moved.has(index) ? [] : [text]),
  ])
}

/** A moved statement runs after its blocker, so it no longer waits. */
function clearWaitMarker<T extends SentText>(text: T | undefined): readonly T[] {
  return text ? [text.waits ? { ...text, waits: undefined } : text] : []
}

interface OpenTransaction {
  readonly texts: number[]
  readonly written: Set<string>
  /** The tables whose existing rows it has changed. Concurrent inserts do not conflict. */
  readonly changed: Set<string>
  /** The index of its first read or write, at which DuckDB takes the snapshot. */
  since: number | undefined
}

/** Finds, in one pass, the transactions that change a table that was committed to after their snapshot. */
class Overlaps {
  /** Maps the last statement of each such transaction to its other statements, by index. */
  readonly byEnd = new Map<number, readonly number[]>()
  private readonly open = new Map<string, OpenTransaction>()
  /** For each table, the index of the statement that committed its latest change. */
  private readonly committed = new Map<string, number>()

  add({ connection, sql, failed }: SentText, index: number): void {
    for (const { text } of splitStatements(sql.slice(0, HEAD_LENGTH))) {
      const kind = statementKind(text)
      if (kind === 'BEGIN') {
        const nothing = { texts: [], written: new Set<string>(), changed: new Set<string>() }
        this.open.set(connection, { ...nothing, since: undefined })
      } else if (endsTransaction(text, kind)) {
        this.end(connection, index, kind === 'COMMIT')
      } else if (failed === undefined) this.run(connection, { text, kind, index })
    }
    this.open.get(connection)?.texts.push(index)
  }

  private run(
    connection: string,
    { text, kind, index }: { readonly text: string; readonly kind: string; readonly index: number },
  ): void {
    const table = findLockedTable(text, kind)
    const transaction = this.open.get(connection)
    if (transaction) {
      transaction.since ??= index
      if (table === undefined) return
      transaction.written.add(table)
      if (kind !== 'INSERT') transaction.changed.add(table)
    } else if (table !== undefined) this.committed.set(table, index)
  }

  private end(connection: string, index: number, isCommitted: boolean): void {
    const transaction = this.open.get(connection)
    if (!transaction) return
    this.open.delete(connection)
    const { since = index, texts, written, changed } = transaction
    const isLate = [...changed].some((table) => (this.committed.get(table) ?? -1) > since)
    if (isLate) this.byEnd.set(index, texts)
    if (isCommitted) for (const table of written) this.committed.set(table, index)
  }
}
