import { setTimeout as pause } from 'node:timers/promises'
import type { Reply } from '../../core/outcome.js'
import { type Statement, statement } from '../../core/statement.js'
import type { Limits, Session } from '../../core/target.js'
import { type RetryPolicy, retryUntilBack } from '../retry-until-back.js'
import { ConnectFailure } from './connection/connect-failure.js'
import { MAY_BE_REJECTED } from './pg-link.js'
import { isFull } from './pg-node.js'
import type { ConnectionSettings } from './settings/connection-settings.js'

/** A short timeout is enough: an endpoint responds to a probe statement either immediately or never. */
const ASK_TIMEOUT_MS = 10_000
/** No probe has more than a few rows. */
const ROWS_MAX = 100

/**
 * A session that reconnects if a statement kills its connection, because the endpoint may still
 * handle other statements.
 */
export class ProbeSession {
  /** Sent on each new connection. */
  setup: readonly string[] = []
  private session: Session | undefined
  /** Whether the endpoint has accepted a connection before. If so, a rejection is treated as temporary. */
  private isKnown = false

  constructor(
    private readonly connect: () => Promise<Session>,
    private readonly hooks: ConnectionSettings,
  ) {}

  /** Throws ConnectFailure if the endpoint does not come back. */
  async ask(
    question: Statement,
    { timeoutMs = ASK_TIMEOUT_MS, declared }: Partial<Limits>,
  ): Promise<Reply> {
    this.session ??= await this.open()
    const reply = await this.session.send(question, { timeoutMs, rowsMax: ROWS_MAX, declared })
    // After a lost response or a protocol violation, the state of the connection is unknown.
    if (reply.status === undefined) await this.close()
    return reply
  }

  async close(): Promise<void> {
    await this.session?.close()
    this.session = undefined
  }

  private async open(): Promise<Session> {
    const { hooks: care } = this
    const patience: RetryPolicy = {
      nowMs: () => performance.now(),
      pause,
      awayMsMax: care.awayMsMax,
      restart: async (trouble) =>
        (await care.restart?.(care, this.isKnown ? trouble : 'doubt')) === true,
    }
    const session = await retryUntilBack(this.connect, patience, (error) => {
      if (error instanceof ConnectFailure && error.obstacle === 'banned') throw error
      if ((!this.isKnown && isFull(error)) || care.over?.aborted) throw error
    })
    this.isKnown = true
    const limits = { timeoutMs: ASK_TIMEOUT_MS, declared: { expects: MAY_BE_REJECTED } }
    for (const sql of this.setup) await session.send(statement(sql), limits)
    return session
  }
}
