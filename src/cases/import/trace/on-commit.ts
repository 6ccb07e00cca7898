import { type Statement, statement } from '../../../core/statement.js'
import { normalizeIdentifier } from '../../../sql/identifiers.js'
import { SqlText } from '../../../sql/sql-text.js'
import { readTarget } from '../../../sql/statement-target.js'

/** A temporary table with ON COMMIT DELETE ROWS or ON COMMIT DROP. */
interface OnCommit {
  readonly table: string
  readonly action: 'drop' | 'delete'
  /** Whether the open transaction created it, so that a rollback removes it. */
  isNew: boolean
  /** Whether a statement has mentioned it since the last transaction ended. */
  isNamed: boolean
}

/** Emulates ON COMMIT for temporary tables, which DuckDB lacks, with a statement after each transaction. */
export class OnCommitActions {
  private readonly byConnection = new Map<string, OnCommit[]>()

  withoutClause(connection: string, sql: string): string {
    for (const one of this.byConnection.get(connection) ?? [])
      one.isNamed ||= sql.toLowerCase().includes(normalizeIdentifier(one.table))
    const target = /\bon\s+commit\b/i.test(sql) ? readTarget(sql) : undefined
    if (!target || !/ TEMP\w* TABLE/.test(target.head)) return sql
    const text = new SqlText(sql)
    const at = text.find('ON COMMIT')
    const verb = text.word(at + 2)
    const [first, last] = [text.tokens[at], text.tokens[verb === 'DROP' ? at + 2 : at + 3]]
    if (!first || !last) return sql
    const table = target.last
    const action = verb === 'DROP' ? 'drop' : 'delete'
    if (verb !== 'PRESERVE') this.of(connection).push({ table, action, isNew: true, isNamed: true })
    return `${sql.slice(0, first.start).trimEnd()}${sql.slice(last.start + last.text.length)}`
  }

  /** Returns the statements to send now that the connection's transaction has ended. */
  settle(connection: string, isCommitted: boolean): readonly Statement[] {
    const all = this.byConnection.get(connection)
    if (!all) return []
    const left = isCommitted ? all : all.filter(({ isNew }) => !isNew)
    const kept = left.filter(({ action }) => action === 'delete')
    const due = left.filter(({ isNamed }) => isNamed)
    for (const one of kept) Object.assign(one, { isNew: false, isNamed: false })
    if (kept.length > 0) this.byConnection.set(connection, kept)
    else this.byConnection.delete(connection)
    if (!isCommitted) return []
    return due.map(({ table, action }) => {
      const doing = action === 'drop' ? 'DROP TABLE IF EXISTS' : 'DELETE FROM'
      return statement(`${doing} temp.${table}`, { postgres: `${doing} pg_temp.${table}` })
    })
  }

  forget(connection: string): void {
    this.byConnection.delete(connection)
  }

  private of(connection: string): OnCommit[] {
    return this.byConnection.getOrInsert(connection, [])
  }
}
