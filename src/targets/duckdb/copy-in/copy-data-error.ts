import { isUtf8 } from 'node:buffer'

/** The data of a COPY FROM STDIN is malformed. PostgreSQL reports SQLSTATE 22P04 or 22021. */
export class CopyDataError extends Error {
  override readonly name = 'CopyDataError'
}

/** Decodes a field as UTF-8. `bytes` has one character per byte. Throws CopyDataError. */
export function decodeUtf8Field(bytes: string): string {
  if (!/[^ -~\t\n\r]/.test(bytes)) return bytes
  const buffer = Buffer.from(bytes, 'latin1')
  if (bytes.includes('\0') || !isUtf8(buffer))
    throw new CopyDataError('invalid byte sequence for encoding "UTF8"')
  return buffer.toString('utf8')
}
