import { setImmediate } from 'node:timers/promises'
import type { Expected, UnexpectedFailure } from '../../core/expected-failure.js'
import { lateAnswer, type Outcome, type Unknown, type Violation } from '../../core/outcome.js'
import type { ProtocolTest, ProtocolTestResult } from '../../core/protocol-test.js'
import { type Statement, statement as toStatement } from '../../core/statement.js'
import type { Limits } from '../../core/target.js'
import { splitStatements } from '../../sql/split.js'
import { findUnexpectedFailure } from '../../sql/unexpected-failure.js'
import { requestCancel } from './connection/cancel.js'
import { ConnectFailure } from './connection/connect-failure.js'
import { connectFailureToOutcome } from './connection/connect-outcome.js'
import {
  buildMessageBatch,
  keepPortalOpen,
  type WireReply,
  type WireStatement,
} from './connection/message-batch.js'
import { runProtocolTest } from './connection/protocol-tests/run-test.js'
import { maskEchoes, redactEchoes } from './connection/redact-echoes.js'
import { openMatchingHost } from './connection/session-attributes.js'
import { type StartedConnection, startUp } from './connection/start-up.js'
import { isSimpleCommand, toCommandReply } from './extended-commands.js'
import { detectInvalidation } from './invalidated.js'
import { NodePostgresMode, usesNodePostgres } from './node-postgres/node-postgres-mode.js'
import { type ConnectionSettings, formatAddress } from './settings/connection-settings.js'
import { TransactionWatch } from './transaction-watch.js'

/** The timers of one statement and the cancel requests that they sent. The creator must call `stop`. */
class StatementTimers {
  private readonly timers: NodeJS.Timeout[] = []
  private readonly requests: Promise<void>[] = []
  private isStopped = false

  constructor(private readonly requestCancel: () => Promise<void>) {}

  after(delayMs: number, act: () => void): void {
    this.timers.push(setTimeout(act, delayMs))
  }

  cancel(): void {
    this.requests.push(this.requestCancel())
  }

  /**
   * Repeats the request after each delay, because PostgreSQL ignores one that arrives between two
   * messages.
   */
  cancelAndRetry([waitMs, ...later]: readonly number[]): void {
    const request = this.requestCancel().then(() => {
      if (waitMs !== undefined && !this.isStopped)
        this.after(waitMs, () => this.cancelAndRetry(later))
    })
    this.requests.push(request)
  }

  /** Waits for the cancel requests, so that none hits the next statement. A closed connection has no next statement. */
  async stop(isConnected: boolean): Promise<void> {
    this.isStopped = true
    for (const timer of this.timers) clearTimeout(timer)
    if (isConnected && this.requests.length > 0) await Promise.all(this.requests)
  }
}

/** Delays in milliseconds before a plan's cancel request is repeated. */
const CANCEL_AGAIN_MS = [500, 2000]
/** A response that keeps making progress may take this many timeouts. After that it counts as endless. */
const TIMEOUTS_MAX = 10
/** How many times per timeout a response is checked for new rows. */
const TICKS_PER_TIMEOUT = 10
/**
 * A server may stay silent until a whole multi-statement string is done, so the timeout applies per
 * this many statements.
 */
const STATEMENTS_PER_TIMEOUT = 200

const hasMore = ({ text }: WireStatement, count: number) => splitStatements(text).length > count

/** Bind stores its parameter count in two bytes. */
const PARAMETERS_MAX = 65_535

/** What a question about the server may get: it may lack anything, and say so in any words. */
export const MAY_BE_REJECTED: Expected = ['rejection', 'unavailable']

export interface RunLimits {
  /** The failures that are possible responses. The link reports any other one. */
  readonly expects: Expected
  /** What reproduces the request, if its text alone does not. */
  readonly statements?: readonly Statement[]
  readonly timeoutMs: number
  /** How long a canceled statement may take to stop before the connection is closed. */
  readonly cancelGraceMs: number
  readonly isNodePaused?: Limits['isNodePaused']
  /** Aborting it triggers the timeout immediately. */
  readonly signal?: AbortSignal
}

/**
 * One connection to one endpoint. Every statement gets a reply: the endpoint's response or an
 * `unknown` outcome.
 */
export class PgLink {
  /** Serializes statements, so that a dying connection loses only one and queued ones are never sent. */
  private last: Promise<unknown> = Promise.resolve()
  private readonly nodePostgres = new NodePostgresMode()
  readonly transaction = new TransactionWatch()
  /** Set behind a pooler in session mode, which may be configured not to reset connections. */
  discardsOnClose = false
  /** See `Profile.commands`. */
  sendsExtendedCommands = false
  /** Whether a statement found the connection closed, which may mean that the server has crashed. */
  isLost = false
  /** Whether it is about to close, so that it must get no further statement. */
  isReleased = false
  private isClosing = false

  private constructor(
    private readonly settings: ConnectionSettings,
    private readonly started: StartedConnection,
  ) {}

  /** Throws ConnectFailure. */
  static open(settings: ConnectionSettings): Promise<PgLink> {
    return openMatchingHost(settings, async (place) => {
      try {
        return new PgLink(place, await startUp(place))
      } catch (error) {
        const outcomes = error instanceof ConnectFailure ? [connectFailureToOutcome(error)] : []
        const outcome = findUnexpectedFailure(outcomes, MAY_BE_REJECTED)
        if (outcome) place.onUnexpected?.({ statements: [toStatement(AFTER_LOGIN)], outcome })
        throw error
      }
    })
  }

  get death(): string | undefined {
    return this.started.connection.death
  }

  get diedAtMs(): number | undefined {
    return this.started.connection.diedAtMs
  }

  /** The process id in the cancel key. */
  get processId(): number | undefined {
    return this.started.key?.processId
  }

  get reported(): ReadonlyMap<string, string> {
    return this.started.reported
  }

  get loginViolations(): readonly Violation[] {
    return this.started.violations
  }

  get notices(): readonly string[] {
    return this.started.connection.notices.map((notice) => maskEchoes(notice, this.settings))
  }

  /**
   * Runs a statement. If the response makes no progress for `timeoutMs`, cancels the statement, and
   * closes the connection if that does not stop it. Never throws.
   */
  run(statement: WireStatement, limits: RunLimits): Promise<WireReply> {
    const reply = this.last.then(async () => {
      const one = redactEchoes(await this.runAlone(statement, limits), statement, this.settings)
      await this.observe(statement, one, limits)
      return one
    })
    this.last = reply.catch(() => undefined)
    return reply
  }

  /** Reports a failure that the request has not declared, unless goldeneye itself has ended the connection. */
  private async observe({ text }: WireStatement, reply: WireReply, limits: RunLimits) {
    const { over, onUnexpected } = this.settings
    const failure = findUnexpectedFailure(reply.outcomes, limits.expects)
    if (!onUnexpected || this.isClosing || over?.aborted) return
    const address = formatAddress(this.settings)
    const last = reply.outcomes.at(-1)
    const isJudged = failure !== undefined || limits.expects.includes('anything')
    const statements = limits.statements ?? [toStatement(text)]
    if (last?.kind !== 'unknown') {
      firstUnanswered.delete(address)
      toleratedSilences.delete(address)
    } else if (last.isSent !== false) {
      if (isJudged && firstUnanswered.getOrInsert(address, text) !== text) return
      if (!isJudged && last.reason === 'timeout')
        toleratedSilences.getOrInsert(address, { statements, outcome: last })
    }
    if (!failure) return
    const crash = await detectInvalidation(failure, async (sql) => {
      const next = await this.runAlone({ text: sql, delivery: 'simple', parameters: [] }, limits)
      return next.outcomes.at(-1) ?? failure
    })
    if (crash?.isSent === false) return
    onUnexpected(toleratedSilences.get(address) ?? { statements, outcome: crash ?? failure })
  }

  private async runAlone(statement: WireStatement, limits: RunLimits): Promise<WireReply> {
    if (statement.text.includes('\0'))
      return buildClientErrorReply('the protocol cannot carry NUL in a statement')
    if (statement.parameters.length > PARAMETERS_MAX)
      return buildClientErrorReply(
        `the protocol cannot carry more than ${PARAMETERS_MAX} parameters`,
      )
    if (limits.signal?.aborted) return NOT_SENT
    if (this.sendsExtendedCommands && isSimpleCommand(statement))
      return toCommandReply(await this.runAlone({ ...statement, delivery: 'extended' }, limits))
    const timers = new StatementTimers(() => this.cancel())
    let late: Unknown | undefined
    const tooLate = () => {
      if (late) return
      late = lateAnswer(limits, this.started.connection.progress > 0)
      this.giveUp(timers, late.detail, limits)
    }
    const wait = (tick: number, last: { readonly tick: number; readonly progress: number }) =>
      timers.after(limits.timeoutMs / TICKS_PER_TIMEOUT, () => {
        const { progress } = this.started.connection
        if (limits.isNodePaused?.()) return wait(1, { tick: 0, progress })
        const moved = progress > last.progress ? { tick, progress } : last
        const spent = Math.floor(tick / TICKS_PER_TIMEOUT)
        const isBusy =
          tick - moved.tick < TICKS_PER_TIMEOUT ||
          hasMore(statement, spent * STATEMENTS_PER_TIMEOUT)
        if (isBusy && spent < TIMEOUTS_MAX) wait(tick + 1, moved)
        else tooLate()
      })
    wait(1, { tick: 0, progress: 0 })
    limits.signal?.addEventListener('abort', tooLate, { once: true })
    const cancelAfterMs = statement.wire?.cancelAfterMs
    if (cancelAfterMs !== undefined)
      timers.after(cancelAfterMs, () => timers.cancelAndRetry(CANCEL_AGAIN_MS))
    const sent = this.transaction.isOpen ? statement : keepPortalOpen(statement)
    const reply = usesNodePostgres(sent)
      ? await this.nodePostgres.ask(sent, this.started.connection)
      : await this.started.connection.ask(buildMessageBatch(sent))
    limits.signal?.removeEventListener('abort', tooLate)
    await timers.stop(this.death === undefined)
    this.transaction.after(statement.text, reply)
    const last = reply.outcomes.at(-1)
    this.isLost ||= last?.kind === 'unknown' && last.reason === 'connection-lost'
    return late && reply.status !== undefined ? toCanceledReply(reply, late) : reply
  }

  /** After the timeout: asks the endpoint to cancel the statement, and cuts the connection after the grace period. */
  private giveUp(timers: StatementTimers, late: string, { cancelGraceMs }: RunLimits): void {
    const { connection } = this.started
    const before = connection.received
    const detail = `${late} and no stop after a cancel request`
    timers.cancel()
    timers.after(cancelGraceMs, () => {
      const unknown = { reason: 'timeout', detail } as const
      if (connection.received === before) connection.abandonSilent(unknown)
      else connection.abandon(unknown)
    })
  }

  /** Sends one of goldeneye's internal statements as a simple query, and returns its last outcome. */
  async query(text: string, limits: RunLimits): Promise<Outcome> {
    const reply = await this.run({ text, delivery: 'simple', parameters: [] }, limits)
    return reply.outcomes.at(-1) ?? { kind: 'done', affected: undefined }
  }

  /** Runs a protocol test on other connections to the same server. This connection must survive it. */
  testProtocol(
    test: ProtocolTest,
    limits: Limits & Omit<RunLimits, 'expects'>,
  ): Promise<ProtocolTestResult> {
    const query = (sql: string) => this.query(sql, { ...limits, expects: ['anything'] })
    return runProtocolTest(test, { settings: this.settings, query }, limits)
  }

  cut(): void {
    this.isClosing = true
    const detail = 'the client has cut the connection'
    this.started.connection.abandon({ reason: 'connection-lost', detail })
  }

  /**
   * Sets the statements that return the session to its default database before the connection ends. Some
   * servers give a closed session's DuckDB connection to the next client without resetting it. That
   * client's login would fail once the database is detached.
   */
  setResetOnClose(sql: readonly string[] | undefined): void {
    this.started.connection.cleanupSql = sql === undefined ? [] : ['ROLLBACK', ...sql]
  }

  /** Closes a connection that concurrent cases share, once their statements have been answered. */
  async release(): Promise<void> {
    this.isReleased = true
    // A case that has just been given this connection has not queued its statement yet.
    await setImmediate()
    await this.last
    await this.close()
  }

  async close(): Promise<void> {
    const { connection } = this.started
    if (connection.isIdle) await this.resetSearchPath()
    // A pooler does not reuse a connection that is left in a statement or a transaction.
    if (this.discardsOnClose && connection.isIdle && !this.transaction.isOpen)
      await this.query('DISCARD ALL', CLOSING_LIMITS)
    this.isClosing = true
    await connection.close()
  }

  /** Rolls back only a failed transaction, so that a case can test what closing does to an open one. */
  private async resetSearchPath(): Promise<void> {
    const { cleanupSql } = this.started.connection
    let last: Outcome | undefined
    for (const sql of cleanupSql.slice(1)) last = await this.query(sql, CLOSING_LIMITS)
    if (last?.kind === 'error') for (const sql of cleanupSql) await this.query(sql, CLOSING_LIMITS)
  }

  /** Resolves once the endpoint has processed the request, so that it cannot hit the next statement. */
  async cancel(): Promise<void> {
    const { key, isTls } = this.started
    if (key) await requestCancel(this.settings, key, isTls)
  }
}

/**
 * For each address: the first request that got no response since the last one that did. Until the server answers
 * again, a different request without a response only shows that it is still down.
 */
const firstUnanswered = new Map<string, string>()

/** For each address: a request that was allowed to get no response. If no later one gets any, it has blocked the server. */
const toleratedSilences = new Map<string, UnexpectedFailure>()

/** Stands for a login in a case, whose session has to log in to send it. */
const AFTER_LOGIN = "SELECT 'logged in'"

/** The transaction may have failed, and a busy server may need longer. */
const CLOSING_LIMITS: RunLimits = {
  timeoutMs: 5000,
  cancelGraceMs: 1000,
  expects: [...MAY_BE_REJECTED, 'timeout'],
}

const NOT_SENT: WireReply = {
  outcomes: [
    { kind: 'unknown', reason: 'timeout', detail: 'the time is over', isSent: false as const },
  ],
  status: undefined,
}

function buildClientErrorReply(message: string): WireReply {
  return { outcomes: [{ kind: 'error', errorClass: 'parser', message }], status: undefined }
}

/** The response arrived after the timeout, so it is unknown whether the statement took full effect. */
function toCanceledReply(reply: WireReply, late: Unknown): WireReply {
  const outcome = { ...late, detail: `${late.detail}; cancelled` }
  return { ...reply, outcomes: [...reply.outcomes.slice(0, -1), outcome] }
}
