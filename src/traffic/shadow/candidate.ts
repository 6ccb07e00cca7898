import { setTimeout as pause } from 'node:timers/promises'
import { serialize } from 'pg-protocol/dist/serializer.js'
import { ConnectFailure } from '../../targets/postgres-protocol/connection/connect-failure.js'
import type { ConnectionSettings } from '../../targets/postgres-protocol/settings/connection-settings.js'
import { type CandidateAnswer, CandidateSession } from './candidate-session.js'
import type { Doubts } from './doubts.js'
import { type Exchange, onlyReads } from './exchange.js'
import { GeneratedKeys } from './generated-keys.js'
import { MadeValues } from './made-values.js'
import { askedIn } from './read-exchange.js'
import { hasFailed, isDiskFull } from './same-answer.js'
import type { ShadowedSession } from './shadowed-session.js'
import type { Ask } from './user-tables.js'
import { locateCopy } from './write-guard.js'

export interface CandidateOptions {
  /** With the database that is the copy of `copied`. Others have the same names there. */
  readonly candidate: ConnectionSettings
  readonly copied: string
  readonly askCandidate: Ask
  readonly timeoutMs: number
  readonly doubts: Doubts
  readonly made: MadeValues
  readonly nowMs: () => number
  /** What to tell at once about the candidate. */
  readonly say: (detail: string) => void
  /** Aborted when it is not waited for any more. */
  readonly over: AbortSignal
  /** Aborted when no more traffic comes. From then on, a candidate that is away is not waited for. */
  readonly gone: AbortSignal
}

const RETRY_MS = 500
/** Attempts after the traffic has ended. A single timeout may only mean that this process got no CPU. */
const LAST_ATTEMPTS = 3
const ENDED = { kind: 'lost', detail: 'the comparison was ended' } as const
const SLOW_MS = 300
const INSERT_MS_MAX = 1_000
/** An error at run time, with which DuckDB ends a transaction as PostgreSQL does. */
const FAILING = serialize.query("SELECT CAST('x' AS INTEGER)")
export const LOST = 'the candidate was lost while it was changed'

/** The server beside today's: it gets the same requests, and is waited for where it is away. */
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
    const timer = setTimeout(() => void this.listen(() => isDone), SLOW_MS)
    try {
      return await this.carried(session, exchange)
    } finally {
      isDone = true
      clearTimeout(timer)
    }
  }

  /** A request that takes long waits for a lock, or the whole candidate stands still. */
  private async listen(isDone: () => boolean): Promise<void> {
    if (this.isSilent) return
    this.isSilent = true
    while (!isDone() && (await this.options.askCandidate('SELECT 1')).kind === 'unknown')
      await pause(RETRY_MS)
    this.isSilent = false
  }

  private async carried(session: ShadowedSession, exchange: Exchange): Promise<CandidateAnswer> {
    const { made, timeoutMs } = this.options
    const { request, answer, texts } = exchange
    if (onlyReads(exchange)) return this.send(session, exchange)
    const said = await this.withRoom(session, exchange)
    if (said.kind !== 'answered' || !answer || !texts.some(MadeValues.isReturned)) {
      for (const sql of new Set(texts)) await made.note(sql)
      return said
    }
    const send = async (more: Buffer) => {
      const done = await session.connection?.ask(more, timeoutMs)
      return done?.kind === 'answered' && !hasFailed(done.bytes)
    }
    const theirs = askedIn(session.candidate, request, said.bytes)
    for (const [at, { statement, outcomes }] of askedIn(session.today, request, answer).entries())
      await made.note(statement.sql, {
        today: outcomes[0],
        candidate: theirs[at]?.outcomes[0],
        send,
      })
    return said
  }

  /** A change for which the candidate has no room is sent again, with its transaction, until there is. */
  private async withRoom(session: ShadowedSession, exchange: Exchange): Promise<CandidateAnswer> {
    const { doubts, say } = this.options
    for (let attempt = 1; ; attempt += 1) {
      const said = await this.numbered(session, exchange)
      if (said.kind !== 'answered' || !isDiskFull(said.bytes)) {
        if (attempt > 1) this.isFull = false
        return said
      }
      if (!this.isFull) say('its disk is full; the traffic waits')
      this.isFull = true
      // A part may have been committed.
      if (/\bcommit\b/i.test(exchange.texts.join())) doubts.add(LOST, exchange.texts)
      session.drop()
      if (!(await this.waited(attempt))) return ENDED
    }
  }

  /** False when it is not waited for any more. */
  private async waited(attempt: number): Promise<boolean> {
    const { over, gone } = this.options
    this.isGivenUp ||= over.aborted || (gone.aborted && attempt >= LAST_ATTEMPTS)
    if (!this.isGivenUp) await pause(RETRY_MS)
    return !this.isGivenUp
  }

  private async numbered(session: ShadowedSession, exchange: Exchange): Promise<CandidateAnswer> {
    const { answer, texts } = exchange
    // Sequences are set through a connection to the database of --compare only.
    const isThere = session.database === this.options.copied
    if (!answer || !isThere || !texts.some(GeneratedKeys.isIn)) return this.send(session, exchange)
    // Its sequences can only be set while it is there.
    await this.connected(session)
    const before = this.inserting
    let isDone = () => {}
    this.inserting = new Promise<void>((resolve) => {
      isDone = resolve
    })
    // One after the other, because another insert would take the numbers. One that waits for a lock is left behind.
    await Promise.race([before, pause(INSERT_MS_MAX, undefined, { ref: false })])
    try {
      return await this.insert(session, exchange, answer)
    } finally {
      isDone()
    }
  }

  /** Lets its transaction fail as that of today's server, which is rolled back whatever the application says. */
  async fail(session: ShadowedSession, exchange: Exchange): Promise<void> {
    session.remember({ ...exchange, request: FAILING, texts: [] })
    await session.connection?.ask(FAILING, this.options.timeoutMs)
  }

  private async insert(
    session: ShadowedSession,
    exchange: Exchange,
    answer: Buffer,
  ): Promise<CandidateAnswer> {
    const asked = askedIn(session.today, exchange.request, answer)
    const left: string[] = []
    for (const { statement, outcomes } of asked)
      left.push((await this.keys.give(statement.sql, outcomes[0])) ?? '')
    const renumbering = left.filter((sql) => sql !== '').join('; ')
    const said = await this.send(session, exchange)
    if (renumbering === '' || said.kind !== 'answered' || hasFailed(said.bytes)) return said
    await session.connection?.ask(serialize.query(renumbering), this.options.timeoutMs)
    // Now the rows have the numbers of this answer.
    return { ...said, bytes: answer }
  }

  private async send(session: ShadowedSession, exchange: Exchange): Promise<CandidateAnswer> {
    const { doubts, timeoutMs } = this.options
    for (let attempt = 1; ; attempt += 1) {
      const connection = await this.connected(session)
      if (!connection) return ENDED
      const said = await connection.ask(exchange.request, timeoutMs)
      if (said.kind === 'answered') return said
      session.drop()
      // Nobody knows whether it was done.
      if (exchange.after === 'I' && !onlyReads(exchange)) {
        const texts = [...session.transaction, exchange].flatMap((one) => one.texts)
        doubts.add(LOST, texts)
        return said
      }
      if (attempt === 2) return said
      doubts.add(LOST, exchange.texts.filter(GeneratedKeys.isIn))
    }
  }

  /** With the settings, prepared statements and open transaction that the session has. Waits until the candidate is there. */
  private async connected(session: ShadowedSession): Promise<CandidateSession | undefined> {
    if (session.connection?.isOpen) return session.connection
    const { copied, timeoutMs, over, say, nowMs } = this.options
    const candidate = locateCopy(this.options.candidate, copied, session.database)
    for (let attempt = 1; !over.aborted && !this.isGivenUp; attempt += 1) {
      try {
        const connection = await CandidateSession.open(candidate, session.startup)
        this.isBack()
        session.connection = connection
        if (session.isTooLong) this.options.doubts.add(LOST)
        // The values that they had got from today's server are not given again.
        const given = session.transaction.flatMap(({ texts }) =>
          texts.filter(MadeValues.isReturned),
        )
        this.options.doubts.add(LOST, given)
        const again = [...session.memory.all, ...session.transaction.map(({ request }) => request)]
        for (const request of again) await connection.ask(request, timeoutMs)
        return connection
      } catch (error) {
        if (!(error instanceof ConnectFailure)) throw error
        // Such as a database that it does not have. Other sessions may go on.
        if (error.sqlstate !== undefined && !error.mayPass) {
          session.apart = `the candidate refuses the session: ${error.message}`
          return undefined
        }
        if (this.awaySinceMs === undefined) say(`it takes no connection: ${error.message}`)
        this.awaySinceMs ??= nowMs()
        await this.waited(attempt)
      }
    }
    return undefined
  }

  private isBack(): void {
    if (this.awaySinceMs === undefined) return
    const { nowMs, say } = this.options
    const seconds = Math.round((nowMs() - this.awaySinceMs) / 1000)
    this.awaySinceMs = undefined
    say(`it was away for ${seconds} s; the traffic waited`)
  }
}
