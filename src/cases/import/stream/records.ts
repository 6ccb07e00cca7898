import { copyString } from '../../../core/files/copy-string.js'
import { countSubstring } from '../../../core/files/count-substring.js'
import { recordTooLongError } from '../../../core/files/stream-text.js'
import { TEXT_LENGTH_MAX } from '../../../core/limits.js'
import type { Environment } from '../../file-secrets.js'
import type { LogFormatReader } from '../format.js'
import { escapeRecord } from '../literal-text.js'
import type { RecordSource } from '../record-source.js'
import { findEndOfWholeLines, isContainerLog, unwrapContainerLog } from '../server-log/container.js'
import { CSVLOG } from '../server-log/entries.js'
import type { SkipCount } from '../skips.js'
import type { TraceRecord } from '../trace/trace-record.js'

const ONE_SESSION =
  'the log does not identify sessions, so all statements run in one session; add %p or %c to log_line_prefix'

export interface StreamOptions {
  /** Leaves clocks and random values as they are (`Origin.keepsVolatile`). */
  readonly keepsVolatile?: boolean
  /** Whether a script is in DuckDB's dialect. By default, a private DuckDB decides. */
  readonly isDuckDB?: boolean
  /** PostgreSQL's `log_line_prefix`, for a stderr log. By default, common prefixes are tried. */
  readonly logLinePrefix?: string
  /** The encoding of a file without a byte order mark. It overrides what the file declares. */
  readonly encoding?: string
  /** Which database to read from a log or trace that has several (see DatabaseChoice). */
  readonly fromDatabase?: string
  /** Environment variables, for secrets and for `require-env` in sqllogictest files. */
  readonly environment?: Environment
  /** Overrides the chunk size for large files, in characters. For tests. */
  readonly pieceLength?: number
}

/** Opens a log or trace, to be read whole or in chunks of complete lines. */
export async function openRecords(format: LogFormatReader, source: RecordSource) {
  const isWrapped = isContainerLog(source.head)
  const unwrap = (text: string, onForeign?: (line: number) => void) =>
    isWrapped ? unwrapContainerLog(text, onForeign) : text
  const reader = await format.open({ ...source, head: unwrap(source.head) })
  let [wrapped, rest, lines] = ['', '', 0]
  // Copy connection names: a substring would keep its whole chunk in memory.
  const names = new Map<string, string>()
  const copyName = (record: TraceRecord): TraceRecord => {
    const connection = names.get(record.connection) ?? copyString(record.connection)
    names.set(connection, connection)
    return { ...record, connection }
  }
  /** Holds each statement back for one chunk, because a later line may report its error. */
  const read = (piece: string, isLast: boolean): readonly TraceRecord[] => {
    wrapped += piece
    const ready = isWrapped && !isLast ? findEndOfWholeLines(wrapped) : wrapped.length
    const linesBefore = lines + countSubstring('\n', rest)
    const skipLine = (line: number) =>
      source.skips.add('is the output of another container', '', {
        line: linesBefore + line,
        unit: 'line',
      })
    let text =
      rest + unwrap(wrapped.slice(0, ready), format.format === 'stderr-log' ? skipLine : undefined)
    wrapped = wrapped.slice(ready)
    if (format.format === 'csvlog' && lines === 0) text = skipPartialRecord(text, source.skips)
    const end = isLast ? text.length : text.endsWith('\n') ? reader.endOf(text) : 0
    rest = text.slice(end)
    if (rest.length + wrapped.length > TEXT_LENGTH_MAX)
      throw recordTooLongError(`${source.path}:${lines + 1}`)
    const whole = text.slice(0, end)
    lines += countSubstring('\n', whole)
    if (end > 0) reader.read(whole)
    return end > 0 || isLast ? reader.take(isLast).map(escapeRecord).map(copyName) : []
  }
  return { read, remarks: (): readonly string[] => (reader.hasOneSession ? [ONE_SESSION] : []) }
}

/** The number of input statements among these records. */
export function countRecords(records: readonly TraceRecord[]): number {
  return records.filter(({ isAdded }) => !isAdded).length
}

/** The tail of a csvlog may start in the middle of a record. */
function skipPartialRecord(text: string, skips: SkipCount): string {
  const before = text.slice(0, Math.max(0, text.search(CSVLOG)))
  if (before.trim() === '' || /^"?(?:sep=|log_time)/i.test(text)) return text
  skips.add('is cut off at the beginning of the log', before, { line: 1, isIdle: true })
  return '\n'.repeat(countSubstring('\n', before)) + text.slice(before.length)
}
