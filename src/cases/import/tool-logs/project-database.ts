import { significantTokens } from '../../../sql/lexer.js'
import type { TraceRecord } from '../trace/trace-record.js'

/** The database of a dbt or SQLMesh project, whose name these tools put before every schema. */
export class ProjectDatabase {
  private readonly schemas = new Set<string>()
  private database: string | undefined

  /** `records` receives the statements that create the project's schemas. */
  constructor(private readonly records: TraceRecord[]) {}

  /** Takes the name from the first statement in the log that defines a table or view. */
  detect(text: string): void {
    this.database ??= /\b(?:create|alter)\s[a-z\s]{1,40}("[^"\n]+")\."[^"\n]+"\."/i.exec(
      text.replaceAll('\\"', '"').replaceAll('\\n', '\n'),
    )?.[1]
  }

  /** Removes the project's database from `"database"."schema"."table"`, so that the table is created in the case. */
  relocate(sql: string, line: number): string {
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

  /** A tool creates a schema only in its first run, which the log may not have. */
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

export function createRecord(sql: string, line: number, connection: string): TraceRecord {
  return { kind: 'statement', sql, line, connection, timeUs: undefined, failed: undefined }
}
