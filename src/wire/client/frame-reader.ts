import { type Breach, beginSentence, TooLarge, WireViolation } from './wire-violation.js'

/** 256 MiB. A longer message ends the connection: it would take too much memory, and no oracle needs it. */
const MESSAGE_BYTES_MAX = 256 << 20

/** The longest message that PostgreSQL can create (its MaxAllocSize). A greater length is a protocol violation. */
const PROTOCOL_LENGTH_MAX = 0x3fff_ffff

const HEADER_BYTES = 5
const LENGTH_BYTES = 4

const ANY_LENGTH = 0

/** For each backend message type: its fixed length, ANY_LENGTH, or undefined if the type does not exist. */
const LENGTH_BY_TYPE = buildMessageLengthTable()

function buildMessageLengthTable(): readonly (number | undefined)[] {
  const lengths = new Array<number | undefined>(256).fill(undefined)
  for (const type of 'ACDEGHKNRSTVWdtv') lengths[type.charCodeAt(0)] = ANY_LENGTH
  for (const type of '123Icns') lengths[type.charCodeAt(0)] = LENGTH_BYTES
  lengths['Z'.charCodeAt(0)] = LENGTH_BYTES + 1
  return lengths
}

/**
 * One complete message in a buffer. Its type and length begin at `start`, and its content spans
 * `body` to `end`.
 */
export interface BufferedMessage {
  readonly type: number
  readonly buffer: Buffer
  readonly start: number
  readonly body: number
  readonly end: number
}

/** All bytes of a message, to show them in a report. */
export function getMessageBytes({ buffer, start, end }: BufferedMessage): Buffer {
  return buffer.subarray(start, end)
}

/**
 * Splits a byte stream into messages. A message within one chunk is not copied. Partial messages go
 * into a buffer that grows by doubling.
 */
export class FrameReader {
  private buffer: Buffer = Buffer.alloc(0)
  private start = 0
  private end = 0
  /** The buffer was allocated by this reader, so there may be free space after `end`. */
  private isOwn = false

  /** The number of received bytes that are not yet part of a complete message. */
  get pending(): number {
    return this.end - this.start
  }

  pendingBytes(): Buffer {
    return this.buffer.subarray(this.start, this.end)
  }

  push(chunk: Buffer): void {
    if (this.pending === 0) {
      this.buffer = chunk
      this.start = 0
      this.end = chunk.length
      this.isOwn = false
      return
    }
    if (!this.isOwn || this.end + chunk.length > this.buffer.length) this.grow(chunk.length)
    chunk.copy(this.buffer, this.end)
    this.end += chunk.length
  }

  /** The next message; undefined while it is incomplete. Throws WireViolation, or TooLarge. */
  next(): BufferedMessage | undefined {
    const { buffer, start } = this
    if (this.pending === 0) return undefined
    const type = buffer[start] as number
    const only = LENGTH_BY_TYPE[type]
    if (only === undefined)
      throw this.violation({
        code: 'unknown-message',
        messageType: getTypeLetter(type),
        what: `no message has the type ${formatMessageType(type)}`,
        text: `unknown message type ${formatMessageType(type)}`,
      })
    if (this.end - start < HEADER_BYTES) return undefined
    const length = buffer.readUInt32BE(start + 1)
    this.check(type, length, only)
    const end = start + 1 + length
    if (end > this.end) return undefined
    this.start = end
    return { type, buffer, start, body: start + HEADER_BYTES, end }
  }

  private check(type: number, length: number, fixedLength: number): void {
    const isWrong = length < LENGTH_BYTES || length > PROTOCOL_LENGTH_MAX
    if (isWrong || (fixedLength !== ANY_LENGTH && length !== fixedLength))
      throw this.violation(
        describeMessage(type, { code: 'wrong-length', what: `cannot have the length ${length}` }),
      )
    if (length > MESSAGE_BYTES_MAX)
      throw new TooLarge(`a message of ${length} bytes, more than ${MESSAGE_BYTES_MAX}`)
  }

  private grow(more: number): void {
    const { pending } = this
    const larger = Buffer.allocUnsafe(Math.max(pending + more, pending * 2))
    this.buffer.copy(larger, 0, this.start, this.end)
    this.buffer = larger
    this.start = 0
    this.end = pending
    this.isOwn = true
  }

  private violation(breach: Breach): WireViolation {
    return new WireViolation(breach, this.pendingBytes())
  }
}

/** Formats a message type as a quoted letter, or as a hex byte if it is not printable. */
export function formatMessageType(type: number): string {
  const letter = getTypeLetter(type)
  return letter ? `'${letter}'` : `0x${type.toString(16).padStart(2, '0')}`
}

function getTypeLetter(type: number): string | undefined {
  return /^[!-~]$/.exec(String.fromCharCode(type))?.[0]
}

/** Completes a breach to a sentence that begins with `a message of type 'T'`. */
export function describeMessage(type: number, breach: Breach): Breach {
  return beginSentence(`a message of type ${formatMessageType(type)}`, breach, getTypeLetter(type))
}
