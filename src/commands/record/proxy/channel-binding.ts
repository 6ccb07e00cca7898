import { X509Certificate } from 'node:crypto'
import type { Socket } from 'node:net'
import { TLSSocket } from 'node:tls'

const HEADER_BYTES = 5
const AUTHENTICATION = 'R'.charCodeAt(0)
const SASL = 10
const BINDING = 'SCRAM-SHA-256-PLUS'
/** A longer message before login is forwarded unchanged. */
const MESSAGE_BYTES_MAX = 10_000

/**
 * Removes SCRAM-SHA-256-PLUS from the server's offer. Channel binding needs the server's
 * certificate, but the client sees the proxy's.
 */
export class ChannelBindingFilter {
  private held = Buffer.alloc(0)
  private isOver = false
  private awaitsChoice = false

  /** Whether the client answers the shortened offer with "I support channel binding", which the server rejects as an attack. */
  isRejected(fromClient: Buffer): boolean {
    if (!this.awaitsChoice) return false
    this.awaitsChoice = false
    return /^p.{4}SCRAM-SHA-256.{5}y,/s.test(fromClient.toString('latin1'))
  }

  /** Returns the bytes to forward. An incomplete message is held back until the rest arrives. */
  pass(bytes: Buffer): Buffer {
    if (this.isOver) return bytes
    this.held = Buffer.concat([this.held, bytes])
    const ready: Buffer[] = []
    while (!this.isOver && this.held.length >= HEADER_BYTES) {
      const length = 1 + this.held.readInt32BE(1)
      this.isOver = length < HEADER_BYTES || length > MESSAGE_BYTES_MAX
      if (this.isOver || this.held.length < length) break
      const message = this.held.subarray(0, length)
      this.held = this.held.subarray(length)
      this.isOver = message[0] === AUTHENTICATION
      this.awaitsChoice = this.isOver && message.includes(BINDING)
      ready.push(this.isOver ? stripChannelBinding(message) : message)
    }
    if (this.isOver) ready.push(this.held)
    return Buffer.concat(ready)
  }
}

function stripChannelBinding(message: Buffer): Buffer {
  if (message.length < 9 || message.readInt32BE(HEADER_BYTES) !== SASL) return message
  const offered = message.toString('latin1', 9).split('\0').filter(Boolean)
  const kept = offered.filter((name) => name !== BINDING).map((name) => `${name}\0`)
  const body = Buffer.from(`${kept.join('')}\0`, 'latin1')
  const head = Buffer.from(message.subarray(0, 9))
  head.writeInt32BE(8 + body.length, 1)
  return Buffer.concat([head, body])
}

/** Channel binding works through the proxy if the client sees the server's own certificate. */
export function canBindThrough(client: Socket, server: Socket, cert: Buffer | undefined): boolean {
  if (!cert || !(client instanceof TLSSocket && server instanceof TLSSocket)) return false
  return server.getPeerCertificate().fingerprint256 === new X509Certificate(cert).fingerprint256
}
