import { UsageError } from '../../../core/errors.js'
import { countSubstring } from '../../../core/files/count-substring.js'
import { readCsv } from '../server-log/csv.js'
import { type Fields, parseJsonObject } from '../server-log/entries.js'
import { LogClock } from '../server-log/log-clock.js'
import type { SkipCount } from '../skips.js'
import { endOfCsv, type RecordEnd, type RecordReader } from '../stream/record-ends.js'
import type { TraceRecord } from '../trace/trace-record.js'
import { explainMissingValues } from './parameters.js'

/** DuckDB 1.2 used the second name. */
const QUERY_TYPES = /^(?:QueryLog|duckdb\.ClientContext\.BeginQuery)$/i
const USES_LOG =
  /^\s*(?:(?:call|pragma)\s+(?:(?:en|dis)able_logging|truncate_duckdb_logs)|set\s+(?:enable_logging|logging_\w+))\b|\bfrom\s+duckdb_logs/i
const HEADER_LINES_MAX = 10

export function isDuckDBLog(head: string): boolean {
  const first = head.replace(/^[\s[]*/, '').split('\n', 1)[0] ?? ''
  return hasLogColumns(Object.keys(parseJsonRow(first) ?? {})) || findHeader(head) !== undefined
}

function hasLogColumns(names: readonly string[]): boolean {
  const has = (name: string) => names.includes(name)
  return (
    has('message') &&
    (has('connection_id') ||
      has('context_id') ||
      (has('type') && (has('log_level') || has('timestamp'))))
  )
}

function findHeader(head: string) {
  for (const [index, text] of head.split('\n', HEADER_LINES_MAX).entries()) {
    const delimiter = /[,;\t|]/.exec(text)?.[0] ?? ','
    const names = text.split(delimiter).map((name) => name.replaceAll('"', '').trim().toLowerCase())
    if (hasLogColumns(names)) return { line: index + 1, delimiter, names }
  }
  return undefined
}

/** DuckDB writes one object per line, in a JSON array too. */
function parseJsonRow(line: string): Fields | undefined {
  return parseJsonObject(
    line
      .trim()
      .replace(/^\[/, '')
      .replace(/[,\]]$/, ''),
  )
}

/** Reads a CSV or JSON export of `duckdb_logs`. Each `connection_id` is a session. */
export class DuckDBLogReader implements RecordReader {
  readonly hasOneSession = false
  readonly endOf: RecordEnd = (text) => (this.header ? endOfCsv(text) : text.length)
  private readonly header: ReturnType<typeof findHeader>
  private readonly clock = new LogClock()
  private readonly records: TraceRecord[] = []
  private linesBefore = 0

  constructor(
    private readonly fileName: string,
    head: string,
    private readonly skips: SkipCount,
  ) {
    this.header = findHeader(head)
  }

  read(text: string): void {
    if (this.header) this.readCsvRows(text, this.header)
    else
      for (const [index, row] of text.split('\n').entries())
        if (/[^\s[\]]/.test(row)) this.add(parseJsonRow(row) ?? this.fail(index + 1), index + 1)
    this.linesBefore += countSubstring('\n', text)
  }

  take(): readonly TraceRecord[] {
    const records = this.records.splice(0)
    if (records.some(({ timeUs }) => timeUs === undefined)) return records
    return records.sort((a, b) => Number(a.timeUs) - Number(b.timeUs))
  }

  private readCsvRows(text: string, header: NonNullable<typeof this.header>): void {
    const { records, isTorn, brokenLine } = readCsv(text, header.delimiter)
    if (brokenLine !== undefined) this.fail(brokenLine)
    for (const { line, fields } of records) {
      if (this.linesBefore + line <= header.line || !fields.some(Boolean)) continue
      if (fields.slice(header.names.length).some(Boolean)) this.fail(line)
      this.add(Object.fromEntries(header.names.map((name, at) => [name, fields[at] ?? ''])), line)
    }
    const line = this.linesBefore + countSubstring('\n', text.trimEnd()) + 1
    if (isTorn) this.skips.add('is cut off at the end of the log', '', { line })
  }

  private add(row: Fields, lineInPiece: number): void {
    const line = this.linesBefore + lineInPiece
    const sql = String(row.message ?? '')
    if (!QUERY_TYPES.test(String(row.type ?? 'QueryLog').trim())) {
      this.skips.add('is not a QueryLog entry', '', { line, unit: 'line' })
      return
    }
    const time = String(row.timestamp ?? '').trim()
    const timeMs = this.clock.read(time)
    const microseconds = Number((/\.\d{3}(\d{1,3})/.exec(time)?.[1] ?? '').padEnd(3, '0'))
    this.records.push({
      line,
      sql,
      kind: 'statement',
      failed: undefined,
      connection: String(row.connection_id ?? '').trim(),
      timeUs: timeMs === undefined ? undefined : BigInt(timeMs * 1000 + microseconds),
      leftOut: USES_LOG.test(sql) ? "reads or configures DuckDB's log" : explainMissingValues(sql),
    })
  }

  private fail(lineInPiece: number): never {
    throw new UsageError(
      `${this.fileName}:${this.linesBefore + lineInPiece}: this row of duckdb_logs is malformed.`,
      "Export the log again: COPY (FROM duckdb_logs) TO 'log.csv'",
    )
  }
}
