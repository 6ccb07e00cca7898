/** A longer token, such as a path, is not treated as a word and may be cut in the middle. */
const WORD_LENGTH_MAX = 40

/** Truncates a text to at most `max` characters, at a word boundary if possible, and ends it with `…`. */
export function clip(text: string, max: number): string {
  if (text.length <= max) return text
  const characters = Array.from(text.slice(0, 2 * max + 1))
  if (characters.length <= max) return text
  const head = characters.slice(0, Math.max(0, max - 1)).join('')
  const isWhole = /^\s/.test(characters[max - 1] ?? '')
  const end = isWhole ? head.length : head.search(/\s\S*$/)
  const lost = head.length - end
  const isWord = lost <= WORD_LENGTH_MAX && lost <= max / 2
  return `${(isWord ? head.slice(0, end) : head).trimEnd()}…`
}

export function clipLine(text: string, max: number): string {
  return clip(text.replaceAll(/\s+/g, ' ').trim(), max)
}

/**
 * Returns the first line of an error message. DuckDB's later lines list candidates and mark the
 * position with a caret.
 */
export function firstLine(text: string): string {
  return text.trimStart().split('\n', 1)[0] ?? ''
}

/** Slices a text by UTF-16 offsets, and drops half of a surrogate pair at either end. */
export function sliceWholeCharacters(text: string, from: number, to: number): string {
  return text.slice(from, to).replaceAll(/^[\udc00-\udfff]|[\ud800-\udbff]$/g, '')
}

/** The number of UTF-16 units that two texts share at their start. */
export function countCommonPrefix(left: string, right: string): number {
  let at = 0
  while (at < left.length && left.charCodeAt(at) === right.charCodeAt(at)) at += 1
  return at
}

function countCodePoints(text: string): number {
  let count = 0
  for (let at = 0; at < text.length; count += 1) at += (text.codePointAt(at) ?? 0) > 0xffff ? 2 : 1
  return count
}

const BEFORE_CHANGE = 10

/**
 * Returns up to `max` characters of each text, starting shortly before their first difference.
 * `same` is the length of the common prefix.
 */
export function excerptFirstDifference(left: string, right: string, max: number) {
  const at = countCommonPrefix(left, right)
  const from = Math.max(0, at - BEFORE_CHANGE)
  const part = (text: string) =>
    `${from > 0 ? '…' : ''}${sliceWholeCharacters(text, from, from + max)}${text.length > from + max ? '…' : ''}`
  return {
    same: countCodePoints(sliceWholeCharacters(left, 0, at)),
    left: part(left),
    right: part(right),
  }
}
