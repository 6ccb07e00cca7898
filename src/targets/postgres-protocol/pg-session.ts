import {
  isDiskFull,
  isSuccess,
  isTimeout,
  type Outcome,
  type Reply,
  TOLERATED,
} from '../../core/outcome.js'
import type { ProtocolTest, ProtocolTestResult } from '../../core/protocol-test.js'
import { type Delivery, type Statement, statement } from '../../core/statement.js'
import type { Limits, ResponseWait, Session, SessionLag, Shell } from '../../core/target.js'
import { type ClusterSettings, markDeclaredRejection } from '../../core/topology.js'
import { copyBytes } from '../../sql/copy-data.js'
import { quoteString } from '../../sql/identifiers.js'
import { readPaths } from '../../sql/read-paths.js'
import { isRead } from '../../sql/statement-kind.js'
import type { Binder } from '../binder.js'
import { HOME } from '../containment/case-names.js'
import type { ContainedStatement, Containment } from '../containment/containment.js'
import { SessionGuard } from '../containment/session-guard.js'
import { excuseMissingFile } from '../user-files.js'
import type { Checkpoints } from './checkpoints.js'
import type { SessionBarrier } from './cluster/barrier/write-barrier.js'
import type { SessionRetries } from './cluster/retry/session-retries.js'
import type {
  PreparedName,
  SentForm,
  WireReply,
  WireStatement,
} from './connection/message-batch.js'
import type { GlobalSettings } from './global-settings.js'
import type { ObjectHooks } from './hooks/object-hooks.js'
import { detectInvalidation } from './invalidated.js'
import { encodeWireParameter, findCastParameterNumbers } from './parameter-oids.js'
import { MAY_BE_REJECTED, type PgLink } from './pg-link.js'

/** What a session needs from its target. If the connection failed, `link` is the error message. */
export interface PgSessionHost {
  readonly link: PgLink | string
  /**
   * The endpoint's connection limit excluded this session. Its statements count as not sent instead
   * of lost.
   */
  readonly isNotLetIn?: boolean
  /** The endpoint that this session is pinned to. */
  readonly node: string
  readonly binder: Binder
  readonly containment: Containment
  readonly cancelGraceMs: number
  /** Set if the endpoint's database may be a file that goldeneye does not own. */
  readonly checkpoints?: Checkpoints
  /** Set on a server that goldeneye started, where a case may change global settings. */
  readonly globals?: GlobalSettings
  /** Each transaction may run on a different server connection, which other clients use too. */
  readonly isPooled?: boolean
  /** Set if other clients use this server: the statement that undoes a switch to a database of the case. */
  readonly resetSql?: readonly string[]
  readonly onClose: () => void
  readonly isServing?: ResponseWait['isServing']
  /** Called if the server closes the connection during a statement. Returns `Unknown.isServerDown`. */
  readonly onLost?: () => Promise<boolean | undefined>
  /** Called if a statement got no response in time, and may still be running. */
  readonly onTimeout?: () => void
  /** Called with the final SQL of each statement, before it is sent. */
  readonly onSend?: (sql: string) => void
  /** Computed lazily, because a connection storm opens thousands of sessions. */
  readonly shell?: () => Shell
  /** Whether to send a statement's PostgreSQL variant, if it has one. */
  readonly wantsPostgresWords?: boolean
  /** The session imitates a driver, so it sends PostgreSQL variants of statements. */
  readonly isDriver?: boolean
  /** The user cannot create schemas, so statements that need the case's schema are not sent. */
  readonly hasNoPlace?: boolean
  /** The session uses the endpoint's default schema, which DISCARD ALL restores. */
  readonly isBare?: boolean
  /** Every name is sent with its schema, because the endpoint may change the search path at any time. */
  readonly isMoved?: boolean
  /** Shared by the sessions of a case. */
  readonly room?: DiskSpace
  /** Awaited before each statement. */
  readonly catchUp?: CatchUp
  /** Awaited before each statement, in case the previous one went through another node. */
  readonly enterNode?: () => Promise<void> | undefined
  /** Called after each statement that may have written. */
  readonly onWrite?: () => void
  /** Set if the node may not show the writes that it has acknowledged. */
  readonly barrier?: SessionBarrier
  /** Set on a cluster. */
  readonly retries?: SessionRetries
  readonly rejections?: ClusterSettings['rejections']
  readonly hooks?: ObjectHooks
  /** Returns why a COPY to or from the client could harm this server. See `CopyGuard`. */
  readonly checkCopy?: (form: SentForm, link: PgLink) => Promise<string | undefined>
  /** Repeats the `afterConnect` hook after a statement has reset the session. */
  readonly onReset?: (link: PgLink) => Promise<unknown>
}

/** Waits for lagging nodes to apply all acknowledged writes. */
export interface CatchUp {
  /** Returns the reason if the node does not catch up. The statement's outcome is then unknown. */
  readonly wait: (address: string) => Promise<string | undefined>
  readonly close: () => Promise<void>
}

/** Tracks whether the endpoint's disk filled up during a case. */
export interface DiskSpace {
  /** The first error that reported a full disk. Later errors of the case may be its consequences. */
  full?: Outcome
}

/** The response to a step is in the case's history. */
const BY_ORACLES = ['anything'] as const

const NO_SCHEMA = {
  kind: 'refuse',
  because: 'it needs a schema for the case, but CREATE SCHEMA fails on this server',
} as const

/**
 * One connection to one node of a cluster. If the connection failed, every statement gets an
 * `unknown` outcome.
 */
export class PgSession implements Session {
  private isCut = false
  private hasAnswered = false
  private readonly names = new Map<string, Pick<PreparedName, 'name' | 'columns'>>()
  private nameCount = 0
  private readonly guard: SessionGuard
  /** The database of the case that the endpoint has reported as the session's current database. */
  private seenIn: string | undefined

  constructor(private readonly host: PgSessionHost) {
    this.guard = new SessionGuard(host.containment, host.wantsPostgresWords ? 'pg_temp' : 'temp')
  }

  get shell(): Shell | undefined {
    return this.host.shell?.()
  }

  get node(): string {
    return this.host.node
  }

  get lag(): SessionLag | undefined {
    return this.host.barrier
  }

  get notices(): readonly string[] {
    return typeof this.host.link === 'string' ? [] : this.host.link.notices
  }

  async send(statement: Statement, limits: Limits): Promise<Reply> {
    const { binder, link, isNotLetIn, barrier, hooks, room = {} } = this.host
    const isForPostgres = this.host.wantsPostgresWords || this.host.isDriver || statement.isOriginal
    if (room.full)
      return this.guard.refusal({ kind: 'refuse', because: `the disk of ${this.node} is full` })
    if (isNotLetIn && typeof link === 'string')
      return this.guard.refusal({ kind: 'refuse', because: link.replace(/\.$/, '') })
    await this.host.enterNode?.()
    const late = await this.host.catchUp?.wait(this.node)
    if (late !== undefined)
      return { outcomes: [{ kind: 'unknown', reason: 'timeout', detail: late }], status: undefined }
    const { sql, postgres } = statement
    const contained = this.guard.check({
      ...statement,
      sql: isForPostgres ? (postgres ?? sql) : sql,
    })
    if (contained.kind === 'refuse') return this.guard.refusal(contained)
    if (this.host.hasNoPlace && contained.sql.includes(HOME)) return this.guard.refusal(NO_SCHEMA)
    const form = { text: contained.sql, delivery: chooseDelivery(statement), wire: statement.wire }
    const because = typeof link === 'string' ? undefined : await this.host.checkCopy?.(form, link)
    if (because !== undefined)
      return { ...this.guard.refusal({ kind: 'refuse', because }), rejection: 'withheld' }
    const send = () => this.sendContained(statement, contained, limits)
    const mayWrite = contained.changes || !isRead(contained.sql)
    const reply = await (barrier?.around(
      {
        sql: binder.bind(contained.sql),
        mayWrite,
        isConcurrent: limits.isConcurrent === true,
        skipsWait: limits.skipsWait,
      },
      send,
    ) ?? send())
    if (mayWrite || /nextval|setval/i.test(contained.sql)) this.host.onWrite?.()
    room.full = reply.outcomes.find(isDiskFull)
    this.guard.answered(contained, reply)
    if (typeof link !== 'string')
      link.setResetOnClose(this.guard.database === undefined ? undefined : this.host.resetSql)
    if (reply.status === 'I') await hooks?.afterTransaction(this)
    await barrier?.beforeClients(limits)
    const mayLackFile = !reply.outcomes.every(isSuccess) && readPaths(contained.sql).length > 0
    const outcomes = mayLackFile ? reply.outcomes.map(excuseMissingFile) : reply.outcomes
    const redacted = binder.redactReply({ ...reply, outcomes: this.addLoginViolations(outcomes) })
    const returned = this.guard.asWritten(sql, redacted)
    this.host.retries?.remember(returned)
    return returned
  }

  /** The session's first response carries the faults of its login, so that they are judged like any others. */
  private addLoginViolations(outcomes: readonly Outcome[]): readonly Outcome[] {
    const { link } = this.host
    const [first] = outcomes
    if (this.hasAnswered || typeof link === 'string' || !first) return outcomes
    this.hasAnswered = true
    const all = [...link.loginViolations, ...(first[TOLERATED] ?? [])]
    return all.length > 0 ? outcomes.with(0, { ...first, [TOLERATED]: all }) : outcomes
  }

  private async sendContained(
    statement: Statement,
    contained: ContainedStatement,
    limits: Limits,
  ): Promise<Reply> {
    const { binder, hooks, globals, retries, checkpoints, rejections } = this.host
    await hooks?.beforeStatement(this, binder.bind(contained.sql))
    const sql = await binder.withCopies(await this.chooseSql(contained, limits))
    await globals?.before(sql)
    const send = (one: Statement) => this.sendText(one, limits)
    // A retry uses qualified names, because the server may have moved the session by then.
    const first = await send({ ...statement, sql })
    const again = retries && { ...statement, sql: await binder.withCopies(contained.sql) }
    const reply = again ? await retries.complete({ one: again, first }, limits, send) : first
    await checkpoints?.after(this, sql, reply)
    return markDeclaredRejection(reply, rejections)
  }

  /**
   * Leaves names unqualified only if the session is in one of the case's databases. The server may
   * move a session, so this is verified before each write.
   */
  private async chooseSql(
    { sql, unqualified, changes }: ContainedStatement,
    limits: Limits,
  ): Promise<string> {
    const { database } = this.guard
    if (unqualified === undefined || database === undefined || this.host.isMoved) return sql
    if (unqualified === sql) return sql
    if (changes || this.seenIn !== database) {
      const asked = statement('SELECT current_database()')
      const [answer] = (await this.sendText(asked, limits)).outcomes
      const isThere =
        answer?.kind === 'rows' && answer.rows[0]?.[0] === this.host.binder.bind(database)
      this.seenIn = isThere ? database : undefined
    }
    return this.seenIn === undefined ? sql : unqualified
  }

  private async sendText(statement: Statement, limits: Limits): Promise<WireReply> {
    const { timeoutMs, signal, rowsMax, awaitResponse, isNodePaused, declared } = limits
    const { link, cancelGraceMs, isServing } = this.host
    if (typeof link === 'string')
      return { outcomes: [buildNotOpenedOutcome(link)], status: undefined }
    const wire = this.bind(this.host.isPooled ? toUnnamedStatement(statement) : statement)
    this.host.onSend?.(wire.text)
    const within = {
      timeoutMs,
      cancelGraceMs: Math.min(cancelGraceMs, timeoutMs),
      signal,
      expects: BY_ORACLES,
    }
    const wasOpen = link.death === undefined
    const response = link.run({ ...wire, rowsMax }, { ...within, isNodePaused, ...declared })
    const reply = await (awaitResponse && isServing
      ? awaitResponse(response, { statement, isServing })
      : response)
    if (reply.outcomes.some(isTimeout)) this.host.onTimeout?.()
    const last = reply.outcomes.at(-1)
    if (wasOpen && last?.kind === 'unknown' && last.reason === 'connection-lost' && !this.isCut) {
      const isServerDown = await this.host.onLost?.()
      if (isServerDown !== undefined)
        return { ...reply, outcomes: reply.outcomes.with(-1, { ...last, isServerDown }) }
    }
    const crash = await detectInvalidation(last, (sql) => link.query(sql, within))
    if (crash) return { outcomes: [...reply.outcomes.slice(0, -1), crash], status: undefined }
    this.remember(wire, reply)
    // These also remove the prepared statements of this session.
    if (/\b(?:DISCARD|DEALLOCATE)\s+ALL\b/i.test(wire.text)) this.names.clear()
    // DISCARD ALL also resets the search path, which would expose the user's functions to the session.
    if (/\bDISCARD\s+ALL\b/i.test(wire.text) && reply.status === 'I' && !this.host.isBare) {
      const text = `SET search_path = ${quoteString(this.host.binder.bind('${schema}'))}`
      await link.query(text, { ...within, expects: MAY_BE_REJECTED })
    }
    if (/\b(?:DISCARD|RESET)\s+ALL\b/i.test(wire.text) && reply.status === 'I')
      await this.host.onReset?.(link)
    return reply
  }

  async testProtocol(test: ProtocolTest, limits: Limits): Promise<ProtocolTestResult> {
    const { link, cancelGraceMs } = this.host
    if (typeof link === 'string') return { kind: 'skipped', because: link }
    return link.testProtocol(test, { ...limits, cancelGraceMs })
  }

  async cancel(): Promise<void> {
    if (typeof this.host.link !== 'string') await this.host.link.cancel()
  }

  cut(): void {
    this.isCut = true
    if (typeof this.host.link !== 'string') this.host.link.cut()
  }

  async close(): Promise<void> {
    this.host.onClose()
    this.host.retries?.close()
    if (typeof this.host.link !== 'string') await this.host.link.close()
    await this.host.hooks?.afterTransaction(this)
  }

  private bind(one: Statement): WireStatement {
    const { sql, params, delivery, wire, copyData } = one
    const { binder } = this.host
    const data = copyData && { copyData: copyBytes(copyData) }
    const text = binder.bind(sql)
    const format = wire?.parameters ?? 'text'
    const cast = findCastParameterNumbers(format === 'binary' ? text : '')
    const parameters = params.map((parameter, i) => {
      const bound = parameter.text === null ? null : binder.bind(parameter.text)
      const sent = encodeWireParameter({ ...parameter, text: bound }, i + 1, { format, cast })
      if (wire?.client) return { ...sent, type: parameter.type }
      return wire?.bound?.[i] === '0' ? { oid: sent.oid, text: sent.text } : sent
    })
    if (delivery === 'prepared') return { ...this.toPrepared({ text, parameters, wire }), ...data }
    return { text, parameters, delivery: chooseDelivery(one), wire, ...data }
  }

  private toPrepared(sent: Pick<WireStatement, 'text' | 'parameters' | 'wire'>): WireStatement {
    const known = sent.wire?.messages?.includes('P')
      ? undefined
      : this.names.get(buildPreparedStatementKey(sent))
    if (known) return { ...sent, delivery: 'prepared', prepared: { ...known, isParsed: true } }
    this.nameCount += 1
    const name = `goldeneye_${this.nameCount}`
    return { ...sent, delivery: 'prepared', prepared: { name, isParsed: false } }
  }

  /**
   * A prepared statement is reused only after a success, because after an error the server may not
   * have parsed it.
   */
  private remember(wire: WireStatement, reply: WireReply): void {
    if (!wire.prepared || wire.prepared.isParsed || reply.status === undefined) return
    if (!reply.outcomes.every(isSuccess)) return
    const [answer] = reply.outcomes
    const columns = answer?.kind === 'rows' ? answer.columns : undefined
    this.names.set(buildPreparedStatementKey(wire), { name: wire.prepared.name, columns })
  }
}

/** A statement with parameters cannot be a simple query, so it is sent as an extended one. */
function chooseDelivery({ delivery, params }: Statement): Delivery {
  const isQuery = delivery === 'simple' || delivery === 'copy'
  return isQuery && params.length > 0 ? 'extended' : delivery
}

/** Parses an unnamed statement each time. A Sync before the Execute would release the server connection that has it. */
function toUnnamedStatement(one: Statement): Statement {
  const { delivery, wire } = one
  return {
    ...one,
    delivery: delivery === 'prepared' ? 'extended' : delivery,
    wire: wire && { ...wire, messages: wire.messages?.replaceAll('S', 'H') },
  }
}

/** The outcome of every statement in a session that could not be opened. */
function buildNotOpenedOutcome(detail: string): Outcome {
  return { kind: 'unknown', reason: 'connection-lost', detail, isSent: false, isOpened: false }
}

function buildPreparedStatementKey({
  text,
  parameters,
  wire,
}: Pick<WireStatement, 'text' | 'parameters' | 'wire'>): string {
  return `${wire?.client ?? ''} ${parameters.map(({ oid }) => oid).join()} ${text}`
}
