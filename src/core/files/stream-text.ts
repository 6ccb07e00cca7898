import { createReadStream, type ReadStream, statSync } from 'node:fs'
import { PassThrough } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import { createGunzip } from 'node:zlib'
import { UsageError } from '../errors.js'
import { formatLimit, TEXT_LENGTH_MAX } from '../limits.js'
import { countSubstring } from './count-substring.js'
import {
  chooseEncoding,
  type DecodeOptions,
  findFirstInvalidLine,
  normalizeLineEndings,
} from './decode-text.js'
import { readFirstBytes } from './read-bytes.js'
import {
  buildDamagedFileError,
  createZstdDecoder,
  detectPacking,
  rejectPacked,
  SIGNATURE_BYTES,
} from './unpack.js'

/** The approximate number of characters per piece. */
const PIECE_LENGTH = 4 * 1024 * 1024

const CHUNK_BYTES = 256 * 1024

type Decoder = InstanceType<typeof TextDecoder>

/**
 * Streams a file of any size in pieces of whole lines, decoded like decodeText. Throws UsageError
 * with the line number.
 */
export async function* streamText(
  path: string,
  options: DecodeOptions & { readonly pieceLength?: number } = {},
) {
  const { pieceLength = PIECE_LENGTH } = options
  const source = openChunks(path, Math.min(CHUNK_BYTES, pieceLength))
  let decoder: Decoder | undefined
  let isWindows: boolean | undefined
  let linesBefore = 0
  let parts: string[] = []
  let length = 0
  const cut = (text: string, at: number): string => {
    const whole = text.slice(0, at)
    isWindows ??= whole.includes('\r') && !normalizeLineEndings(whole).includes('\r\n')
    parts = at < text.length ? [text.slice(at)] : []
    length = text.length - at
    return isWindows ? whole.replaceAll('\r\n', '\n') : whole
  }
  for await (const chunk of source.chunks) {
    if (!decoder) rejectPacked(chunk, path)
    decoder ??= new TextDecoder(chooseEncoding(chunk, options), { fatal: true })
    const decoded = decodeChunk(decoder, chunk, () => ({
      path,
      linesBefore: linesBefore + countSubstring('\n', parts.join('')),
    }))
    parts.push(decoded)
    length += decoded.length
    if (length < pieceLength || !decoded.includes('\n')) {
      if (length > TEXT_LENGTH_MAX)
        throw recordTooLongError(
          `${path}:${linesBefore + countSubstring('\n', parts.join('')) + 1}`,
        )
      continue
    }
    const text = parts.join('')
    const piece = cut(text, text.lastIndexOf('\n') + 1)
    linesBefore += countSubstring('\n', piece)
    yield { text: piece, bytesRead: source.bytesRead() }
  }
  const rest = parts.join('')
  if (rest !== '') yield { text: cut(rest, rest.length), bytesRead: source.bytesRead() }
}

/** Builds the error for a line or record that exceeds the streaming limit. */
export function recordTooLongError(place: string): UsageError {
  return new UsageError(
    `${place}: this statement is longer than ${formatLimit(TEXT_LENGTH_MAX)} characters, which is the limit in a large file.`,
    'Remove it, or replay it from a separate file.',
  )
}

function decodeChunk(
  decoder: Decoder,
  chunk: Uint8Array,
  where: () => { readonly path: string; readonly linesBefore: number },
): string {
  try {
    return decoder.decode(chunk, { stream: true })
  } catch {
    const { path, linesBefore } = where()
    // The chunk may begin in the middle of a character.
    const start = chunk.findIndex((byte) => (byte & 0xc0) !== 0x80)
    const line = linesBefore + findFirstInvalidLine(chunk.subarray(Math.max(0, Math.min(3, start))))
    throw new UsageError(
      `${path}:${line}: this is not ${decoder.encoding} text.`,
      'Save it as UTF-8, or name its encoding: --encoding windows-1252',
    )
  }
}

/** Logs compress up to about 100-fold. A large file that expands much further could keep a run busy for days. */
const EXPANSION_MAX = 500

function openChunks(path: string, highWaterMark: number) {
  const packing = detectPacking(readFirstBytes(path, SIGNATURE_BYTES))
  const bytesMax = Math.max(TEXT_LENGTH_MAX, statSync(path).size * EXPANSION_MAX)
  const file = createReadStream(path, { highWaterMark })
  async function* readChunks(): AsyncGenerator<Uint8Array> {
    const chunks: AsyncIterable<Uint8Array> =
      packing === 'gzip'
        ? streamGzip(file, path)
        : packing === 'zstd'
          ? streamZstd(file, path)
          : file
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

async function* streamGzip(file: ReadStream, path: string): AsyncGenerator<Uint8Array> {
  const highWaterMark = file.readableHighWaterMark
  const unpacked = new PassThrough({ highWaterMark })
  const done = pipeline(file, createGunzip({ chunkSize: highWaterMark }), unpacked)
  done.catch(() => undefined) // The same error ends the loop over the chunks.
  try {
    yield* unpacked
  } catch (error) {
    const isDamaged = String((error as NodeJS.ErrnoException).code).startsWith('Z_')
    throw isDamaged ? buildDamagedFileError(path, 'gzip') : error
  }
}

async function* streamZstd(file: ReadStream, path: string): AsyncGenerator<Uint8Array> {
  const decode = createZstdDecoder(path)
  for await (const chunk of file) yield* decode(chunk, false)
  yield* decode(new Uint8Array(), true)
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
