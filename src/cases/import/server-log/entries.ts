import { UsageError } from '../../../core/errors.js'
import { parseJson } from '../../../core/files/json.js'
import { type CsvRecord, readCsv } from './csv.js'
import { LogClock } from './log-clock.js'
import { ProcessSessions } from './process-sessions.js'

export interface LogEntry {
  readonly line: number
  readonly session: string
  readonly database?: string
  /** Milliseconds since 1970. Undefined if the log has no parsable timestamp. */
  readonly timeMs: number | undefined
  /** In the language of the session's messages: `LOG`, `ERROR`, `FEHLER`. */
  readonly severity: string
  /** Empty if the log does not record it. */
  readonly sqlstate: string
  readonly message: string
  readonly detail: string
  /** Where an error happened, and with which parameters. */
  readonly context: string
  /** The statement that caused an error. */
  readonly query: string
}

export interface ForeignLine {
  readonly line: number
  readonly text: string
}

export interface LogEntries {
  readonly entries: readonly LogEntry[]
  /** Whether the last entry is incomplete, as in a copy of a log that is still being written. */
  readonly isTorn: boolean
  /** Lines that PostgreSQL did not write, such as the output of an archive command. */
  readonly foreign?: readonly ForeignLine[]
  readonly hasOneSession?: boolean
}

/** The state that carries over from one chunk of a log to the next. */
export interface LogPosition {
  readonly linesBefore: number
  readonly clock: LogClock
  readonly sessions: ProcessSessions
  readonly usualPrefix?: string
}

export function startOfLog(): LogPosition {
  return { linesBefore: 0, clock: new LogClock(), sessions: new ProcessSessions() }
}

/** Matches the start of a csvlog record: a timestamp, then more fields than any stderr log prefix has. */
export const CSVLOG =
  /^"?\d{4}-\d\d-\d\d \d\d:\d\d:\d\d(?:[.,]\d{1,9})?(?: ?[^\s",;]+)?"?([,;\t])(?:(?:(?!\1)[^\n])*\1){8}/m

/** The number of columns in PostgreSQL up to 12, in 13 (which added the backend type), and from 14 on (two more). */
const COLUMN_COUNTS = [23, 24, 26]
const COLUMNS_MAX = 26
/** A record with fewer columns has no message. Spreadsheets drop trailing empty columns. */
const COLUMNS_MIN = 14

const ORIGINAL_LOG_HINT =
  'Pass the unmodified csvlog, or the jsonlog or .log file for the same period.'

/**
 * Reads a csvlog of PostgreSQL 9.5 to 18, even if a spreadsheet has re-saved it. Throws UsageError
 * with the line.
 */
export function readCsvLog(
  text: string,
  fileName: string,
  { linesBefore, clock }: LogPosition = startOfLog(),
): LogEntries {
  const named = /^sep=(.)\r?\n/.exec(text)
  const body = text.slice(named?.[0].length ?? 0)
  const delimiter = named?.[1] ?? /^(?:"[^"]*"|[^",;\t\r\n]*)([,;\t])/.exec(body)?.[1] ?? ','
  const { records, isTorn, brokenLine } = readCsv(body, delimiter)
  const lineOf = (line: number) => linesBefore + line + (named ? 1 : 0)
  if (brokenLine !== undefined) {
    throw new UsageError(
      `${fileName}:${lineOf(brokenLine)}: an unquoted field contains a quote.`,
      'Pass the unmodified file that PostgreSQL writes with log_destination = csvlog.',
    )
  }
  const kept = records.filter(({ fields }) => !isHeading(fields) && fields.some(Boolean))
  const last = kept.at(-1)
  const isCut = !isTorn && isUnfinished(last, kept[0]) && !text.endsWith('\n')
  const whole = isCut ? kept.slice(0, -1) : kept
  const entries = whole.map(({ line, fields }) => {
    checkRecord(fields, { place: `${fileName}:${lineOf(line)}`, delimiter })
    return buildLogEntry(lineOf(line), clock, (column) => fields[column] ?? '')
  })
  return { entries, isTorn: isTorn || isCut }
}

/** Whether this is a header row, with the column names from PostgreSQL's documentation. */
function isHeading(fields: readonly string[]): boolean {
  return fields[0]?.trim().toLowerCase() === 'log_time'
}

function isUnfinished(last: CsvRecord | undefined, first: CsvRecord | undefined): boolean {
  return last !== first && (last?.fields.length ?? 0) < (first?.fields.length ?? 0)
}

/** Excel's limit on the length of a cell. */
const CELL_LENGTH_MAX = 32_767

function checkRecord(
  fields: readonly string[],
  { place, delimiter }: { readonly place: string; readonly delimiter: string },
): void {
  const isSaved = delimiter !== ','
  const isKnown = isSaved
    ? fields.length >= COLUMNS_MIN && fields.length <= COLUMNS_MAX
    : COLUMN_COUNTS.includes(fields.length)
  if (!isKnown) {
    throw new UsageError(
      `${place}: this record has ${fields.length} columns.`,
      `A PostgreSQL csvlog has ${COLUMN_COUNTS.join(', ')} columns. An export of duckdb_logs needs its header row.`,
    )
  }
  if (isSaved && fields.some(({ length }) => length === CELL_LENGTH_MAX)) {
    throw new UsageError(
      `${place}: a spreadsheet has truncated a field after ${CELL_LENGTH_MAX} characters.`,
      ORIGINAL_LOG_HINT,
    )
  }
  if (/^[+-]?\d(?:[.,]\d+)?E[+-]?\d+$/i.test(fields[5] ?? '')) {
    throw new UsageError(
      `${place}: a spreadsheet has rounded the session id to ${fields[5]}.`,
      ORIGINAL_LOG_HINT,
    )
  }
}

/** Builds an entry. `field` looks a value up by its csvlog column number or its jsonlog key. */
function buildLogEntry(
  line: number,
  clock: LogClock,
  field: (column: number, name: string) => string,
) {
  const sqlstate = field(12, 'state_code')
  return {
    line,
    session: field(5, 'session_id'),
    database: field(2, 'dbname') || undefined,
    timeMs: clock.read(field(0, 'timestamp')),
    severity: field(11, 'error_severity'),
    // A spreadsheet turns 00000 into 0.
    sqlstate: /^\d{1,4}$/.test(sqlstate) ? sqlstate.padStart(5, '0') : sqlstate,
    message: field(13, 'message'),
    detail: field(14, 'detail'),
    context: field(18, 'context'),
    query: field(19, 'statement'),
  }
}

/** Reads a jsonlog of PostgreSQL 15 or newer, which has one object on each line. Throws UsageError with the line. */
export function readJsonLog(
  text: string,
  fileName: string,
  { linesBefore, clock }: LogPosition = startOfLog(),
): LogEntries {
  const lines = text.split('\n')
  const entries: LogEntry[] = []
  const lastLine = lines.findLastIndex((line) => line.trim() !== '')
  for (const [index, content] of lines.entries()) {
    if (content.trim() === '') continue
    const line = linesBefore + index + 1
    const fields = parseJsonObject(content)
    if (!fields && index === lastLine && !text.endsWith('\n')) return { entries, isTorn: true }
    if (typeof fields?.error_severity !== 'string' || typeof fields.session_id !== 'string') {
      throw new UsageError(
        `${fileName}:${line}: this line is not a PostgreSQL jsonlog entry.`,
        'A jsonlog has one JSON object per line, with "session_id", "error_severity" and "message".',
      )
    }
    const textOf = (name: string) => (typeof fields[name] === 'string' ? String(fields[name]) : '')
    entries.push(buildLogEntry(line, clock, (_, name) => textOf(name)))
  }
  return { entries, isTorn: false }
}

export type Fields = Readonly<Record<string, unknown>>

export function parseJsonObject(line: string): Fields | undefined {
  try {
    const value = parseJson(line)
    const isObject = typeof value === 'object' && value !== null && !Array.isArray(value)
    return isObject ? (value as Fields) : undefined
  } catch {
    return undefined
  }
}
