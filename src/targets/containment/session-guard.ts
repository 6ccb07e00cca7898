import { isSuccess, type Reply, type TransactionStatus } from '../../core/outcome.js'
import type { Statement } from '../../core/statement.js'
import { HOME } from './case-names.js'
import type { ContainedStatement, Containment, ContainmentRefusal } from './containment.js'
import { NEW_SESSION, type SessionNamespace } from './session-namespace.js'

/** Checks a session's statements before they are sent, and tracks the session's default schema. */
export class SessionGuard {
  private place: SessionNamespace = NEW_SESSION
  private status: TransactionStatus | undefined = 'I'

  constructor(
    private readonly containment: Containment,
    private readonly temporarySchema: 'temp' | 'pg_temp',
  ) {}

  /**
   * The placeholder of the session's default database, if the plan switched to one of the case's
   * databases.
   */
  get database(): string | undefined {
    return this.place.at.database
  }

  check({ sql, wire }: Pick<Statement, 'sql' | 'wire'>): ContainedStatement | ContainmentRefusal {
    const contained = this.containment.contain(sql, this.place, this.temporarySchema)
    // A statement that is only described changes nothing in its session.
    return wire?.describeOnly && contained.kind === 'send' ? { ...contained, after: [] } : contained
  }

  /**
   * Moves past a statement before its reply is known, so that the next one can be checked. Returns
   * what to pass to `answered`, or undefined if later names may depend on whether it succeeds.
   */
  settleEarly(contained: ContainedStatement): ContainedStatement | undefined {
    const isSame = ({ at, temporary, committed }: SessionNamespace): boolean =>
      at === this.place.at && temporary.size === 0 && !committed?.size
    if (!isSame(this.place) || !contained.after.every(isSame)) return undefined
    this.place = contained.after.at(-1) ?? this.place
    return { ...contained, after: [] }
  }

  /** Builds the reply for a statement that is not sent. */
  refusal({ because }: ContainmentRefusal): Reply {
    return {
      outcomes: [{ kind: 'error', errorClass: 'not-sent', message: because }],
      status: this.status,
    }
  }

  /** Removes the added schema qualifier from error messages, as if the statement had been sent as written. */
  asWritten(sql: string, reply: Reply): Reply {
    if (sql.includes(HOME) || !reply.outcomes.some(({ kind }) => kind === 'error')) return reply
    const outcomes = reply.outcomes.map((outcome) =>
      outcome.kind === 'error'
        ? { ...outcome, message: outcome.message.replaceAll(HOME_BEFORE_NAME, '') }
        : outcome,
    )
    return { ...reply, outcomes }
  }

  /** Only statements that succeeded change the session's default schema and temporary names. */
  answered({ after }: ContainedStatement, { outcomes, status }: Reply): void {
    this.status = status
    const done = outcomes.findIndex((outcome) => !isSuccess(outcome))
    this.place = after[(done < 0 ? after.length : done) - 1] ?? this.place
  }
}

/** PostgreSQL quotes a whole name: `"${schema}.T"`. */
const HOME_BEFORE_NAME = /"\$\{schema\}"\.|\$\{schema\}\./g
