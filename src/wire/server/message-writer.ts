const INITIAL_BYTES = 256

export class MessageWriter {
  private buffer = Buffer.allocUnsafe(INITIAL_BYTES)
  private at = 0

  uint8(value: number): this {
    const start = this.reserve(1)
    this.buffer.writeUInt8(value, start)
    return this
  }

  int16(value: number): this {
    const start = this.reserve(2)
    this.buffer.writeInt16BE(value, start)
    return this
  }

  uint16(value: number): this {
    const start = this.reserve(2)
    this.buffer.writeUInt16BE(value, start)
    return this
  }

  int32(value: number): this {
    const start = this.reserve(4)
    this.buffer.writeInt32BE(value, start)
    return this
  }

  uint32(value: number): this {
    const start = this.reserve(4)
    this.buffer.writeUInt32BE(value, start)
    return this
  }

  /** Writes a NUL-terminated string. NULs inside the string are dropped, because they would end it early. */
  cstring(text: string): this {
    return this.utf8(text.replaceAll('\0', '')).uint8(0)
  }

  utf8(text: string): this {
    const length = Buffer.byteLength(text)
    const start = this.reserve(length)
    this.buffer.write(text, start, length, 'utf8')
    return this
  }

  bytes(bytes: Uint8Array): this {
    const start = this.reserve(bytes.length)
    this.buffer.set(bytes, start)
    return this
  }

  /** Writes a cell: its length in bytes and its content. Text is written as UTF-8, and null as the length -1. */
  cell(value: string | Uint8Array | null): this {
    if (value === null) return this.int32(-1)
    if (typeof value !== 'string') return this.int32(value.length).bytes(value)
    return this.int32(Buffer.byteLength(value)).utf8(value)
  }

  /** Returns everything written. Do not write to the writer afterwards. */
  take(): Buffer {
    return this.buffer.subarray(0, this.at)
  }

  /** Makes room for `length` bytes. It may replace `this.buffer`, so call it before you use the buffer. */
  private reserve(length: number): number {
    const start = this.at
    const needed = start + length
    if (needed > this.buffer.length) {
      const larger = Buffer.allocUnsafe(Math.max(needed, this.buffer.length * 2))
      this.buffer.copy(larger, 0, 0, start)
      this.buffer = larger
    }
    this.at = needed
    return start
  }
}
