import { hash } from 'node:crypto'
import { quoteString } from '../../sql/identifiers.js'
import type { NumberReplacer } from './swap.js'

/** One character, or an escape sequence in a BLOB, a regular expression or a pattern. */
const UNIT = /\\x[0-9A-Fa-f]{2}|\\u[0-9A-Fa-f]{4}|\\[\s\S]|[\s\S]/gu

const CHUNK = new RegExp(`(?:${UNIT.source}){1,1024}`, 'gu')
/** The replacer remembers each prefix, so a longer text keeps only those of its first chunk. */
const PREFIXED_LENGTH_MAX = 4_096

/**
 * Replaces a text, preserving its character count, byte count and shared prefixes, so that `ab%`
 * still matches.
 */
export function anonymizeText(swap: NumberReplacer, text: string): string {
  if (text.length <= PREFIXED_LENGTH_MAX) return anonymizePrefixes(swap, text)
  const secret = swap(hash('sha256', text.toLowerCase()), 0n, 2n ** 256n)
  return text.replaceAll(CHUNK, (chunk, at: number) => {
    if (at === 0) return anonymizePrefixes(swap, chunk)
    const noise = hash('shake256', `${secret} ${at}`, {
      outputLength: 2 * chunk.length,
      outputEncoding: 'buffer',
    })
    const units = chunk.match(UNIT) ?? []
    return units
      .map((unit, place) => anonymizeUnit(unit, (_, size) => noise.readUInt16LE(2 * place) % size))
      .join('')
  })
}

function anonymizePrefixes(swap: NumberReplacer, text: string): string {
  let before = ''
  const choose: Choose = (value, size) => Number(swap(before, BigInt(value), BigInt(size)))
  return text.replaceAll(UNIT, (unit) => {
    const other = anonymizeUnit(unit, choose)
    before = hash('sha256', before + unit.toLowerCase())
    return other
  })
}

/** Chooses the replacement of a number below `size`. */
type Choose = (value: number, size: number) => number

function anonymizeUnit(unit: string, choose: Choose): string {
  return unit.length === 4 ? anonymizeByte(unit, choose) : anonymizeLetter(unit, choose)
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
function anonymizeByte(unit: string, choose: Choose): string {
  const byte = Number.parseInt(unit.slice(2), 16)
  const low = choose(byte & 0x7f, 128)
  return `\\x${((byte & 0x80) | low).toString(16).padStart(2, '0').toUpperCase()}`
}

const KINDS = [/^\p{Ll}$/u, /^\p{Lu}$/u, /^\p{Lo}$/u, /^\p{Nd}$/u]

const alphabets = new Map<string, readonly string[]>()

const alphabetsByLetter = new Map<string, readonly string[]>()

/** Characters other than letters and digits are kept. */
function anonymizeLetter(letter: string, choose: Choose): string {
  const alphabet = alphabetsByLetter.getOrInsertComputed(letter, findAlphabet)
  if (alphabet.length === 0) return letter
  // Upper- and lower-case ASCII letters map to the same letter, because their alphabets have the same length.
  return alphabet[choose(alphabet.indexOf(letter), alphabet.length)] ?? letter
}

function findAlphabet(letter: string): readonly string[] {
  const kind = KINDS.find((one) => one.test(letter))
  if (!kind) return []
  const block = (letter.codePointAt(0) ?? 0) & ~0xff
  const id = `${block} ${Buffer.byteLength(letter)} ${kind}`
  return alphabets.getOrInsertComputed(id, () => listSimilarCharacters(letter, block, kind))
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
