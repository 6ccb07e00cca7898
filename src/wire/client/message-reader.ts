import { isUtf8 } from 'node:buffer'
import { type BufferedMessage, describeMessage, getMessageBytes } from './frame-reader.js'
import { type Breach, TRAILING_BYTES, TRUNCATED, WireViolation } from './wire-violation.js'

const REPLACEMENT = '\ufffd'

/** Up to this length, decoding in JavaScript is faster than calling native code. */
const SHORT_BYTES_MAX = 10

/** Decodes UTF-8; undefined for invalid bytes. */
export function decodeUtf8(buffer: Buffer, start: number, end: number): string | undefined {
  return end - start <= SHORT_BYTES_MAX
    ? (decodeShortAscii(buffer, start, end) ?? decodeUtf8Natively(buffer, start, end))
    : decodeUtf8Natively(buffer, start, end)
}

function decodeShortAscii(buffer: Buffer, start: number, end: number): string | undefined {
  let text = ''
  for (let at = start; at < end; at += 1) {
    const byte = buffer[at] as number
    if (byte > 0x7f) return undefined
    text += String.fromCharCode(byte)
  }
  return text
}

function decodeUtf8Natively(buffer: Buffer, start: number, end: number): string | undefined {
  const text = buffer.toString('utf8', start, end)
  // Valid text may also contain the replacement character, so check the bytes.
  if (text.includes(REPLACEMENT) && !isUtf8(buffer.subarray(start, end))) return undefined
  return text
}

/** Reads the fields of one message in order. Throws WireViolation. */
export class MessageReader {
  private at: number
  /** Set if a string was not valid UTF-8. The rest of the message is still readable. */
  hasBrokenText = false

  constructor(private readonly frame: BufferedMessage) {
    this.at = frame.body
  }

  get isAtEnd(): boolean {
    return this.at === this.frame.end
  }

  uint8(): number {
    return this.frame.buffer.readUInt8(this.take(1))
  }

  int16(): number {
    return this.frame.buffer.readInt16BE(this.take(2))
  }

  int32(): number {
    return this.frame.buffer.readInt32BE(this.take(4))
  }

  uint32(): number {
    return this.frame.buffer.readUInt32BE(this.take(4))
  }

  /** Reads a NUL-terminated string. */
  text(): string {
    const { buffer, end } = this.frame
    const start = this.at
    const zero = buffer.indexOf(0, start)
    if (zero < 0 || zero >= end)
      throw this.violation({
        what: 'has a text without its end',
        text: 'has an unterminated string',
      })
    this.at = zero + 1
    const text = decodeUtf8(buffer, start, zero)
    if (text === undefined) this.hasBrokenText = true
    return text ?? buffer.toString('utf8', start, zero)
  }

  finish(): void {
    if (!this.isAtEnd) throw this.violation(TRAILING_BYTES)
  }

  /** `breach` continues a sentence that begins with `a message of type 'T'`. */
  violation(breach: Breach): WireViolation {
    const { frame } = this
    return new WireViolation(describeMessage(frame.type, breach), getMessageBytes(frame))
  }

  private take(length: number): number {
    const start = this.at
    if (start + length > this.frame.end) throw this.violation(TRUNCATED)
    this.at = start + length
    return start
  }
}
