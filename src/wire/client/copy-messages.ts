import { serialize } from 'pg-protocol/dist/serializer.js'

/** CopyData messages start small and double in size, so that even a small input is split across several. */
const MESSAGE_BYTES_MIN = 200
const MESSAGE_BYTES_MAX = 64 << 10

/** Splits COPY data into CopyData messages, regardless of row boundaries, and appends CopyDone or CopyFail. */
export function copyMessages(data: Uint8Array, isAbandoned = false): Buffer {
  const messages: Buffer[] = []
  let size = MESSAGE_BYTES_MIN
  for (let at = 0; at < data.length;) {
    messages.push(serialize.copyData(Buffer.from(data.subarray(at, at + size))))
    at += size
    size = Math.min(size * 2, MESSAGE_BYTES_MAX)
  }
  const end = isAbandoned ? serialize.copyFail('the client gave up') : serialize.copyDone()
  return Buffer.concat([...messages, end])
}
