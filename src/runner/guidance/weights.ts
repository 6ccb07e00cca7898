import { significantTokens } from '../../sql/lexer.js'
import type { Guidance, WordCounts } from './guidance-file.js'

/** The minimum number of statements before a word's statistics are trusted. */
const SENT_MIN = 20
/** The maximum factor by which learned statistics raise or lower a statement's frequency. */
const RANGE = 4
/** Words are correlated, so each word's factor is damped by this exponent. */
const DAMPING_EXPONENT = 0.5
/**
 * The minimum weight for words that the endpoint rejects. They are still sent occasionally, in case
 * the endpoint gets fixed.
 */
const REFUSED_MIN = 0.05

interface Weight {
  /** How often the word led to a new query plan, relative to the average word. */
  readonly news: number
  readonly accepted: number
  readonly own: number
}

/**
 * Returns a function that scores a statement from 0 to 1. The score is high if its words often led
 * to new query plans or are untried.
 */
export function createStatementScorer({ weights, words }: Guidance): (sql: string) => number {
  const all = Object.entries(words)
  const [sent, , news] = sumOf(all.map(([, counts]) => counts))
  const usual = sent === 0 ? 0 : news / sent
  const known = new Map<string, Weight>(
    all.map(([word, counts]) => [word, { ...computeLearnedWeight(counts, usual), own: 1 }]),
  )
  const untried: Weight = { news: usual === 0 ? 1 : RANGE, accepted: 1, own: 1 }
  for (const [word, own] of Object.entries(weights))
    known.set(word, { ...(known.get(word) ?? untried), own })
  const most = (usual === 0 ? 1 : RANGE) * Math.max(1, ...Object.values(weights))
  return (sql) => {
    const found = [...extractGuidanceWords(sql)].map((word) => known.get(word) ?? untried)
    const shown = found.reduce((product, { news }) => product * news ** DAMPING_EXPONENT, 1)
    const accepted = Math.min(1, ...found.map((one) => one.accepted))
    const own = found.reduce((product, one) => product * one.own, 1)
    return Math.min(1, (clampFactor(shown) * accepted * own) / most)
  }
}

function computeLearnedWeight(
  [sent, failed, news]: WordCounts,
  usual: number,
): Omit<Weight, 'own'> {
  if (sent < SENT_MIN || usual === 0) return { news: 1, accepted: 1 }
  return {
    news: clampFactor(news / sent / usual),
    accepted: Math.max(REFUSED_MIN, 1 - failed / sent),
  }
}

function clampFactor(times: number): number {
  return Math.min(RANGE, Math.max(1 / RANGE, times))
}

function sumOf(all: readonly WordCounts[]): WordCounts {
  return all.reduce<WordCounts>(([a, b, c], [x, y, w]) => [a + x, b + y, c + w], [0, 0, 0])
}

/**
 * Extracts the words that a guidance file tracks: keywords and types in uppercase, functions in
 * lowercase.
 */
export function extractGuidanceWords(sql: string): ReadonlySet<string> {
  const tokens = significantTokens(sql)
  const words = new Set<string>()
  for (const [at, { kind, text }] of tokens.entries()) {
    if (kind !== 'word') continue
    if (/^[A-Z][A-Z0-9_]+$/.test(text)) words.add(text)
    else if (tokens[at + 1]?.text === '(') words.add(text.toLowerCase())
  }
  return words
}
