import { statementKind } from '../sql/statement-kind.js'
import {
  type ArrayElement,
  formatPgArray,
  parseArrayText,
} from '../values/postgres/pg-array-text.js'
import { decodeBinaryNumeric } from '../values/postgres/pg-numeric.js'
import { parseDuckType } from '../values/types/duck-type.js'
import { findFixedSize, findPgTypeByOid, type PgKind } from '../values/types/sql-types.js'
import {
  buildDataRow,
  type Cell,
  type DescribedColumn,
  isRow,
  readDataRowCells,
} from '../wire/server/messages.js'
import { defineRequestMutant, type ProxyMutant, pass } from './proxy/fault.js'
import { getSingleStatement } from './proxy/requests.js'
import { defineColumnMutant, defineResultMutant, mapResultCells } from './proxy/results.js'

/** How a mutant changes a value in each format. An omitted format stays correct. */
interface ValueChange {
  readonly text?: (text: string) => string | Buffer | null
  readonly binary?: (bytes: Buffer) => Cell
}

const FLOATS: readonly PgKind[] = ['float4', 'float8']
const TIMESTAMPS: readonly PgKind[] = ['timestamp', 'timestamptz']

/** Mutants that corrupt individual values on the wire. */
export const VALUES = {
  'blob-as-raw-text': defineValueMutant(
    'a BLOB is sent as its raw bytes in text format',
    ['bytea'],
    {
      text: (text) => Buffer.from(text.slice(2), 'hex'),
    },
  ),
  'microseconds-dropped': defineValueMutant(
    'timestamps and times lose their microseconds on the wire',
    ['time', 'timetz', ...TIMESTAMPS],
    {
      text: (text) => text.replace(/(\.\d{3})\d+/, (_, kept) => kept.replace(/\.?(?<!0)0+$/, '')),
      binary: (bytes) => {
        if (/^(?:7f(?:ff){7}|80(?:00){7})$/.test(bytes.toString('hex'))) return bytes // Infinite.
        const changed = Buffer.from(bytes)
        const microseconds = bytes.readBigInt64BE()
        // Times before 2000 are negative, and lose the same digits as their text.
        changed.writeBigInt64BE(microseconds - (((microseconds % 1_000n) + 1_000n) % 1_000n))
        return changed
      },
    },
  ),
  'array-null-unquoted': defineArrayMutant(
    "the string 'NULL' in an array is sent without quotes",
    (text) => text.replace(/(?<=[{,])"(null)"(?=[,}])/gi, '$1'),
  ),
  'plus-inf': defineValueMutant('the text of an infinite FLOAT or DOUBLE is +Inf or -Inf', FLOATS, {
    text: (text) => text.replace(/^(-?)Infinity$/, (_, sign) => `${sign || '+'}Inf`),
  }),
  'negative-zero-lost': defineValueMutant('-0.0 is sent as 0', FLOATS, {
    text: (text) => (text === '-0' ? '0' : text),
    binary: (bytes) => (/^80*$/.test(bytes.toString('hex')) ? Buffer.alloc(bytes.length) : bytes),
  }),
  'nan-as-null': defineValueMutant('NaN is sent as NULL', FLOATS, {
    text: (text) => (text === 'NaN' ? null : text),
  }),
  'double-fifteen-digits': defineValueMutant(
    'the text of a DOUBLE has 15 digits instead of 17',
    ['float8'],
    { text: (text) => (Number(text) ? String(Number(Number(text).toPrecision(15))) : text) },
  ),
  'hugeint-as-double': defineIntegerMutant(
    'HUGEINT and UHUGEINT go through a double and lose their last digits',
    (value) => BigInt(Number(value)),
  ),
  'ubigint-as-bigint': defineIntegerMutant(
    'a UBIGINT from 2^63 on is sent as a negative number',
    (value) => (value >= 0n && value < 1n << 64n ? BigInt.asIntN(64, value) : value),
  ),
  'numeric-text-in-binary': defineValueMutant(
    'a numeric column in binary format holds the bytes of its text',
    ['numeric'],
    {
      binary: (bytes) =>
        Buffer.from(decodeBinaryNumeric(bytes.toString('latin1'), 0, bytes.length) ?? ''),
    },
  ),
  'numeric-weight-wrong': defineValueMutant(
    'in a binary numeric the digits after the point count as digits before it',
    ['numeric'],
    {
      // The header starts with the number of digit groups, followed by the weight of the first group.
      binary: (bytes) =>
        patchCopy(bytes, (wrong) => wrong.writeInt16BE(Math.max(bytes.readInt16BE() - 1, 0), 2)),
    },
  ),
  'zero-timestamp-empty': defineValueMutant(
    'the text of the timestamp 0001-01-01 00:00:00 is empty',
    TIMESTAMPS,
    { text: (text) => text.replace(/^0001-01-01 00:00:00(?:\+00)?$/, '') },
  ),
  // PostgreSQL has no such type, so it is sent as text.
  'timestamp-ns-truncated': defineValueMutant(
    'a TIMESTAMP_NS loses its last three digits',
    ['text'],
    {
      text: (text) => text.replace(/^(\d+-\d\d-\d\d \d\d:\d\d:\d\d\.\d{6})\d{3}(?=$| )/, '$1'),
    },
  ),
  'interval-month-as-days': defineValueMutant(
    'the months of an INTERVAL are sent as 30 days each',
    ['interval'],
    { text: convertMonthsToDays },
  ),
  'timetz-sign-kept': defineValueMutant(
    'the offset of a TIMETZ has the wrong sign in binary format',
    ['timetz'],
    {
      binary: (bytes) => patchCopy(bytes, (wrong) => wrong.writeInt32BE(-bytes.readInt32BE(8), 8)),
    },
  ),
  'bc-year-off': defineValueMutant(
    'the text of a BC date is one year off, as there is no year 0',
    ['date', ...TIMESTAMPS],
    {
      text: (text) =>
        text.replace(/^\d+(?=-.* BC$)/, (year) => String(Number(year) - 1).padStart(4, '0')),
    },
  ),
  'date-infinity-as-date': defineValueMutant(
    'the text of an infinite DATE is the finite date that its internal number encodes',
    ['date'],
    {
      text: (text) =>
        text.replace('-infinity', '5877642-06-24 BC').replace('infinity', '5881580-07-11'),
    },
  ),
  'time-24-wraps': defineValueMutant('the time 24:00:00 is sent as 00:00:00', ['time'], {
    text: (text) => text.replace('24:00:00', '00:00:00'),
  }),
  'blob-cut-at-nul': defineValueMutant('a BLOB ends at its first zero byte', ['bytea'], {
    text: (text) => text.replace(/^(\\x(?:..)*?)00.*$/, '$1'),
    binary: (bytes) => (bytes.includes(0) ? bytes.subarray(0, bytes.indexOf(0)) : bytes),
  }),
  'varchar-cut-at-nul': defineValueMutant('a VARCHAR ends at its first NUL character', ['text'], {
    text: (text) => text.replace(/\0[\s\S]*$/, ''),
  }),
  'empty-text-as-null': defineValueMutant('an empty VARCHAR is sent as NULL', ['text'], {
    text: (text) => text || null,
  }),
  'json-reserialised': defineValueMutant(
    'JSON is parsed and printed again: keys, spaces and long numbers change',
    ['json'],
    { text: (text) => JSON.stringify(JSON.parse(text)) },
  ),
  'uuid-sign-bit': defineValueMutant('the highest bit of a UUID is flipped', ['uuid'], {
    text: (text) => (Number.parseInt(text.slice(0, 1), 16) ^ 8).toString(16) + text.slice(1),
  }),
  // The protocol does not carry the labels, so query the server for them.
  'enum-as-ordinal': defineRequestMutant(
    'an ENUM is sent as the number of its label',
    () => () => async (request, connection) => {
      const sql = getSingleStatement(request) ?? ''
      const isRead = statementKind(sql) === 'SELECT'
      const columns = isRead
        ? (await connection.ask(`DESCRIBE ${sql}`)).filter(isRow).map(readDataRowCells)
        : []
      const types = columns.map(([, type]) => parseDuckType(type?.toString() ?? 'VARCHAR'))
      const ordinal = (cell: Cell, at: number) => {
        const type = types[at]
        if (!cell || type?.id !== 'ENUM') return cell
        return Buffer.from(String(type.labels.indexOf(cell.toString())))
      }
      const answer = await pass(request, connection)
      return answer.map((one) =>
        isRow(one) ? buildDataRow(readDataRowCells(one).map(ordinal)) : one,
      )
    },
  ),
  'bit-zeros-lost': defineValueMutant(
    'the text of a BIT string lacks its leading zeros',
    ['varbit'],
    {
      text: (text) => text.replace(/^0+(?=.)/, ''),
    },
  ),
  'list-nulls-dropped': defineArrayMutant('a LIST is sent without its NULL elements', (text) =>
    formatPgArray((parseArrayText(text) ?? []).filter((item) => item !== null)),
  ),
  'empty-list-as-null': defineArrayMutant('an empty LIST is sent as NULL', (text) =>
    text === '{}' ? null : text,
  ),
  // Without names, the order is all that identifies a field.
  'struct-fields-reversed': defineValueMutant(
    'the fields of a STRUCT are sent in a different order than its type declares',
    ['text'],
    {
      text: (text) =>
        reorderEntries(text, /^'[^'\\]*(?:(?:\\.|'')[^'\\]*)*': /, (all) => all.toReversed()),
    },
  ),
  'map-entries-sorted': defineValueMutant(
    'the entries of a MAP are sorted by the text of their keys',
    ['text'],
    {
      text: (text) =>
        reorderEntries(text, /^[^']*=|^'[^'\\]*(?:\\.[^'\\]*)*'=/, (all) => all.toSorted()),
    },
  ),
  'boolean-array-bit-packed': defineResultMutant(
    'in binary format the elements of a BOOLEAN array are eight bits of a byte',
    (result) =>
      mapResultCells(result, (cell, { oid, format }) => {
        const type = findPgTypeByOid(oid)
        return format === 1 && type?.isArray && type.kind === 'bool'
          ? packArrayAsBitmap(cell)
          : cell
      }),
  ),
  // Servers that forward DuckDB's own text format under PostgreSQL's OIDs.
  'list-in-brackets': defineArrayMutant(
    'a LIST of scalars is sent as [1, 2], but has an array OID',
    (text) => formatBracketedList(parseArrayText(text) ?? []),
  ),
  'timestamp-with-t': defineValueMutant(
    'the text of a timestamp has a T between date and time',
    TIMESTAMPS,
    { text: (text) => text.replace(/^(\d+-\d\d-\d\d) /, '$1T') },
  ),
  'boolean-as-word': defineValueMutant(
    'the text of a BOOLEAN is true or false instead of t or f',
    ['bool'],
    {
      text: (text) => (text === 't' ? 'true' : 'false'),
    },
  ),
  'decimal-zeros-lost': defineValueMutant(
    'the text of a DECIMAL lacks its trailing zeros',
    ['numeric'],
    {
      text: (text) => text.replace(/^([^.]*)(?:\.0+|(\.\d*[1-9])0+)$/, '$1$2'),
    },
  ),
  'infinity-as-inf': defineValueMutant(
    'the text of an infinite FLOAT or DOUBLE is inf or -inf',
    FLOATS,
    {
      text: (text) => text.replace('Infinity', 'inf'),
    },
  ),
  'interval-with-months': defineValueMutant(
    'the text of an INTERVAL has "months" instead of "mons"',
    ['interval'],
    { text: (text) => text.replace(/\bmon(s?)\b/, 'month$1') },
  ),
  // Servers that give every column the same type.
  'every-oid-zero': defineColumnMutant('the OID of every column is 0', overrideColumnOid(0)),
  'every-oid-int8': defineColumnMutant(
    'the OID of every column is that of int8',
    overrideColumnOid(20),
  ),
  'every-oid-text': defineColumnMutant(
    'the OID of every column is that of text',
    overrideColumnOid(25),
  ),
}

/**
 * Defines a mutant that changes values of the given types. In text format, it also changes array
 * elements.
 */
export function defineValueMutant(
  summary: string,
  kinds: readonly PgKind[],
  { text, binary }: ValueChange,
): ProxyMutant {
  return defineResultMutant(summary, (result) =>
    mapResultCells(result, (cell, { oid, format }) => {
      const type = findPgTypeByOid(oid)
      if (!type || !kinds.includes(type.kind)) return cell
      // Strings have the same bytes in both formats.
      const isText = format === 0 || ['text', 'json'].includes(type.kind)
      if (type.isArray) return format === 0 && text ? mapElements(cell, text) : cell
      if (isText && text) return toCellBytes(text(cell.toString()))
      return format === 1 && binary ? binary(cell) : cell
    }),
  )
}

function toCellBytes(text: string | Buffer | null): Cell {
  return typeof text === 'string' ? Buffer.from(text) : text
}

/** Applies `change` to each array element. An unparsable array is left unchanged. */
function mapElements(cell: Buffer, change: NonNullable<ValueChange['text']>): Buffer {
  const changed = (element: ArrayElement): ArrayElement => {
    if (element === null) return null
    return typeof element === 'string'
      ? (change(element)?.toString() ?? null)
      : element.map(changed)
  }
  const elements = parseArrayText(cell.toString())
  return elements ? Buffer.from(formatPgArray(elements.map(changed))) : cell
}

/** Defines a mutant that changes whole arrays in text format. */
function defineArrayMutant(summary: string, change: (text: string) => string | null): ProxyMutant {
  return defineResultMutant(summary, (result) =>
    mapResultCells(result, (cell, { oid, format }) =>
      format === 0 && findPgTypeByOid(oid)?.isArray ? toCellBytes(change(cell.toString())) : cell,
    ),
  )
}

function formatBracketedList(elements: readonly ArrayElement[]): string {
  const texts = elements.map((element) =>
    Array.isArray(element) ? formatBracketedList(element) : (element ?? 'NULL'),
  )
  return `[${texts.join(', ')}]`
}

/** Treats the elements as a bitmap: the first element holds the first eight values as bits, and so on. */
function packArrayAsBitmap(array: Buffer): Buffer {
  const values: number[] = []
  const end = array.length
  // Skip the header: dimension count, NULL flag and element OID, then two numbers per dimension.
  const first = 12 + 8 * array.readInt32BE()
  for (let at = first; at < end; at += 4 + Math.max(array.readInt32BE(at), 0))
    values.push(array.readInt32BE(at) === 1 ? at + 4 : -1)
  const bits = values.map((at, bit) => (at >= 0 && array[at] === 1 ? 1 << (bit % 8) : 0))
  return patchCopy(array, (packed) => {
    for (const [index, at] of values.entries()) {
      const byte = bits.slice(8 * index, 8 * index + 8).reduce((one, other) => one | other, 0)
      if (at >= 0) packed[at] = byte
    }
  })
}

/** Copies the bytes and applies `write` to the copy. */
function patchCopy(bytes: Buffer, write: (copy: Buffer) => unknown): Buffer {
  const copy = Buffer.from(bytes)
  write(copy)
  return copy
}

/** Defines a mutant for integers that are sent as numeric because PostgreSQL has no integer type for them. */
function defineIntegerMutant(summary: string, change: (value: bigint) => bigint): ProxyMutant {
  return defineValueMutant(summary, ['numeric'], {
    text: (text) => (/^-?\d+$/.test(text) ? String(change(BigInt(text))) : text),
  })
}

function convertMonthsToDays(text: string): string {
  const count = (unit: string) => Number(new RegExp(`(?<!\\S)(\\S+) ${unit}`).exec(text)?.[1] ?? 0)
  const months = 12 * count('year') + count('mon')
  const days = count('day') + 30 * months
  return months === 0
    ? text
    : [`${days} days`, /(?<!\S)[^\s:]*:\S*$/.exec(text)?.[0]].join(' ').trim()
}

/** Reorders the entries in DuckDB's text for a struct or map, if all of them match `entry`. */
function reorderEntries(
  text: string,
  entry: RegExp,
  order: (entries: readonly string[]) => readonly string[],
): string {
  if (!text.startsWith('{') || !text.endsWith('}')) return text
  const entries = splitAtTopLevelCommas(text.slice(1, -1))
  return entries.every((one) => entry.test(one)) ? `{${order(entries).join(', ')}}` : text
}

/** Splits DuckDB's text of a nested value at the commas that are neither in quotes nor in brackets. */
export function splitAtTopLevelCommas(text: string): readonly string[] {
  const parts: string[] = []
  let [start, depth] = [0, 0]
  for (const { 0: word, index } of text.matchAll(/'[^'\\]*(?:\\.[^'\\]*)*'|[[{(]|[\]})]|, /g)) {
    if ('[{('.includes(word)) depth += 1
    else if (']})'.includes(word)) depth -= 1
    else if (word === ', ' && depth === 0) {
      parts.push(text.slice(start, index))
      start = index + word.length
    }
  }
  return [...parts, text.slice(start)]
}

/** Changes a column's declared type but not its values. */
function overrideColumnOid(oid: number): (column: DescribedColumn) => DescribedColumn {
  return (column) => ({ ...column, oid, size: findFixedSize(oid) ?? -1, modifier: -1 })
}
