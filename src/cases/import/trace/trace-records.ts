import type { ErrorClass } from '../../../core/error-class.js'
import { UsageError } from '../../../core/errors.js'
import { describeJsonError, parseJson } from '../../../core/files/json.js'
import { createLookupTable } from '../../../core/word-table.js'
import { classifyDuckDBError } from '../../../sql/duckdb-error.js'
import { serializeOverlaps } from '../server-log/overlaps.js'
import { endOfLines, type RecordReader } from '../stream/record-ends.js'
import { RecordsInOrder } from './follow-up-lines.js'
import { readSentForm } from './sent-form.js'
import type { TraceRecord } from './trace-record.js'

const KNOWN_FORMS =
  'Expected {"kind":"sql","connection":1,"sql":"..."} or {"kind":"simple","session":"s", ...}.'

/**
 * Reads a JSON Lines trace of a DuckLake client (keyed by `connection`) or a PostgreSQL server
 * (keyed by `session`).
 */
export class TraceReader implements RecordReader {
  readonly endOf = endOfLines
  readonly hasOneSession = false
  private readonly records = new RecordsInOrder()
  private lines = 0
  /** The last line before the latest chunk. */
  private settledLine = 0
  /** Each session's database, from its startup line. */
  private readonly databases = new Map<string, string>()

  constructor(private readonly fileName: string) {}

  /** Throws UsageError with the line. */
  read(text: string): void {
    const { records } = this
    this.settledLine = this.lines
    for (const content of text.replace(/\n$/, '').split('\n')) {
      this.lines += 1
      if (content.trim() === '') continue
      const place = `${this.fileName}:${this.lines}`
      const fields = parseLine(content, place)
      if (records.takeLater(fields, this.lines, classifyTracedError(fields))) continue
      const connection = String(fields.connection ?? fields.session ?? '')
      const database = this.databaseOf(connection, fields)
      // Replay only the SQL that the client sent, not the user's command that caused it.
      if (fields.kind === 'client') continue
      const record = { ...readRecord(fields, this.lines, place), connection, database }
      // A server's trace contains a failed text twice: when it arrived, and with its error.
      if (fields.kind !== 'error' || !records.markFailed(record)) records.push(record, fields)
    }
  }

  private databaseOf(connection: string, { startup, closed }: Fields): string | undefined {
    if (typeof startup === 'object' && startup !== null) {
      const { user, database = user } = startup as Fields
      if (typeof database === 'string') this.databases.set(connection, database)
    }
    const known = this.databases.get(connection)
    if (closed !== undefined) this.databases.delete(connection)
    return known
  }

  take(isLast: boolean): readonly TraceRecord[] {
    return serializeOverlaps(this.records.take(isLast ? undefined : this.settledLine))
  }
}

type Fields = Readonly<Record<string, unknown>>

function parseLine(line: string, place: string): Fields {
  let value: unknown
  try {
    value = parseJson(line)
  } catch (error) {
    throw new UsageError(
      `${place}: this line ${describeJsonError(error)}.`,
      'A trace has one JSON object per line.',
    )
  }
  if (typeof value === 'object' && value !== null && !Array.isArray(value)) return value as Fields
  throw new UsageError(`${place}: this line is not a JSON object.`, KNOWN_FORMS)
}

function readRecord(fields: Fields, line: number, place: string): Omit<TraceRecord, 'connection'> {
  const kind = KINDS.get(String(fields.kind))
  if (!kind) {
    throw new UsageError(`${place}: unknown record kind "${fields.kind}".`, KNOWN_FORMS)
  }
  if (typeof fields.sql !== 'string' || (fields.connection ?? fields.session) === undefined) {
    throw new UsageError(
      `${place}: the record has no "sql", or no "connection" or "session".`,
      KNOWN_FORMS,
    )
  }
  return {
    line,
    kind,
    ...readSentForm(fields, place),
    timeUs: parseTimestampUs(fields, place),
    failed: classifyTracedError(fields),
  }
}

const KINDS: ReadonlyMap<string, TraceRecord['kind']> = new Map([
  ['sql', 'statement'],
  ['simple', 'statement'],
  ['error', 'statement'],
  ['txn', 'transaction'],
])

function parseTimestampUs({ ts_us: microseconds, ts }: Fields, place: string): bigint | undefined {
  if (typeof microseconds === 'number') {
    if (Math.abs(microseconds) <= Number.MAX_SAFE_INTEGER) return BigInt(Math.trunc(microseconds))
    throw new UsageError(
      `${place}: "ts_us" is out of range.`,
      'It counts the microseconds since 1970, as in "ts_us":1790000000000000.',
    )
  }
  const milliseconds = typeof ts === 'string' ? Date.parse(ts) : Number.NaN
  return Number.isNaN(milliseconds) ? undefined : BigInt(milliseconds) * 1000n
}

function classifyTracedError({ error, sqlstate }: Fields): ErrorClass | undefined {
  if (typeof sqlstate === 'string') return classifySqlstate(sqlstate)
  return typeof error === 'string' ? classifyDuckDBError(error) : undefined
}

export function classifySqlstate(sqlstate: string): ErrorClass {
  return CLASS_BY_SQLSTATE[sqlstate] ?? CLASS_BY_SQLSTATE[sqlstate.slice(0, 2)] ?? 'other'
}

const CLASS_BY_SQLSTATE = createLookupTable<ErrorClass>({
  '22': 'conversion',
  '23': 'constraint',
  '25': 'transaction',
  '40': 'transaction',
  '42': 'catalog',
  '42601': 'parser',
})
