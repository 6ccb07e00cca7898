import { setTimeout as pause } from 'node:timers/promises'
import { clipLine } from '../../core/clip.js'
import { TargetLost } from '../../core/errors.js'
import { isSuccess, type Outcome, type Reply } from '../../core/outcome.js'
import { type Statement, statement } from '../../core/statement.js'
import type { Scope, Session, Target } from '../../core/target.js'

/** The time limit for one statement. Probe statements are so small that a longer wait means a hang. */
const TIMEOUT_MS = 10_000

/**
 * The delay before each reconnect attempt, since a cluster may be restarting a node. After the last
 * one, the endpoint is lost.
 */
const RETRY_WAITS_MS = [0, 200, 1000, 3000]

const STATEMENT_SHOWN_MAX = 300

/** A session in one schema. If it loses its connection, the next statement reconnects. */
export class ProbeSession {
  /** The last statement that lost the connection or left it in an unknown state. */
  private lostAt: Statement | undefined
  private session: Session | undefined

  /** Use the constructor if the caller creates and drops the schema. */
  constructor(
    readonly target: Target,
    readonly scope: Scope,
  ) {}

  get isLost(): boolean {
    return this.lostAt !== undefined
  }

  /** Creates the schema of the scope, which close() drops. Throws TargetLost. */
  static async open(target: Target, scope: Scope): Promise<ProbeSession> {
    await target.reset(scope)
    return new ProbeSession(target, scope)
  }

  /** Returns all outcomes of a statement. Throws TargetLost if no connection can be opened any more. */
  async reply(question: Statement | string, timeoutMs = TIMEOUT_MS): Promise<Reply> {
    this.session ??= await (this.lostAt ? this.reconnect(this.lostAt) : this.connect())
    const sent = typeof question === 'string' ? statement(question) : question
    const reply = await this.session.send(sent, { timeoutMs })
    if (!isIntact(reply)) {
      this.lostAt = sent
      await this.disconnect()
    }
    return reply
  }

  /** Sends statements until one fails, and returns the last outcome. Throws like `reply`. */
  async ask(...questions: readonly (Statement | string)[]): Promise<Outcome> {
    let last: Outcome = { kind: 'done', affected: undefined }
    for (const question of questions) {
      last = getLastOutcome(await this.reply(question))
      if (!isSuccess(last)) break
    }
    return last
  }

  async cell(sql: string): Promise<string | undefined> {
    const outcome = await this.ask(sql)
    return outcome.kind === 'rows' ? (outcome.rows[0]?.[0] ?? undefined) : undefined
  }

  async disconnect(): Promise<void> {
    await this.session?.close()
    this.session = undefined
  }

  async close(): Promise<void> {
    await this.disconnect()
    await this.target.clean(this.scope)
  }

  private connect(): Promise<Session> {
    return this.target.open('leader', this.scope)
  }

  private async reconnect({ sql }: Statement): Promise<Session> {
    let last: Outcome | undefined
    for (const waitMs of RETRY_WAITS_MS) {
      await pause(waitMs)
      const session = await this.connect()
      const reply = await session.send(statement('SELECT 1'), { timeoutMs: TIMEOUT_MS })
      if (isIntact(reply)) return session
      last = getLastOutcome(reply)
      await session.close()
    }
    const reason = last ? summarizeOutcome(last).replace(/\.$/, '') : 'no answer'
    const before = `the last statement was ${clipLine(sql, STATEMENT_SHOWN_MAX)}`
    throw new TargetLost(this.target.facts.name, `${reason}; ${before}`)
  }
}

function isIntact({ outcomes, status }: Reply): boolean {
  return status !== undefined && !outcomes.some(({ kind }) => kind === 'unknown')
}

export function getLastOutcome({ outcomes }: Pick<Reply, 'outcomes'>): Outcome {
  return outcomes.at(-1) ?? { kind: 'done', affected: undefined }
}

/** An outcome in a few words, such as `42883 function abs does not exist`. */
export function summarizeOutcome(outcome: Outcome): string {
  switch (outcome.kind) {
    case 'error': {
      const line = outcome.message.trimStart().split('\n', 1)[0] ?? ''
      return outcome.sqlstate === undefined ? line : `${outcome.sqlstate} ${line}`
    }
    case 'violation':
      return outcome.what
    case 'unknown':
      return outcome.detail
    default:
      return 'it succeeds'
  }
}
