import type { Socket } from 'node:net'
import { FrameReader, type WireMessage } from '../../wire/server/frame-reader.js'
import { bytesOf, completed } from '../../wire/server/messages.js'
import type { EngineSession } from '../engine.js'

const MESSAGE_BYTES_MAX = 256 << 20
/** While more than this waits to be executed, nothing is read from the connection. */
const UNREAD_BYTES_MAX = 1 << 20
/** Rows are passed to the socket in pieces of about this size. */
const WRITE_BYTES = 64 << 10
/** Commands whose tag has a count. That of INSERT also has an OID, which is always 0. */
const COUNTING = new Set(['SELECT', 'UPDATE', 'DELETE', 'MERGE', 'COPY', 'FETCH', 'MOVE'])

/** A client that is let in, with its session. */
export interface ServedClient {
  readonly connection: Connection
  readonly session: EngineSession
}

/** The socket of one client, which pauses while the other side is slow. Its owner calls `end` or `destroy`. */
export class Connection {
  private unsent: Buffer[] = []
  private unsentBytes = 0
  private readonly frames = new FrameReader()
  private wake: (() => void) | undefined
  private drained: (() => void) | undefined
  private gone = false

  /** `onGone` is called once, when the client has closed the connection or it has broken. */
  constructor(
    private readonly socket: Socket,
    private readonly onGone: () => void,
  ) {
    socket.setNoDelay(true)
    this.listen()
  }

  /** Whether everything that the client has sent is answered. */
  get isWaiting(): boolean {
    return this.wake !== undefined
  }

  /** The next packet of the start-up; undefined when the client is gone. */
  startupFrame(): Promise<WireMessage | undefined> {
    return this.next(() => this.frames.nextStartup())
  }

  /** The next message of at most `bytesMax`; undefined when the client is gone. */
  messageFrame(bytesMax = MESSAGE_BYTES_MAX): Promise<WireMessage | undefined> {
    return this.next(() => this.frames.nextMessage(bytesMax))
  }

  /** Keeps a message until the next flush, so that many small ones are sent at once. */
  send(message: WireMessage): void {
    const bytes = bytesOf(message)
    this.unsent.push(bytes)
    this.unsentBytes += bytes.length
  }

  complete(verb: string, count = 0): void {
    if (verb === 'INSERT') this.send(completed(`INSERT 0 ${count}`))
    else this.send(completed(COUNTING.has(verb) ? `${verb} ${count}` : verb))
  }

  /** Sends what was kept, and waits while the client does not read it. */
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

  /** Flushes only when there is enough to be worth it. */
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
    this.leave()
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
    // The reason of a broken connection is not needed, because its statements end in any case.
    socket.on('error', () => this.leave())
    socket.on('end', () => this.leave())
    socket.on('close', () => this.leave())
  }

  private leave(): void {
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
