import { type LostStatement, rankQuery } from '../../cases/import/lost/lost-statement.js'
import { controlsTransaction, statementKind } from '../../sql/statement-kind.js'

const PING = /^\s*select\s+(?:1|version\s*\(\s*\))\s*(?:;\s*)?$/i

/** A statement of a report that both sides got. */
export interface SentStatement {
  readonly sql: string
  /** The server got another text than the reporter wrote. */
  readonly isTranslated: boolean
  readonly showsError: boolean
  readonly describe: (reason: string) => LostStatement
}

/**
 * Follows the statements that a bug report is probably about: those after which it shows an error, and its last query,
 * or else its last statement. A translation of one may avoid the very bug.
 */
export class ReportPoint {
  private ping: LostStatement | undefined
  private hasMoreThanPings = false
  private hasQuery = false
  private translatedFailure: LostStatement | undefined
  private translatedLast: LostStatement | undefined

  follow({ sql, isTranslated, showsError, describe }: SentStatement): void {
    if (PING.test(sql))
      this.ping ??= describe('the report has no SQL but this check of the connection')
    else this.hasMoreThanPings = true
    const translated = isTranslated ? describe('the server got only its translation') : undefined
    if (showsError) this.translatedFailure ??= translated
    const kind = statementKind(sql)
    const isQuery = /^(?:table|value)$/.test(rankQuery(sql) ?? '')
    const isCleanup = controlsTransaction(kind) || kind.startsWith('DROP')
    if (isQuery || !(this.hasQuery || isCleanup)) this.translatedLast = translated
    this.hasQuery ||= isQuery
  }

  /** Returns the statement that shows that the point was not tested. */
  findUntested(): LostStatement | undefined {
    return this.hasMoreThanPings ? (this.translatedFailure ?? this.translatedLast) : this.ping
  }
}
