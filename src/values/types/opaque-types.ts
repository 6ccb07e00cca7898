import { type DuckType, getBaseTypeName } from './duck-type.js'
import { listChildTypes } from './loss-on-wire.js'
import { SCALAR_SPELLINGS } from './sql-types.js'

/** Scalar types whose value is determined by their text. Each has its own decoder. */
const READABLE = new Set(SCALAR_SPELLINGS)

const known = new WeakMap<DuckType, boolean>()

/**
 * Whether values must be compared as whole texts, because a UNION, a VARIANT, or JSON in a list
 * cannot be parsed unambiguously.
 */
export function isTextual(type: DuckType): boolean {
  return known.getOrInsertComputed(type, () => computeIsTextual(type))
}

function computeIsTextual(type: DuckType): boolean {
  if (type.id === 'UNION') return true
  if (type.id === 'SCALAR') return !READABLE.has(type.name)
  const isList = type.id === 'LIST' || type.id === 'ARRAY'
  return listChildTypes(type).some(
    (one) => isTextual(one) || (isList && getBaseTypeName(one) === 'JSON'),
  )
}
