import { constants, gunzipSync, type ZstdOptions, zstdDecompressSync } from 'node:zlib'
import AdmZip from 'adm-zip'
import { UsageError } from '../errors.js'
import { LAUNCHER } from '../launcher.js'
import { formatLimit, TEXT_LENGTH_MAX } from '../limits.js'

const SIGNATURES = [
  ['gzip', /^1f8b/],
  // pzstd starts with a skippable frame.
  ['zstd', /^(?:28b52ffd|5.2a4d18)/],
  ['zip', /^504b(?:0304|0506)/],
] as const

type Packing = (typeof SIGNATURES)[number][0]

/** The number of leading bytes that identify every packing. */
export const SIGNATURE_BYTES = 4
const ZIP_ENTRIES_MAX = 10_000

export const ZSTD_OPTIONS: ZstdOptions = {
  // Otherwise a frame with a damaged signature would silently end the file.
  rejectGarbageAfterEnd: true,
  // The default rejects the files of `zstd --long=31`.
  params: { [constants.ZSTD_d_windowLogMax]: 31 },
}

export function detectPacking(bytes: Uint8Array): Packing | undefined {
  const hex = Buffer.from(bytes.subarray(0, SIGNATURE_BYTES)).toString('hex')
  return SIGNATURES.find(([, pattern]) => pattern.test(hex))?.[0]
}

/** Unpacks gzip, zstd, or a zip archive with one file. Other bytes are returned as they are. Throws UsageError. */
export function decompressIfPacked(bytes: Uint8Array, name: string): Uint8Array {
  const packing = detectPacking(bytes)
  if (packing === undefined) return bytes
  if (packing === 'zip') return unzipOnlyFile(bytes, name)
  const limit = { maxOutputLength: TEXT_LENGTH_MAX }
  try {
    return packing === 'gzip'
      ? gunzipSync(bytes, limit)
      : zstdDecompressSync(bytes, { ...ZSTD_OPTIONS, ...limit })
  } catch (error) {
    const isTooLarge = (error as NodeJS.ErrnoException).code === 'ERR_BUFFER_TOO_LARGE'
    throw isTooLarge ? buildTooLargeError(name, packing) : buildDamagedFileError(name, packing)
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
