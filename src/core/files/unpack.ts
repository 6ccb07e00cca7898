import { gunzipSync } from 'node:zlib'
import AdmZip from 'adm-zip'
import { Decompress } from 'fzstd'
import { UsageError } from '../errors.js'
import { LAUNCHER } from '../launcher.js'
import { formatLimit, TEXT_LENGTH_MAX } from '../limits.js'

const SIGNATURES = [
  ['gzip', /^1f8b/],
  // pzstd starts with a skippable frame.
  ['zstd', /^(?:28b52ffd|5.2a4d18)/],
  ['zip', /^504b(?:0304|0506)/],
  ['bzip2', /^425a683.314159/],
  ['xz', /^fd377a585a00/],
  ['lz4', /^04224d18/],
  ['pg_dump', /^5047444d50/],
  ['tar', /^.{514}7573746172(?:00|202000)/],
] as const

export type Packing = (typeof SIGNATURES)[number][0]

/** The number of leading bytes that identify every packing. */
export const SIGNATURE_BYTES = 265
const ZIP_ENTRIES_MAX = 10_000

export function detectPacking(bytes: Uint8Array): Packing | undefined {
  const hex = Buffer.from(bytes.subarray(0, SIGNATURE_BYTES)).toString('hex')
  return SIGNATURES.find(([, pattern]) => pattern.test(hex))?.[0]
}

/** Unpacks gzip, zstd, or a zip archive with one file. Other bytes are returned as they are. Throws UsageError. */
export function decompressIfPacked(bytes: Uint8Array, name: string): Uint8Array {
  const packing = detectPacking(bytes)
  let plain = bytes
  if (packing === 'gzip') plain = gunzip(bytes, name)
  if (packing === 'zstd') plain = decompressZstd(bytes, name)
  if (packing === 'zip') plain = unzipOnlyFile(bytes, name)
  rejectPacked(plain, name)
  return plain
}

/** Throws UsageError, with the command that unpacks them, if these bytes are still packed. */
export function rejectPacked(bytes: Uint8Array, name: string): void {
  const packing = detectPacking(bytes)
  if (packing === undefined) return
  if (packing === 'pg_dump')
    throw new UsageError(
      `${name}: this is a PostgreSQL custom-format dump, not SQL.`,
      `Convert it to SQL: pg_restore -f dump.sql ${name}`,
    )
  const hint =
    packing === 'tar'
      ? 'Extract it with tar -xf, and name the folder. For pg_dump -Ft, use pg_restore -f dump.sql.'
      : ['bzip2', 'xz', 'lz4'].includes(packing)
        ? `Unpack it: ${packing} -dc FILE | ${LAUNCHER} replay -`
        : 'It is compressed twice. Unpack it once, and name the result.'
  throw new UsageError(`${name}: cannot unpack this ${packing} file.`, hint)
}

function gunzip(bytes: Uint8Array, name: string): Uint8Array {
  try {
    return gunzipSync(bytes, { maxOutputLength: TEXT_LENGTH_MAX })
  } catch (error) {
    const isTooLarge = (error as NodeJS.ErrnoException).code === 'ERR_BUFFER_TOO_LARGE'
    throw isTooLarge ? buildTooLargeError(name, 'gzip') : buildDamagedFileError(name, 'gzip')
  }
}

function decompressZstd(bytes: Uint8Array, name: string): Uint8Array {
  const blocks: Uint8Array[] = []
  let length = 0
  for (const block of createZstdDecoder(name)(bytes, true)) {
    length += block.length
    if (length > TEXT_LENGTH_MAX) throw buildTooLargeError(name, 'zstd')
    blocks.push(block)
  }
  return Buffer.concat(blocks)
}

/** Four bytes can hold a block of 128 KB, so a slice of this size unpacks to at most 32 MB. */
const ZSTD_SLICE_BYTES = 1024

/** Returns a function that unpacks the next chunk lazily, so that the caller can stop at its limit. */
export function createZstdDecoder(name: string) {
  const blocks: Uint8Array[] = []
  const decoder = new Decompress((block) => void (block.length > 0 && blocks.push(block)))
  const push = (slice: Uint8Array, isLast: boolean): readonly Uint8Array[] => {
    try {
      decoder.push(slice, isLast)
    } catch {
      throw buildDamagedFileError(name, 'zstd')
    }
    return blocks.splice(0)
  }
  return function* decode(chunk: Uint8Array, isLast: boolean): Generator<Uint8Array> {
    for (let at = 0; at < chunk.length; at += ZSTD_SLICE_BYTES)
      yield* push(chunk.subarray(at, at + ZSTD_SLICE_BYTES), false)
    if (isLast) yield* push(new Uint8Array(), true)
  }
}

/** Unpacks a zip archive into memory, and returns its files by path. Throws UsageError. */
export function unzip(bytes: Uint8Array, name: string): ReadonlyMap<string, Uint8Array> {
  try {
    const archive = new AdmZip(Buffer.from(bytes))
    if (archive.getEntryCount() > ZIP_ENTRIES_MAX)
      throw new UsageError(
        `${name}: this ZIP archive has more than ${formatLimit(ZIP_ENTRIES_MAX)} files, which is the limit.`,
        'Unpack it, and name the folder.',
      )
    const entries = archive
      .getEntries()
      .filter(({ isDirectory, entryName }) => !isDirectory && !entryName.startsWith('__MACOSX/'))
    if (entries.some(({ entryName }) => entryName === '[Content_Types].xml'))
      throw new UsageError(`${name}: this ZIP archive is an Office file.`, 'Save it as CSV UTF-8.')
    // The library never inflates more than the declared size.
    const sizes = entries.map(({ header }) => Math.max(header.size, header.compressedSize))
    if (sizes.reduce((sum, size) => sum + size, 0) > TEXT_LENGTH_MAX)
      throw buildTooLargeError(name, 'zip')
    return new Map(entries.map((entry) => [entry.entryName, entry.getData()]))
  } catch (error) {
    if (error instanceof UsageError) throw error
    throw new UsageError(
      `${name}: this ZIP archive is damaged, encrypted or uses an unsupported method.`,
      'Unpack it with unzip, and name the result.',
    )
  }
}

function unzipOnlyFile(bytes: Uint8Array, name: string): Uint8Array {
  const [only = new Uint8Array(), ...others] = unzip(bytes, name).values()
  if (others.length === 0) return only
  throw new UsageError(
    `${name}: this ZIP archive has ${others.length + 1} files, but one is expected here.`,
    `Pass the archive by name: ${LAUNCHER} replay FILE.zip`,
  )
}

function buildTooLargeError(name: string, packing: Packing): UsageError {
  return new UsageError(
    `${name}: this ${packing} file contains more than ${formatLimit(TEXT_LENGTH_MAX)} characters, which is the limit.`,
    'Unpack it first. The replay command reads scripts and logs of any size from a file.',
  )
}

export function buildDamagedFileError(name: string, packing: Packing): UsageError {
  return new UsageError(`${name}: this ${packing} file is damaged.`, 'Copy it again.')
}
