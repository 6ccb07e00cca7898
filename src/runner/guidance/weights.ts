import { significantTokens } from '../../sql/lexer.js'
import type { Guidance, WordCounts } from './guidance-file.js'

/** What few statements have shown says little. */
const SENT_MIN = 20
/** How much more or less often than others a statement comes for what its words have shown. */
const RANGE = 4
/** Words come together, so that what each has shown counts only in part. */
const SHARE = 0.5
/** What an endpoint refuses is still sent at times, because it may be mended. */
const REFUSED_MIN = 0.05

interface Weight {
  /** How often it came with a new query plan, compared with all words. */
  readonly news: number
  readonly accepted: number
  readonly own: number
}

/** How much a statement is wanted, from 0 to 1: much if its words often came with new query plans or were never tried. */
export function weighing({ weights, words }: Guidance): (sql: string) => number {
  const all = Object.entries(words)
  const [sent, , news] = sumOf(all.map(([, counts]) => counts))
  const usual = sent === 0 ? 0 : news / sent
  const known = new Map<string, Weight>(
    all.map(([word, counts]) => [word, { ...learned(counts, usual), own: 1 }]),
  )
  const untried: Weight = { news: usual === 0 ? 1 : RANGE, accepted: 1, own: 1 }
  for (const [word, own] of Object.entries(weights))
    known.set(word, { ...(known.get(word) ?? untried), own })
  const most = (usual === 0 ? 1 : RANGE) * Math.max(1, ...Object.values(weights))
  return (sql) => {
    const found = [...wordsOf(sql)].map((word) => known.get(word) ?? untried)
    const shown = found.reduce((product, { news }) => product * news ** SHARE, 1)
    const accepted = Math.min(1, ...found.map((one) => one.accepted))
    const own = found.reduce((product, one) => product * one.own, 1)
    return Math.min(1, (within(shown) * accepted * own) / most)
  }
}

function learned([sent, failed, news]: WordCounts, usual: number): Omit<Weight, 'own'> {
  if (sent < SENT_MIN || usual === 0) return { news: 1, accepted: 1 }
  return { news: within(news / sent / usual), accepted: Math.max(REFUSED_MIN, 1 - failed / sent) }
}

function within(times: number): number {
  return Math.min(RANGE, Math.max(1 / RANGE, times))
}

function sumOf(all: readonly WordCounts[]): WordCounts {
  return all.reduce<WordCounts>(([a, b, c], [x, y, w]) => [a + x, b + y, c + w], [0, 0, 0])
}

/** The words by which a guidance file speaks of statements: keywords and types in capitals, functions in small letters. */
export function wordsOf(sql: string): ReadonlySet<string> {
  const tokens = significantTokens(sql)
  const words = new Set<string>()
  for (const [at, { kind, text }] of tokens.entries()) {
    if (kind !== 'word') continue
    if (/^[A-Z][A-Z0-9_]+$/.test(text)) words.add(text)
    else if (tokens[at + 1]?.text === '(') words.add(text.toLowerCase())
  }
  return words
}
