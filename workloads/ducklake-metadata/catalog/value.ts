import { quoteIdentifier, quoteString } from '../../../src/building-blocks.js'
export type MetadataValue = string | number | boolean | null | TypedMetadataValue

/** `literal` is `TYPE 'text'`, `cast` is `CAST('text' AS TYPE)`, `plain` the text alone. The client uses all three. */
interface TypedMetadataValue {
  readonly form: 'literal' | 'cast' | 'plain'
  readonly type: string
  readonly text: string
}

/** The SQL keywords that this workload uses as names. */
const KEYWORDS: ReadonlySet<string> = new Set(['select', 'dec'])

export function quoteIdentifierIfNeeded(name: string): string {
  return /^[a-z_][a-z0-9_]*$/.test(name) && !KEYWORDS.has(name) ? name : quoteIdentifier(name)
}

export function formatMetadataLiteral(value: MetadataValue): string {
  if (value === null) return 'NULL'
  if (typeof value === 'string') return quoteString(value)
  if (typeof value !== 'object') return String(value)
  if (value.form === 'plain') return value.text
  if (value.form === 'cast') return `CAST(${quoteString(value.text)} AS ${value.type})`
  return `${value.type} ${quoteString(value.text)}`
}

/** The text that DuckDB casts to the value's type; null is NULL. */
export function formatMetadataText(value: MetadataValue): string | null {
  if (value === null || typeof value === 'string') return value
  return typeof value === 'object' ? value.text : String(value)
}

/** `(1, 'x', NULL)` */
export function formatValuesTuple(values: readonly MetadataValue[]): string {
  return `(${values.map(formatMetadataLiteral).join(', ')})`
}

const FIRST_SNAPSHOT_MS = Date.UTC(2026, 0, 1)
const SNAPSHOT_GAP_MS = 90_000

/** A snapshot's timestamp. It is fixed in the plan so that both sides store the same value. */
export function formatSnapshotTime(moment: number): string {
  const text = new Date(FIRST_SNAPSHOT_MS + moment * SNAPSHOT_GAP_MS).toISOString()
  return `${text.slice(0, 10)} ${text.slice(11, 19)}.${String(moment % 1_000_000).padStart(6, '0')}+00`
}

/** The deterministic replacement for the client's NOW(). */
export function buildDeterministicNow(moment: number): TypedMetadataValue {
  return { form: 'literal', type: 'TIMESTAMPTZ', text: formatSnapshotTime(moment) }
}

const HEX = 16

/** A UUID that depends only on an operation and the position of an object in it. */
export function buildDeterministicUuid(operation: number, position: number): string {
  const tail = operation.toString(HEX).padStart(8, '0') + position.toString(HEX).padStart(4, '0')
  return `01a202d7-0000-7000-8000-${tail}`
}
