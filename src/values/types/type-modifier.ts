import { type DuckType, getBaseTypeName } from './duck-type.js'
import { getInnermostElementType } from './fitting-oid.js'
import { findPgTypeByOid, OID, type PgKind } from './sql-types.js'

/** The modifier of a type without parameters. */
const NONE = -1
/** PostgreSQL adds this to a text length or numeric precision when it encodes the modifier. */
const HEADER = 4
/** The modifier of an INTERVAL also names its fields, in the upper bits. */
const DIGITS_BITS = 0xffff
const DIGITS_MAX = 6

/** The fractional-second digits of DuckDB types that have fewer than TIMESTAMP. */
const DIGITS: Readonly<Record<string, number>> = { TIMESTAMP_S: 0, TIMESTAMP_MS: 3 }

const WITH_SECONDS: ReadonlySet<PgKind> = new Set([
  ...(['time', 'timetz', 'timestamp', 'timestamptz', 'interval'] as const),
])
const WITH_LENGTH: ReadonlySet<number> = new Set([OID.varchar, OID.bpchar])

/**
 * Describes what clients would read from a wrong type modifier, or returns undefined if it is fine.
 * The usual bug is 0 instead of -1, which makes JDBC clients drop fractional seconds.
 */
export function describeWrongModifier(
  type: DuckType,
  oid: number,
  modifier: number,
): string | undefined {
  const kind = findPgTypeByOid(oid)?.kind
  if (kind === undefined || modifier === NONE) return undefined
  if (WITH_SECONDS.has(kind)) {
    const digits = modifier & DIGITS_BITS
    const isCut = digits < (DIGITS[getBaseTypeName(getInnermostElementType(type))] ?? DIGITS_MAX)
    return isCut ? `${digits} digits after the second` : undefined
  }
  const hasHeader = kind === 'numeric' || WITH_LENGTH.has(oid)
  return hasHeader && modifier < HEADER ? 'a negative length' : undefined
}
