import type { ErrorClass } from '../core/error-class.js'
import type { Failure } from '../core/outcome.js'
import { classifyForwardedError } from './duckdb-error.js'

/**
 * Looked up by the full SQLSTATE, then by its first two characters. Servers disagree on binder
 * versus catalog errors, so 42 maps to both.
 */
const CLASSES_BY_SQLSTATE: Readonly<Record<string, readonly ErrorClass[]>> = {
  '42601': ['parser', 'binder'],
  '42501': ['permission', 'invalid-input'],
  '42': ['binder', 'catalog'],
  '3D': ['binder', 'catalog'],
  '3F': ['binder', 'catalog'],
  '22003': ['out-of-range', 'conversion'],
  '22': ['conversion', 'out-of-range', 'invalid-input'],
  '23': ['constraint', 'transaction'],
  '25': ['transaction'],
  '2D': ['transaction'],
  '40': ['transaction', 'constraint'],
  '57014': ['interrupt'],
  '2B': ['dependency', 'catalog'],
  '0A': ['not-implemented'],
  '53': ['out-of-memory'],
  '58': ['io'],
}

/** Returns the error classes that a failure may belong to, or an empty list if its code is unknown. */
export function listPossibleErrorClasses(failure: Failure): readonly ErrorClass[] {
  const { sqlstate, errorClass, message } = failure
  if (sqlstate === undefined) return errorClass === 'other' ? [] : [errorClass]
  const known = CLASSES_BY_SQLSTATE[sqlstate] ?? CLASSES_BY_SQLSTATE[sqlstate.slice(0, 2)]
  if (known) return known
  const prefix = classifyForwardedError(message)
  return prefix === 'other' ? [] : [prefix]
}
