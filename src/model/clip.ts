/** What is longer than this is no word, but for example a path, and is cut in the middle. */
const WORD_LENGTH_MAX = 40

/** Shortens a text to at most `max` characters, between two words, with `…` at its end. */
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

/** The first line of an error message. DuckDB's further lines list candidates and mark the place with a caret. */
export function firstLine(text: string): string {
  return text.trimStart().split('\n', 1)[0] ?? ''
}

/** A part of a text from one UTF-16 unit to another, without half of a character at either end. */
export function partOf(text: string, from: number, to: number): string {
  return text.slice(from, to).replaceAll(/^[\udc00-\udfff]|[\ud800-\udbff]$/g, '')
}

const BEFORE_CHANGE = 10

/** Of two texts, at most `max` characters each from shortly before the first one that differs. `same` counts those before it. */
export function aroundChange(left: string, right: string, max: number) {
  let at = 0
  while (at < left.length && left[at] === right[at]) at += 1
  const from = Math.max(0, at - BEFORE_CHANGE)
  const part = (text: string) =>
    `${from > 0 ? '…' : ''}${partOf(text, from, from + max)}${text.length > from + max ? '…' : ''}`
  return { same: Array.from(partOf(left, 0, at)).length, left: part(left), right: part(right) }
}
