import { isQuery } from '../../../sql/statement-kind.js'
import { type FrontendMessage, readFrontendMessage } from '../../../wire/server/frontend-message.js'
import { MessageReader } from '../../../wire/server/message-reader.js'
import { sqlstateOf } from '../../../wire/server/messages.js'
import { ProtocolError } from '../../../wire/server/protocol-error.js'
import { decodeBindParameters } from './bound-parameters.js'
import { CopyRecorder } from './copy-recorder.js'
import { type KeptBytes, MessageScanner, type SeenMessage } from './message-scanner.js'
import { type Portal, Portals, type PreparedText } from './portals.js'
import { type Request, Requests } from './requests.js'
import type { SessionObserver } from './session-proxy.js'
import { isReplication } from './startup.js'
import type { LoggedText, NewText, TraceLog } from './trace-log.js'

/** A longer message is forwarded but not recorded. */
const MESSAGE_BYTES_MAX = 64 << 20
const ANSWER_BYTES_MAX = 1 << 20

/** Password messages (p) are never buffered. */
const clientBytesToKeep: KeptBytes = (type) => {
  if (type === 'd') return 'pieces'
  return 'QPBDEC'.includes(type) ? MESSAGE_BYTES_MAX : 0
}
/** Data rows are never buffered. */
const serverBytesToKeep: KeptBytes = (type) => ('tEZGK'.includes(type) ? ANSWER_BYTES_MAX : 0)

export function recordSession(
  log: TraceLog,
  startup: Readonly<Record<string, string>>,
): SessionRecorder {
  const recorder = new SessionRecorder(log, log.open(startup))
  if (isReplication(startup)) recorder.closed('not recorded: it is a replication connection', true)
  return recorder
}

const QUERY_CANCELED = '57014'
const AFTER_ERROR = 'was not executed, because a statement before it had failed'

/** Writes the statements that one client executes to the trace. */
export class SessionRecorder implements SessionObserver {
  private readonly fromClient = new MessageScanner(clientBytesToKeep)
  private readonly fromServer = new MessageScanner(serverBytesToKeep)
  private readonly requests = new Requests()
  private readonly statements = new Map<string, PreparedText>()
  private readonly portals: Portals
  private readonly copy: CopyRecorder
  private last: LoggedText | undefined
  /** After an error the server skips everything up to the next Sync. */
  private isSkipping = false
  /**
   * The type letters of the client's messages since its last Execute. A simple query resets them to
   * a Sync.
   */
  private letters = SYNCED
  private cancelAfterMs: number | undefined
  private isOver = false
  key: string | undefined

  constructor(
    private readonly log: TraceLog,
    private readonly session: string,
  ) {
    this.portals = new Portals(log, session)
    this.copy = new CopyRecorder(log, session)
  }

  client(bytes: Buffer): void {
    this.follow(this.fromClient, bytes, (message) => this.onClientMessage(message))
  }

  server(bytes: Buffer): void {
    this.follow(this.fromServer, bytes, (message) => this.onServerMessage(message))
  }

  cancelled(): void {
    const text = this.currentText()
    if (text) this.cancelAfterMs = Math.max(0, Math.round((this.log.nowUs() - text.timeUs) / 1000))
  }

  /** The connection has ended, or it continues unrecorded (`isAbandoned`). */
  closed(how: string, isAbandoned = false): void {
    if (this.isOver) return
    this.isOver = true
    this.copy.end()
    this.portals.dropAll()
    this.log.closed(this.session, how, isAbandoned)
  }

  private follow(scanner: MessageScanner, bytes: Buffer, see: (message: SeenMessage) => void) {
    if (this.isOver) return
    try {
      scanner.push(bytes, see)
    } catch (error) {
      // A recording error must never affect the application.
      const why = error instanceof Error ? error.message : String(error)
      this.closed(`not recorded from here on: ${why}`, true)
    }
  }

  private onClientMessage(message: SeenMessage): void {
    const { type } = message
    if (type === 'Q') this.letters = SYNCED
    else if ('PBDECHS'.includes(type)) this.letters += type
    if ('dcf'.includes(type)) this.onCopyMessage(message)
    else if (type === 'S') this.onSync()
    else if (type === 'F') this.onFunctionCall()
    else if ('QPBDEC'.includes(type)) this.request(message)
  }

  private onCopyMessage(message: SeenMessage): void {
    if (!this.copy.isUnderWay) {
      if (this.requests.current) this.requests.push({ kind: 'rows', message })
    } else if (message.type === 'd') this.copy.push(message.body)
    else if (message.type === 'c') this.copy.end()
    else this.copy.breakOff()
  }

  private request(frame: SeenMessage): void {
    if (frame.isCut) {
      this.queueUnreadable(frame.type, `is longer than ${MESSAGE_BYTES_MAX >> 20} MiB`)
      return
    }
    let message: FrontendMessage
    try {
      message = readFrontendMessage(frame)
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error
      this.queueUnreadable(frame.type, 'is not UTF-8')
      return
    }
    this.requests.push(this.toRequest(message))
  }

  private toRequest(message: FrontendMessage): Request {
    switch (message.kind) {
      case 'query':
        return { kind: 'query', text: this.send({ sql: message.sql }) }
      case 'parse': {
        const { name, sql, parameterOids: oids } = message
        const statement = { name, sql, oids, declared: oids }
        return { kind: 'parse', statement, undo: this.setStatement(name, statement) }
      }
      case 'bind':
        this.portals.bind(message, this.statements.get(message.statement))
        return { kind: 'bind' }
      case 'describe':
        if (message.of === 'portal') return { kind: 'describe-portal' }
        return { kind: 'describe', statement: this.statements.get(message.name) }
      case 'execute':
        return this.onExecute(message)
      default:
        return this.onClose(message)
    }
  }

  private onClose(message: FrontendMessage): Request {
    if (message.kind !== 'close') return { kind: 'close' }
    if (message.of !== 'portal')
      return { kind: 'close', undo: this.setStatement(message.name, undefined) }
    this.portals.drop(message.name)
    return { kind: 'close' }
  }

  /** Stores or deletes a named prepared statement. Returns a function that undoes this. */
  private setStatement(name: string, statement: PreparedText | undefined): () => void {
    const before = this.statements.get(name)
    const set = (one: PreparedText | undefined) =>
      one ? this.statements.set(name, one) : this.statements.delete(name)
    if (!this.isSkipping) set(statement)
    return () => this.statements.get(name) === statement && set(before)
  }

  /** Queues a message that cannot be recorded, because the server still responds to it. */
  private queueUnreadable(type: string, why: string): void {
    // It may have replaced a statement or portal of unknown name, so forget them all.
    if (type === 'P') this.statements.clear()
    if (type === 'B') this.portals.dropAll()
    this.requests.push(this.toUnreadableRequest(type, why))
  }

  private toUnreadableRequest(type: string, why: string): Request {
    switch (type) {
      case 'Q':
        return { kind: 'query', text: this.send({ sql: '', left_out: why }) }
      case 'E':
        return { kind: 'execute', text: this.send({ sql: '', left_out: why }), portal: undefined }
      case 'P':
        return { kind: 'parse', statement: undefined }
      case 'D':
        return { kind: 'describe', statement: undefined }
      default:
        return { kind: type === 'B' ? 'bind' : 'close' }
    }
  }

  private send(text: NewText): LoggedText {
    this.last = this.log.sent(this.session, text)
    return this.last
  }

  /** Records an Execute. A further fetch from the same portal is not a new statement. */
  private onExecute(message: Extract<FrontendMessage, { kind: 'execute' }>): Request {
    const portal = this.portals.get(message.portal)
    const how = { rowsMax: message.rowsMax, isSkipped: this.isSkipping, letters: this.letters }
    this.letters = ''
    const text = portal?.text ?? this.send(buildExecuteRecord(portal, how))
    if (portal) portal.text = text
    return { kind: 'execute', text, portal }
  }

  private onSync(): void {
    if (this.copy.isUnderWay) return
    this.isSkipping = false
    this.requests.push({ kind: 'sync' })
  }

  private onFunctionCall(): void {
    this.send({ sql: '', left_out: 'calls a function without SQL' })
    this.requests.push({ kind: 'call' })
  }

  private onServerMessage(message: SeenMessage): void {
    const { type, body } = message
    if (type === '1') this.requests.finish('parse')
    else if (type === '2') this.requests.finish('bind')
    else if (type === '3') this.requests.finish('close')
    else if (type === 't') this.onParameterDescription(body)
    else if (type === 'T' || type === 'n') this.requests.finish('describe', 'describe-portal')
    else if ('CIs'.includes(type)) this.onComplete(type === 's')
    else if (type === 'G') this.onCopyIn(body)
    else if (type === 'K') this.key = body.toString('hex')
    else if (type === 'E') this.failed(sqlstateOf(terminateTruncated(message)) ?? 'XX000')
    else if (type === 'Z') this.onReady(String.fromCharCode(body[0] ?? 0))
    else if (type === 'W')
      this.closed('not recorded from here on: it is used for replication', true)
  }

  private currentText(): LoggedText | undefined {
    const { current } = this.requests
    return current && 'text' in current ? current.text : undefined
  }

  private onParameterDescription(body: Buffer): void {
    const { current } = this.requests
    if (current?.kind !== 'describe' || !current.statement) return
    const reader = new MessageReader(body)
    current.statement.oids = reader.list(reader.uint16(), () => reader.uint32())
  }

  private onComplete(isSuspended: boolean): void {
    const request = this.requests.finish('execute')
    if (request?.kind !== 'execute') return
    const { portal, text } = request
    if (portal) {
      portal.isSuspended = isSuspended
      portal.pages += isSuspended ? 1 : 0
    }
    if (text) this.log.answered(this.session, text)
  }

  private onCopyIn(body: Buffer): void {
    this.copy.begin(this.currentText(), body[0] === 1 ? 'binary' : 'text')
    for (const message of this.requests.takeRows()) this.onCopyMessage(message)
  }

  private failed(sqlstate: string): void {
    this.copy.end()
    const { current } = this.requests
    if (current?.kind === 'query') this.report(current.text, sqlstate)
    // An error at Sync is a failed commit of the previous statement.
    else if (current?.kind === 'sync') this.report(this.last, sqlstate)
    else if (current && current.kind !== 'call') this.skipAfter(current, sqlstate)
  }

  private skipAfter(failed: Request, sqlstate: string): void {
    const { skipped, isSynced } = this.requests.skip()
    this.isSkipping = !isSynced
    for (const { undo } of skipped.toReversed()) undo?.()
    const [first, ...others] = skipped.flatMap((one) => (one.kind === 'execute' ? [one.text] : []))
    if (first) this.report(first, sqlstate)
    else if (failed.kind === 'parse' && failed.statement) {
      // The statement failed to parse, so it was never executed.
      const { sql } = failed.statement
      this.report(this.send({ sql, delivery: 'extended', describe_only: true }), sqlstate)
    }
    for (const text of others) this.log.more(this.session, text, { left_out: AFTER_ERROR })
  }

  private report(text: LoggedText | undefined, sqlstate: string): void {
    const cancelAfterMs = sqlstate === QUERY_CANCELED ? this.cancelAfterMs : undefined
    if (text) this.log.failed(this.session, text, { sqlstate, cancelAfterMs })
  }

  private onReady(status: string): void {
    const request = this.requests.finishAll()
    this.cancelAfterMs = undefined
    if (request?.kind === 'query' && request.text) this.log.answered(this.session, request.text)
    // The end of a transaction ends its portals.
    if (status === 'I') this.portals.dropAll()
  }
}

const SYNCED = 'S'
/**
 * The sequence that goldeneye itself sends: after a Sync, an optional Parse, then Bind, Describe
 * and Execute.
 */
const USUAL_MESSAGES = /^SP?BDE$/

interface Executed {
  readonly rowsMax: number
  readonly isSkipped: boolean
  readonly letters: string
}

function buildExecuteRecord(
  portal: Portal | undefined,
  { rowsMax, isSkipped, letters }: Executed,
): NewText {
  if (!portal?.statement) return { sql: '', left_out: 'executes what no recorded message prepared' }
  const { bind, statement } = portal
  const params = decodeBindParameters(bind, statement.oids)
  const { resultFormats, parameterFormats } = bind
  const isBinary = resultFormats.length > 0 && resultFormats.every((format) => format === 1)
  return {
    sql: statement.sql,
    delivery: statement.name === '' ? 'extended' : 'prepared',
    ...(params.length > 0 && { params }),
    ...(parameterFormats.includes(1) && { parameters: 'binary' }),
    ...(new Set(parameterFormats).size > 1 && { bound: parameterFormats.join('') }),
    ...(isBinary && { results: 'binary' }),
    ...(!isBinary && resultFormats.includes(1) && { formats: resultFormats.join('') }),
    ...(!USUAL_MESSAGES.test(letters) && { messages: letters }),
    ...encodeDeclaredTypeFlags(params, statement.declared),
    ...(rowsMax > 0 && isQuery(statement.sql) && { fetch_rows: rowsMax }),
    ...(isSkipped && { left_out: AFTER_ERROR }),
  }
}

function encodeDeclaredTypeFlags(
  params: readonly unknown[],
  oids: readonly number[],
): { declared?: string } {
  const isDeclared = params.map((_, at) => (oids[at] ? '1' : '0')).join('')
  return isDeclared.includes('0') ? { declared: isDeclared } : {}
}

/** Adds terminators to a truncated error, so that the SQLSTATE near its start can still be parsed. */
function terminateTruncated(message: SeenMessage): SeenMessage {
  if (!message.isCut) return message
  return { ...message, body: Buffer.concat([message.body, Buffer.alloc(2)]) }
}
