import {
  formatFixedOrScientific,
  formatIntervalTime,
  parseCanonicalInterval,
  shortenUtcOffset,
  trimFractionZeros,
} from '../../../values/duckdb/duckdb-scalar-text.js'
import type { PgKind } from '../../../values/types/sql-types.js'

/**
 * Converts canonical text to PostgreSQL's text, as psql shows it with `DateStyle = ISO` in UTC.
 * Only lists the types that differ.
 */
export const PG_TEXT: Readonly<Partial<Record<PgKind, (canonical: string) => string>>> = {
  bool: (cell) => cell.slice(0, 1),
  float4: (cell) => formatPgFloat(cell, 5),
  float8: (cell) => formatPgFloat(cell, 14),
  time: trimFractionZeros,
  timetz: shortenUtcOffset,
  timestamp: trimFractionZeros,
  timestamptz: trimFractionZeros,
  interval: formatPgInterval,
}

function formatPgFloat(shortest: string, exponentMax: number): string {
  if (shortest === 'nan') return 'NaN'
  if (shortest.endsWith('inf')) return shortest.replace('inf', 'Infinity')
  return formatFixedOrScientific(shortest, exponentMax)
}

/**
 * Formats like `1 year 2 mons -3 days +04:05:06.789`. A positive part gets a sign if it follows a
 * negative one.
 */
function formatPgInterval(cell: string): string {
  const [months, days, micros] = parseCanonicalInterval(cell)
  const parts: string[] = []
  let afterNegative = false
  const add = (count: number, unit: string) => {
    if (count === 0) return
    const sign = afterNegative && count > 0 ? '+' : ''
    parts.push(`${sign}${count} ${unit}${count === 1 ? '' : 's'}`)
    afterNegative = count < 0
  }
  add(Math.trunc(months / 12), 'year')
  add(months % 12, 'mon')
  add(days, 'day')
  if (micros !== 0n || parts.length === 0)
    parts.push((afterNegative && micros >= 0n ? '+' : '') + formatIntervalTime(micros))
  return parts.join(' ')
}
