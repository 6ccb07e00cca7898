import { type Grammar, nodesOf, parseText } from '../../src/building-blocks.js'

/** Follows sessions that switch to one schema with USE before any table exists. The model's tables are then in that schema. */
export class DefaultSchemas {
  private schema: string | undefined
  private readonly sessions = new Set<string>()

  /** Returns false if the model cannot follow this USE. */
  use(session: string, sql: string, hasTables: boolean): boolean {
    const schema = /^USE (\$\{db:\w+\}\.\w+)$/.exec(sql)?.[1]
    if (!hasTables) this.schema ??= schema
    if (schema === undefined || schema !== this.schema) return false
    this.sessions.add(session)
    return true
  }

  /** The statement with the model's table names. Undefined if it names a table in another schema. */
  localize(session: string, sql: string, grammar: Grammar): string | undefined {
    if (this.schema === undefined || this.sessions.has(session)) return sql
    const parts = sql.split(`${this.schema}.`)
    const names = parseText(sql, grammar)?.statements.flatMap((root) =>
      nodesOf(root, 'BaseTableName', 'CreateStatement'),
    )
    return names?.length === parts.length - 1 ? parts.join('') : undefined
  }
}
