import { appendAll } from '../core/long-lists.js'
import type { Outcome, Reply, TransactionStatus } from '../core/outcome.js'
import { isNotSent, isSuccess } from '../core/outcome.js'
import { type Statement, statement } from '../core/statement.js'
import type { BatchConditions, Limits, Session } from '../core/target.js'
import { parseCopyToStdout } from '../sql/copy-to-stdout.js'
import { dropOriginal } from '../sql/original.js'
import { takeRequiredParameters } from '../sql/parameters.js'
import { findExtensionSetting } from '../sql/setting.js'
import { splitStatements } from '../sql/split.js'
import { controlsTransaction, isCommitOrRollback, statementKind } from '../sql/statement-kind.js'
import { sendExtensionSetting } from './extension-settings.js'
import { buildMatchCount, countUpdatedRowsOnce } from './updated-rows.js'

/**
 * How the reference emulates the subject's intentional differences, so that both continue from the
 * same state.
 */
export interface PostgresEmulation {
  /**
   * Makes every error abort the transaction, as in PostgreSQL. DuckDB itself continues after a
   * compile error.
   */
  readonly everyErrorFailsTransaction?: boolean
  /** PostgreSQL runs a batch as one implicit transaction, while DuckDB commits each statement separately. */
  readonly batchesAreTransactions?: boolean
  /** See `countUpdatedRowsOnce`. */
  readonly countsUpdatedRowsOnce?: boolean
  /** See `sendExtensionSetting`. */
  readonly ignoresExtensionSettings?: boolean
  /** The target runs the translation of an original, whose parts must take effect together or not at all. */
  readonly getsTranslations?: boolean
}

const FAIL_TRANSACTION = statement("SELECT error('this transaction has failed')")

/**
 * Wraps a session so that it behaves as the subject's profile says. The caller remains responsible
 * for closing it.
 */
export class DialectSession {
  status: TransactionStatus | undefined = 'I'

  constructor(readonly session: Session) {}

  get isIdle(): boolean {
    return this.status === 'I'
  }

  get isAborted(): boolean {
    return this.status === 'E'
  }

  /** Announces a statement, unless the emulation splits it. Returns whether more may be announced. */
  announce(one: Statement, how: PostgresEmulation, conditions: BatchConditions = {}): boolean {
    if (findExtensionSetting(one.sql) || (how.getsTranslations && isSplitOriginal(one)))
      return false
    if (how.batchesAreTransactions && isBatch(one)) return false
    if (how.countsUpdatedRowsOnce && buildMatchCount(one)) return false
    if (how.everyErrorFailsTransaction && isSyncedPipeline(one)) return false
    const pausesOnError = conditions.pausesOnError || how.everyErrorFailsTransaction
    return this.session.announce?.(one, { ...conditions, pausesOnError }) ?? false
  }

  async send(one: Statement, how: PostgresEmulation & { readonly limits: Limits }): Promise<Reply> {
    const plainly = (part: Statement) => this.session.send(part, how.limits)
    const andFail = async (part: Statement) => this.abortAfterError(await plainly(part), plainly)
    const send = how.everyErrorFailsTransaction ? andFail : plainly
    const reply = await this.sendEmulated(one, how, { send, plainly })
    this.status = reply.status
    return one.isOriginal ? answerOriginal(one, reply) : reply
  }

  private async sendEmulated(
    one: Statement,
    how: PostgresEmulation,
    { send, plainly }: StatementSenders,
  ) {
    if (findExtensionSetting(one.sql))
      return sendExtensionSetting(one, send, how.ignoresExtensionSettings)
    const isIdle = this.status === 'I'
    if (how.batchesAreTransactions && isIdle && isBatch(one))
      return sendAsOneTransaction(dropOriginal(one), { send, plainly })
    if (how.getsTranslations && isIdle && isSplitOriginal(one)) return sendAtomically(one, plainly)
    if (how.everyErrorFailsTransaction && isSyncedPipeline(one)) return sendEach(one, send)
    const count = how.countsUpdatedRowsOnce && buildMatchCount(one)
    return count ? countUpdatedRowsOnce(one, await plainly(count), send) : send(one)
  }

  /**
   * Aborts the transaction after an error that DuckDB would survive. The reply still has the
   * original error.
   */
  private async abortAfterError(reply: Reply, send: StatementSender): Promise<Reply> {
    const last = reply.outcomes.at(-1)
    // The guard withholds a statement from both sides, so the subject saw no error.
    const isSeen = last?.kind === 'error' && !isNotSent(last)
    if (reply.status !== 'T' || !isSeen) return reply
    const { status } = await send(FAIL_TRANSACTION)
    return { outcomes: reply.outcomes, status }
  }
}

/** Turns standalone DuckDB's reply to a translation into the reply that the user's statement should get. */
function answerOriginal({ sql, postgres = '' }: Statement, reply: Reply): Reply {
  const last = reply.outcomes.at(-1)
  const isOwnResult = last?.kind === 'rows' && last.columns[0]?.type.kind === 'duckdb'
  if (isOwnResult && /^(?:DECLARE|MOVE|CLOSE)$/.test(statementKind(postgres)))
    return { ...reply, outcomes: [{ kind: 'done', affected: undefined }] }
  const layout = isOwnResult ? parseCopyToStdout(postgres)?.layout : undefined
  // In the text format, a value that equals a custom NULL text is written like NULL.
  if (isOwnResult && layout?.format === 'text' && layout.nullText !== '\\N') {
    const rows = last.rows.map((row) => row.map((cell) => (cell === layout.nullText ? null : cell)))
    return { ...reply, outcomes: [{ ...last, rows }] }
  }
  const isSplit =
    splitStatements(sql).length > 1 &&
    reply.outcomes.slice(0, -1).every(({ kind }) => kind === 'done')
  return last && isSplit && last.kind !== 'unknown' ? { ...reply, outcomes: [last] } : reply
}

/** `DROP TABLE a, b`, or an ALTER TABLE with several actions. */
function isSplitOriginal({ isOriginal, sql }: Statement): boolean {
  return (
    !!isOriginal && /^(?:DROP|ALTER) /.test(statementKind(sql)) && splitStatements(sql).length > 1
  )
}

/** DuckDB cannot make some changes in one transaction. These are then made one by one. */
async function sendAtomically(one: Statement, send: StatementSender): Promise<Reply> {
  await send(statement('BEGIN'))
  const { outcomes } = await send(one)
  const last = outcomes.at(-1)
  const end = await send(statement(isSuccess(last) ? 'COMMIT' : 'ROLLBACK'))
  const isPossible = [last, ...end.outcomes].every(
    (each) => each?.kind !== 'error' || each.errorClass !== 'transaction',
  )
  return isPossible ? { outcomes, status: end.status } : send(one)
}

type StatementSender = (statement: Statement) => Promise<Reply>

/** `send` aborts the transaction after an error if the subject does. `plainly` never does. */
interface StatementSenders {
  readonly send: StatementSender
  readonly plainly: StatementSender
}

function isSyncedPipeline({ delivery, wire }: Statement): boolean {
  return delivery === 'pipeline' && wire?.sync === 'each' && !wire.describeOnly
}

async function sendEach(batch: Statement, send: StatementSender): Promise<Reply> {
  const outcomes: Outcome[] = []
  let status: TransactionStatus | undefined
  for (const one of splitBatch(batch)) {
    const reply = await send(one)
    appendAll(outcomes, reply.outcomes)
    status = reply.status
    if (status === undefined) break // The connection was lost.
  }
  return { outcomes, status }
}

/** Whether a text holds several statements that are sent in one message or before one Sync. */
function isBatch(one: Statement): boolean {
  const { sql, params, delivery, wire } = dropOriginal(one)
  if (wire?.describeOnly) return false
  const isOneMessage = delivery === 'simple' && params.length === 0
  const isOneSync = delivery === 'pipeline' && wire?.sync !== 'each'
  return (isOneMessage || isOneSync) && splitStatements(sql).length > 1
}

/**
 * Runs a batch as PostgreSQL does: in one implicit transaction, which becomes explicit if the batch
 * contains a BEGIN.
 */
async function sendAsOneTransaction(batch: Statement, { send, plainly }: StatementSenders) {
  const unparsed = batch.delivery === 'simple' ? await parseError(batch, plainly) : undefined
  if (unparsed) return unparsed
  const run = new Batch(send, plainly)
  for (const one of splitBatch(batch)) {
    await run.add(one)
    if (run.hasFailed) break
  }
  return run.finish()
}

export function splitBatch(batch: Statement): readonly Statement[] {
  const slices = splitStatements(batch.sql)
  if (slices.length <= 1) return [batch]
  return slices.map(({ text }) => ({
    ...batch,
    sql: text,
    params: takeRequiredParameters(text, batch.params),
  }))
}

/** PostgreSQL parses the whole text first, and executes none of it if any statement has a syntax error. */
async function parseError(batch: Statement, send: StatementSender): Promise<Reply | undefined> {
  const reply = await send({ ...batch, wire: { describeOnly: true } })
  const [first] = reply.outcomes
  const isUnparsed = first?.kind === 'error' && first.errorClass === 'parser'
  return isUnparsed ? { outcomes: [first], status: reply.status } : undefined
}

class Batch {
  private readonly outcomes: Outcome[] = []
  private status: TransactionStatus | undefined = 'I'
  private block: 'none' | 'implicit' | 'explicit' = 'none'

  constructor(
    private readonly send: StatementSender,
    private readonly plainly: StatementSender,
  ) {}

  get hasFailed(): boolean {
    const last = this.outcomes.at(-1)
    return last !== undefined && last.kind !== 'rows' && last.kind !== 'done'
  }

  async add(one: Statement): Promise<void> {
    const kind = statementKind(one.sql)
    if (kind === 'BEGIN' && this.block === 'implicit') {
      this.block = 'explicit'
      this.status = 'T'
      this.outcomes.push({ kind: 'done', affected: undefined, tag: 'BEGIN' })
      return
    }
    if (this.block === 'none' && !controlsTransaction(kind)) await this.open()
    const reply = await this.send(one)
    appendAll(this.outcomes, reply.outcomes)
    this.status = reply.status
    if (kind === 'BEGIN') this.block = 'explicit'
    if (isCommitOrRollback(kind)) this.block = 'none'
  }

  /** Ends the implicit transaction. If its COMMIT fails, that error replaces the last statement's result. */
  async finish(): Promise<Reply> {
    const { outcomes } = this
    if (this.block !== 'implicit' || this.status === undefined)
      return { outcomes, status: this.status }
    const reply = await this.plainly(statement(this.hasFailed ? 'ROLLBACK' : 'COMMIT'))
    const failure = this.hasFailed ? undefined : reply.outcomes.find(({ kind }) => kind !== 'done')
    return {
      outcomes: failure ? [...outcomes.slice(0, -1), failure] : outcomes,
      status: reply.status,
    }
  }

  private async open(): Promise<void> {
    await this.plainly(statement('BEGIN'))
    this.block = 'implicit'
  }
}
