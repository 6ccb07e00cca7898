import { buildMalformedMessageError } from './protocol-error.js'

/** The largest startup packet, as in PostgreSQL. */
const STARTUP_BYTES_MAX = 10_000

/** A message: its type, which is empty for startup packets, and the bytes after its length. */
export interface WireMessage {
  readonly type: string
  readonly body: Buffer
}

/** Splits a stream of bytes into messages, however the bytes were split into packets. */
export class FrameReader {
  private readonly pieces: Buffer[] = []
  private size = 0
  private total = 0

  /** The number of received bytes that are not yet part of a complete message. */
  get pending(): number {
    return this.size
  }

  /** The total number of bytes received. */
  get received(): number {
    return this.total
  }

  push(bytes: Buffer): void {
    this.pieces.push(bytes)
    this.total += bytes.length
    this.size += bytes.length
  }

  /** The next startup packet, which has no type; undefined while it is incomplete. */
  nextStartup(): WireMessage | undefined {
    return this.next(0, STARTUP_BYTES_MAX)
  }

  /** The next message, which may have at most `bytesMax` bytes; undefined while it is incomplete. */
  nextMessage(bytesMax: number): WireMessage | undefined {
    return this.next(1, bytesMax)
  }

  private next(typeBytes: 0 | 1, bytesMax: number): WireMessage | undefined {
    const header = typeBytes + 4
    if (this.size < header) return undefined
    const start = this.joined(header)
    const length = start.readInt32BE(typeBytes)
    if (length < 4 || length > bytesMax)
      throw buildMalformedMessageError(`invalid message length: ${length}`)
    if (this.size < typeBytes + length) return undefined
    const frame = this.joined(typeBytes + length)
    this.drop(typeBytes + length)
    return {
      type: typeBytes === 0 ? '' : String.fromCharCode(frame[0] ?? 0),
      body: frame.subarray(header, typeBytes + length),
    }
  }

  /** Returns the first chunk, after joining all chunks if it is shorter than `length` bytes. */
  private joined(length: number): Buffer {
    const first = this.pieces[0] ?? Buffer.alloc(0)
    if (first.length >= length) return first
    const all = Buffer.concat(this.pieces)
    this.pieces.splice(0, this.pieces.length, all)
    return all
  }

  private drop(length: number): void {
    const first = this.pieces.shift() ?? Buffer.alloc(0)
    if (first.length > length) this.pieces.unshift(first.subarray(length))
    this.size -= length
  }
}
