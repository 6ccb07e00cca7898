import type { RecordSource } from '../record-source.js'
import {
  createEntryEndFinder,
  endOfCsv,
  endOfLines,
  type RecordReader,
} from '../stream/record-ends.js'
import { readCsvLog, readJsonLog } from './entries.js'
import { detectLinePrefix } from './line-prefix.js'
import { type LogFormat, LogReader } from './statements.js'
import { readStderrLog } from './stderr-log.js'

export function openCsvLog({ path, skips }: RecordSource): RecordReader {
  return new LogReader(
    { endOf: endOfCsv, entriesIn: (text, at) => readCsvLog(text, path, at) },
    skips,
  )
}

export function openJsonLog({ path, skips }: RecordSource): RecordReader {
  return new LogReader(
    { endOf: endOfLines, entriesIn: (text, at) => readJsonLog(text, path, at) },
    skips,
  )
}

export function openStderrLog({ path, head, skips, logLinePrefix }: RecordSource): RecordReader {
  const prefix = logLinePrefix ?? detectLinePrefix(head.split('\n'))
  const entriesIn: LogFormat['entriesIn'] = (text, at) =>
    readStderrLog(text, path, logLinePrefix, { ...at, usualPrefix: prefix })
  return new LogReader({ endOf: createEntryEndFinder(prefix ?? ''), entriesIn }, skips)
}
