import type { Socket } from 'node:net'
import { serialize } from 'pg-protocol/dist/serializer.js'
import type { Notice, Outcome, Unknown } from '../../../core/outcome.js'
import { readMessage } from '../../../wire/client/backend-message.js'
import {
  type BufferedMessage,
  describeMessage,
  type FrameReader,
  getMessageBytes,
} from '../../../wire/client/frame-reader.js'
import { TooLarge, WireViolation } from '../../../wire/client/wire-violation.js'
import { closeSocketGracefully } from './limits.js'
import type { MessageBatch, WireReply } from './message-batch.js'
import { ResponseCollector } from './response-collector.js'

/** If an endpoint pauses this long in the middle of a message, it is assumed to have sent a wrong length. */
const PAUSE_IN_MESSAGE_MS = 5_000
/** The maximum number of notices kept per connection and per reply. */
const NOTICES_MAX = 20
/** A response is abandoned once its notices exceed this many bytes. */
const NOTICE_BYTES_MAX = 64 << 20

/** Severities of messages that are meant for the server's operators. */
const NOT_FOR_CLIENTS = new Set(['DEBUG', 'LOG', 'INFO'])

/** Messages that may come at any time: notices, parameter changes, notifications. */
const ASYNC_MESSAGES = new Set([...'NSA'].map((type) => type.charCodeAt(0)))
const ERROR = 'E'.charCodeAt(0)

/** Errors after which the endpoint closes the connection. */
const ENDS_CONNECTION = new Set(['FATAL', 'PANIC'])

/** A message batch that was sent, and the responses received so far. */
interface Exchange {
  readonly answers: ResponseCollector
  readonly notices: Notice[]
  noticeBytes: number
  readonly onMessage: MessageBatch['onMessage']
  readonly settle: (reply: WireReply) => void
}

/**
 * Sends one message batch at a time and reads the responses. Nothing that the endpoint sends makes
 * it throw.
 */
export class WireConnection {
  /** Why the connection ended; undefined while it is open. */
  death: string | undefined
  diedAtMs: number | undefined
  /** The last warnings and notices, oldest first. */
  readonly notices: string[] = []
  /** Statements to send without waiting for results, if a protocol violation or a timeout ends the connection. */
  cleanupSql: readonly string[] = []
  private exchange: Exchange | undefined
  /** A protocol violation that arrived while the connection was idle. It becomes the next batch's reply. */
  private stray: WireViolation | undefined
  /** A busy server that found the socket closed when it responds would not read the cleanup statements. */
  private isLeftOpen = false
  private bytesReceived = 0
  private pause: NodeJS.Timeout | undefined

  /** `reader` may already hold bytes that arrived after startup. */
  constructor(
    private readonly socket: Socket,
    private readonly reader: FrameReader,
  ) {
    socket.on('data', (chunk: Buffer) => this.receive(chunk))
    socket.on('error', (error) => this.die(error.message))
    socket.on('end', () => this.ended())
    socket.on('close', () => this.die('the connection was closed'))
    this.readAll()
  }

  /** The number of bytes received, used to detect whether an endpoint is still sending. */
  get received(): number {
    return this.bytesReceived
  }

  get isIdle(): boolean {
    return this.death === undefined && this.exchange === undefined
  }

  /** Increases as the response to the current batch arrives. Notices do not count. */
  get progress(): number {
    return this.exchange?.answers.progress ?? 0
  }

  /**
   * Sends a batch; call it once at a time. Always resolves: a missing response becomes an `unknown`
   * outcome.
   */
  ask({ bytes, owed, copyData, abandonsCopy, onMessage }: MessageBatch): Promise<WireReply> {
    const stray = this.stray
    this.stray = undefined
    if (stray) return Promise.resolve({ outcomes: [stray.asOutcome()], status: undefined })
    if (this.death !== undefined) return Promise.resolve(buildConnectionLostReply(this.death))
    return new Promise((settle) => {
      const answers = new ResponseCollector(owed, copyData, abandonsCopy)
      this.exchange = { answers, notices: [], noticeBytes: 0, onMessage, settle }
      this.socket.write(bytes)
    })
  }

  /** Ends the current batch with an `unknown` outcome and closes the connection. */
  abandon(unknown: Omit<Unknown, 'kind'>): void {
    const last = { kind: 'unknown', ...unknown } as const
    if (unknown.reason === 'timeout') this.leave(last, unknown.detail, { isBusy: true })
    else this.cut(last, unknown.detail)
  }

  /**
   * Like `abandon`, but reports a protocol violation if the endpoint went silent in the middle of a
   * message.
   */
  abandonSilent(unknown: Pick<Unknown, 'reason' | 'detail'>): void {
    if (this.reader.pending === 0) this.abandon(unknown)
    else this.failWithViolation(this.truncated('and nothing more'))
  }

  /** Sends Terminate, and destroys the socket if the endpoint takes too long to close it. */
  async close(): Promise<void> {
    if (this.isLeftOpen) return
    await closeSocketGracefully(
      this.socket,
      this.socket.writableEnded ? undefined : serialize.end(),
    )
    this.die('the session was closed')
  }

  private receive(chunk: Buffer): void {
    if (this.death !== undefined) return
    this.bytesReceived += chunk.length
    this.reader.push(chunk)
    this.readAll()
    this.watchPause()
  }

  /** Reports a truncated message if the endpoint pauses for too long in the middle of one. */
  private watchPause(): void {
    clearTimeout(this.pause)
    if (this.death !== undefined || this.reader.pending === 0) return
    this.pause = setTimeout(
      () => this.failWithViolation(this.truncated('and nothing more')),
      PAUSE_IN_MESSAGE_MS,
    )
  }

  /** Reads all buffered messages before resolving the reply, to detect extra messages from the endpoint. */
  private readAll(): void {
    try {
      for (let frame = this.reader.next(); frame; frame = this.reader.next()) {
        this.take(frame)
        this.exchange?.onMessage?.(getMessageBytes(frame))
        if (this.death !== undefined) return
      }
    } catch (error) {
      if (error instanceof WireViolation) this.failWithViolation(error)
      else if (error instanceof TooLarge)
        this.abandon({ reason: 'connection-lost', detail: error.message, isTooLarge: true })
      else throw error
    }
    if (this.exchange?.answers.isFinished) this.settle()
  }

  private take(frame: BufferedMessage): void {
    if (ASYNC_MESSAGES.has(frame.type)) {
      this.takeAsyncMessage(frame)
      return
    }
    if (frame.type === ERROR && this.endedByError(frame)) return
    const answers = this.exchange?.answers
    if (!answers || answers.isFinished)
      throw new WireViolation(
        describeMessage(frame.type, 'that nobody asked for'),
        getMessageBytes(frame),
      )
    const next = answers.take(frame)
    if (next) this.socket.write(next)
  }

  private takeAsyncMessage(frame: BufferedMessage): void {
    this.countNoticeBytes(frame)
    const message = readMessage(frame)
    if (message.hasBrokenText)
      throw new WireViolation(
        describeMessage(frame.type, 'has text that is not UTF-8'),
        getMessageBytes(frame),
      )
    if (message.kind !== 'notice') return
    this.notices.push(message.report.message)
    if (this.notices.length > NOTICES_MAX) this.notices.shift()
    const ofAnswer = this.exchange?.notices
    if (!ofAnswer || ofAnswer.length === NOTICES_MAX) return
    if (!NOT_FOR_CLIENTS.has(message.report.severity)) ofAnswer.push(message.report)
  }

  /** Limits the total size of notices. An endpoint that sends them endlessly would never appear silent. */
  private countNoticeBytes({ start, end }: BufferedMessage): void {
    const { exchange } = this
    if (!exchange) return
    exchange.noticeBytes += end - start
    if (exchange.noticeBytes > NOTICE_BYTES_MAX)
      throw new TooLarge(`notices of more than ${NOTICE_BYTES_MAX} bytes and no answer`)
  }

  private endedByError(frame: BufferedMessage): boolean {
    const message = readMessage(frame)
    if (message.kind !== 'error' || !ENDS_CONNECTION.has(message.report.severity)) return false
    this.abandon({ reason: 'connection-lost', detail: message.report.message })
    return true
  }

  private ended(): void {
    if (this.death === undefined && this.reader.pending > 0)
      this.failWithViolation(this.truncated('and then the connection was closed'))
    else this.die('the connection was closed')
  }

  private truncated(then: string): WireViolation {
    const { pending } = this.reader
    const what = `the beginning of a message came, ${pending} bytes, ${then}`
    return new WireViolation(what, this.reader.pendingBytes())
  }

  private failWithViolation(violation: WireViolation): void {
    if (!this.exchange) this.stray = violation
    this.leave(violation.asOutcome(), `the endpoint broke the protocol: ${violation.what}`)
  }

  /** Reads no further response, but the server probably still executes statements, at once or when it is free again. */
  private leave(last: Outcome, death: string, { isBusy = false } = {}): void {
    if (this.cleanupSql.length === 0 || this.death !== undefined) {
      this.cut(last, death)
      return
    }
    this.markDead(last, death)
    const queries = this.cleanupSql.map((sql) => serialize.query(sql))
    const bytes = Buffer.concat([...queries, serialize.end()])
    this.isLeftOpen = isBusy
    if (isBusy) this.socket.unref().end(bytes)
    else void closeSocketGracefully(this.socket, bytes)
  }

  /** Marks the connection as lost. The first reason is kept. */
  private die(reason: string): void {
    this.cut({ kind: 'unknown', reason: 'connection-lost', detail: this.death ?? reason }, reason)
  }

  private cut(last: Outcome, death: string): void {
    this.markDead(last, death)
    this.socket.destroy()
  }

  private markDead(last: Outcome, death: string): void {
    this.diedAtMs ??= performance.now()
    this.death ??= death
    clearTimeout(this.pause)
    this.settle(last)
  }

  private settle(last?: Outcome): void {
    const { exchange } = this
    if (!exchange) return
    this.exchange = undefined
    const { outcomes, status, lastViolation, isUnexecuted } = exchange.answers
    const isSurplus = lastViolation && last?.kind === 'violation'
    const notices = exchange.notices.length > 0 ? { notices: exchange.notices } : {}
    exchange.settle(
      last
        ? {
            outcomes: isSurplus ? outcomes.with(-1, lastViolation) : [...outcomes, last],
            status: undefined,
            ...notices,
          }
        : { outcomes, status, ...notices, ...(isUnexecuted && { isUnexecuted }) },
    )
  }
}

function buildConnectionLostReply(detail: string): WireReply {
  return {
    outcomes: [{ kind: 'unknown', reason: 'connection-lost', detail, isSent: false }],
    status: undefined,
  }
}
