/**
 * DuckDB's exception types, plus `crash` (a process died) and `not-sent` (blocked, because the
 * statement could change objects outside the case).
 */
export const ERROR_CLASSES = [
  'parser',
  'binder',
  'catalog',
  'conversion',
  'out-of-range',
  'constraint',
  'transaction',
  'interrupt',
  'dependency',
  'not-implemented',
  'invalid-input',
  'permission',
  'io',
  'out-of-memory',
  'internal',
  'crash',
  'other',
  'not-sent',
] as const

export type ErrorClass = (typeof ERROR_CLASSES)[number]

/** The SQLSTATEs of a commit that lost a race: duplicate key and serialization failure. */
export const RACE_SQLSTATES: ReadonlySet<string | undefined> = new Set(['23505', '40001'])

/** A DuckLake client retries a commit if the lower-cased error message contains one of these. */
export const RETRY_WORDS = ['primary key', 'unique', 'conflict', 'concurrent'] as const

export function isToldToRetry(message: string): boolean {
  return RETRY_WORDS.some((word) => message.toLowerCase().includes(word))
}
