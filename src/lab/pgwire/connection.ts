import type { Socket } from 'node:net'
import { FrameReader, type WireMessage } from '../../wire/server/frame-reader.js'
import { buildCommandComplete, serializeMessage } from '../../wire/server/messages.js'
import type { EngineSession } from '../engine.js'

const MESSAGE_BYTES_MAX = 256 << 20
/** Reading pauses while more than this many bytes wait to be processed. */
const UNREAD_BYTES_MAX = 1 << 20
/** Rows are passed to the socket in pieces of about this size. */
const WRITE_BYTES = 64 << 10
/** Commands whose tag has a count. INSERT is separate, because its tag also has an OID, which is always 0. */
const COUNTING = new Set(['SELECT', 'UPDATE', 'DELETE', 'MERGE', 'COPY', 'FETCH', 'MOVE'])

/** An authenticated client and its session. */
export interface ServedClient {
  readonly connection: Connection
  readonly session: EngineSession
}

/** One client's socket, with backpressure in both directions. The owner must call `end` or `destroy`. */
export class Connection {
  private unsent: Buffer[] = []
  private unsentBytes = 0
  private readonly frames = new FrameReader()
  private wake: (() => void) | undefined
  private drained: (() => void) | undefined
  private gone = false

  /** `onGone` is called once, when the connection closes or breaks. */
  constructor(
    private readonly socket: Socket,
    private readonly onGone: () => void,
  ) {
    socket.setNoDelay(true)
    this.listen()
  }

  /** Whether the connection is idle, with all client messages processed. */
  get isWaiting(): boolean {
    return this.wake !== undefined
  }

  /** The next startup packet, or undefined if the client has disconnected. */
  startupFrame(): Promise<WireMessage | undefined> {
    return this.next(() => this.frames.nextStartup())
  }

  /** The next message, limited to `bytesMax`, or undefined if the client has disconnected. */
  messageFrame(bytesMax = MESSAGE_BYTES_MAX): Promise<WireMessage | undefined> {
    return this.next(() => this.frames.nextMessage(bytesMax))
  }

  /** Buffers a message until the next flush, so that small messages are sent together. */
  send(message: WireMessage): void {
    const bytes = serializeMessage(message)
    this.unsent.push(bytes)
    this.unsentBytes += bytes.length
  }

  complete(verb: string, count = 0): void {
    if (verb === 'INSERT') this.send(buildCommandComplete(`INSERT 0 ${count}`))
    else this.send(buildCommandComplete(COUNTING.has(verb) ? `${verb} ${count}` : verb))
  }

  /** Sends the buffered messages, and waits if the client is not reading. */
  async flush(): Promise<void> {
    if (this.unsentBytes === 0 || this.gone) return
    const taken = this.socket.write(this.takeUnsent())
    if (taken || this.gone) return
    await new Promise<void>((resolve) => {
      this.drained = resolve
      this.socket.once('drain', resolve)
    })
    this.drained = undefined
  }

  /** Flushes only if at least WRITE_BYTES are buffered. */
  async flushIfLarge(): Promise<void> {
    if (this.unsentBytes >= WRITE_BYTES) await this.flush()
  }

  writeRaw(text: string): void {
    this.socket.write(text)
  }

  end(): void {
    if (!this.gone) this.socket.end(this.takeUnsent())
  }

  destroy(): void {
    this.socket.destroy()
    this.markClosed()
  }

  private takeUnsent(): Buffer {
    const bytes = Buffer.concat(this.unsent)
    this.unsent = []
    this.unsentBytes = 0
    return bytes
  }

  private listen(): void {
    const { socket } = this
    socket.on('data', (bytes: Buffer) => {
      this.frames.push(bytes)
      if (this.wake) this.awake()
      else if (this.frames.pending > UNREAD_BYTES_MAX) socket.pause()
    })
    // The error does not matter, because the connection's statements end either way.
    socket.on('error', () => this.markClosed())
    socket.on('end', () => this.markClosed())
    socket.on('close', () => this.markClosed())
  }

  private markClosed(): void {
    if (this.gone) return
    this.gone = true
    this.awake()
    this.drained?.()
    this.onGone()
  }

  private awake(): void {
    const { wake } = this
    this.wake = undefined
    wake?.()
  }

  private async next(take: () => WireMessage | undefined): Promise<WireMessage | undefined> {
    for (;;) {
      if (this.gone) return undefined
      const seen = this.frames.received
      const frame = take()
      if (frame) return frame
      await this.flush()
      if (seen === this.frames.received) await this.moreInput()
    }
  }

  private async moreInput(): Promise<void> {
    if (this.gone) return
    await new Promise<void>((resolve) => {
      this.wake = resolve
      this.socket.resume()
    })
  }
}
