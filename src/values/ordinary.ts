import type { Cell } from '../core/outcome.js'

/** Traits of canonical text that distract a reader from a general bug, with their weights. */
const UNUSUAL: readonly (readonly [pattern: RegExp, weight: number])[] = [
  [/\b(?:inf|infinity|nan)\b/, 8],
  [/\d BC\b|\d{5}-\d\d-\d\d\b/, 4],
  [/^(?:|\[\]|\{\}|\\x|-0)$|\bNULL\b|\b24:00:00/, 4],
  // Years outside of 1970 to 2099.
  [/(?<![\w-])(?!19[7-9]|20)\d{4}-\d\d-\d\d\b/, 2],
  [/[^ -~]|^ | $/, 2],
  [/\d{10}|\de[+-]\d/, 2],
  [/^-\d/, 1],
]

const NULL_RANK = 4
const LONG_RANK = 4
const LENGTH_MAX = 60

/**
 * Ranks how unusual a canonical value is: 0 for `42` or a recent date, more for range limits, years BC, NULL and infinity. Sort
 * failing values by it in ascending order, so that a general bug does not look like an edge case.
 */
export function rankUnusual(cell: Cell): number {
  if (cell === null) return NULL_RANK
  const start = cell.slice(0, LENGTH_MAX)
  const base = cell.length > LENGTH_MAX ? LONG_RANK : 0
  return UNUSUAL.reduce((sum, [pattern, weight]) => sum + (pattern.test(start) ? weight : 0), base)
}

const ORDINARY: readonly (readonly [type: RegExp, cell: string])[] = [
  [/^DATE$/, '2024-03-15'],
  [/^TIME(?:_NS)?$/, '12:34:56'],
  [/^TIME WITH TIME ZONE$/, '12:34:56+02'],
  [/^TIMESTAMP(?:_[MN]?S)?$/, '2024-03-15 12:34:56'],
  [/^TIMESTAMP WITH TIME ZONE$/, '2024-03-15 12:34:56+00'],
  [/^(?:U?(?:TINYINT|SMALLINT|INTEGER|BIGINT|HUGEINT)|BIGNUM)$/, '42'],
  [/^(?:FLOAT|DOUBLE)$/, '1.5'],
  [/^VARCHAR$/, 'duck'],
]

/** An everyday canonical value of a DuckDB type; undefined if there is no obvious one. */
export function pickOrdinary(type: string): string | undefined {
  return ORDINARY.find(([pattern]) => pattern.test(type))?.[1]
}
