import { countSubstring } from '../../../core/files/count-substring.js'
import { createLineReader, type LineReader } from '../server-log/line-prefix.js'
import { lookUpLogLabel } from '../server-log/message.js'
import type { TraceRecord } from '../trace/trace-record.js'

/**
 * Returns the offset after the last complete record, or 0 if there is none. The text must end with
 * a line feed.
 */
export type RecordEnd = (text: string) => number

export interface RecordReader {
  readonly endOf: RecordEnd
  /** Whether the log has not identified any session so far. */
  readonly hasOneSession: boolean
  /** Throws UsageError with the line. */
  read(text: string): void
  /** Removes and returns the statements that the latest chunk did not add to, or all of them at the end. */
  take(isLast: boolean): readonly TraceRecord[]
}

export const endOfLines: RecordEnd = (text) => text.length

/** A csvlog record ends at a line feed outside quotes. */
export const endOfCsv: RecordEnd = (text) => {
  let isQuoted = countSubstring('"', text) % 2 === 1
  let end = text.length
  while (end > 0) {
    const quote = text.lastIndexOf('"', end - 1)
    const lineFeed = isQuoted ? -1 : text.lastIndexOf('\n', end - 1)
    if (lineFeed > quote) return lineFeed + 1
    if (quote < 0) return 0
    end = quote
    isQuoted = !isQuoted
  }
  return 0
}

/** A stderr log entry ends where the next one begins, so the last entry always counts as incomplete. */
export function createEntryEndFinder(prefix: string): RecordEnd {
  const read = createLineReader(prefix)
  return (text) => {
    let end = text.length - 1
    while (end > 0) {
      const start = text.lastIndexOf('\n', end - 1) + 1
      if (isLogEntryStart(text.slice(start, end), read)) return start
      end = start - 1
    }
    return 0
  }
}

function isLogEntryStart(line: string, read: LineReader): boolean {
  if (line === '' || /^\s/.test(line)) return false
  const label = lookUpLogLabel(read(line)?.label ?? '')
  return label === 'log' || label === 'notice' || label === 'error'
}
