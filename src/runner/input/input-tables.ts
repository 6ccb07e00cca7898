import type { LostStatement } from '../../cases/import/lost/lost-statement.js'
import { readEffects } from '../../sql/effects.js'
import { listIdentifiers } from '../../sql/identifiers.js'
import { statementKind } from '../../sql/statement-kind.js'
import { readTarget } from '../../sql/statement-target.js'

/** More tables than this are not followed, so that memory stays bounded. */
const TABLES_MAX = 10_000

export function copiesRows(sql: string): boolean {
  return (
    statementKind(sql) === 'CREATE TABLE' &&
    /\bAS\s*(?:\(\s*)?(?:select|from|values|with|table)\b/i.test(sql)
  )
}

/** Follows which of an input's tables have got their rows. */
export class InputTables {
  private readonly created = new Set<string>()
  private readonly filled = new Set<string>()
  /** The first failed INSERT of each table that has no rows. */
  private readonly unfilled = new Map<string, LostStatement>()
  private readonly readEmpty = new Set<string>()

  get isAnyFilled(): boolean {
    return this.filled.size > 0
  }

  has(table: string): boolean {
    return this.created.has(table)
  }

  /** Whether the statement is an UPDATE or DELETE of a table that is still empty, as in most migrations. */
  changesNoRow(sql: string): boolean {
    if (!/^(?:UPDATE|DELETE)$/.test(statementKind(sql))) return false
    const table = readTarget(sql)?.name ?? ''
    return this.created.has(table) && !this.filled.has(table) && this.filled.size < TABLES_MAX
  }

  /** Follows a statement that both sides executed. */
  follow(sql: string): void {
    const kind = statementKind(sql)
    if (kind === 'SELECT' && this.unfilled.size > 0)
      for (const name of listIdentifiers(sql)) if (this.unfilled.has(name)) this.readEmpty.add(name)
    const table = readEffects(sql).writes[0]
    if (!table || this.filled.size >= TABLES_MAX) return
    const { name, renamed } = table
    if (kind === 'CREATE TABLE' && this.created.size < TABLES_MAX) this.created.add(name)
    if (renamed && this.created.has(name)) this.created.add(renamed.name)
    if (renamed && this.filled.has(name)) this.filled.add(renamed.name)
    if (!/^(?:INSERT|MERGE|COPY)$/.test(kind) && !copiesRows(sql)) return
    this.unfilled.delete(name)
    this.filled.add(name)
  }

  addFailedInsert(sql: string, insert: LostStatement): void {
    const name = readEffects(sql).writes[0]?.name
    if (name === undefined || this.filled.has(name) || this.unfilled.has(name)) return
    if (Math.max(this.filled.size, this.unfilled.size) < TABLES_MAX) this.unfilled.set(name, insert)
  }

  /** The failed INSERT of a table that was queried, and that no later statement filled either. */
  findEmptyRead(): LostStatement | undefined {
    return [...this.unfilled].find(([name]) => this.readEmpty.has(name))?.[1]
  }
}
