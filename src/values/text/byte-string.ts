/** Reads the cells of a binary column: strings with one character (0 to 255) for each byte. Integers are big-endian. */

const TWO_32 = 4_294_967_296

export function readUint8At(cell: string, at: number): number {
  return cell.charCodeAt(at)
}

export function readInt16At(cell: string, at: number): number {
  return (readUint16At(cell, at) << 16) >> 16
}

export function readUint16At(cell: string, at: number): number {
  return (cell.charCodeAt(at) << 8) | cell.charCodeAt(at + 1)
}

export function readInt32At(cell: string, at: number): number {
  return (readUint16At(cell, at) << 16) | readUint16At(cell, at + 2)
}

export function readUint32At(cell: string, at: number): number {
  return readInt32At(cell, at) >>> 0
}

/** Returns a number if that is exact, else a bigint. */
export function readInt64At(cell: string, at: number): number | bigint {
  const near = readInt32At(cell, at) * TWO_32 + readUint32At(cell, at + 4)
  return Number.isSafeInteger(near) ? near : readBigInt64At(cell, at)
}

function readBigInt64At(cell: string, at: number): bigint {
  return (BigInt(readInt32At(cell, at)) << 32n) | BigInt(readUint32At(cell, at + 4))
}

const scratch = new DataView(new ArrayBuffer(8))

export function readFloat32At(cell: string, at: number): number {
  scratch.setInt32(0, readInt32At(cell, at))
  return scratch.getFloat32(0)
}

export function readFloat64At(cell: string, at: number): number {
  scratch.setInt32(0, readInt32At(cell, at))
  scratch.setInt32(4, readInt32At(cell, at + 4))
  return scratch.getFloat64(0)
}

export function formatBytesAsHex(cell: string, start = 0, end = cell.length): string {
  return Buffer.from(cell.slice(start, end), 'latin1').toString('hex')
}

export function readUuidAt(cell: string, at: number): string {
  const hex = formatBytesAsHex(cell, at, at + 16)
  return [
    [0, 8],
    [8, 12],
    [12, 16],
    [16, 20],
    [20, 32],
  ]
    .map((part) => hex.slice(...part))
    .join('-')
}

/** The bytes as canonical text of a BLOB, such as `\\x00ff`. */
export function formatBlob(cell: string, start: number, end: number): string {
  return `\\x${formatBytesAsHex(cell, start, end)}`
}

const ASCII = /^[\0-\x7f]*$/
const utf8 = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true })

/** Decodes UTF-8; undefined if the bytes are invalid. */
export function decodeUtf8ByteString(
  cell: string,
  start = 0,
  end = cell.length,
): string | undefined {
  const bytes = cell.slice(start, end)
  if (ASCII.test(bytes)) return bytes
  try {
    return utf8.decode(Buffer.from(bytes, 'latin1'))
  } catch {
    return undefined
  }
}
