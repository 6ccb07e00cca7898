import type { TransactionStatus } from '../../../core/outcome.js'
import { MessageScanner } from '../../record/proxy/message-scanner.js'

const nothing = () => 0

/**
 * Tracks a connection's messages to detect when it is idle, with no response pending. The client
 * may pipeline its requests.
 */
export class ProtocolTracker {
  /** The status in the last ReadyForQuery. */
  status: TransactionStatus = 'I'
  private readonly fromClient = new MessageScanner(nothing)
  private readonly fromServer = new MessageScanner((type) => (type === 'Z' ? 1 : 0))
  /** The pending requests: Q for a query, S for a Sync, and c for the end of COPY data. */
  private owed = ''
  /** Whether extended-protocol messages have been sent since the last Sync. */
  private isOpen = false
  /** Whether the server is receiving COPY data, during which it ignores any Sync. */
  private isCopying = false

  get isAtRest(): boolean {
    return !this.isOpen && !/[QS]/.test(this.owed)
  }

  client(bytes: Buffer): void {
    this.fromClient.push(bytes, ({ type }) => this.onClientMessage(type))
  }

  server(bytes: Buffer): void {
    this.fromServer.push(bytes, ({ type, body }) => {
      if (type === 'G') this.onCopyIn()
      else if (type === 'Z') {
        this.owed = this.owed.replace(/^c*[QS]/, '')
        this.status = String.fromCharCode(body[0] ?? 0) as TransactionStatus
      }
    })
  }

  private onClientMessage(type: string): void {
    if (type === 'Q' || type === 'F') this.owed += 'Q'
    else if (type === 'c' || type === 'f') {
      if (!this.isCopying) this.owed += 'c'
      this.isCopying = false
    } else if (type === 'S') {
      if (!this.isCopying) this.owed += 'S'
      this.isOpen = false
    } else if ('PBDECH'.includes(type)) this.isOpen = true
  }

  /** Handles CopyInResponse. A Sync that was sent before the end of the data gets no response. */
  private onCopyIn(): void {
    const end = this.owed.indexOf('c')
    const before = end < 0 ? this.owed : this.owed.slice(0, end)
    const behind = end < 0 ? '' : this.owed.slice(end + 1)
    this.owed = `${before.startsWith('Q') ? 'Q' : ''}${behind}`
    this.isCopying = end < 0
  }
}
