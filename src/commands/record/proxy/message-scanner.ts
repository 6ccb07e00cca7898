import type { WireMessage } from '../../../wire/server/frame-reader.js'
import { buildMalformedMessageError } from '../../../wire/server/protocol-error.js'

const HEADER_BYTES = 5
const LENGTH_BYTES = 4

/** A message observed in transit. `isCut` means that only the start of its body was kept. */
export interface SeenMessage extends WireMessage {
  readonly isCut: boolean
}

/**
 * How many body bytes to keep for a message type. With `pieces`, each fragment is delivered as a
 * message when it arrives.
 */
export type KeptBytes = (type: string) => number | 'pieces'

/**
 * Parses messages from forwarded bytes, however they are split, and buffers no more than
 * `keptBytes` allows.
 */
export class MessageScanner {
  private readonly header = Buffer.alloc(HEADER_BYTES)
  private headerSize = 0
  private type = ''
  private kept: number | 'pieces' = 0
  private length = 0
  private left = 0
  private body: Buffer[] = []
  private bodySize = 0

  constructor(private readonly keptBytes: KeptBytes) {}

  /** Calls `see` for each complete message. Throws ProtocolError if the bytes are not valid messages. */
  push(bytes: Buffer, see: (message: SeenMessage) => void): void {
    let at = 0
    while (at < bytes.length) {
      at +=
        this.headerSize < HEADER_BYTES ? this.readHeader(bytes, at) : this.readBody(bytes, at, see)
      if (this.headerSize === HEADER_BYTES && this.left === 0) this.finish(see)
    }
  }

  private readHeader(bytes: Buffer, at: number): number {
    const count = bytes.copy(this.header, this.headerSize, at)
    this.headerSize += count
    if (this.headerSize < HEADER_BYTES) return count
    this.length = this.header.readInt32BE(1) - LENGTH_BYTES
    if (this.length < 0)
      throw buildMalformedMessageError(`invalid message length: ${this.length + LENGTH_BYTES}`)
    this.type = String.fromCharCode(this.header[0] ?? 0)
    this.kept = this.keptBytes(this.type)
    this.left = this.length
    return count
  }

  private readBody(bytes: Buffer, at: number, see: (message: SeenMessage) => void): number {
    const count = Math.min(this.left, bytes.length - at)
    this.left -= count
    if (this.kept === 'pieces') {
      see({ type: this.type, body: bytes.subarray(at, at + count), isCut: false })
      return count
    }
    const room = Math.min(count, this.kept - this.bodySize)
    if (room > 0) this.body.push(bytes.subarray(at, at + room))
    this.bodySize += Math.max(room, 0)
    return count
  }

  private finish(see: (message: SeenMessage) => void): void {
    const { type, kept, length, bodySize } = this
    const body = this.body.length === 1 ? (this.body[0] as Buffer) : Buffer.concat(this.body)
    this.headerSize = 0
    this.body = []
    this.bodySize = 0
    if (kept !== 'pieces') see({ type, body, isCut: bodySize < length })
  }
}
