import { isSuccess, type Outcome, type Reply, type Unknown } from '../../model/outcome.js'
import { type Statement, statement } from '../../model/statement.js'
import type { Limits, Session } from '../../model/target.js'
import type { StatementReader } from '../../sql/names/statement-facts.js'
import { withLiterals } from '../../sql/parameters.js'
import { splitStatements } from '../../sql/split.js'
import { isQuery, statementKind } from '../../sql/statement-kind.js'
import type { Containment } from '../containment/containment.js'
import { SessionGuard } from '../containment/session-guard.js'
import { firstPage } from '../duckdb/first-page.js'
import { TransactionState } from '../duckdb/transaction-state.js'
import type { Checkpoints } from '../postgres-protocol/checkpoints.js'
import { crashOfDatabase } from '../postgres-protocol/invalidated.js'
import { answerTo, callOf } from './call.js'

export interface QuackSessionHost {
  /** A session of the client, whose calls reach the server. It binds placeholders and keeps the limits. */
  readonly client: Session
  /** The name under which the client has the connection. */
  readonly connection: string
  /** Why there is no connection, where there is none. */
  readonly refusal: string | undefined
  readonly containment: Containment
  readonly reader: StatementReader
  readonly checkpoints: Checkpoints | undefined
  readonly onClose: () => Promise<void>
}

/** The protocol sends one statement after the other, without parameters. Formats and pages mean nothing, as in process. */
export class QuackSession implements Session {
  private readonly guard: SessionGuard
  private readonly transaction: TransactionState
  private limits: Limits = { timeoutMs: 0 }
  private crash: Unknown | undefined

  constructor(
    private readonly host: QuackSessionHost,
    readonly node: string,
  ) {
    this.guard = new SessionGuard(host.containment, 'temp')
    this.transaction = new TransactionState(async () => isSuccess(await this.ask('SELECT 1')))
  }

  async send(one: Statement, limits: Limits): Promise<Reply> {
    const { refusal, checkpoints } = this.host
    if (refusal !== undefined) return notOpened(refusal)
    if (this.crash) return { outcomes: [{ ...this.crash, isSent: false }], status: undefined }
    const contained = this.guard.check(one.sql)
    if (contained.kind === 'refuse') return this.guard.refusal(contained)
    this.limits = limits
    const sql = withLiterals({ ...one, sql: contained.unqualified ?? contained.sql })
    const because = notCarried({ ...one, sql })
    if (because !== undefined) return this.guard.refusal({ kind: 'refuse', because })
    const outcomes = one.wire?.describeOnly
      ? [await this.describe(sql)]
      : await this.sendEach(sql, one)
    const isLost = outcomes.some(({ kind }) => kind === 'unknown')
    const reply = { outcomes, status: isLost ? undefined : this.transaction.status }
    this.guard.answered(contained, reply)
    await checkpoints?.after(sql, reply)
    return this.guard.asWritten(one.sql, reply)
  }

  /** Does nothing: the protocol has no cancel. */
  async cancel(): Promise<void> {}

  async close(): Promise<void> {
    await this.host.client.close()
    await this.host.onClose()
  }

  private async sendEach(sql: string, { wire, delivery }: Statement): Promise<readonly Outcome[]> {
    const outcomes: Outcome[] = []
    const texts = splitStatements(sql).map(({ text }) => text)
    // The server parses a whole text before it executes any of it, so nothing may run before a syntax error.
    const isBroken = (text: string) => this.host.reader.read(text).facts === undefined
    const isWhole = delivery !== 'pipeline' && texts.length > 1 && texts.some(isBroken)
    for (const text of isWhole ? [sql] : texts) {
      const outcome = await this.ask(text)
      if (isSuccess(outcome)) this.transaction.succeeded(text)
      else if (outcome.kind === 'error') await this.transaction.failed(text)
      outcomes.push(firstPage(outcome, wire))
      if (outcome.kind === 'unknown' || (outcome.kind === 'error' && wire?.sync !== 'each')) break
    }
    return outcomes.length === 0 ? [{ kind: 'done', affected: undefined }] : outcomes
  }

  /** The columns of a query, and whether anything else would be executed. */
  private async describe(sql: string): Promise<Outcome> {
    const isRead = statementKind(sql) === 'SELECT'
    const outcome = await this.ask(isRead ? `FROM (${sql}\n) LIMIT 0` : `EXPLAIN ${sql}`)
    if (outcome.kind === 'error') await this.transaction.failed(sql, { isExecuted: false })
    return outcome.kind === 'rows' && !isRead ? { kind: 'done', affected: undefined } : outcome
  }

  private async ask(sql: string): Promise<Outcome> {
    const send = async (text: string) => {
      const call = statement(callOf(this.host.connection, text))
      const { outcomes } = await this.host.client.send(call, this.limits)
      return answerTo(text, outcomes[0] as Outcome)
    }
    const outcome = await send(sql)
    this.crash = await crashOfDatabase(outcome, async (next) => invalidated(await send(next)))
    return this.crash ?? outcome
  }
}

/** Without its database the server cannot check what a client may do, and says no more than that. */
function invalidated(next: Outcome): Outcome {
  const isRefused = next.kind === 'error' && next.message.startsWith('Authorization failed')
  return isRefused ? { ...next, message: 'database has been invalidated' } : next
}

/** Why a statement is not sent. With a COPY, the server would read from and write to its own terminal. */
function notCarried({ sql, wire, copyData }: Statement): string | undefined {
  const isCopied = splitStatements(sql).some(
    ({ text }) => statementKind(text) === 'COPY' && /\bstd(?:in|out)\b/i.test(text),
  )
  if (isCopied || copyData) return "DuckDB's own protocol carries no data for a COPY"
  if (wire?.cancelAfterMs !== undefined) return "DuckDB's own protocol has no cancel"
  const isTold = !wire?.describeOnly || !isQuery(sql) || statementKind(sql) === 'SELECT'
  return isTold ? undefined : "DuckDB's own protocol tells these columns only with the rows"
}

function notOpened(detail: string): Reply {
  const lost = { kind: 'unknown', reason: 'connection-lost', detail } as const
  return { outcomes: [{ ...lost, isSent: false, isOpened: false }], status: undefined }
}
