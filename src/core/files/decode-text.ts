import { isAscii, isUtf8 } from 'node:buffer'
import { UsageError } from '../errors.js'
import { quoteShellWord } from '../shell-word.js'
import { createLookupTable } from '../word-table.js'
import { decompressIfPacked } from './unpack.js'

export interface DecodeOptions {
  /** The encoding that the user specified. It overrides a declaration, but not a byte order mark. */
  readonly encoding?: string
  /** Replaces invalid bytes instead of rejecting them. Only for text that is never run. */
  readonly isLossy?: boolean
  /** Set for a file to which `--encoding` does not apply, so that errors don't suggest it. */
  readonly hasNoFlag?: boolean
}

/** A dump must declare its encoding within this many bytes. */
export const DECLARATION_BYTES = 256 * 1024

const LINE_FEED = 0x0a

/** Unpacks and decodes a file. Throws UsageError. */
export function decodeText(bytes: Uint8Array, name: string, options: DecodeOptions = {}): string {
  const plain = decompressIfPacked(bytes, name)
  const decode = createDecoder(plain.subarray(0, DECLARATION_BYTES), name, options)
  return normalizeLineEndings(decode(plain) + decode())
}

/**
 * Returns a function that decodes the next chunk of the file that starts with `head`. Call it without
 * a chunk at the end. The encoding is never guessed, because a wrong guess would silently change
 * values. Both functions throw UsageError.
 */
export function createDecoder(head: Uint8Array, name: string, options: DecodeOptions) {
  const { encoding, isLossy, hasNoFlag } = options
  const specified = encoding ? parseEncoding(encoding) : undefined
  const named = readByteOrderMark(head) ?? specified
  const start = Buffer.from(head).toString('latin1')
  const declared = named ? undefined : findDeclaredEncoding(start)
  const label = named ?? declared ?? 'utf-8'
  const suggest = (example: string) =>
    `Save it as UTF-8${hasNoFlag ? '.' : `, or name its encoding: --encoding ${example}`}`
  if (!label.startsWith('utf-16')) rejectBinary(start, name, suggest('utf-16le'))
  const decoder = new TextDecoder(label, { fatal: !isLossy })
  let isInDoubt = declared !== undefined && !isLossy
  return (chunk?: Uint8Array, countLinesBefore = () => 0): string => {
    if (isInDoubt && chunk && !isAscii(chunk)) {
      rejectConverted(chunk, name, label)
      isInDoubt = false
    }
    try {
      return decoder.decode(chunk, { stream: chunk !== undefined })
    } catch {
      const hasLine = label === 'utf-8' && chunk
      const place = hasLine ? `${name}:${countLinesBefore() + findFirstInvalidLine(chunk)}` : name
      throw new UsageError(
        `${place}: this is not ${label.toUpperCase()} text.`,
        suggest('windows-1252'),
      )
    }
  }
}

/** Returns the encoding that a byte order mark stands for, if the bytes start with one. */
export function readByteOrderMark([first, second, third]: Uint8Array): string | undefined {
  if (first === 0xff && second === 0xfe) return 'utf-16le'
  if (first === 0xfe && second === 0xff) return 'utf-16be'
  return first === 0xef && second === 0xbb && third === 0xbf ? 'utf-8' : undefined
}

/** A NUL is valid UTF-8, so the decoder alone would accept a tar archive or UTF-16 without a mark. */
function rejectBinary(start: string, name: string, hint: string): void {
  if (start.startsWith('PGDMP'))
    throw new UsageError(
      `${name}: this is a PostgreSQL custom-format dump, not SQL.`,
      `Convert it to SQL: pg_restore -f dump.sql ${quoteShellWord(name)}`,
    )
  if (/^\0?[^\0][^\0\n]*\0[^\0]?\0/.test(start))
    throw new UsageError(
      `${name}: this is a binary file, or UTF-16 without a byte order mark.`,
      `Unpack it if it is an archive. ${hint}`,
    )
}

/** An editor or iconv converts a dump to UTF-8 without changing its declaration. */
function rejectConverted(chunk: Uint8Array, name: string, declared: string): void {
  const lines = chunk.subarray(0, chunk.lastIndexOf(LINE_FEED) + 1)
  if (!isUtf8(isAscii(lines) ? chunk : lines)) return
  throw new UsageError(
    `${name}: this file declares the encoding ${declared}, but looks like UTF-8.`,
    `Correct its declaration, or pass --encoding utf-8 or --encoding ${declared}`,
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

/** Converts a name such as `WIN1252`, `LATIN1`, `cp1250` or `EUC_JP` to a TextDecoder label. */
function findLabel(encoding: string): string | undefined {
  const plain = encoding.toLowerCase().replaceAll(/[\s_-]/g, '')
  const page = /^(?:win|cp|windows)(125\d|874)$/.exec(plain)?.[1]
  const label = page ? `windows-${page}` : (POSTGRES_NAMES[plain] ?? encoding.trim())
  try {
    return new TextDecoder(label).encoding
  } catch {
    return undefined
  }
}

function parseEncoding(encoding: string): string {
  const label = findLabel(encoding)
  if (label) return label
  throw new UsageError(
    `Unknown encoding "${encoding}".`,
    'Use utf-8, utf-16le, windows-1252, latin1, shift_jis, gb18030 or any other WHATWG encoding.',
  )
}

const DECLARED =
  /^[ \t]*(?:\\encoding|set\s+client_encoding\s*(?:=|to))\s*'?([\w-]+)'?[ \t;]*[\r\n]/im

/**
 * Returns the encoding that a dump or psql script declares, unless it is Unicode or a name such as
 * `SQL_ASCII` or `DEFAULT`. In a case file, such a statement is only a step.
 */
function findDeclaredEncoding(start: string): string | undefined {
  const name = DECLARED.exec(start)?.[1]
  const label = name && !/^--[ \t]*goldeneye case\b/m.test(start) ? findLabel(name) : undefined
  return label?.startsWith('utf-') ? undefined : label
}

/**
 * Returns the 1-based number of the first line that is not valid UTF-8. Splitting is safe because
 * no multibyte character contains the line feed byte.
 */
function findFirstInvalidLine(chunk: Uint8Array): number {
  // A chunk may begin in the middle of a character.
  let start = chunk.findIndex((byte, index) => index === 3 || (byte & 0xc0) !== 0x80)
  for (let line = 1; ; line += 1) {
    const end = chunk.indexOf(LINE_FEED, start)
    if (end < 0 || !isUtf8(chunk.subarray(start, end))) return line
    start = end + 1
  }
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
