import { setTimeout as pause } from 'node:timers/promises'
import { serialize } from 'pg-protocol/dist/serializer.js'
import { ConnectFailure } from '../../../targets/postgres-protocol/connection/connect-failure.js'
import type { ConnectionSettings } from '../../../targets/postgres-protocol/settings/connection-settings.js'
import { type CandidateAnswer, CandidateSession } from './candidate-session.js'
import type { Doubts } from './doubts.js'
import { type Exchange, isReadOnlyExchange } from './exchange.js'
import { GeneratedKeys } from './generated-keys.js'
import { GeneratedValues } from './generated-values.js'
import { parseExchangeStatements } from './read-exchange.js'
import { hasFailed, isDiskFull } from './same-response.js'
import type { ShadowedSession } from './shadowed-session.js'
import type { Ask } from './user-tables.js'
import { locateCopy } from './write-guard.js'

export interface CandidateOptions {
  /**
   * Its database is the copy of the production database `copied`. Other databases have the same
   * name on both servers.
   */
  readonly candidate: ConnectionSettings
  readonly copied: string
  readonly askCandidate: Ask
  readonly timeoutMs: number
  readonly doubts: Doubts
  readonly made: GeneratedValues
  readonly nowMs: () => number
  /** Immediately reports an event on the candidate. */
  readonly say: (detail: string) => void
  /** Aborted when goldeneye stops waiting for the candidate. */
  readonly over: AbortSignal
  /** Aborted when the traffic ends. After that, an unavailable candidate gets only a few more attempts. */
  readonly gone: AbortSignal
}

const RETRY_MS = 500
/** Attempts after the traffic has ended. A single timeout may only mean that this process got no CPU. */
const LAST_ATTEMPTS = 3
const ENDED = { kind: 'lost', detail: 'the comparison was ended' } as const
const SLOW_MS = 300
const INSERT_MS_MAX = 1_000
/** A statement that fails at run time, which aborts a transaction in both DuckDB and PostgreSQL. */
const FAILING_QUERY = serialize.query("SELECT CAST('x' AS INTEGER)")
export const LOST = 'the candidate was lost while it was changed'

/** Sends production's requests to the candidate server, and waits for it while it is unavailable. */
export class Candidate {
  private readonly keys: GeneratedKeys
  private inserting: Promise<unknown> = Promise.resolve()
  private awaySinceMs: number | undefined
  private isSilent = false
  private isFull = false
  isGivenUp = false

  constructor(private readonly options: CandidateOptions) {
    this.keys = new GeneratedKeys(options.askCandidate)
  }

  get isAway(): boolean {
    return this.awaySinceMs !== undefined || this.isSilent || this.isFull
  }

  async ask(session: ShadowedSession, exchange: Exchange): Promise<CandidateAnswer> {
    let isDone = false
    const timer = setTimeout(() => void this.watchForStall(() => isDone), SLOW_MS)
    try {
      return await this.replayWithGeneratedValues(session, exchange)
    } finally {
      isDone = true
      clearTimeout(timer)
    }
  }

  /** Pings the candidate during a slow request, to distinguish a lock wait from a stalled server. */
  private async watchForStall(isDone: () => boolean): Promise<void> {
    if (this.isSilent) return
    this.isSilent = true
    while (!isDone() && (await this.options.askCandidate('SELECT 1')).kind === 'unknown')
      await pause(RETRY_MS)
    this.isSilent = false
  }

  private async replayWithGeneratedValues(
    session: ShadowedSession,
    exchange: Exchange,
  ): Promise<CandidateAnswer> {
    const { made, timeoutMs } = this.options
    const { request, answer, texts } = exchange
    if (isReadOnlyExchange(exchange)) return this.send(session, exchange)
    const response = await this.retryWhileDiskFull(session, exchange)
    if (response.kind !== 'answered' || !answer || !texts.some(GeneratedValues.isReturned)) {
      for (const sql of new Set(texts)) await made.note(sql)
      return response
    }
    const send = async (more: Buffer) => {
      const done = await session.connection?.ask(more, timeoutMs)
      return done?.kind === 'answered' && !hasFailed(done.bytes)
    }
    const theirs = parseExchangeStatements(session.candidate, request, response.bytes)
    for (const [at, { statement, outcomes }] of parseExchangeStatements(
      session.today,
      request,
      answer,
    ).entries())
      await made.note(statement.sql, {
        today: outcomes[0],
        candidate: theirs[at]?.outcomes[0],
        send,
      })
    return response
  }

  /** If the candidate's disk is full, retries the write and its transaction until there is space. */
  private async retryWhileDiskFull(
    session: ShadowedSession,
    exchange: Exchange,
  ): Promise<CandidateAnswer> {
    const { doubts, say } = this.options
    for (let attempt = 1; ; attempt += 1) {
      const response = await this.sendWithKeys(session, exchange)
      if (response.kind !== 'answered' || !isDiskFull(response.bytes)) {
        if (attempt > 1) this.isFull = false
        return response
      }
      if (!this.isFull) say('its disk is full; traffic is queued')
      this.isFull = true
      // Part of the request may have been committed.
      if (/\bcommit\b/i.test(exchange.texts.join())) doubts.add(LOST, exchange.texts)
      session.drop()
      if (!(await this.waitForRetry(attempt))) return ENDED
    }
  }

  /** Pauses before a retry. Returns false once goldeneye has given up on the candidate. */
  private async waitForRetry(attempt: number): Promise<boolean> {
    const { over, gone } = this.options
    this.isGivenUp ||= over.aborted || (gone.aborted && attempt >= LAST_ATTEMPTS)
    if (!this.isGivenUp) await pause(RETRY_MS)
    return !this.isGivenUp
  }

  private async sendWithKeys(
    session: ShadowedSession,
    exchange: Exchange,
  ): Promise<CandidateAnswer> {
    const { answer, texts } = exchange
    // Sequences are set through a connection to the database of --subject only.
    const isThere = session.database === this.options.copied
    if (!answer || !isThere || !texts.some(GeneratedKeys.isIn)) return this.send(session, exchange)
    // Sequences can be set only while the candidate is reachable.
    await this.connect(session)
    const before = this.inserting
    let isDone = () => {}
    this.inserting = new Promise<void>((resolve) => {
      isDone = resolve
    })
    // Serialize these inserts, or another one would take the sequence values. The timeout passes
    // one that waits for a lock.
    await Promise.race([before, pause(INSERT_MS_MAX, undefined, { ref: false })])
    try {
      return await this.insert(session, exchange, answer)
    } finally {
      isDone()
    }
  }

  /**
   * Aborts the candidate's transaction to match production's, which will roll back even if the
   * application commits.
   */
  async fail(session: ShadowedSession, exchange: Exchange): Promise<void> {
    session.remember({ ...exchange, request: FAILING_QUERY, texts: [] })
    await session.connection?.ask(FAILING_QUERY, this.options.timeoutMs)
  }

  private async insert(
    session: ShadowedSession,
    exchange: Exchange,
    answer: Buffer,
  ): Promise<CandidateAnswer> {
    const asked = parseExchangeStatements(session.today, exchange.request, answer)
    const left: string[] = []
    for (const { statement, outcomes } of asked)
      left.push((await this.keys.give(statement.sql, outcomes[0])) ?? '')
    const renumbering = left.filter((sql) => sql !== '').join('; ')
    const response = await this.send(session, exchange)
    if (renumbering === '' || response.kind !== 'answered' || hasFailed(response.bytes))
      return response
    await session.connection?.ask(serialize.query(renumbering), this.options.timeoutMs)
    // The rows now have production's keys, so return production's response.
    return { ...response, bytes: answer }
  }

  private async send(session: ShadowedSession, exchange: Exchange): Promise<CandidateAnswer> {
    const { doubts, timeoutMs } = this.options
    for (let attempt = 1; ; attempt += 1) {
      const connection = await this.connect(session)
      if (!connection) return ENDED
      const response = await connection.ask(exchange.request, timeoutMs)
      if (response.kind === 'answered') return response
      session.drop()
      // The write may or may not have been committed.
      if (exchange.after === 'I' && !isReadOnlyExchange(exchange)) {
        const texts = [...session.transaction, exchange].flatMap((one) => one.texts)
        doubts.add(LOST, texts)
        return response
      }
      if (attempt === 2) return response
      doubts.add(LOST, exchange.texts.filter(GeneratedKeys.isIn))
    }
  }

  /**
   * Returns the session's connection, waiting for the candidate if needed. A new one gets the
   * session's settings, prepared statements and open transaction.
   */
  private async connect(session: ShadowedSession): Promise<CandidateSession | undefined> {
    if (session.connection?.isOpen) return session.connection
    const { copied, timeoutMs, over, say, nowMs } = this.options
    const candidate = locateCopy(this.options.candidate, copied, session.database)
    for (let attempt = 1; !over.aborted && !this.isGivenUp; attempt += 1) {
      try {
        const connection = await CandidateSession.open(candidate, session.startup)
        this.markAvailable()
        session.connection = connection
        if (session.isTooLong) this.options.doubts.add(LOST)
        // Generated values that were copied from production are not copied again on replay.
        const given = session.transaction.flatMap(({ texts }) =>
          texts.filter(GeneratedValues.isReturned),
        )
        this.options.doubts.add(LOST, given)
        const again = [...session.memory.all, ...session.transaction.map(({ request }) => request)]
        for (const request of again) await connection.ask(request, timeoutMs)
        return connection
      } catch (error) {
        if (!(error instanceof ConnectFailure)) throw error
        // A permanent error, such as a missing database, affects only this session.
        if (error.sqlstate !== undefined && !error.mayPass) {
          session.apart = `the candidate refuses the session: ${error.message}`
          return undefined
        }
        if (this.awaySinceMs === undefined) say(`it does not accept connections: ${error.message}`)
        this.awaySinceMs ??= nowMs()
        await this.waitForRetry(attempt)
      }
    }
    return undefined
  }

  private markAvailable(): void {
    if (this.awaySinceMs === undefined) return
    const { nowMs, say } = this.options
    const seconds = Math.round((nowMs() - this.awaySinceMs) / 1000)
    this.awaySinceMs = undefined
    say(`it was unavailable for ${seconds} s; traffic was queued`)
  }
}
