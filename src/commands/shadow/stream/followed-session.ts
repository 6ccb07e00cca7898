import { MessageScanner } from '../../record/proxy/message-scanner.js'
import type { SessionObserver } from '../../record/proxy/session-proxy.js'
import { isReplication } from '../../record/proxy/startup.js'
import type { TrafficWriter } from './writer.js'

/** ReadyForQuery with status idle. It is the last message of a response. */
const READY_AND_IDLE = Buffer.from([0x5a, 0, 0, 0, 5, 0x49])

/**
 * Spools one session's traffic, starting after login so that no password is written. If the spool
 * is full or its writer is replaced, the session is skipped until it is idle and there is room
 * again.
 */
export class FollowedSession implements SessionObserver {
  key: string | undefined
  private state: 'login' | 'followed' | 'left-out' | 'over' = 'login'
  private isAtRest = false
  /** The number of requests that were answered while the session was skipped. */
  private leftOut = 0
  private readonly login = new MessageScanner((type) => (type === 'K' ? 1024 : 0))
  private writer: TrafficWriter | undefined

  constructor(
    private readonly present: () => TrafficWriter,
    private readonly session: number,
    private readonly startup: Readonly<Record<string, string>>,
  ) {
    if (isReplication(startup)) this.state = 'over'
  }

  private get traffic(): TrafficWriter {
    const writer = this.present()
    if (writer === this.writer) return writer
    writer.add('open', this.session, Buffer.from(JSON.stringify(this.startup)))
    if (this.writer && this.state === 'followed') this.state = 'left-out'
    this.writer = writer
    return writer
  }

  client(bytes: Buffer): void {
    if (this.state === 'left-out' && this.isAtRest && !this.traffic.isFull) {
      this.state = 'followed'
      this.emitSkippedCount('again')
    }
    this.isAtRest = false
    this.add('client', bytes)
  }

  server(bytes: Buffer): void {
    const end = bytes.subarray(-READY_AND_IDLE.length)
    this.isAtRest = end.equals(READY_AND_IDLE)
    if (this.state === 'left-out' && end.subarray(0, -1).equals(READY_AND_IDLE.subarray(0, -1)))
      this.leftOut += 1
    if (this.state === 'login') this.loggingIn(bytes)
    else this.add('server', bytes)
  }

  cancelled(): void {}

  closed(): void {
    if (this.state !== 'over' && this.state !== 'login') this.emitSkippedCount('closed')
    this.state = 'over'
  }

  private emitSkippedCount(kind: 'again' | 'closed'): void {
    this.traffic.add(kind, this.session, Buffer.from(`${this.leftOut}`))
    this.leftOut = 0
  }

  private loggingIn(bytes: Buffer): void {
    try {
      this.login.push(bytes, ({ type, body }) => {
        if (type === 'K') this.key = body.toString('hex')
        if (type === 'Z') this.state = 'followed'
      })
    } catch {
      // The bytes are not valid messages. The client reports that itself.
      this.closed()
    }
  }

  private add(kind: 'client' | 'server', bytes: Buffer): void {
    // A session exists for the reader only after a successful login.
    if (this.state === 'login' || this.state === 'over') return
    const { traffic } = this
    if (this.state !== 'followed') return
    if (traffic.isFull) {
      this.state = 'left-out'
      traffic.add('gap', this.session)
    } else traffic.add(kind, this.session, bytes)
  }
}
