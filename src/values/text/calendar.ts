/** Dates of the proleptic Gregorian calendar, as days since 1970-01-01 and as texts. */

/** The resolution of a time: seconds, milliseconds, microseconds or nanoseconds. */
export type TimeResolution = 's' | 'ms' | 'us' | 'ns'

export const FRACTION_DIGITS: Readonly<Record<TimeResolution, number>> = {
  s: 0,
  ms: 3,
  us: 6,
  ns: 9,
}

const SECONDS_PER_DAY = 86_400n

export function unitsPerSecond(resolution: TimeResolution): bigint {
  return 10n ** BigInt(FRACTION_DIGITS[resolution])
}

/** A calendar date. The year 0 is 1 BC, -1 is 2 BC, and so on (astronomical numbering). */
export interface CivilDate {
  readonly year: number
  readonly month: number
  readonly day: number
}

/**
 * The calendar repeats every 400 years. That lets `Date` handle DuckDB's dates, which go far beyond
 * its own range.
 */
const YEARS = 400
const DAYS_IN_YEARS = 146_097
const DAY_MS = 86_400_000

/** The date that is `days` after 1970-01-01. */
function convertDaysToCivilDate(days: number): CivilDate {
  const times = Math.floor(days / DAYS_IN_YEARS)
  const date = new Date((days - times * DAYS_IN_YEARS) * DAY_MS)
  return {
    year: date.getUTCFullYear() + times * YEARS,
    month: date.getUTCMonth() + 1,
    day: date.getUTCDate(),
  }
}

/** Days from 1970-01-01 to a date. Invalid dates are not rejected: check them with `isCivilDate`. */
export function convertCivilDateToDays({ year, month, day }: CivilDate): number {
  const times = Math.floor((year - 1970) / YEARS)
  return Date.UTC(year - times * YEARS, month - 1, day) / DAY_MS + times * DAYS_IN_YEARS
}

/** Whether the date exists. February 30 does not. */
export function isCivilDate(date: CivilDate): boolean {
  const back = convertDaysToCivilDate(convertCivilDateToDays(date))
  return back.year === date.year && back.month === date.month && back.day === date.day
}

const pad = (value: number | bigint, width: number) => value.toString().padStart(width, '0')

const TWO_DIGITS = Array.from({ length: 100 }, (_, n) => pad(n, 2))
const YEAR_OF_FOUR_DIGITS_MIN = 1000

/** The date as `2024-02-29`, and ` BC` for a year before 1. */
function formatDateAndEra(days: number): { readonly text: string; readonly era: '' | ' BC' } {
  const { year, month, day } = convertDaysToCivilDate(days)
  const shown = year > 0 ? year : 1 - year
  return {
    text: `${shown < YEAR_OF_FOUR_DIGITS_MIN ? pad(shown, 4) : shown}-${TWO_DIGITS[month]}-${TWO_DIGITS[day]}`,
    era: year > 0 ? '' : ' BC',
  }
}

/** Examples: `2024-02-29`, `0044-03-15 BC`. */
export function formatDate(days: number): string {
  const { text, era } = formatDateAndEra(days)
  return text + era
}

/** Example: `12:34:56.000001`, with all digits of the resolution. 24:00:00 is allowed. */
export function timeText(units: bigint, resolution: TimeResolution): string {
  const perSecond = unitsPerSecond(resolution)
  const seconds = units / perSecond
  const fraction = units % perSecond
  const [h, m, s] = [seconds / 3600n, (seconds / 60n) % 60n, seconds % 60n]
  const digits = FRACTION_DIGITS[resolution]
  const clock = `${pad(h, 2)}:${pad(m, 2)}:${pad(s, 2)}`
  return digits === 0 ? clock : `${clock}.${pad(fraction, digits)}`
}

/** Example: `2024-02-29 12:34:56.000001`, with ` BC` at the end. `units` counts from 1970-01-01. */
export function formatTimestamp(units: bigint, resolution: TimeResolution): string {
  const perDay = SECONDS_PER_DAY * unitsPerSecond(resolution)
  const inDay = ((units % perDay) + perDay) % perDay
  const { text, era } = formatDateAndEra(Number((units - inDay) / perDay))
  return `${text} ${timeText(inDay, resolution)}${era}`
}

/** An offset from UTC, such as `+02:00:00`; `seconds` is positive east of Greenwich. */
export function formatUtcOffset(seconds: number): string {
  const sign = seconds < 0 ? '-' : '+'
  const absolute = Math.abs(seconds)
  const [h, m, s] = [Math.floor(absolute / 3600), Math.floor(absolute / 60) % 60, absolute % 60]
  return `${sign}${pad(h, 2)}:${pad(m, 2)}:${pad(s, 2)}`
}
