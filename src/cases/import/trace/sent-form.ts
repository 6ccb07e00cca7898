import { UsageError } from '../../../core/errors.js'
import { formatLimit } from '../../../core/limits.js'
import {
  type Delivery,
  type Parameter,
  type Statement,
  UNTYPED,
  type WireForm,
} from '../../../core/statement.js'
import { replaceNumbered } from '../../../sql/parameters.js'
import { duckdbTextOf } from '../../../values/duckdb/canonical-to-duckdb.js'
import { anyDuckType } from '../../../values/types/duck-type.js'
import type { BoundForm } from '../original-form.js'
import { printUntypedLiteral } from '../untyped-value.js'
import type { TracedParameter } from './trace-lines.js'

export interface SentForm {
  readonly sql: string
  readonly delivery?: Delivery
  readonly sent?: Partial<Pick<Statement, 'params' | 'wire' | 'copyData'>>
  readonly leftOut?: string
  /** Set if `sql` has literals in place of untyped parameters. */
  readonly bound?: BoundForm
}

type Fields = Readonly<Record<string, unknown>>

/** Reads the optional fields of a statement (see StatementLine). Throws UsageError. */
export function readSentForm(fields: Fields, place: string): SentForm {
  const sql = typeof fields.sql === 'string' ? fields.sql : ''
  const delivery = (['extended', 'prepared'] as const).find((known) => known === fields.delivery)
  const leftOut = typeof fields.left_out === 'string' ? fields.left_out : undefined
  if (delivery === undefined) return leftOut === undefined ? { sql } : { sql, leftOut }
  const params = readParameters(fields.params, place)
  const unknown = params.find(({ hex, oid }) => hex !== undefined && oid !== undefined)
  const why = unknown && `has a binary parameter of an unknown type (OID ${unknown.oid})`
  const bound = inlineUntypedParameters(sql, params)
  const wire = parseWireForm(fields, bound.params, place)
  const sent = { params: bound.params, ...(wire && { wire }) }
  const all = params.map(
    (one) => toTypedParameter(one) ?? { type: UNTYPED, text: one.text ?? null },
  )
  const isInlined = bound.params.length < all.length
  return {
    sql: bound.sql,
    delivery,
    sent,
    leftOut: leftOut ?? why,
    ...(isInlined && { bound: { sql, params: all } }),
  }
}

function readParameters(value: unknown, place: string): readonly TracedParameter[] {
  if (value === undefined) return []
  if (Array.isArray(value) && value.every(isParameter)) return value
  throw new UsageError(
    `${place}: "params" is not a list of parameters.`,
    'A parameter is written like {"type":"INTEGER","text":"5"}.',
  )
}

function isParameter(value: unknown): value is TracedParameter {
  if (typeof value !== 'object' || value === null) return false
  const { type, text, hex, oid } = value as Fields
  const isText = text === null || typeof text === 'string'
  return (
    (isText || (typeof hex === 'string' && /^(?:[0-9a-f]{2})*$/.test(hex))) &&
    ['string', 'undefined'].includes(typeof type) &&
    ['number', 'undefined'].includes(typeof oid)
  )
}

/** A case file allows nine digits for the fetch size, which is within the protocol's limit. */
const FETCH_ROWS_MAX = 999_999_999

function isFetchSize(value: unknown): value is number {
  const isWhole = typeof value === 'number' && Number.isInteger(value)
  return isWhole && value >= 0 && value <= FETCH_ROWS_MAX
}

function parseWireForm(
  fields: Fields,
  params: readonly Parameter[],
  place: string,
): WireForm | undefined {
  const { fetch_rows: fetchRows } = fields
  if (fetchRows !== undefined && !isFetchSize(fetchRows))
    throw new UsageError(
      `${place}: "fetch_rows" is not a whole number from 0 to ${formatLimit(FETCH_ROWS_MAX)}.`,
      'It is the number of rows that each Execute asks for, as in "fetch_rows":100.',
    )
  // The two sides write lists differently in text format, so list parameters are sent in binary.
  const isBinary = fields.parameters === 'binary' || params.some(({ type }) => type.endsWith(']'))
  const wire: WireForm = {
    ...(isBinary && params.length > 0 && { parameters: 'binary' }),
    ...(fields.results === 'binary' && { results: 'binary' }),
    ...(fetchRows !== undefined && fetchRows > 0 && { fetchRows }),
    ...(fields.describe_only === true && { describeOnly: true }),
  }
  return Object.keys(wire).length === 0 ? undefined : wire
}

/** Inlines untyped parameters into the SQL, and renumbers the rest. */
function inlineUntypedParameters(sql: string, traced: readonly TracedParameter[]) {
  const typed = traced.map(toTypedParameter)
  if (typed.every((one) => one !== undefined)) return { sql, params: typed }
  const params = typed.filter((one) => one !== undefined)
  const text = replaceNumbered(sql, (number, tokens, at) => {
    const known = typed[number - 1]
    if (known) return `$${params.indexOf(known) + 1}`
    const value = traced[number - 1]?.text
    return value === null ? 'NULL' : value && printUntypedLiteral(value, tokens, at)
  })
  return { sql: text, params }
}

const RECORDED_LIST = /^(?:\[|\]|NULL|, )*"/

/** A binary value of unknown type is assumed to be bytea. */
function toTypedParameter({ type, text, hex }: TracedParameter): Parameter | undefined {
  if (hex !== undefined) return { type: 'BLOB', text: hex.replaceAll(/../g, '\\x$&') }
  if (type === undefined || text === undefined) return undefined
  // `record` writes the elements of a list as JSON strings, whose escapes DuckDB does not share.
  const isRecordedList = type.endsWith(']') && RECORDED_LIST.test(text ?? '')
  return { type, text: isRecordedList ? duckdbTextOf(text, anyDuckType(type)) : text }
}
