import { UsageError } from '../errors.js'
import { createLookupTable } from '../word-table.js'
import { decompressIfPacked } from './unpack.js'

export interface DecodeOptions {
  /** The encoding that the user specified. It overrides what the file declares. */
  readonly encoding?: string
  /** The error hint for a file whose encoding cannot be detected. */
  readonly next?: string
}

/**
 * Unpacks a file and decodes UTF-8 or UTF-16. Any other encoding must be specified or declared,
 * because a wrong guess would silently change values.
 */
export function decodeText(bytes: Uint8Array, name: string, options: DecodeOptions = {}): string {
  const plain = decompressIfPacked(bytes, name)
  const text = options.encoding
    ? decodeAs(plain, toTextDecoderLabel(options.encoding), name)
    : decodeMarked(plain, name, options)
  return normalizeLineEndings(text.replace(/^\ufeff/, ''))
}

/** Selects the encoding for streaming a file, given its first uncompressed bytes. Throws UsageError. */
export function chooseEncoding(first: Uint8Array, { encoding }: DecodeOptions = {}): string {
  return encoding ? toTextDecoderLabel(encoding) : (detectUtf16(first) ?? 'utf-8')
}

function decodeMarked(bytes: Uint8Array, name: string, { next }: DecodeOptions): string {
  const utf16 = detectUtf16(bytes)
  const text = utf16 === undefined ? tryDecode(bytes, 'utf-8') : tryDecode(bytes, utf16)
  if (text !== undefined) return text
  const declared =
    utf16 === undefined ? findDeclaredEncoding(new TextDecoder('latin1').decode(bytes)) : undefined
  if (declared !== undefined) return decodeAs(bytes, declared, name)
  const place = utf16 === undefined ? `${name}:${findFirstInvalidLine(bytes)}` : name
  const also = utf16 === undefined ? '' : ', and its UTF-16 is damaged'
  throw new UsageError(`${place}: this is not UTF-8 text${also}.`, next ?? 'Save it as UTF-8.')
}

function startsWithBytes(bytes: Uint8Array, mark: readonly number[]): boolean {
  return mark.every((byte, index) => bytes[index] === byte)
}

/** The number of bytes sampled to detect UTF-16 without a byte order mark. */
const SAMPLE_BYTES = 2000

/**
 * Detects UTF-16. In SQL or JSON, almost every second byte is then zero, while UTF-8 has hardly any
 * zero bytes.
 */
function detectUtf16(bytes: Uint8Array): 'utf-16le' | 'utf-16be' | undefined {
  if (startsWithBytes(bytes, [0xff, 0xfe])) return 'utf-16le'
  if (startsWithBytes(bytes, [0xfe, 0xff])) return 'utf-16be'
  const zeros = [0, 0]
  const sample = bytes.subarray(0, SAMPLE_BYTES)
  for (const [index, byte] of sample.entries()) {
    if (byte === 0) zeros[index % 2] = (zeros[index % 2] ?? 0) + 1
  }
  const [even = 0, odd = 0] = zeros
  const many = Math.max(2, sample.length / 5)
  if (odd >= many && even === 0) return 'utf-16le'
  return even >= many && odd === 0 ? 'utf-16be' : undefined
}

function tryDecode(bytes: Uint8Array, label: string): string | undefined {
  try {
    return new TextDecoder(label, { fatal: true }).decode(bytes)
  } catch {
    return undefined
  }
}

function decodeAs(bytes: Uint8Array, label: string, name: string): string {
  const text = tryDecode(bytes, label)
  if (text !== undefined) return text
  throw new UsageError(
    `${name}: this is not text in ${label}.`,
    'Name the encoding in which it was saved, such as utf-8 or windows-1252.',
  )
}

/** PostgreSQL encoding names that differ from the WHATWG labels that TextDecoder knows. */
const POSTGRES_NAMES = createLookupTable<string>({
  unicode: 'utf-8',
  win: 'windows-1251',
  alt: 'ibm866',
  win866: 'ibm866',
  koi8: 'koi8-r',
  koi8r: 'koi8-r',
  koi8u: 'koi8-u',
  latin9: 'iso-8859-15',
  latin10: 'iso-8859-16',
  sjis: 'shift_jis',
  mskanji: 'shift_jis',
  shiftjis: 'shift_jis',
  eucjp: 'euc-jp',
  euckr: 'euc-kr',
  euccn: 'gbk',
  uhc: 'euc-kr',
})

/**
 * Converts a name such as `WIN1252`, `LATIN1`, `cp1250` or `EUC_JP` to a TextDecoder label. Throws
 * UsageError.
 */
function toTextDecoderLabel(encoding: string): string {
  const plain = encoding.toLowerCase().replaceAll(/[\s_-]/g, '')
  const page = /^(?:win|cp|windows)(125\d|874)$/.exec(plain)?.[1]
  const label = page ? `windows-${page}` : (POSTGRES_NAMES[plain] ?? encoding.trim())
  try {
    return new TextDecoder(label).encoding
  } catch {
    throw new UsageError(
      `Unknown encoding "${encoding}".`,
      'Use utf-8, utf-16le, windows-1252, latin1, shift_jis, gb18030 or any other WHATWG encoding.',
    )
  }
}

const DECLARED = /^[ \t]*(?:\\encoding|set\s+client_encoding\s*(?:=|to))\s*'?([\w-]+)'?\s*;?\s*$/im

/** Returns the encoding that a dump or psql script declares, or undefined if it declares none or UTF-8. */
export function findDeclaredEncoding(text: string): string | undefined {
  const name = DECLARED.exec(text)?.[1]
  if (name === undefined || /^(?:utf-?8|unicode|sql_ascii)$/i.test(name)) return undefined
  return toTextDecoderLabel(name)
}

const LINE_FEED = 0x0a

/**
 * Returns the 1-based number of the first line that is not valid UTF-8. Splitting is safe because
 * no multibyte character contains the line feed byte.
 */
export function findFirstInvalidLine(bytes: Uint8Array): number {
  let line = 1
  for (let start = 0; start < bytes.length; line += 1) {
    const found = bytes.indexOf(LINE_FEED, start)
    const end = found < 0 ? bytes.length : found + 1
    if (tryDecode(bytes.subarray(start, end), 'utf-8') === undefined) return line
    start = end
  }
  return line
}

/**
 * Converts line endings to LF. CR LF is converted only if every line uses it, because an isolated
 * one is part of a value.
 */
export function normalizeLineEndings(text: string): string {
  if (!text.includes('\r')) return text
  if (!text.includes('\n')) return text.replaceAll('\r', '\n')
  return /(?:^|[^\r])\n/.test(text) ? text : text.replaceAll('\r\n', '\n')
}
