import { createHash } from 'node:crypto'
import { quoteString } from '../../sql/identifiers.js'
import type { NumberReplacer } from './swap.js'

/** One character, or an escape sequence in a BLOB, a regular expression or a pattern. */
const UNIT = /\\x[0-9A-Fa-f]{2}|\\u[0-9A-Fa-f]{4}|\\[\s\S]|[\s\S]/gu

/**
 * Replaces a text, preserving its character count, byte count and shared prefixes, so that `ab%`
 * still matches.
 */
export function anonymizeText(swap: NumberReplacer, text: string): string {
  let before = ''
  const others = (text.match(UNIT) ?? []).map((unit) => {
    const other = /^\\x./.test(unit)
      ? anonymizeByte(swap, before, unit)
      : anonymizeLetter(swap, before, unit)
    before = createHash('sha256')
      .update(before + unit.toLowerCase())
      .digest('hex')
    return other
  })
  return others.join('')
}

/** Digits are replaced in chunks no longer than the hash that replaces them. */
const DIGITS = { 2: /[01]{1,256}/g, 16: /[0-9a-f]{1,64}/gi }

export function anonymizeDigits(swap: NumberReplacer, text: string, base: 2 | 16): string {
  return text.replaceAll(DIGITS[base], (digits) => {
    const value = BigInt((base === 2 ? '0b' : '0x') + digits)
    const other = swap(`base ${base}`, value, BigInt(base) ** BigInt(digits.length))
    return other.toString(base).padStart(digits.length, '0')
  })
}

/** A byte stays on the same side of 0x80, because that decides whether it is a character by itself. */
function anonymizeByte(swap: NumberReplacer, before: string, unit: string): string {
  const byte = Number.parseInt(unit.slice(2), 16)
  const low = Number(swap(before, BigInt(byte & 0x7f), 128n))
  return `\\x${((byte & 0x80) | low).toString(16).padStart(2, '0').toUpperCase()}`
}

const KINDS = [/^\p{Ll}$/u, /^\p{Lu}$/u, /^\p{Lo}$/u, /^\p{Nd}$/u]

const alphabets = new Map<string, readonly string[]>()

/** Characters other than letters and digits are kept. */
function anonymizeLetter(swap: NumberReplacer, before: string, letter: string): string {
  const kind = KINDS.find((one) => one.test(letter))
  if (!kind) return letter
  const block = (letter.codePointAt(0) ?? 0) & ~0xff
  const id = `${block} ${Buffer.byteLength(letter)} ${kind}`
  const alphabet = alphabets.getOrInsertComputed(id, () =>
    listSimilarCharacters(letter, block, kind),
  )
  // Upper- and lower-case ASCII letters map to the same letter, because their alphabets have the same length.
  const at = swap(before, BigInt(alphabet.indexOf(letter)), BigInt(alphabet.length))
  return alphabet[Number(at)] ?? letter
}

/**
 * Returns the letters or digits of the same kind and byte length in the same block of 256 code
 * points, such as a to z.
 */
function listSimilarCharacters(letter: string, block: number, kind: RegExp): readonly string[] {
  return Array.from({ length: 256 }, (_, at) => String.fromCodePoint(block + at)).filter(
    (one) => kind.test(one) && Buffer.byteLength(one) === Buffer.byteLength(letter),
  )
}

/** The escape letters in E'...', and the characters that they stand for in the same order. */
const LETTERS = "bfnrt\\'"
const CHARACTERS = "\b\f\n\r\t\\'"

/**
 * Transforms a string literal. `change` receives the unquoted, unescaped value, with unknown escape
 * sequences left as they are.
 */
export function transformStringLiteral(literal: string, change: (value: string) => string): string {
  const [, dollars, text = ''] = /^(\$[^$]*\$)([\s\S]*)\1$/.exec(literal) ?? []
  if (dollars) return dollars + change(text) + dollars
  const [, prefix = '', inside = ''] = /^((?:[eExXbBnN]|[uU]&)?)'([\s\S]*)'$/.exec(literal) ?? []
  if (!/^e$/i.test(prefix)) return prefix + quoteString(change(inside.replaceAll("''", "'")))
  const value = inside.replaceAll(/\\([\s\S])|''/g, (both, letter = "'") => {
    return CHARACTERS[LETTERS.indexOf(letter)] ?? both
  })
  const other = change(value).replaceAll(/[\b\f\n\r\t\\']/g, (character) => {
    return `\\${LETTERS[CHARACTERS.indexOf(character)]}`
  })
  return `${prefix}'${other}'`
}
