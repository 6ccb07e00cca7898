import { endOfLines, type RecordReader } from '../stream/record-ends.js'
import type { TraceRecord } from '../trace/trace-record.js'
import { explainMissingValues } from './parameters.js'
import { createRecord, ProjectDatabase } from './project-database.js'

/** `2026-01-01 10:00:00,123 - MainThread - sqlmesh.core.context - INFO - ` */
const ENTRY = /^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d[.,]\d+ - (.{1,100}?) - ([\w.]+) - [A-Z]+ - (.*)$/s
const QUERY = 'Executing SQL:'
/** Each entry ends with its place in SQLMesh's source. */
const ENTRY_END = / \([\w-]+\.py:\d+\)\s*$/

export function isSqlMeshLog(head: string): boolean {
  return head.split('\n').some((line) => ENTRY.exec(line)?.[2]?.startsWith('sqlmesh'))
}

/** Reads `logs/sqlmesh_*.log`. Each thread is a session. */
export class SqlMeshLogReader implements RecordReader {
  readonly endOf = endOfLines
  readonly hasOneSession = false
  private readonly records: TraceRecord[] = []
  private readonly project = new ProjectDatabase(this.records)
  private open: { readonly thread: string; readonly line: number; text: string } | undefined
  private line = 0

  read(text: string): void {
    this.project.detect(text)
    for (const content of text.replace(/\n$/, '').split('\n')) {
      this.line += 1
      const [, thread, , message = ''] = ENTRY.exec(content) ?? []
      if (thread !== undefined) {
        this.closeEntry()
        if (message.startsWith(QUERY))
          this.open = { thread, line: this.line, text: message.slice(QUERY.length) }
      } else if (this.open) this.open.text += `\n${content}`
      // Console output may follow before the next entry.
      if (ENTRY_END.test(content)) this.closeEntry()
    }
  }

  take(isLast: boolean): readonly TraceRecord[] {
    if (isLast) this.closeEntry()
    return this.records.splice(0)
  }

  private closeEntry(): void {
    if (!this.open) return
    const { thread, line, text } = this.open
    this.open = undefined
    const sql = text.replace(ENTRY_END, '').trim()
    const leftOut = sql.includes('<REDACTED VALUES>')
      ? 'has values that SQLMesh omits from its log'
      : explainMissingValues(sql)
    const record = createRecord(this.project.relocate(sql, line), line, thread)
    this.records.push({ ...record, leftOut })
  }
}
