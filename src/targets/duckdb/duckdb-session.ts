import { clipLine } from '../../model/clip.js'
import { lateAnswer, type Reply, type Unknown } from '../../model/outcome.js'
import type { Statement } from '../../model/statement.js'
import type { Limits, Session } from '../../model/target.js'
import type { Binder } from '../binder.js'
import type { Containment } from '../containment/containment.js'
import { SessionGuard } from '../containment/session-guard.js'
import type { ChildDied, DuckDBChild } from './child-process.js'
import { findLogFileSetting } from './confine.js'
import type { DuckDBProcessAnswer } from './protocol.js'

export interface SessionHost {
  readonly child: DuckDBChild
  readonly binder: Binder
  readonly containment: Containment
  readonly interruptGraceMs: number
  readonly log: (session: number, statement: Statement) => void
  readonly onIncident: (incident: ProcessLoss) => void
  readonly onClose: () => void
}

/**
 * A statement during which the process crashed or was killed. Its placeholders are unbound, as in
 * the plan.
 */
export interface ProcessLoss {
  readonly kind: 'crash' | 'timeout'
  readonly detail: string
  readonly statement: Statement
}

/** Maximum length of the SQL quoted in an outcome's detail. */
const STATEMENT_SHOWN_MAX = 200

/**
 * A connection in the child process. Once the process has died, every statement has the outcome
 * `unknown`.
 */
export class DuckDBSession implements Session {
  private isOpen = true
  private readonly guard: SessionGuard

  constructor(
    private readonly number: number,
    private readonly host: SessionHost,
  ) {
    this.guard = new SessionGuard(host.containment, 'temp')
  }

  async send(statement: Statement, limits: Limits): Promise<Reply> {
    const { child, binder } = this.host
    if (child.death !== undefined) return buildEarlierCrashReply(child.death)
    const contained = this.guard.check(statement.sql)
    if (contained.kind === 'refuse') return this.guard.refusal(contained)
    const because = findLogFileSetting(contained.sql)
    if (because !== undefined) return this.guard.refusal({ kind: 'refuse', because })
    // The child process executes USE and SET as they are sent, so the session's default schema need not be checked.
    const text = binder.withCopies(contained.unqualified ?? contained.sql)
    const sql = binder.bind(typeof text === 'string' ? text : await text)
    const params = statement.params.map((parameter) =>
      parameter.text === null ? parameter : { ...parameter, text: binder.bind(parameter.text) },
    )
    this.host.log(this.number, statement)
    const request = { op: 'send', session: this.number, sql, params } as const
    const { delivery, wire, copyData } = statement
    const answer = child.request({ ...request, delivery, wire, copyData })
    const reply = await this.withinLimits(answer, statement, limits)
    this.guard.answered(contained, reply)
    return this.guard.asWritten(statement.sql, reply)
  }

  /** Does nothing: when a plan cancels, the session is idle. */
  async cancel(): Promise<void> {}

  async close(): Promise<void> {
    if (!this.isOpen) return
    this.isOpen = false
    this.host.onClose()
    // If the process has died, its connections are closed.
    await this.host.child.request({ op: 'close', session: this.number }).catch(ignoreChildDiedError)
  }

  /** After the timeout the statement is interrupted; if it does not stop in the grace period, the process is killed. */
  private async withinLimits(
    answer: Promise<Extract<DuckDBProcessAnswer, { reply: unknown }>>,
    statement: Statement,
    limits: Limits,
  ): Promise<Reply> {
    const { timeoutMs, signal } = limits
    const { child, interruptGraceMs } = this.host
    const watch: { late?: Unknown; killed: boolean } = { killed: false }
    const giveUp = () => {
      clearTimeout(timer)
      watch.late ??= lateAnswer(limits)
      child.interrupt(this.number)
      timer = setTimeout(() => {
        watch.killed = true
        void child.kill('it was ended because a statement did not stop in time')
      }, interruptGraceMs)
    }
    let timer = setTimeout(giveUp, timeoutMs)
    signal?.addEventListener('abort', giveUp, { once: true })
    try {
      const { reply, fatal } = await answer
      if (fatal) await child.kill(`its database was invalidated by ${getLastErrorLine(reply)}`)
      return watch.late ? this.interrupted(reply, watch.late) : this.redacted(reply)
    } catch (error) {
      return this.lost(error as ChildDied, statement, watch)
    } finally {
      clearTimeout(timer)
      signal?.removeEventListener('abort', giveUp)
    }
  }

  private interrupted(reply: Reply, late: Unknown): Reply {
    const outcome = { ...late, detail: `${late.detail}; interrupted` }
    const done = reply.outcomes.slice(0, -1)
    return this.redacted({ outcomes: [...done, outcome], status: reply.status })
  }

  private lost(error: ChildDied, statement: Statement, watch: { readonly killed: boolean }): Reply {
    if (error.name !== 'ChildDied') throw error
    const kind = watch.killed ? 'timeout' : 'crash'
    const detail = watch.killed
      ? 'no answer in time and no stop after an interrupt; the process was ended'
      : `${error.message} while it ran: ${clipLine(statement.sql, STATEMENT_SHOWN_MAX)}`
    this.host.onIncident({ kind, detail, statement })
    return buildUnknownOutcomeReply(kind, this.host.binder.redact(detail))
  }

  private redacted(reply: Reply): Reply {
    return { ...reply, outcomes: reply.outcomes.map((o) => this.host.binder.redactOutcome(o)) }
  }
}

function ignoreChildDiedError(error: Error): void {
  if (error.name !== 'ChildDied') throw error
}

function getLastErrorLine({ outcomes }: Reply): string {
  const last = outcomes.at(-1)
  return last?.kind === 'error' ? (last.message.split('\n', 1)[0] ?? '') : 'an error'
}

function buildEarlierCrashReply(death: string): Reply {
  const detail = `earlier, ${death}`
  return {
    outcomes: [{ kind: 'unknown', reason: 'crash', detail, isSent: false }],
    status: undefined,
  }
}

function buildUnknownOutcomeReply(reason: Unknown['reason'], detail: string): Reply {
  return { outcomes: [{ kind: 'unknown', reason, detail }], status: undefined }
}
