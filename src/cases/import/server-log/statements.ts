import type { ErrorClass } from '../../../core/error-class.js'
import { copyString } from '../../../core/files/copy-string.js'
import { countSubstring } from '../../../core/files/count-substring.js'
import type { Delivery } from '../../../core/statement.js'
import { endsTransaction, statementKind } from '../../../sql/statement-kind.js'
import type { SkipCount } from '../skips.js'
import type { RecordEnd, RecordReader } from '../stream/record-ends.js'
import type { TraceRecord } from '../trace/trace-record.js'
import { classifySqlstate } from '../trace/trace-records.js'
import { type LogEntries, type LogEntry, type LogPosition, startOfLog } from './entries.js'
import { classifySeverity, readMessage } from './message.js'
import { serializeOverlaps } from './overlaps.js'
import {
  findLongestUntruncated,
  inlineLoggedParameters,
  mayBeTruncated,
  readParameters,
} from './parameters.js'
import { AuditEntries } from './pgaudit.js'
import { HEAD_LENGTH, markWaits } from './waits.js'

export interface LogFormat {
  readonly endOf: RecordEnd
  readonly entriesIn: (text: string, place: LogPosition) => LogEntries
}

interface LoggedRecord extends TraceRecord {
  readonly startMs: number
  readonly endMs: number | undefined
  readonly logged: string
}

/** A logged statement. Later entries may add its duration or error. */
interface PendingStatement {
  record: LoggedRecord
  /** Whether the previous call of `take` has already returned it. */
  isOld: boolean
}

/** How many statements of an open transaction are kept for detecting lock waits. */
const REMEMBERED_MAX = 200

/**
 * Reconstructs the statements that clients sent. One statement may have several entries: its text,
 * its duration and its error.
 */
export class LogReader implements RecordReader {
  readonly endOf: RecordEnd
  hasOneSession = true
  private readonly audit: AuditEntries
  private place = startOfLog()
  private texts: PendingStatement[] = []
  private readonly last = new Map<string, PendingStatement>()
  private readonly open = new Map<string, LoggedRecord[]>()
  /** The time of the last entry, in milliseconds since 1970; 0 in a log without times. */
  private lastMs = 0
  /** The value of `lastMs` before the latest chunk was read. */
  private settledMs = 0
  private entries: readonly LogEntry[] = []
  private longestBytes: number | undefined

  constructor(
    private readonly format: LogFormat,
    private readonly skips: SkipCount,
  ) {
    this.endOf = format.endOf
    this.audit = new AuditEntries(skips)
  }

  read(text: string): void {
    const read = this.format.entriesIn(text, this.place)
    const { entries, isTorn, foreign = [], hasOneSession = false } = read
    const linesBefore = this.place.linesBefore + countSubstring('\n', text)
    this.place = { ...this.place, linesBefore }
    this.hasOneSession &&= hasOneSession
    this.settledMs = this.lastMs
    this.entries = entries
    this.longestBytes = undefined
    for (const entry of entries) this.add(this.audit.convert(entry))
    if (isTorn) this.skips.add('is cut off at the end of the log', '', { line: linesBefore + 1 })
    for (const { line, text } of foreign)
      this.skips.add('is a line that PostgreSQL did not write', text, { line, unit: 'line' })
  }

  private add(entry: LogEntry | undefined): void {
    if (!entry) return
    this.lastMs = entry.timeMs ?? this.lastMs
    const severity = classifySeverity(entry.severity, entry.sqlstate)
    if (severity === 'log') this.readLogged(entry)
    else if (severity === 'error' && entry.query !== '') this.failed(entry)
  }

  /**
   * Removes and returns, in time order, the statements that started before the latest chunk, or all
   * of them at the end.
   */
  take(isLast: boolean): readonly TraceRecord[] {
    const untilMs = isLast ? Number.POSITIVE_INFINITY : this.settledMs
    const before = [...this.open.values()].flat().map((record) => ({ ...record, of: undefined }))
    const sorted = this.texts
      .map((sent) => ({ ...sent.record, of: sent }))
      .sort((a, b) => a.startMs - b.startMs)
    const marked = serializeOverlaps(markWaits([...before, ...sorted]))
    const later = marked.findIndex(({ of, startMs }) => of !== undefined && startMs > untilMs)
    const taken = marked
      .slice(0, later < 0 ? marked.length : later)
      .flatMap(({ of, ...record }) => (of ? [{ of, record }] : []))
    this.forget(new Set(taken.map(({ of }) => of)))
    return taken.map(({ record }) => {
      this.follow(record)
      const { startMs, endMs, logged, ...rest } = record
      return rest
    })
  }

  private forget(taken: ReadonlySet<PendingStatement>): void {
    this.texts = this.texts.filter((sent) => !taken.has(sent))
    for (const [session, sent] of this.last) {
      if (sent.isOld) this.last.delete(session)
      else sent.isOld = taken.has(sent)
    }
  }

  /**
   * Tracks the statements of open transactions, because a statement in a later chunk may have
   * waited for one.
   */
  private follow(record: LoggedRecord): void {
    const kind = statementKind(record.sql.slice(0, HEAD_LENGTH))
    const texts = this.open.get(record.connection)
    const sql = copyString(record.sql.slice(0, HEAD_LENGTH))
    if (kind === 'BEGIN') this.open.set(record.connection, [{ ...record, sql, logged: sql }])
    else if (endsTransaction(sql, kind)) this.open.delete(record.connection)
    else if (texts && texts.length < REMEMBERED_MAX) texts.push({ ...record, sql, logged: sql })
  }

  private readLogged(entry: LogEntry): void {
    const message = readMessage(entry.message)
    if (message === undefined) {
      if (/\bQuery Text"?: /.test(entry.message))
        this.skips.add('is a plan from auto_explain', '', { line: entry.line, unit: 'line' })
      return
    }
    const { what, sql, durationMs } = message
    if (what === undefined) this.recordEnd(entry)
    else if (what === 'fastpath')
      this.skips.add('calls a function without SQL', sql, { ...entry, isIdle: true })
    else if (what === 'fetch')
      this.skips.add('fetches more rows of an earlier query', sql, { ...entry, isIdle: true })
    else this.push(entry, sql, { durationMs, delivery: DELIVERED_BY[what] })
  }

  /** Records the end time of the session's previous statement, to which a duration without SQL refers. */
  private recordEnd(entry: LogEntry, failed?: ErrorClass): boolean {
    const sent = this.last.get(entry.session)
    if (!sent) return false
    const { record } = sent
    sent.record = { ...record, endMs: entry.timeMs, failed: failed ?? record.failed }
    return true
  }

  private failed(entry: LogEntry): void {
    const failed = classifySqlstate(entry.sqlstate)
    const before = this.last.get(entry.session)?.record
    const isSame =
      before?.failed === undefined && [before?.logged, `${before?.logged};`].includes(entry.query)
    if (isSame) this.recordEnd(entry, failed)
    else this.push(entry, entry.query, { durationMs: undefined, delivery: 'simple', failed })
  }

  private push(entry: LogEntry, logged: string, how: Sending): void {
    const sql = this.inlineValues(entry, logged)
    if (sql === undefined) {
      this.skips.add('has parameters whose values are not in the log', logged, {
        ...entry,
        isIdle: how.failed !== undefined,
      })
      return
    }
    const { line, session, database, timeMs } = entry
    const last = this.last.get(session)?.record
    // An entry with a duration is written when the statement has finished. A session never starts a statement before
    // the previous one has finished.
    const startMs = Math.max(this.lastMs - (how.durationMs ?? 0), last?.startMs ?? 0)
    const timeUs = timeMs === undefined ? undefined : BigInt(Math.round(startMs * 1000))
    const isDone = how.durationMs !== undefined || how.failed !== undefined
    const record: LoggedRecord = {
      line,
      kind: 'statement',
      connection: session,
      database,
      sql,
      timeUs,
      startMs,
      logged,
      endMs: isDone ? timeMs : undefined,
      delivery: how.delivery,
      failed: how.failed,
    }
    const sent = { record, isOld: false }
    this.last.set(session, sent)
    this.texts.push(sent)
  }

  /** Inlines the parameters as literals. Returns undefined if a value is missing or truncated. */
  private inlineValues({ detail, context }: LogEntry, logged: string): string | undefined {
    if (!logged.includes('$')) return logged
    // The `$1` in a PREPARE is only given a value by EXECUTE.
    if (statementKind(logged) === 'PREPARE') return logged
    const inDetail = readParameters(detail)
    const parameters = inDetail.size > 0 ? inDetail : readParameters(context)
    const cut = [...parameters].filter(([, value]) => mayBeTruncated(value, this.longest(value)))
    if (cut.length === 0) return inlineLoggedParameters(logged, parameters)
    const known = new Map(parameters)
    for (const [number] of cut) known.delete(number)
    return inlineLoggedParameters(logged, known)
  }

  /** Computed only for a value that may be truncated, because it takes another pass over the chunk. */
  private longest(value: string | null): number {
    if (!value?.endsWith('...')) return 0
    this.longestBytes ??= findLongestUntruncated(
      this.entries.map(({ detail }) => readParameters(detail)),
    )
    return this.longestBytes
  }
}

interface Sending {
  readonly durationMs: number | undefined
  readonly delivery: Delivery
  readonly failed?: ErrorClass
}

const DELIVERED_BY: Readonly<Record<'statement' | 'execute', Delivery>> = {
  statement: 'simple',
  execute: 'extended',
}
