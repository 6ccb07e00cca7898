import type { Socket } from 'node:net'
import { isDeepStrictEqual } from 'node:util'
import type { TransactionStatus } from '../../core/outcome.js'
import { statementKind } from '../../sql/statement-kind.js'
import { FrameReader, type WireMessage } from '../../wire/server/frame-reader.js'
import {
  buildQueryMessage,
  buildUnreachableServerError,
  readTransactionStatus,
  serializeMessage,
} from '../../wire/server/messages.js'
import type { Fault, Interceptor } from './fault.js'
import { type ProxiedConnection, type RequestedStatement, RequestReader } from './requests.js'

const MESSAGE_BYTES_MAX = 256 << 20

/**
 * Codes that replace the protocol version: requests for TLS or GSSAPI, which the proxy declines,
 * and a cancel request.
 */
const ENCRYPTION_REQUESTS: ReadonlySet<number> = new Set([80877103, 80877104])
const CANCEL = 80877102

/** Aborts a pending request because the connection has closed. */
class ConnectionClosed extends Error {
  override readonly name = 'Gone'
}

/** A request to the server whose response is incomplete. */
interface PendingRequest {
  readonly frames: WireMessage[]
  /**
   * The number of client messages without a response yet. Infinity if the response ends with
   * ReadyForQuery.
   */
  owed: number
  readonly resolve: (frames: readonly WireMessage[]) => void
  readonly reject: (error: Error) => void
}

export interface ConversationOptions {
  /** Opens a connection to the real server, ready for the client's startup message. */
  readonly connect: (isCancel: boolean) => Promise<Socket>
  readonly fault: ReturnType<Fault>
  /** Called if the fault changes, adds or drops a message. */
  readonly onActed: () => void
  /** Callbacks that record a cancel request, by the session's cancel key. */
  readonly cancelled: Map<string, () => void>
}

/**
 * One client connection through the proxy. The fault's interceptor handles each request. Owns both
 * sockets.
 */
export class Conversation implements ProxiedConnection {
  status: TransactionStatus = 'I'
  done: readonly RequestedStatement[] = []
  outlivesClient = false
  private server: Socket | undefined
  private readonly fromClient = new FrameReader()
  private readonly fromServer = new FrameReader()
  private readonly requests = new RequestReader()
  private intercept: Interceptor | undefined
  private held: WireMessage[] = []
  /** The client's current request. */
  private serving: readonly WireMessage[] = []
  /** The requests and responses that went to and from the server for the client's current request. */
  private readonly exchanged: (readonly WireMessage[])[] = []
  private waiting: PendingRequest | undefined
  /** While the server waits for COPY data: that COPY and the statements after it. */
  private copying: readonly RequestedStatement[] | undefined
  /** The session's cancel key. */
  private key: string | undefined
  private isCancelledIdle = false
  private isBusy = false
  /** Set after an error, when the server ignores everything until a Sync. */
  private isSkipped = false

  constructor(
    private readonly client: Socket,
    private readonly options: ConversationOptions,
  ) {
    client.setNoDelay(true)
    client.on('data', (bytes: Buffer) => this.receiveFromClient(bytes))
    client.on('close', () => this.end())
    client.on('error', () => this.end())
  }

  end(): void {
    if (this.key !== undefined) this.options.cancelled.delete(this.key)
    this.client.destroySoon() // The last message may say why the server has closed the connection.
    if (!this.outlivesClient) this.server?.destroy()
    this.waiting?.reject(new ConnectionClosed())
    this.waiting = undefined
  }

  exchange(frames: readonly WireMessage[]): Promise<readonly WireMessage[]> {
    const isFlushed = frames.at(-1)?.type === 'H'
    const owed = isFlushed ? frames.filter(({ type }) => 'PBDECcf'.includes(type)).length : Infinity
    return new Promise((resolve, reject) => {
      const waiting = { frames: [], owed, resolve, reject }
      this.exchanged.push(frames, waiting.frames)
      this.forward(frames)
      if (owed === 0 || (isFlushed && this.isSkipped)) resolve([])
      else this.waiting = waiting
    })
  }

  /** Between an error and its Sync the server would ignore the query, so it is not sent. */
  ask(sql: string): Promise<readonly WireMessage[]> {
    return this.isSkipped ? Promise.resolve([]) : this.exchange([buildQueryMessage(sql)])
  }

  wasCancelledIdle(): boolean {
    const was = this.isCancelledIdle
    this.isCancelledIdle = false
    return was
  }

  hangUp(): never {
    this.options.onActed()
    this.end()
    throw new ConnectionClosed()
  }

  private receiveFromClient(bytes: Buffer): void {
    this.fromClient.push(bytes)
    if (this.isBusy) return
    this.isBusy = true
    this.readRequests()
      .catch(() => this.end()) // Like a server, close the connection on malformed input.
      .finally(() => {
        this.isBusy = false
      })
  }

  private async readRequests(): Promise<void> {
    if (!this.server && !(await this.startUp())) return
    for (let frame = this.next(); frame; frame = this.next()) await this.take(frame)
  }

  private next(): WireMessage | undefined {
    return this.fromClient.nextMessage(MESSAGE_BYTES_MAX)
  }

  /** Forwards the startup packet to the server. Returns true if regular messages follow. */
  private async startUp(): Promise<boolean> {
    const packet = this.fromClient.nextStartup()
    if (!packet) return false
    const code = packet.body.length >= 4 ? packet.body.readInt32BE(0) : 0
    if (ENCRYPTION_REQUESTS.has(code)) {
      this.client.write('N')
      return this.startUp()
    }
    if (code !== CANCEL) this.intercept = await this.options.fault()
    if (this.intercept?.accepts?.(packet.body) === false) this.hangUp()
    this.server = await this.connectToServer(code === CANCEL)
    this.server.write(serializeMessage(packet))
    if (code !== CANCEL) return true
    this.options.cancelled.get(packet.body.toString('hex', 4))?.()
    // The server closes a cancel connection. Some poolers crash if the client closes it first.
    return false
  }

  private async connectToServer(isCancel: boolean): Promise<Socket> {
    const server = await this.options.connect(isCancel).catch((error: Error) => {
      this.client.write(serializeMessage(buildUnreachableServerError(error.message)))
      throw error
    })
    if (this.client.destroyed) server.destroy()
    server.setNoDelay(true)
    server.on('data', (bytes: Buffer) => this.receiveFromServer(bytes))
    server.on('close', () => this.endAfterServer())
    server.on('error', () => this.endAfterServer())
    return server
  }

  /**
   * Passes on the unfinished response of a server that has closed the connection, so that the proxy
   * hides no bug. If the fault has sent something else than the client did, only errors make sense.
   */
  private endAfterServer(): void {
    const received = this.waiting?.frames ?? []
    const isForClient = isDeepStrictEqual(this.exchanged, [this.serving, received])
    this.sendToClient(received.filter(({ type }) => isForClient || type === 'E'))
    this.end()
  }

  private async take(frame: WireMessage): Promise<void> {
    if (frame.type === 'X' && this.outlivesClient) return
    const isCopyData = 'dcf'.includes(frame.type)
    if ('pFX'.includes(frame.type) || (isCopyData && !this.copying)) return this.forward([frame])
    this.held.push(frame)
    // After the data of a COPY in a simple query there is no Sync.
    const isEndOfData = isCopyData && frame.type !== 'd' && !this.copying?.[0]?.portal
    if (isEndOfData || 'QSH'.includes(frame.type)) await this.request(this.held.splice(0))
  }

  private async request(frames: readonly WireMessage[]): Promise<void> {
    const asked = this.requests.read(frames, this.copying ?? [])
    this.serving = frames
    this.copying = undefined
    const before = this.status
    const answer = (await this.intercept?.(asked, this)) ?? []
    if (!isDeepStrictEqual(this.exchanged.splice(0), [frames, answer])) this.options.onActed()
    const count = answer.filter(({ type }) => type === 'C').length
    const done = asked.statements.slice(0, count)
    if (answer.at(-1)?.type === 'G') this.copying = asked.statements.slice(count)
    const earlier = before === 'I' ? [] : this.done
    const others = done.filter(({ sql }) => statementKind(sql) !== 'BEGIN')
    this.done = this.status === 'I' ? [] : [...earlier, ...others]
    this.sendToClient(answer)
  }

  /** Collects server messages for the pending request, or forwards them to the client if there is none. */
  private receiveFromServer(bytes: Buffer): void {
    this.fromServer.push(bytes)
    const unasked: WireMessage[] = []
    for (let frame = this.fromServer.nextMessage(MESSAGE_BYTES_MAX); frame;) {
      if (frame.type === 'Z') this.status = readTransactionStatus(frame)
      if (frame.type === 'Z' || frame.type === 'E') this.isSkipped = frame.type === 'E'
      if (frame.type === 'K') this.expectCancel(frame.body.toString('hex'))
      if (this.waiting) this.collectResponse(this.waiting, frame)
      else unasked.push(frame)
      frame = this.fromServer.nextMessage(MESSAGE_BYTES_MAX)
    }
    // An error while the server waits for data ends the COPY.
    if (unasked.some(({ type }) => type === 'E')) this.copying = undefined
    const kept = unasked.filter((one) => this.intercept?.forwards?.(one) ?? true)
    if (kept.length < unasked.length) this.options.onActed()
    this.sendToClient(kept)
  }

  private collectResponse(waiting: PendingRequest, frame: WireMessage): void {
    waiting.frames.push(frame)
    if ('123nTCsI'.includes(frame.type)) waiting.owed -= 1
    const isFailed = frame.type === 'E' && waiting.owed !== Infinity
    // After G (CopyInResponse) the server waits for rows, which the client sends only when it has got this message.
    if (waiting.owed > 0 && !isFailed && !'ZG'.includes(frame.type)) return
    this.waiting = undefined
    waiting.resolve(waiting.frames)
  }

  private expectCancel(key: string): void {
    this.key = key
    this.options.cancelled.set(key, () => {
      this.isCancelledIdle ||= this.waiting === undefined
    })
  }

  private forward(frames: readonly WireMessage[]): void {
    this.server?.write(Buffer.concat(frames.map(serializeMessage)))
  }

  private sendToClient(frames: readonly WireMessage[]): void {
    if (frames.length > 0) this.client.write(Buffer.concat(frames.map(serializeMessage)))
  }
}
