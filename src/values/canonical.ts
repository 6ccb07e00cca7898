import type { Cell } from '../core/outcome.js'
import { findClosingQuote } from './text/text-scanner.js'
import { type DuckType, getBaseTypeName } from './types/duck-type.js'
import { INTEGERS, SCALAR_SPELLINGS } from './types/sql-types.js'

/**
 * Canonical text: within a type, each value has exactly one text and each text exactly one value.
 *
 * | type | canonical text |
 * |---|---|
 * | BOOLEAN | `true`, `false` |
 * | integers, BIGNUM | decimal digits |
 * | DECIMAL(w,s) | always s digits after the point: `-0.50` |
 * | FLOAT, DOUBLE | shortest text that reads back; `nan`, `inf`, `-inf`, `-0`; a FLOAT is rounded to 32 bits first |
 * | VARCHAR, JSON, ENUM | the text itself |
 * | BLOB | `\x` and lower-case hexadecimal |
 * | BIT | `0101` |
 * | UUID | lower case, with hyphens |
 * | DATE | `2024-02-29`, `0044-03-15 BC`, `infinity`, `-infinity` |
 * | TIME, TIME_NS | 6, 9 digits after the second |
 * | TIMETZ | `10:00:00.000000+02:00:00` |
 * | TIMESTAMP, _S, _MS, _NS | `2024-02-29 12:34:56.000001` with 6, 0, 3, 9 digits, ` BC` at the end, infinities |
 * | TIMESTAMPTZ | the same in UTC with `+00` |
 * | INTERVAL | its three parts: `14 months 2 days 1000 microseconds`; PostgreSQL's infinities |
 * | LIST, ARRAY | `[a, b]` |
 * | STRUCT | `{"name": a, "": b}`, in the order of the type |
 * | MAP | `{k => v, k => v}`, in the order of the value |
 * | UNION, VARIANT, GEOMETRY, unknown types, and what holds one | `?` and DuckDB's text in quotes (see opaque-types.ts), |
 * | | then the tags of UNIONs and the types of VARIANTs in the order of the text: `?"[1, x]" as "a", "b"` |
 *
 * Inside nested values, NULL is `NULL`, numbers and booleans are bare, and everything else is JSON-quoted.
 * A top-level SQL NULL is JavaScript's null.
 */
const QUOTED = new Set(['ENUM', ...SCALAR_SPELLINGS])
for (const bare of [...INTEGERS, 'BOOLEAN', 'FLOAT', 'DOUBLE', '"NULL"']) QUOTED.delete(bare)

/** The text of a canonical cell inside of a list, struct, map or union. */
export function formatCanonicalElement(cell: Cell, type: DuckType): string {
  if (cell === null) return 'NULL'
  return isQuoted(type) ? JSON.stringify(cell) : cell
}

/** Whether values of a type are quoted inside of nested values. */
export function isQuoted(type: DuckType): boolean {
  return QUOTED.has(getBaseTypeName(type))
}

export function listText(elements: readonly string[]): string {
  return `[${elements.join(', ')}]`
}

export function formatCanonicalStruct(
  entries: readonly (readonly [name: string, element: string])[],
): string {
  return `{${entries.map(([name, element]) => `${JSON.stringify(name)}: ${element}`).join(', ')}}`
}

export function formatCanonicalMap(
  entries: readonly (readonly [key: string, value: string])[],
): string {
  return `{${entries.map(([key, value]) => `${key} => ${value}`).join(', ')}}`
}

/** Marks a text that does not fully determine its value, or whose type goldeneye does not know. */
export function markAsRawText(text: string, tags: readonly string[] = []): string {
  const marked = `?${JSON.stringify(text)}`
  return tags.length === 0 ? marked : `${marked}${BEFORE_TAGS}${tags.join(', ')}`
}

const BEFORE_TAGS = ' as '

/**
 * Extracts the original text, without tags, from the output of rawText. Undefined for other
 * canonical texts.
 */
export function unwrapRawText(canonical: string): string | undefined {
  const end = findRawTextEnd(canonical)
  return end < 0 ? undefined : (JSON.parse(canonical.slice(1, end)) as string)
}

/** Removes the tags that rawText has added, because the PostgreSQL protocol does not send them. */
export function stripRawTextTags(canonical: string): string {
  const end = findRawTextEnd(canonical)
  return end < 0 || end === canonical.length ? canonical : canonical.slice(0, end)
}

function findRawTextEnd(canonical: string): number {
  if (!canonical.startsWith('?"')) return -1
  const quote = findClosingQuote(canonical, 1, '"')
  return quote < 0 ? -1 : quote + 1
}
