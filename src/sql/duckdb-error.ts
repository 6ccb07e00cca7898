import type { ErrorClass } from '../core/error-class.js'
import { createLookupTable } from '../core/word-table.js'

const CLASS_BY_PREFIX = createLookupTable<ErrorClass>({
  Parser: 'parser',
  Syntax: 'parser',
  Binder: 'binder',
  'Parameter Not Resolved': 'binder',
  Catalog: 'catalog',
  Conversion: 'conversion',
  Cast: 'conversion',
  'Mismatch Type': 'conversion',
  'Out of Range': 'out-of-range',
  Constraint: 'constraint',
  TransactionContext: 'transaction',
  Transaction: 'transaction',
  INTERRUPT: 'interrupt',
  Interrupt: 'interrupt',
  Dependency: 'dependency',
  'Not implemented': 'not-implemented',
  'Not Implemented': 'not-implemented',
  'Invalid Input': 'invalid-input',
  'Invalid Type': 'invalid-input',
  'Parameter Not Allowed': 'invalid-input',
  Permission: 'permission',
  IO: 'io',
  HTTP: 'io',
  'Out of Memory': 'out-of-memory',
  INTERNAL: 'internal',
  FATAL: 'internal',
  Serialization: 'internal',
})

/** Returns the prefix of a DuckDB error message, such as `Binder Error:`. */
export function extractErrorPrefix(message: string): string | undefined {
  return /^[A-Za-z ]+? Error:/.exec(message)?.[0]
}

export function classifyDuckDBError(message: string): ErrorClass {
  const prefix = /^([A-Za-z ]+?) Error:/.exec(message)?.[1]
  return (prefix !== undefined && CLASS_BY_PREFIX[prefix]) || 'other'
}

/**
 * Classifies a DuckDB error to which a server may have added a prefix, as in `execution failed:
 * Binder Error: ...`.
 */
export function classifyForwardedError(message: string): ErrorClass {
  const errorClass = classifyDuckDBError(message)
  if (errorClass !== 'other') return errorClass
  const at = /: [A-Z][A-Za-z ]+? Error: /.exec(message)?.index
  return at === undefined ? 'other' : classifyDuckDBError(message.slice(at + 2))
}
