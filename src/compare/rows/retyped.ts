import type { Column, Row, Rows } from '../../core/outcome.js'
import { stripRawTextTags } from '../../values/canonical.js'
import { duckdbTextOf } from '../../values/duckdb/canonical-to-duckdb.js'
import { sentText } from '../../values/postgres/cell-encoding.js'
import { createBinaryReader } from '../../values/postgres/from-pg-binary.js'
import { getTextReader } from '../../values/postgres/from-pg-text.js'
import { duckTypeOfOid } from '../../values/postgres/wire-canonical.js'
import { getBaseTypeName, parseDuckType } from '../../values/types/duck-type.js'
import { isFittingOid } from '../../values/types/fitting-oid.js'
import { ARRAY_OIDS, OID } from '../../values/types/sql-types.js'
import { typeName } from '../describe.js'
import { readAs } from './read-values.js'

/**
 * Converts one column of the subject's result to the reference's type. A value that differs only
 * because of its type becomes the reference's value: `1.5` for `1.50`, `2024-02-29 00:00:00` for
 * `2024-02-29`, or a number sent as text. Text that is not a valid value of the type is marked, so
 * that it still differs.
 */
export function retypeColumn(reference: Rows, subject: Rows, index: number): Rows {
  const [wanted, told] = [reference.columns[index], subject.columns[index]]
  if (!wanted || !told) return subject
  const same = indexValuesByTextForm(reference.rows, index, wanted)
  const mark = (cell: string) => `not ${typeName(wanted.type)}: ${cell}`
  const isBinary = told.type.kind === 'pg' && told.type.format === 'binary'
  const readers = isBinary ? listValidBinaryReaders(wanted) : []
  const rows = subject.rows.map((row: Row): Row => {
    const sent = row[index] ?? null
    if (sent === null) return row
    const cell = isBinary ? sent : sentText(sent, told.type)
    const read = parseAsReferenceType(cell, wanted)
    const forms = [
      `text ${read}`,
      ...listValueTextForms(readAs(cell, told.type) ?? cell, told),
      ...readers
        .flatMap((one) => one(cell) ?? [])
        .map((value) => `text ${stripRawTextTags(value)}`),
    ]
    const found = forms.map((form) => same.get(form))
    return row.with(index, found.find((value) => value !== undefined) ?? read ?? mark(cell))
  })
  return { ...subject, columns: subject.columns.with(index, { ...told, type: wanted.type }), rows }
}

/** A binary value with a wrong OID may still use the layout of a correct OID. */
function listValidBinaryReaders({ type }: Column) {
  if (type.kind !== 'duckdb') return []
  const wanted = parseDuckType(type.name)
  return [...Object.values(OID), ...ARRAY_OIDS]
    .filter((oid) => isFittingOid(wanted, oid))
    .map((oid) => createBinaryReader(wanted, oid))
}

/**
 * Parses a cell as the reference's type. For example, PostgreSQL's `t` is still a BOOLEAN even if
 * it has the OID of text.
 */
function parseAsReferenceType(cell: string, { type }: Column): string | undefined {
  return type.kind === 'duckdb' ? getTextReader(parseDuckType(type.name))(cell) : undefined
}

/** Indexes a reference column's values by every form in which a subject may send them. */
function indexValuesByTextForm(
  rows: readonly Row[],
  index: number,
  column: Column,
): ReadonlyMap<string, string> {
  const values = new Map<string, string>()
  for (const row of rows) {
    const cell = row[index] ?? null
    if (cell === null) continue
    for (const form of listValueTextForms(cell, column))
      if (!values.has(form)) values.set(form, cell)
  }
  return values
}

/** Lists the forms of a value: unchanged, as DuckDB prints it, and as a normalized number or timestamp. */
function listValueTextForms(cell: string, column: Column): readonly string[] {
  const type = column.type.kind === 'duckdb' ? parseDuckType(column.type.name) : undefined
  const printed = type && duckdbTextOf(cell, type)
  const plain = isText(column) ? [] : [`plain ${normalizeNumberOrTimestamp(cell)}`]
  return [
    `text ${stripRawTextTags(cell)}`,
    ...(printed == null ? [] : [`text ${printed}`]),
    ...plain,
  ]
}

function isText({ type }: Column): boolean {
  const known = type.kind === 'duckdb' ? parseDuckType(type.name) : duckTypeOfOid(type.oid)
  return known !== undefined && getBaseTypeName(known) === 'VARCHAR'
}

/** Strips the zeros that a number or timestamp has only because of its type. */
function normalizeNumberOrTimestamp(cell: string): string {
  if (/^-?\d+(?:\.\d+)?$/.test(cell)) return trimTrailingZeros(cell)
  if (/^-?\d+(?:\.\d+)?e[+-]?\d+$/i.test(cell)) return trimTrailingZeros(expandExponent(cell))
  const moment = cell.replace(/([+-]00)(?::00)*$/, '')
  return moment
    .replace(/(:\d\d\.\d*?)(?<!0)0+(?= BC|$)/, '$1')
    .replace(/\.(?= BC|$)/, '')
    .replace(/ 00:00:00(?= BC|$)/, '')
}

function trimTrailingZeros(number: string): string {
  return number.includes('.') ? number.replace(/\.?(?<!0)0+$/, '') : number
}

function expandExponent(number: string): string {
  return Number.isInteger(Number(number)) ? BigInt(Number(number)).toString() : number
}
