import { stripVTControlCharacters } from 'node:util'
import { significantTokens } from '../../../sql/lexer.js'
import { type Fields, parseJsonObject } from '../server-log/entries.js'
import { endOfLines, type RecordReader } from '../stream/record-ends.js'
import type { TraceRecord } from '../trace/trace-records.js'
import { explainMissingValues } from './parameters.js'

/** `10:00:00.123456 [debug] [Thread-1 (]: `, or `2021-01-01 10:00:00.123456 (Thread-1): ` before dbt 1.0. */
const ENTRY =
  /^(?:\d{4}-\d\d-\d\d )?\d\d:\d\d:\d\d(?:[.,]\d+)? (?:\[\w+ *\] \[([^\]]*)\]|\(((?:Main)?Thread[^)]*)\)): ?(.*)$/s
const INVOCATION = /^={10,} .* ={10,}\s*$/
const QUERY = /^On "?([^\s"]+)"?:\s(.*)$/s
const FAILURE = /^(?:\w+ adapter: )?(?:\w+ error:|Error running SQL)/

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
  private readonly schemas = new Set<string>()
  private database: string | undefined
  private open: (DbtEntry & { readonly line: number }) | undefined
  private line = 0

  read(text: string): void {
    this.database ??= /\b(?:create|alter)\s[a-z\s]{1,40}("[^"\n]+")\."[^"\n]+"\."/i.exec(
      text.replaceAll('\\"', '"').replaceAll('\\n', '\n'),
    )?.[1]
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
    const sql = text.trim()
    if (name === undefined || /^(?:No close available|cache miss)/.test(sql)) return
    const connection = this.connections.get(name) ?? { id: `${line}`, sql: '' }
    if (sql === 'Close') this.connections.delete(name)
    // dbt logs each COMMIT twice: when it decides to commit, and when it sends the statement.
    if (sql === 'Close' || (sql === 'COMMIT' && connection.sql === sql)) return
    this.connections.set(name, { ...connection, sql })
    const leftOut =
      explainMissingValues(sql) ?? (sql.endsWith('...') ? 'is truncated in the log' : undefined)
    const record = { ...createRecord(this.relocate(sql, line), line, connection.id), leftOut }
    this.records.push(record)
    this.lastByThread.set(thread, record)
  }

  /** Removes the project's database from `"database"."schema"."table"`, so that the table is created in the case. */
  private relocate(sql: string, line: number): string {
    const tokens = significantTokens(sql)
    let [result, taken] = ['', 0]
    for (const [at, { text, start }] of tokens.entries()) {
      if (text !== this.database || start < taken) continue
      const [dot, schema, nextDot, table] = tokens.slice(at + 1, at + 5)
      const isTable = nextDot?.text === '.'
      const isSchema = /^schema$/i.test(tokens[1]?.text ?? '')
      if (dot?.text !== '.' || !schema || !(isTable || isSchema)) continue
      const isDefault = /^"?(?:main|public)"?$/.test(schema.text)
      if (!isDefault) this.createSchema(schema.text, line)
      result += sql.slice(taken, start)
      taken = (isDefault && isTable && table ? table : schema).start
    }
    return result + sql.slice(taken)
  }

  /** dbt creates a schema only in its first run, which the log may not have. */
  private createSchema(name: string, line: number): void {
    if (this.schemas.has(name) || !name.startsWith('"')) return
    this.schemas.add(name)
    // It goes first, because a transaction that is already open would not see it.
    this.records.unshift({
      ...createRecord(`CREATE SCHEMA IF NOT EXISTS ${name}`, line, name),
      isAdded: true,
    })
  }
}

function createRecord(sql: string, line: number, connection: string): TraceRecord {
  return { kind: 'statement', sql, line, connection, timeUs: undefined, failed: undefined }
}
