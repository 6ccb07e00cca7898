import type { ErrorClass } from '../../../core/error-class.js'
import type { CopyData } from '../../../core/statement.js'
import { significantTokens } from '../../../sql/lexer.js'
import { quoteEndMarkers } from '../../copy-data.js'
import type { TraceRecord } from './trace-record.js'

type Fields = Readonly<Record<string, unknown>>

interface NumberedRecord {
  record: TraceRecord
  /** The line that records its response, or else its own line. */
  position: number
  lastLine: number
  /** The key by which later lines refer to it. */
  readonly key: string | undefined
  readonly copied: CopyData[]
}

/**
 * Orders a trace's records by response time, so that no statement waits for a lock on replay (see
 * FollowUpLine).
 */
export class RecordsInOrder {
  private all: NumberedRecord[] = []
  private readonly byNumber = new Map<string, NumberedRecord>()
  /** Whether `take` has removed records that later lines may still refer to. */
  private hasTaken = false

  push(record: TraceRecord, { n }: Fields): void {
    const { line } = record
    const key = typeof n === 'number' ? `${record.connection} ${n}` : undefined
    const numbered: NumberedRecord = { record, position: line, lastLine: line, key, copied: [] }
    this.all.push(numbered)
    if (key !== undefined) this.byNumber.set(key, numbered)
  }

  /** If the line refers to an earlier record, merges it into that record and returns true. */
  takeLater(fields: Fields, line: number, failed: ErrorClass | undefined): boolean {
    if (typeof fields.of !== 'number') return false
    const numbered = this.byNumber.get(`${fields.session} ${fields.of}`)
    if (!numbered) return fields.kind === 'client' || this.hasTaken
    numbered.lastLine = line
    if (fields.done === true || fields.kind === 'error') numbered.position = line
    if (isCopyData(fields.copy)) numbered.copied.push(fields.copy)
    numbered.record = mergeFollowUp(numbered.record, fields, failed)
    return true
  }

  markFailed(failure: TraceRecord): boolean {
    const sent = this.all.findLast(({ record }) => record.connection === failure.connection)
    if (sent?.record.sql !== failure.sql) return false
    sent.record = { ...sent.record, failed: failure.failed }
    return true
  }

  /**
   * Removes and returns the records in order, stopping at the first one that a line after
   * `untilLine` refers to.
   */
  take(untilLine = Number.POSITIVE_INFINITY): readonly TraceRecord[] {
    const reached = new Map<string, number>()
    const placed = this.all.map((numbered) => {
      const { connection } = numbered.record
      const at = Math.max(numbered.position, reached.get(connection) ?? 0)
      reached.set(connection, at)
      return { numbered, at }
    })
    placed.sort((a, b) => a.at - b.at)
    const later = placed.findIndex(({ numbered }) => numbered.lastLine > untilLine)
    const taken = new Set(
      placed.slice(0, later < 0 ? placed.length : later).map(({ numbered }) => numbered),
    )
    for (const { key } of taken) if (key !== undefined) this.byNumber.delete(key)
    this.all = this.all.filter((numbered) => !taken.has(numbered))
    this.hasTaken ||= taken.size > 0
    return [...taken].map(({ record, copied }) => attachCopyData(record, copied))
  }
}

function mergeFollowUp(
  record: TraceRecord,
  fields: Fields,
  failed: ErrorClass | undefined,
): TraceRecord {
  const { sqlstate, cancel_after_ms: cancelAfterMs, left_out: leftOut } = fields
  if (typeof leftOut === 'string') return { ...record, leftOut }
  const wire = record.sent?.wire
  if (fields.abandoned === true && wire?.fetchRows !== undefined)
    return { ...record, sent: { ...record.sent, wire: { ...wire, abandon: true } } }
  if (typeof cancelAfterMs === 'number')
    return { ...record, sent: { ...record.sent, wire: { ...wire, cancelAfterMs } } }
  // These SQLSTATEs mean that the server or the connection failed, not the statement.
  if (typeof sqlstate !== 'string' || /^(?:08|53|57|58|XX)/.test(sqlstate)) return record
  return { ...record, failed }
}

function isCopyData(value: unknown): value is CopyData {
  if (typeof value !== 'object' || value === null) return false
  return ['text', 'hex'].some((key) => typeof (value as Fields)[key] === 'string')
}

function attachCopyData(record: TraceRecord, copied: readonly CopyData[]): TraceRecord {
  if (copied.length === 0 || !isCopyFromStdin(record.sql)) return record
  const texts = copied.flatMap((piece) => ('text' in piece ? [piece.text] : []))
  const copyData: CopyData =
    texts.length === copied.length
      ? // psql also sends the `\.` line that ends inline data. Remove it.
        { text: texts.join('').replace(/(^|\n)\\\.\r?\n?$/, '$1') }
      : {
          hex: copied
            .map((piece) => ('hex' in piece ? piece.hex : Buffer.from(piece.text).toString('hex')))
            .join(''),
        }
  return { ...record, sent: { ...record.sent, copyData: quoteEndMarkers(record.sql, copyData) } }
}

/** Whether the text is a single `COPY ... FROM STDIN`. In a batch, the data could belong to any statement. */
function isCopyFromStdin(sql: string): boolean {
  const words = significantTokens(sql).map(({ text }) => text.toUpperCase())
  const end = words.indexOf(';')
  return words[0] === 'COPY' && words.includes('STDIN') && (end < 0 || end === words.length - 1)
}
