import { clipLine } from '../../core/clip.js'
import type { Reply, Unknown } from '../../core/outcome.js'
import type { Statement } from '../../core/statement.js'
import type { BatchConditions, Limits, Session } from '../../core/target.js'
import { dropOriginal } from '../../sql/original.js'
import { readPaths } from '../../sql/read-paths.js'
import type { Binder } from '../binder.js'
import type {
  ContainedStatement,
  Containment,
  ContainmentRefusal,
} from '../containment/containment.js'
import { SessionGuard } from '../containment/session-guard.js'
import type { AnnouncedStatements } from './announced-statements.js'
import type { DuckDBChild } from './child-process.js'
import { findLogFileSetting } from './confine.js'
import type { StatementRequest } from './protocol.js'
import { SentBatch, type StatementResult } from './sent-batch.js'

export interface SessionHost {
  readonly child: DuckDBChild
  readonly binder: Binder
  readonly containment: Containment
  readonly announced: AnnouncedStatements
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

  announce(statement: Statement, conditions: BatchConditions): boolean {
    const checked = this.check(statement)
    const entry = { session: this.number, statement, ...conditions }
    // Copying the user's files takes time, and has to wait for the statements before it.
    if (checked.kind === 'refuse' || readPaths(getSql(checked)).length > 0) {
      this.host.announced.add({ ...entry, contained: checked, request: undefined })
      return false
    }
    const request = { ...this.bind(statement, getSql(checked)), ...conditions }
    const settled = this.guard.settleEarly(checked)
    this.host.announced.add({ ...entry, contained: settled ?? checked, request })
    return settled !== undefined
  }

  async send(statement: Statement, limits: Limits): Promise<Reply> {
    const { child, binder, announced } = this.host
    const known = announced.take(this.number, statement)
    if (child.death !== undefined && !announced.isRunning)
      return buildEarlierCrashReply(child.death)
    const contained = known?.contained ?? this.check(statement)
    if (contained.kind === 'refuse') return this.guard.refusal(contained)
    this.host.log(this.number, statement)
    let batch = known?.request && announced.getBatch(known.request, this.startBatch)
    if (!batch) {
      const sql = binder.withCopies(getSql(contained))
      batch = this.startBatch([this.bind(statement, typeof sql === 'string' ? sql : await sql)])
    }
    const result = await batch.next(limits)
    const reply = this.guard.asWritten(statement.sql, await this.toReply(result, statement))
    this.guard.answered(contained, reply)
    return known && result.kind === 'answer'
      ? { ...reply, elapsedMs: result.answer.elapsedMs }
      : reply
  }

  /** Does nothing: when a plan cancels, the session is idle. */
  async cancel(): Promise<void> {}

  async close(): Promise<void> {
    if (!this.isOpen) return
    this.isOpen = false
    this.host.onClose()
    await this.host.announced.clear()
    // If the process has died, its connections are closed.
    await this.host.child.request({ op: 'close', session: this.number }).catch(ignoreChildDiedError)
  }

  private check(statement: Statement): ContainedStatement | ContainmentRefusal {
    const contained = this.guard.check(statement)
    const because = contained.kind === 'send' ? findLogFileSetting(contained.sql) : undefined
    return because === undefined ? contained : { kind: 'refuse', because }
  }

  private bind(one: Statement, sql: string): StatementRequest {
    const { params, delivery, wire, copyData } = dropOriginal(one)
    const { binder } = this.host
    return {
      session: this.number,
      sql: binder.bind(sql),
      params: params.map((one) =>
        one.text === null ? one : { ...one, text: binder.bind(one.text) },
      ),
      delivery,
      wire,
      copyData,
    }
  }

  private readonly startBatch = (statements: readonly StatementRequest[]): SentBatch =>
    new SentBatch(this.host.child, statements, this.host.interruptGraceMs)

  private async toReply(result: StatementResult, statement: Statement): Promise<Reply> {
    if (result.kind !== 'answer') return this.lost(result, statement)
    const { reply, isFatal } = result.answer
    if (isFatal)
      await this.host.child.kill(`its database was invalidated by ${getLastErrorLine(reply)}`)
    return result.late ? this.interrupted(reply, result.late) : this.redacted(reply)
  }

  private interrupted(reply: Reply, late: Unknown): Reply {
    const outcome = { ...late, detail: `${late.detail}; interrupted` }
    const done = reply.outcomes.slice(0, -1)
    return this.redacted({ outcomes: [...done, outcome], status: reply.status })
  }

  private lost(
    { kind, death }: Exclude<StatementResult, { kind: 'answer' }>,
    statement: Statement,
  ): Reply {
    const detail =
      kind === 'timeout'
        ? 'no answer in time and no stop after an interrupt; the process was ended'
        : `${death} while it ran: ${clipLine(statement.sql, STATEMENT_SHOWN_MAX)}`
    this.host.onIncident({ kind, detail, statement })
    return buildUnknownOutcomeReply(kind, this.host.binder.redact(detail))
  }

  private redacted(reply: Reply): Reply {
    return { ...reply, outcomes: reply.outcomes.map((o) => this.host.binder.redactOutcome(o)) }
  }
}

/** The child process executes USE and SET as they are sent, so the session's default schema need not be checked. */
function getSql({ sql, unqualified = sql }: ContainedStatement): string {
  return unqualified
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
