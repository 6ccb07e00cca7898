import {
  buildUnquotedValuePattern,
  findClosingQuote,
  removeBackslashEscapes,
} from '../text/text-scanner.js'

/** An element of a PostgreSQL array: NULL, a text, or an inner array. */
export type ArrayElement = string | null | readonly ArrayElement[]

/**
 * Parses `{1,NULL,"a \"b\"",{2}}`, optionally preceded by bounds. An unquoted NULL is SQL NULL.
 * Undefined if the text is malformed.
 */
export function parseArrayText(text: string): readonly ArrayElement[] | undefined {
  const start = /^(?:\[[-+\d:]+\])+=/.exec(text)?.[0].length ?? 0
  const reader = { text, at: start, depth: 0 }
  const elements = readArray(reader)
  return reader.at === text.length ? elements : undefined
}

/** Formats an array as PostgreSQL does, quoting the elements that would otherwise be ambiguous. */
export function formatPgArray(elements: readonly ArrayElement[]): string {
  const texts = elements.map((element) => {
    if (element === null) return 'NULL'
    if (typeof element !== 'string') return formatPgArray(element)
    const isPlain = element !== '' && !/[{},"\\ \t\n\v\f\r]|^null$/i.test(element)
    return isPlain ? element : `"${element.replace(/["\\]/g, '\\$&')}"`
  })
  return `{${texts.join(',')}}`
}

interface Reader {
  readonly text: string
  at: number
  depth: number
}

/** A deeper array is treated as invalid, because the recursive parser would overflow the stack. */
const DEPTH_MAX = 200

function readArray(reader: Reader): ArrayElement[] | undefined {
  if (reader.text[reader.at] !== '{' || reader.depth === DEPTH_MAX) return undefined
  reader.depth += 1
  const elements = readElements(reader)
  reader.depth -= 1
  return elements
}

function readElements(reader: Reader): ArrayElement[] | undefined {
  reader.at += 1
  const elements: ArrayElement[] = []
  if (reader.text[reader.at] === '}') {
    reader.at += 1
    return elements
  }
  for (;;) {
    const element = readElement(reader)
    if (element === undefined) return undefined
    elements.push(element)
    const next = reader.text[reader.at]
    reader.at += 1
    if (next === '}') return elements
    if (next !== ',') return undefined
  }
}

const BARE = buildUnquotedValuePattern(/[,{}"\\]/)

function readElement(reader: Reader): ArrayElement | undefined {
  const { text, at } = reader
  if (text[at] === '{') return readArray(reader)
  if (text[at] === '"') {
    const end = findClosingQuote(text, at, '"')
    if (end < 0) return undefined
    reader.at = end + 1
    return removeBackslashEscapes(text.slice(at + 1, end))
  }
  BARE.lastIndex = at
  const [bare] = BARE.exec(text) ?? []
  if (bare === undefined) return undefined
  reader.at += bare.length
  return /^null$/i.test(bare) ? null : bare
}
