import type { Socket } from 'node:net'
import { setImmediate } from 'node:timers/promises'
import { TLSSocket } from 'node:tls'
import type { TransactionStatus } from '../../../core/outcome.js'
import { requestCancel } from '../../../targets/postgres-protocol/connection/cancel.js'
import { connectEndpoint } from '../../../targets/postgres-protocol/connection/connect.js'
import type { CancelKey } from '../../../targets/postgres-protocol/connection/log-in.js'
import type { ConnectionSettings } from '../../../targets/postgres-protocol/settings/connection-settings.js'
import { KEPT_BYTES_MAX } from './exchange.js'
import { ProtocolTracker } from './protocol-tracker.js'

/**
 * `bytes` is empty if the response is too large. `lost`: the connection ended. `late`: it timed
 * out, and the statement was canceled or the connection closed.
 */
export type CandidateAnswer =
  | { readonly kind: 'answered'; readonly bytes: Buffer; readonly tookUs: number }
  | { readonly kind: 'lost' | 'late'; readonly detail: string }

interface Waiting {
  readonly talk: ProtocolTracker
  /** Set once the request has timed out. */
  late?: string
  readonly pieces: Buffer[]
  size: number
  readonly startedMs: number
  readonly settle: (answer: CandidateAnswer) => void
}

const CANCEL_GRACE_MS = 2_000

/** A connection to the candidate. It sends an application's raw requests and returns the raw responses. */
export class CandidateSession {
  private waiting: Waiting | undefined
  private death: string | undefined
  private lastStatus: TransactionStatus = 'I'

  private constructor(
    private readonly settings: ConnectionSettings,
    private readonly socket: Socket,
    private readonly key: CancelKey | undefined,
  ) {
    socket.on('data', (bytes: Buffer) => this.receive(bytes))
    socket.on('error', (error) => this.die(error.message))
    socket.on('close', () => this.die('the connection was closed'))
  }

  /**
   * `startup` holds the application's startup parameters, without user and database. Throws
   * ConnectFailure.
   */
  static async open(
    endpoint: ConnectionSettings,
    startup: Readonly<Record<string, string>>,
  ): Promise<CandidateSession> {
    const settings = { ...endpoint, startup }
    const { socket, key } = await connectEndpoint(settings)
    return new CandidateSession(settings, socket, key)
  }

  get isOpen(): boolean {
    return this.death === undefined
  }

  /** The transaction status after the last response. */
  get status(): TransactionStatus {
    return this.lastStatus
  }

  ask(request: Buffer, timeoutMs: number): Promise<CandidateAnswer> {
    if (this.death !== undefined) return Promise.resolve({ kind: 'lost', detail: this.death })
    return new Promise((resolve) => {
      const late = () => void this.giveUp(timeoutMs)
      const timer = setTimeout(late, timeoutMs)
      const settle = (answer: CandidateAnswer) => {
        clearTimeout(timer)
        this.waiting = undefined
        resolve(answer)
      }
      const talk = new ProtocolTracker()
      talk.client(request)
      this.waiting = { talk, pieces: [], size: 0, settle, startedMs: performance.now() }
      this.socket.write(request)
    })
  }

  close(): void {
    this.death ??= 'the session was closed'
    this.socket.end(TERMINATE)
    this.socket.destroySoon()
  }

  private async giveUp(timeoutMs: number): Promise<void> {
    const { waiting } = this
    // If this process was starved of CPU, the answer may already be in the socket.
    await setImmediate()
    if (!waiting || this.waiting !== waiting) return
    waiting.late = `no answer in ${timeoutMs} ms`
    if (this.key) await requestCancel(this.settings, this.key, this.socket instanceof TLSSocket)
    setTimeout(() => {
      if (this.waiting === waiting) this.die(waiting.late ?? '')
    }, CANCEL_GRACE_MS).unref()
  }

  private receive(bytes: Buffer): void {
    const { waiting } = this
    // Unsolicited messages are notices and notifications, so ignore them.
    if (!waiting) return
    waiting.size += bytes.length
    if (waiting.size <= KEPT_BYTES_MAX) waiting.pieces.push(bytes)
    try {
      waiting.talk.server(bytes)
    } catch (error) {
      this.die(error instanceof Error ? error.message : String(error))
      return
    }
    if (!waiting.talk.isAtRest) return
    const { talk, pieces, size, late, startedMs } = waiting
    this.lastStatus = talk.status
    if (late !== undefined) waiting.settle({ kind: 'late', detail: late })
    else {
      const bytes = Buffer.concat(size > KEPT_BYTES_MAX ? [] : pieces)
      waiting.settle({ kind: 'answered', bytes, tookUs: (performance.now() - startedMs) * 1000 })
    }
  }

  private die(detail: string): void {
    this.death ??= detail
    this.socket.destroy()
    const kind = this.waiting?.late === undefined ? 'lost' : 'late'
    this.waiting?.settle({ kind, detail: this.death })
  }
}

export const TERMINATE = Buffer.from([0x58, 0, 0, 0, 4])
