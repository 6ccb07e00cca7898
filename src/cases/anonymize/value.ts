import { NESTING_MAX } from '../../core/limits.js'
import { convertCivilDateToDays, formatDate, isCivilDate } from '../../values/text/calendar.js'
import { anonymizeNumber, isNumber } from './numbers.js'
import type { NumberReplacer } from './swap.js'
import { anonymizeDigits, anonymizeText } from './texts.js'

/** Words with a special meaning in SQL, which are kept. */
const WORDS = new Set(
  `null true false nan inf infinity epoch today now allballs :memory: utc
  century day days decade dow doy epoch hour hours isodow isoyear julian microsecond microseconds
  millennium millisecond milliseconds minute minutes month months nanosecond quarter second seconds
  timezone week weeks weekday year years yearweek era`.split(/\s+/),
)

/** Geometries in WKT. Their keywords are kept. */
const SHAPES = /^(?:MULTI)?(?:POINT|LINESTRING|POLYGON|GEOMETRYCOLLECTION)\b[ A-Z]*(?:\(|EMPTY)/i
/** The digit in the middle is the version, which is kept. */
const UUID = /^([0-9a-f]{8}-[0-9a-f]{4}-)([0-9a-f])([0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12})$/i

const BYTES = /^(\\x)((?:[0-9a-f]{2}){2,})$/i

/** A file's extension is kept, because it determines the format. */
const FILE =
  /^(.+)(\.(?:avro|csv|tsv|txt|jsonl?|ndjson|parquet|xlsx|arrow|db|duckdb|ducklake|sqlite|gz|zst))$/is

/**
 * Replaces a value with one of the same kind: number, date, list and so on. Equal texts get equal
 * replacements.
 */
export function anonymizeValue(swap: NumberReplacer, text: string, depth = 0): string {
  if (depth > NESTING_MAX) return anonymizeText(swap, text)
  const sign = /^[+-]/.exec(text)?.[0] ?? ''
  const unsigned = text.slice(sign.length)
  if (WORDS.has(unsigned.toLowerCase()) || /^\$(?:$|[.[])/.test(text)) return text
  if (isNumber(unsigned)) return sign + anonymizeNumber(swap, unsigned)
  const [, start, version, end] = UUID.exec(text) ?? []
  if (start && end)
    return anonymizeDigits(swap, start, 16) + version + anonymizeDigits(swap, end, 16)
  const [, mark, bytes] = BYTES.exec(text) ?? []
  if (mark && bytes) return mark + anonymizeDigits(swap, bytes, 16)
  if (SHAPES.test(text))
    return text.replaceAll(/[\d.]+/g, (number) => anonymizeNumber(swap, number))
  const [, path, ending] = FILE.exec(text) ?? []
  if (path && ending) return anonymizeValue(swap, path, depth + 1) + ending
  if (/^[[{(].*[\]})]$/s.test(text)) return anonymizeNested(swap, text, depth + 1)
  return anonymizeTemporal(swap, text) ?? anonymizeText(swap, text)
}

/** Replaces the parts between brackets, commas, equals signs and quotes. Names before a colon are kept. */
function anonymizeNested(swap: NumberReplacer, text: string, depth: number): string {
  const pieces =
    text.match(
      /"[^"\\]*(?:\\.[^"\\]*)*"|'[^'\\]*(?:(?:\\.|'')[^'\\]*)*'|[[\]{}(),=]|[^[\]{}(),="']+/g,
    ) ?? []
  return pieces
    .map((piece, at) =>
      isName(piece, pieces[at + 1]) ? piece : anonymizePiece(swap, piece, depth),
    )
    .join('')
}

/** Whether a quoted part is a name, as in `'a': 1` or `"a": 1`. The colon is then in the next part. */
function isName(piece: string, next: string | undefined): boolean {
  return /^["']/.test(piece) && next !== undefined && /^\s*:/.test(next)
}

function anonymizePiece(swap: NumberReplacer, piece: string, depth: number): string {
  const quote = /^["']/.exec(piece)?.[0]
  if (quote) return quote + anonymizeValue(swap, piece.slice(1, -1), depth) + quote
  // A part is `a: 1`, or `: 1` after a quoted name, or `1`.
  const before = /^(?:[^:]*:(?!\d{2}\b))?\s*/.exec(piece)?.[0] ?? ''
  const value = piece.slice(before.length).trimEnd()
  const after = piece.slice(before.length + value.length)
  return value === '' || /^[[\]{}(),=]$/.test(value)
    ? piece
    : before + anonymizeValue(swap, value, depth) + after
}

/**
 * Dates outside these years are kept, because they test range limits. These are the limits of
 * TIMESTAMP_NS, the narrowest type.
 */
const YEARS = [1678, 2261] as const
const FIRST_DAY = convertCivilDateToDays({ year: YEARS[0], month: 1, day: 1 })
const LAST_DAY = convertCivilDateToDays({ year: YEARS[1], month: 12, day: 31 })

/** A date, a time with its zone, or both. */
const MOMENT =
  /^(\d{4}-\d{1,2}-\d{1,2})?([ T]?)(?:(\d{1,2}:\d{2}(?::\d{2}(?:\.\d{1,9})?)?)( ?(?:Z|UTC|[+-]\d{1,2}(?::?\d{2}){0,2}))?)?$/
/** Years with five or more digits, and years BC. */
const FAR = /^(?:\d{5,7}-\d{1,2}-\d{1,2}\b|\d{1,7}-\d{1,2}-\d{1,2} \(?BC)/
const INTERVAL =
  /^[+-]?\d+(?:\.\d+)?\s*(?:year|month|day|week|hour|minute|second|milli|micro|mon|decade|centur|quarter)/i

/**
 * Replaces a date, time or interval, keeping midnight, time zones and range limits. Returns
 * undefined for any other text.
 */
function anonymizeTemporal(swap: NumberReplacer, text: string): string | undefined {
  if (FAR.test(text)) return text
  if (INTERVAL.test(text)) return anonymizeInterval(swap, text)
  const [, date = '', gap = '', clock = '', zone = ''] = MOMENT.exec(text) ?? []
  const day = date === '' ? '' : anonymizeDate(swap, date)
  if (date + clock === '' || day === undefined) return undefined
  return day + gap + anonymizeTimeOfDay(swap, clock) + zone
}

function anonymizeDate(swap: NumberReplacer, text: string): string | undefined {
  const [year = 0, month = 0, day = 0] = text.split('-').map(Number)
  if (!isCivilDate({ year, month, day })) return undefined
  if (year < YEARS[0] || year > YEARS[1]) return text
  const days = BigInt(convertCivilDateToDays({ year, month, day }) - FIRST_DAY)
  return formatDate(FIRST_DAY + Number(swap('date', days, BigInt(LAST_DAY - FIRST_DAY + 1))))
}

/** Replaces hours, minutes, seconds and the fraction separately; zero stays zero. */
function anonymizeTimeOfDay(swap: NumberReplacer, text: string): string {
  return text.replaceAll(/\.?\d+/g, (part, at: number) => {
    if (part.startsWith('.')) return anonymizeNumber(swap, part)
    const [value, size] = [Number(part), at === 0 ? 24 : 60]
    if (value === 0 || value >= size) return part
    const other = 1n + swap('clock', BigInt(value - 1), BigInt(size - 1))
    return String(other).padStart(part.length, '0')
  })
}

/** Numbers with more digits are kept, because replacing them could overflow an interval. */
const INTERVAL_DIGITS_MAX = 6

function anonymizeInterval(swap: NumberReplacer, text: string): string {
  return text.replaceAll(/\d+:[\d:.]+|\d+(?:\.\d+)?/g, (part) => {
    if (part.includes(':')) return anonymizeTimeOfDay(swap, part)
    return part.length > INTERVAL_DIGITS_MAX ? part : anonymizeNumber(swap, part)
  })
}
