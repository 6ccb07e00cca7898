/** Replaces long texts with excerpts. Mask secrets first, because an excerpt may cut one in two. */
import { countCommonPrefix, sliceWholeCharacters } from '../core/clip.js'
import { shortHash } from '../core/short-hash.js'
import { formatCount } from './numbers.js'

/** Logs and reports hold a text up to this length whole. */
const WHOLE_LENGTH_MAX = 16 * 1024

const HEAD_LENGTH = 200
/** The number of characters kept on either side of the first difference. */
const CONTEXT_LENGTH = 100
const LINE_LENGTH_MAX = 500
/** A result with more lines is excerpted as one text. */
const LINES_MAX = 100
const HASH_DIGITS = 16

/** The keys of two texts that are shown side by side. */
const PAIRED_KEYS = [
  ['reference', 'subject'],
  ['expected', 'actual'],
] as const

export function hashText(text: string): string {
  return shortHash(text, HASH_DIGITS)
}

/** Excerpts every long string in JSON data, except below `wholeKeys`. */
export function excerptDeep<T>(value: T, wholeKeys: ReadonlySet<string> = new Set()): T {
  const visit = (one: unknown, other: unknown): unknown => {
    if (typeof one === 'string')
      return excerptAgainst(one, typeof other === 'string' ? other : undefined)
    if (one === null || typeof one !== 'object') return one
    const own = one as Readonly<Record<string, unknown>>
    const opposite = Object(other) as typeof own
    if (Array.isArray(one)) return one.map((item, at) => visit(item, opposite[at]))
    return Object.fromEntries(
      Object.entries(own).map(([key, item]) => {
        if (wholeKeys.has(key)) return [key, item]
        if (key === 'sides' && Array.isArray(item)) return [key, visit(item, item.toReversed())]
        const pair = PAIRED_KEYS.find((keys) => keys.some((name) => name === key))
        return [key, visit(item, pair ? own[pair[pair[0] === key ? 1 : 0]] : opposite[key])]
      }),
    )
  }
  return visit(value, undefined) as T
}

/** Works row by row if possible, so that equal rows stay equal, and different rows different. */
function excerptAgainst(text: string, other: string | undefined): string {
  if (Math.max(text.length, other?.length ?? 0) <= WHOLE_LENGTH_MAX) return text
  if (other === undefined) return excerpt(text)
  const [own = [], others = []] = [text, other].map((side) => side.split('\n', LINES_MAX + 1))
  if (Math.max(own.length, others.length) > LINES_MAX) return excerpt(text, other)
  const partners = others.filter((line) => !own.includes(line))
  return own
    .map((line) => excerpt(line, others.includes(line) ? undefined : partners.shift()))
    .join('\n')
}

/** Keeps a text's start, the part around its first difference from `other`, its length and its hash. */
function excerpt(text: string, other = ''): string {
  if (text.length <= LINE_LENGTH_MAX) return text
  const at = text === other ? 0 : countCommonPrefix(text, other)
  const from = at - CONTEXT_LENGTH
  const to = Math.max(HEAD_LENGTH, at + CONTEXT_LENGTH)
  const kept =
    from > HEAD_LENGTH
      ? `${sliceWholeCharacters(text, 0, HEAD_LENGTH)}…${sliceWholeCharacters(text, from, to)}`
      : sliceWholeCharacters(text, 0, to)
  const facts = `${formatCount(text.length)} characters, sha256:${hashText(text)}`
  return `${kept}${to < text.length ? '…' : ''} [${facts}]`
}
