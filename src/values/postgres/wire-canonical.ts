import type { Cell, DeclaredType } from '../../core/outcome.js'
import { listText } from '../canonical.js'
import { formatBytesAsHex } from '../text/byte-string.js'
import { type DuckType, parseDuckType } from '../types/duck-type.js'
import { findPgTypeByOid, NAMES_BY_KIND, type PgKind } from '../types/sql-types.js'
import { type ArrayElement, parseArrayText } from './pg-array-text.js'
import { readBinaryArray } from './pg-binary-array.js'
import { BINARY } from './pg-binary-scalars.js'
import { getScalarReader } from './scalar-readers.js'

const DUCKDB_TYPES: Readonly<Record<PgKind, string>> = {
  ...NAMES_BY_KIND,
  oid: 'UINTEGER',
  jsonb: 'JSON',
}

const DECIMAL_DIGITS_MAX = 38
const MODIFIER_HEADER = 4

/**
 * Maps an OID to a DuckDB type. Undefined for unknown OIDs, and for a numeric that has no precision
 * or is too large for DECIMAL.
 */
export function duckTypeOfOid(oid: number, modifier = -1): DuckType | undefined {
  const known = findPgTypeByOid(oid)
  if (!known) return undefined
  const name =
    known.kind === 'numeric' ? mapModifierToDecimalType(modifier) : DUCKDB_TYPES[known.kind]
  if (name === undefined) return undefined
  return parseDuckType(known.isArray ? `${name}[]` : name)
}

/** The type modifier of numeric(p,s) has p in its upper 16 bits and s in its lower 16 bits. */
function mapModifierToDecimalType(modifier: number): string | undefined {
  const bits = modifier - MODIFIER_HEADER
  const [width, scale] = [bits >> 16, bits & 0xffff]
  const fits = modifier >= MODIFIER_HEADER && width >= 1 && width <= DECIMAL_DIGITS_MAX
  return fits && scale <= width ? `DECIMAL(${width},${scale})` : undefined
}

/** A text or bytes that are not a value of the expected type. */
export class DecodeError extends Error {
  override readonly name = 'DecodeError'
  constructor(
    readonly text: string,
    readonly type: string,
  ) {
    super(`not a ${type}: ${JSON.stringify(text)}`)
  }
}

/**
 * Converts a cell to canonical text using only its declared type, so that text and binary give the
 * same result. Undefined for unknown OIDs.
 */
export function wireCanonical(cell: Cell, from: DeclaredType): Cell | undefined {
  if (cell === null || from.kind === 'duckdb' || from.isRead) return cell
  const known = findPgTypeByOid(from.oid)
  if (!known) return undefined
  const isBinary = from.format === 'binary'
  const text = known.isArray
    ? canonicalizeArray(
        isBinary ? readBinaryArray(cell, known.kind) : parseArrayText(cell),
        known.kind,
      )
    : canonicalizeScalar(cell, known.kind, isBinary)
  if (text === undefined)
    throw new DecodeError(isBinary ? formatBytesAsHex(cell) : cell, `oid ${from.oid}`)
  return text
}

function canonicalizeScalar(cell: string, kind: PgKind, isBinary: boolean): string | undefined {
  return isBinary ? BINARY[kind](cell, 0, cell.length) : TEXT[kind](cell)
}

/** The elements of a binary array are already canonical, and reading them again does not change them. */
function canonicalizeArray(
  elements: readonly ArrayElement[] | undefined,
  kind: PgKind,
): string | undefined {
  if (!elements) return undefined
  const texts: string[] = []
  for (const element of elements) {
    const text = canonicalizeArrayElement(element, kind)
    if (text === undefined) return undefined
    texts.push(text)
  }
  return listText(texts)
}

function canonicalizeArrayElement(element: ArrayElement, kind: PgKind): string | undefined {
  if (element === null) return 'NULL'
  if (typeof element !== 'string') return canonicalizeArray(element, kind)
  const text = TEXT[kind](element)
  return text === undefined ? undefined : JSON.stringify(text)
}

const TEXT = Object.fromEntries(
  Object.entries(DUCKDB_TYPES).map(([kind, name]) => [
    kind,
    kind === 'numeric' ? normalizeNumericText : getScalarReader(name),
  ]),
) as Readonly<Record<PgKind, (text: string) => string | undefined>>

/** Keeps trailing zeros after the decimal point, and removes leading zeros and the sign of a zero. */
function normalizeNumericText(text: string): string | undefined {
  const special = /^([+-]?)(nan|inf(?:inity)?)$/i.exec(text)
  if (special) return formatNonFiniteNumber(special[1] === '-', special[2]?.toLowerCase() === 'nan')
  const [, sign, whole = '', fraction = ''] = /^([+-]?)(\d*)(?:\.(\d*))?$/.exec(text) ?? []
  if (whole + fraction === '') return undefined
  const size = `${whole.replace(/^0+(?=\d)/, '') || '0'}${fraction === '' ? '' : `.${fraction}`}`
  return sign === '-' && /[1-9]/.test(size) ? `-${size}` : size
}

function formatNonFiniteNumber(isNegative: boolean, isNan: boolean): string {
  if (isNan) return 'nan'
  return isNegative ? '-inf' : 'inf'
}
