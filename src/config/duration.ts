import parse from 'parse-duration'
import { UsageError } from '../core/errors.js'

/** The library skips whatever it does not understand, and would read `1,5s` as 15 seconds. */
const DURATION =
  /^\d+(?:\.\d+)?$|^(?:\d+(?:\.\d+)?\s*(?:ms|[smhd]|(?:msec|sec|second|min|minute|hr|hour|day)s?)\s*)+$/

/** A Node.js timer allows at most 2^31 - 1 milliseconds, which is almost 25 days. */
const DURATION_DAYS_MAX = 24
export const DURATION_MS_MAX = DURATION_DAYS_MAX * 24 * 3_600_000

/** A duration from the API. A printed command shows it as `500ms`, because a bare number means seconds. */
export interface Milliseconds {
  readonly ms: number
  readonly toString: () => string
}

export function toMilliseconds(ms: number): Milliseconds {
  return { ms, toString: () => `${ms}ms` }
}

/** Parses `90s`, `10 min`, `1h30m`, `1d` or `500ms` into whole milliseconds. A bare number means seconds. */
export function parseDuration(given: string | Milliseconds, flag: string, minMs = 0): number {
  const sum = typeof given === 'string' ? parseMilliseconds(given.trim().toLowerCase()) : given.ms
  if (sum === undefined)
    throw new UsageError(
      `${flag} "${given}" is not a duration`,
      `write it like 90s, 10m or 1h: ${flag} 10m`,
    )
  const ms = Math.round(sum)
  if (ms >= minMs && ms <= DURATION_MS_MAX) return ms
  throw new UsageError(
    `${flag} "${given}" is not between ${minMs} ms and ${DURATION_DAYS_MAX} days`,
    `for example ${flag} 60s`,
  )
}

function parseMilliseconds(text: string): number | undefined {
  if (!DURATION.test(text)) return undefined
  return parse(/\d$/.test(text) ? `${text}s` : text.replaceAll(/msecs?/g, 'ms')) ?? undefined
}

/** Parses an integer such as `1000` or `1_000` between `min` and an optional `max`. Throws UsageError. */
export function parseCount(
  given: string | number,
  flag: string,
  { min, max = Number.MAX_SAFE_INTEGER }: { readonly min: number; readonly max?: number },
): number {
  const count = typeof given === 'number' ? given : parseDigits(given)
  if (count >= min && count <= max) return count
  const isUnlimited = max === Number.MAX_SAFE_INTEGER
  if (isUnlimited && count > max)
    throw new UsageError(`${flag} "${given}" is more than ${max}`, `for example ${flag} 10`)
  const limit = isUnlimited ? `of at least ${min}` : `from ${min} to ${max}`
  throw new UsageError(
    `${flag} "${given}" is not a whole number ${limit}`,
    `for example ${flag} ${Math.min(max, Math.max(min, 10))}`,
  )
}

function parseDigits(text: string): number {
  return /^\d+(?:_\d+)*$/.test(text.trim()) ? Number(text.replaceAll('_', '')) : Number.NaN
}
