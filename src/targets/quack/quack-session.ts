import { isSuccess, type Outcome, type Reply, type Unknown } from '../../core/outcome.js'
import { type Statement, statement } from '../../core/statement.js'
import type { Limits, Session } from '../../core/target.js'
import type { StatementReader } from '../../sql/names/statement-facts.js'
import { dropOriginal } from '../../sql/original.js'
import { inlineParametersAsLiterals } from '../../sql/parameters.js'
import { splitStatements } from '../../sql/split.js'
import { isQuery, statementKind } from '../../sql/statement-kind.js'
import type { Containment } from '../containment/containment.js'
import { SessionGuard } from '../containment/session-guard.js'
import { keepFirstPageIfAbandoned } from '../duckdb/first-page.js'
import { TransactionState } from '../duckdb/transaction-state.js'
import type { Checkpoints } from '../postgres-protocol/checkpoints.js'
import { detectInvalidation } from '../postgres-protocol/invalidated.js'
import { buildQuackCall, unwrapQuackOutcome } from './call.js'

export interface QuackSessionHost {
  /** The client session that forwards calls to the server. It binds placeholders and enforces the limits. */
  readonly client: Session
  /** The name under which the client attached the connection. */
  readonly connection: string
  /** The reason, if the connection failed. */
  readonly refusal: string | undefined
  readonly containment: Containment
  readonly reader: StatementReader
  readonly checkpoints: Checkpoints | undefined
  readonly onClose: () => Promise<void>
}

/**
 * Sends statements one at a time, with parameters inlined. Formats and paging do not apply, as with
 * an in-process DuckDB.
 */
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

  async send(given: Statement, limits: Limits): Promise<Reply> {
    const one = dropOriginal(given)
    const { refusal, checkpoints } = this.host
    if (refusal !== undefined) return buildNotOpenedReply(refusal)
    if (this.crash) return { outcomes: [{ ...this.crash, isSent: false }], status: undefined }
    const contained = this.guard.check(one)
    if (contained.kind === 'refuse') return this.guard.refusal(contained)
    this.limits = limits
    const sql = inlineParametersAsLiterals({ ...one, sql: contained.unqualified ?? contained.sql })
    const because = findUnsupportedReason({ ...one, sql })
    if (because !== undefined) return this.guard.refusal({ kind: 'refuse', because })
    const outcomes = one.wire?.describeOnly
      ? [await this.describe(sql)]
      : await this.sendEach(sql, one)
    const isLost = outcomes.some(({ kind }) => kind === 'unknown')
    const reply = { outcomes, status: isLost ? undefined : this.transaction.status }
    this.guard.answered(contained, reply)
    await checkpoints?.after(this, sql, reply)
    return this.guard.asWritten(one.sql, reply)
  }

  /** Does nothing, because the protocol has no cancellation. */
  async cancel(): Promise<void> {}

  async close(): Promise<void> {
    await this.host.client.close()
    await this.host.onClose()
  }

  private async sendEach(sql: string, { wire, delivery }: Statement): Promise<readonly Outcome[]> {
    const outcomes: Outcome[] = []
    const texts = splitStatements(sql).map(({ text }) => text)
    // DuckDB parses a whole string before executing any of it. If it has a syntax error, send it
    // unsplit so that nothing runs.
    const isBroken = (text: string) => this.host.reader.read(text).facts === undefined
    const isWhole = delivery !== 'pipeline' && texts.length > 1 && texts.some(isBroken)
    for (const text of isWhole ? [sql] : texts) {
      const outcome = await this.ask(text)
      if (isSuccess(outcome)) this.transaction.succeeded(text)
      else if (outcome.kind === 'error') await this.transaction.failed(text)
      outcomes.push(keepFirstPageIfAbandoned(outcome, wire))
      if (outcome.kind === 'unknown' || (outcome.kind === 'error' && wire?.sync !== 'each')) break
    }
    return outcomes.length === 0 ? [{ kind: 'done', affected: undefined }] : outcomes
  }

  /** Returns a query's columns without rows. Other statements are only validated, with EXPLAIN. */
  private async describe(sql: string): Promise<Outcome> {
    const isRead = statementKind(sql) === 'SELECT'
    const outcome = await this.ask(isRead ? `FROM (${sql}\n) LIMIT 0` : `EXPLAIN ${sql}`)
    if (outcome.kind === 'error') await this.transaction.failed(sql, { isExecuted: false })
    return outcome.kind === 'rows' && !isRead ? { kind: 'done', affected: undefined } : outcome
  }

  private async ask(sql: string): Promise<Outcome> {
    const send = async (text: string) => {
      const call = statement(buildQuackCall(this.host.connection, text))
      const { outcomes } = await this.host.client.send(call, this.limits)
      return unwrapQuackOutcome(text, outcomes[0] as Outcome)
    }
    const outcome = await send(sql)
    this.crash = await detectInvalidation(outcome, async (next) =>
      restoreInvalidationError(await send(next)),
    )
    return this.crash ?? outcome
  }
}

/**
 * A server with an invalidated database cannot check permissions and only reports that
 * authorization failed. This restores the real error.
 */
function restoreInvalidationError(next: Outcome): Outcome {
  const isRefused = next.kind === 'error' && next.message.startsWith('Authorization failed')
  return isRefused ? { ...next, message: 'database has been invalidated' } : next
}

/**
 * Returns why the protocol cannot carry a statement. With STDIN or STDOUT, a COPY would use the
 * server's own terminal.
 */
function findUnsupportedReason({ sql, wire, copyData }: Statement): string | undefined {
  const isCopied = splitStatements(sql).some(
    ({ text }) => statementKind(text) === 'COPY' && /\bstd(?:in|out)\b/i.test(text),
  )
  if (isCopied || copyData) return 'the Quack protocol cannot transfer COPY data'
  if (wire?.cancelAfterMs !== undefined) return 'the Quack protocol cannot cancel a statement'
  const canDescribe = !wire?.describeOnly || !isQuery(sql) || statementKind(sql) === 'SELECT'
  return canDescribe
    ? undefined
    : 'the Quack protocol cannot describe this statement without executing it'
}

function buildNotOpenedReply(detail: string): Reply {
  const lost = { kind: 'unknown', reason: 'connection-lost', detail } as const
  return { outcomes: [{ ...lost, isSent: false, isOpened: false }], status: undefined }
}
