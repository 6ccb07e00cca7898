import { formatPgArray } from '../../../values/postgres/pg-array-text.js'
import { readBinaryArray } from '../../../values/postgres/pg-binary-array.js'
import { BINARY } from '../../../values/postgres/pg-binary-scalars.js'
import { duckTypeOfOid } from '../../../values/postgres/wire-canonical.js'
import { findPgTypeByOid, OID } from '../../../values/types/sql-types.js'
import { ProtocolError } from '../../../wire/server/protocol-error.js'
import { toWireType } from './wire-type.js'

/**
 * The DuckDB type for a declared OID. Undefined if there is no equivalent, and for numeric (see
 * numericType).
 */
export function getDuckDBTypeForOid(oid: number): string | undefined {
  return duckTypeOfOid(oid)?.name
}

/**
 * The OID of a DuckDB type in ParameterDescription. A type that DuckDB could not infer is reported
 * as text.
 */
export function getParameterOid(duckdbType: string): number {
  return duckdbType === 'UNKNOWN' ? OID.text : toWireType(duckdbType).oid
}

/** Converts a binary value of type `oid` to PostgreSQL's text format. */
export function decodeBinaryParameter(bytes: Buffer, oid: number): string {
  const { kind, isArray } = findPgTypeByOid(oid) ?? { kind: 'text', isArray: false }
  const cell = bytes.toString('latin1')
  const elements = isArray ? readBinaryArray(cell, kind) : undefined
  const text = isArray ? elements && formatPgArray(elements) : BINARY[kind](cell, 0, cell.length)
  if (text !== undefined) return text
  throw new ProtocolError('incorrect binary data format in bind parameter', '22P03', false)
}

const DECIMAL_DIGITS_MAX = 38
const HUGEINT_MAX = 1n << 127n

/** The narrowest type that holds a numeric exactly: HUGEINT, UHUGEINT, BIGNUM or DECIMAL; DOUBLE if none does. */
export function chooseNumericType(text: string): string {
  const [, whole = '', fraction] = /^\s*(?!\s)[+-]?(\d*)(?:\.(\d*))?\s*$/.exec(text) ?? []
  if (whole === '' && !fraction) return 'DOUBLE'
  if (fraction === undefined) return chooseIntegerType(BigInt(text.trim()))
  const width = whole.replace(/^0+/, '').length + fraction.length
  if (width > DECIMAL_DIGITS_MAX) return 'DOUBLE'
  return `DECIMAL(${Math.max(width, 1)},${fraction.length})`
}

function chooseIntegerType(value: bigint): string {
  if (value >= -HUGEINT_MAX && value < HUGEINT_MAX) return 'HUGEINT'
  return value > 0n && value < HUGEINT_MAX * 2n ? 'UHUGEINT' : 'BIGNUM'
}
