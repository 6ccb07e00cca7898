import { createReadStream, type ReadStream, statSync } from 'node:fs'
import { pipeline } from 'node:stream'
import { createGunzip, createZstdDecompress } from 'node:zlib'
import { UsageError } from '../errors.js'
import { formatLimit, TEXT_LENGTH_MAX } from '../limits.js'
import { countSubstring } from './count-substring.js'
import {
  createDecoder,
  DECLARATION_BYTES,
  type DecodeOptions,
  normalizeLineEndings,
} from './decode-text.js'
import { readFirstBytes } from './read-bytes.js'
import { buildDamagedFileError, detectPacking, SIGNATURE_BYTES, ZSTD_OPTIONS } from './unpack.js'

/** The approximate number of characters per piece. */
const PIECE_LENGTH = 4 * 1024 * 1024

const CHUNK_BYTES = 256 * 1024

/**
 * Streams a file of any size in pieces of whole lines, decoded like decodeText. Throws UsageError
 * with the line number.
 */
export async function* streamText(
  path: string,
  options: DecodeOptions & { readonly pieceLength?: number } = {},
) {
  const { pieceLength = PIECE_LENGTH } = options
  const decode = createDecoder(await readUnpackedHead(path), path, options)
  const source = openChunks(path, Math.min(CHUNK_BYTES, pieceLength))
  let isWindows: boolean | undefined
  let linesBefore = 0
  let parts: string[] = []
  let length = 0
  let lineLength = 0
  const countLines = () => linesBefore + countSubstring('\n', parts.join(''))
  const cut = (text: string, at: number): string => {
    const whole = text.slice(0, at)
    isWindows ??= whole.includes('\r') && !normalizeLineEndings(whole).includes('\r\n')
    parts = at < text.length ? [text.slice(at)] : []
    length = text.length - at
    return isWindows ? whole.replaceAll('\r\n', '\n') : whole
  }
  for await (const chunk of source.chunks) {
    const decoded = decode(chunk, countLines)
    const lineEnd = decoded.indexOf('\n')
    lineLength += lineEnd < 0 ? decoded.length : lineEnd
    if (lineLength > TEXT_LENGTH_MAX) throw recordTooLongError(`${path}:${countLines() + 1}`)
    parts.push(decoded)
    length += decoded.length
    if (lineEnd >= 0) lineLength = decoded.length - decoded.lastIndexOf('\n') - 1
    if (length < pieceLength || lineEnd < 0) continue
    const text = parts.join('')
    const piece = cut(text, text.lastIndexOf('\n') + 1)
    linesBefore += countSubstring('\n', piece)
    yield { text: piece, bytesRead: source.bytesRead() }
  }
  const rest = parts.join('') + decode()
  if (rest !== '') yield { text: cut(rest, rest.length), bytesRead: source.bytesRead() }
}

/** Builds the error for a line or record that exceeds the streaming limit. */
export function recordTooLongError(place: string): UsageError {
  return new UsageError(
    `${place}: this statement is longer than ${formatLimit(TEXT_LENGTH_MAX)} characters, which is the limit in a large file.`,
    'Remove it, or replay it from a separate file.',
  )
}

async function readUnpackedHead(path: string): Promise<Uint8Array> {
  const chunks: Uint8Array[] = []
  let length = 0
  for await (const chunk of openChunks(path, CHUNK_BYTES).chunks) {
    chunks.push(chunk)
    length += chunk.length
    if (length >= DECLARATION_BYTES) break
  }
  return Buffer.concat(chunks).subarray(0, DECLARATION_BYTES)
}

/** Logs compress up to about 100-fold. A large file that expands much further could keep a run busy for days. */
const EXPANSION_MAX = 500

function openChunks(path: string, highWaterMark: number) {
  const packing = detectPacking(readFirstBytes(path, SIGNATURE_BYTES))
  const bytesMax = Math.max(TEXT_LENGTH_MAX, statSync(path).size * EXPANSION_MAX)
  const file = createReadStream(path, { highWaterMark })
  async function* readChunks(): AsyncGenerator<Uint8Array> {
    const chunks: AsyncIterable<Uint8Array> =
      packing === 'gzip' || packing === 'zstd' ? unpackStream(file, path, packing) : file
    let length = 0
    for await (const chunk of chunks) {
      length += chunk.length
      if (length > bytesMax)
        throw new UsageError(
          `${path}: this ${packing} file unpacks to more than ${EXPANSION_MAX} times its size, which is the limit.`,
          'If that is expected, unpack it and name the result.',
        )
      yield chunk
    }
  }
  return { chunks: readChunks(), bytesRead: () => file.bytesRead }
}

async function* unpackStream(file: ReadStream, path: string, packing: 'gzip' | 'zstd') {
  const chunkSize = file.readableHighWaterMark
  const unpacker =
    packing === 'gzip'
      ? createGunzip({ chunkSize })
      : createZstdDecompress({ ...ZSTD_OPTIONS, chunkSize })
  try {
    // An error of either stream ends the iteration, so the callback has nothing to do.
    yield* pipeline(file, unpacker, () => undefined)
  } catch (error) {
    throw (error as NodeJS.ErrnoException).syscall ? error : buildDamagedFileError(path, packing)
  }
}

/** Throws UsageError if a compressed file is damaged. Its checksum is at the end, so this unpacks all of it. */
export async function rejectDamaged(path: string): Promise<void> {
  if (detectPacking(readFirstBytes(path, SIGNATURE_BYTES))) await hasAtLeastBytes(path, Infinity)
}

/** Whether a file has at least this many bytes after unpacking. */
export async function hasAtLeastBytes(path: string, bytes: number): Promise<boolean> {
  let length = 0
  for await (const chunk of openChunks(path, CHUNK_BYTES).chunks) {
    length += chunk.length
    if (length >= bytes) return true
  }
  return false
}
