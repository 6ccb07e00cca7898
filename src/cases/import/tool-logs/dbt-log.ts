import { stripVTControlCharacters } from 'node:util'
import { type Fields, parseJsonObject } from '../server-log/entries.js'
import { endOfLines, type RecordReader } from '../stream/record-ends.js'
import type { TraceRecord } from '../trace/trace-record.js'
import { explainMissingValues } from './parameters.js'
import { createRecord, ProjectDatabase } from './project-database.js'

/** `10:00:00.123456 [debug] [Thread-1 (]: `, or `2021-01-01 10:00:00.123456 (Thread-1): ` before dbt 1.0. */
const ENTRY =
  /^(?:\d{4}-\d\d-\d\d )?\d\d:\d\d:\d\d(?:[.,]\d+)? (?:\[\w+ *\] \[([^\]]*)\]|\(((?:Main)?Thread[^)]*)\)): ?(.*)$/s
const INVOCATION = /^={10,} .* ={10,}\s*$/
const QUERY = /^On "?([^\s"]+)"?:\s(.*)$/s
const FAILURE = /^(?:\w+ adapter: )?(?:\w+ error:|Error running SQL)/
/** dbt appends three dots to the statement that loads a seed, even if it has cut nothing off. */
const WHOLE_COPY = /^((?:\/\*.*?\*\/\s*)?COPY\s.*\sFROM\s+'[^\n]*'\s*\([^()]*\));?\s*\.\.\.$/is

interface DbtEntry {
  readonly thread: string
  message: string
}

export function isDbtLog(head: string): boolean {
  const hasEntries = head.split('\n', 200).some((line) => parseEntry(line) !== undefined)
  return hasEntries && /\bdbt\b|\bOn [\w.]+: /.test(head)
}

function parseEntry(line: string): DbtEntry | undefined {
  if (line.startsWith('{')) {
    const event = parseJsonObject(line)
    const { msg, thread_name, thread = thread_name } = (event?.info ?? event ?? {}) as Fields
    return typeof msg === 'string' && typeof thread === 'string'
      ? { thread, message: msg }
      : undefined
  }
  // A pasted log may have lost the escape character of its color codes.
  const match = ENTRY.exec(stripVTControlCharacters(line).replace(/^\[0m/, ''))
  return match ? { thread: match[1] ?? match[2] ?? '', message: match[3] ?? '' } : undefined
}

/** Reads `logs/dbt.log`, as text or JSON. Each dbt connection is a session until dbt closes it. */
export class DbtLogReader implements RecordReader {
  readonly endOf = endOfLines
  readonly hasOneSession = false
  private readonly records: TraceRecord[] = []
  private readonly lastByThread = new Map<string, TraceRecord>()
  /** The open connections by name, with the line that opened each and its last statement. */
  private readonly connections = new Map<string, { readonly id: string; sql: string }>()
  private readonly project = new ProjectDatabase(this.records)
  private open: (DbtEntry & { readonly line: number }) | undefined
  private line = 0

  read(text: string): void {
    this.project.detect(text)
    for (const content of text.replace(/\n$/, '').split('\n')) {
      this.line += 1
      const entry = parseEntry(content)
      if (entry || INVOCATION.test(content)) {
        this.closeEntry()
        this.open = entry && { ...entry, line: this.line }
        if (!entry) this.connections.clear()
      } else if (this.open) this.open.message += `\n${content}`
    }
  }

  take(isLast: boolean): readonly TraceRecord[] {
    if (isLast) this.closeEntry()
    return this.records.splice(0)
  }

  private closeEntry(): void {
    if (!this.open) return
    const { thread, message, line } = this.open
    this.open = undefined
    if (FAILURE.test(message))
      Object.assign(this.lastByThread.get(thread) ?? {}, { failed: 'other' })
    if (message.startsWith('SQL status')) this.lastByThread.delete(thread)
    const [, name, text = ''] = QUERY.exec(message) ?? []
    const sql = text.trim().replace(WHOLE_COPY, '$1')
    if (name === undefined || /^(?:No close available|cache miss)/.test(sql)) return
    const connection = this.connections.get(name) ?? { id: `${line}`, sql: '' }
    if (sql === 'Close') this.connections.delete(name)
    // dbt logs each COMMIT twice: when it decides to commit, and when it sends the statement.
    if (sql === 'Close' || (sql === 'COMMIT' && connection.sql === sql)) return
    this.connections.set(name, { ...connection, sql })
    const leftOut =
      explainMissingValues(sql) ?? (sql.endsWith('...') ? 'is truncated in the log' : undefined)
    const record = {
      ...createRecord(this.project.relocate(sql, line), line, connection.id),
      leftOut,
    }
    this.records.push(record)
    this.lastByThread.set(thread, record)
  }
}
