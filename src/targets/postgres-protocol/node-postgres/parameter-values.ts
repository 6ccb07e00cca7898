import type { WireParameter } from '../parameter-oids.js'

const toNumber = (text: string) => (String(Number(text)) === text ? Number(text) : undefined)

/** Each returns undefined if the JavaScript value would not be exactly the parameter's value. */
const CONVERSIONS: Readonly<Record<string, (text: string) => unknown>> = {
  BOOLEAN: (text) => (text === 'true' || text === 'false' ? text === 'true' : undefined),
  SMALLINT: toNumber,
  INTEGER: toNumber,
  BIGINT: (text) => (/^-?\d+$/.test(text) ? BigInt(text) : undefined),
  FLOAT: toNumber,
  DOUBLE: toNumber,
  BLOB: (text) => (/^\\x[0-9a-f]*$/.test(text) ? Buffer.from(text.slice(2), 'hex') : undefined),
  TIMESTAMPTZ: toDate,
  'TIMESTAMP WITH TIME ZONE': toDate,
  JSON: toObject,
  'INTEGER[]': (text) => toArray(text, Number.isSafeInteger),
  'VARCHAR[]': (text) => toArray(text, (element) => typeof element === 'string'),
}

/**
 * The value that an application would pass to `client.query`. DATE and TIMESTAMP stay strings,
 * because a Date for them means different values in different time zones.
 */
export function toApplicationValue({ type = '', text }: WireParameter): unknown {
  if (text === null) return null
  return (Object.hasOwn(CONVERSIONS, type) ? CONVERSIONS[type]?.(text) : undefined) ?? text
}

/** node-postgres sends the local offset in whole minutes, and some zones had seconds until 1972. */
const YEAR_MIN = 1973

function toDate(text: string): Date | undefined {
  const [, day = '', time] = /^(\d{4}-\d\d-\d\d) ([\d:]{8}(?:\.\d{1,3})?)\+00$/.exec(text) ?? []
  const date = new Date(`${day}T${time}Z`)
  return date.getUTCFullYear() >= YEAR_MIN && date.toISOString().startsWith(day) ? date : undefined
}

/** node-postgres serializes only objects as JSON. It would send an array in PostgreSQL's syntax. */
function toObject(text: string): unknown {
  const value = tryParseJson(text)
  return text.startsWith('{') && JSON.stringify(value) === text ? value : undefined
}

/** DuckDB reads a JSON array as a list, unless it has escapes. */
function toArray(text: string, isElement: (element: unknown) => boolean): unknown {
  const value = text.includes('\\') ? undefined : tryParseJson(text)
  const isList = Array.isArray(value) && value.every((one) => one === null || isElement(one))
  return isList ? value : undefined
}

function tryParseJson(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    return undefined
  }
}
