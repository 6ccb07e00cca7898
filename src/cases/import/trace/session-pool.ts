import type { SessionSpec } from '../../../core/plan.js'
import { significantTokens } from '../../../sql/lexer.js'
import { leavesSessionState } from '../../../sql/session-state.js'
import { statementKind } from '../../../sql/statement-kind.js'

const SESSION_NAMES = 'abcdefghijklmnopqrstuvwxyz'

/** Assigns each recorded connection to the first free replay session. */
export class SessionPool {
  private readonly names: string[] = []
  private readonly byConnection = new Map<string, string>()
  /**
   * Sessions with leftover state, such as settings or temporary tables, that the next connection
   * must not see.
   */
  private readonly used = new Set<string>()

  /**
   * With `needsFresh`, picks only a session without leftover state. If `isUsed` is returned, the
   * caller must reopen the session.
   */
  take(connection: string, needsFresh: boolean): { readonly session: string; isUsed: boolean } {
    const known = this.byConnection.get(connection)
    if (known !== undefined) return { session: known, isUsed: false }
    const taken = new Set(this.byConnection.values())
    const isFree = (name: string) => !taken.has(name) && !(needsFresh && this.used.has(name))
    const session = this.names.find(isFree) ?? this.add()
    this.byConnection.set(connection, session)
    return { session, isUsed: this.used.has(session) }
  }

  release(connection: string): void {
    this.byConnection.delete(connection)
  }

  follow(session: string, sql: string): void {
    if (this.used.has(session) || statementKind(sql) === 'BEGIN') return
    if (leavesSessionState(sql)) this.used.add(session)
  }

  isUsed(session: string): boolean {
    return this.used.has(session)
  }

  renewed(session: string): void {
    this.used.delete(session)
  }

  specs(): readonly SessionSpec[] {
    return this.names.map((name) => ({ name, node: 'any' }))
  }

  private add(): string {
    const index = this.names.length
    const name = SESSION_NAMES[index] ?? `s${index + 1}`
    this.names.push(name)
    return name
  }
}

/** The statements that connection pools send to reset a connection, such as `DISCARD ALL`. */
const RESETTING =
  /^(?:DISCARD ALL|RESET ALL|CLOSE ALL|DEALLOCATE ALL|UNLISTEN \*|SET SESSION AUTHORIZATION DEFAULT|SELECT (?:PG_CATALOG \. )?PG_ADVISORY_UNLOCK_ALL \( \))$/

/** Whether this batch is a pool's reset of a connection. */
export function isConnectionReset(statements: readonly string[]): boolean {
  const words = statements.map((sql) =>
    significantTokens(sql.slice(0, LENGTH_MAX))
      .map(({ text }) => text.toUpperCase())
      .join(' '),
  )
  return (
    words.every((one) => RESETTING.test(one)) && words.some((one) => /^(?:DISCARD|RESET)/.test(one))
  )
}

const LENGTH_MAX = 80
