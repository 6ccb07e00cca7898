import { type Failure, isInternalError, type Outcome } from '../core/outcome.js'
import type { Profile } from '../core/profile.js'
import type { Statement } from '../core/statement.js'

/** An array as PostgreSQL writes it, in a string literal. */
const ARRAY_LITERAL = /'\{[^']*(?:''[^']*)*\}'/

/** DuckDB's errors for a name that does not exist, which no translation causes. */
const MISSING_NAME = /\bnot found\b|\bdoes not (?:exist|have a column)\b/i

/**
 * Whether the reference's error is due to the translation of a statement, and says nothing about the user's
 * original. DuckDB then lacks its syntax, or cannot read the literal that stands for an array parameter. An error
 * about the data, such as a violated constraint, is the expected result of the original too.
 */
export function isTranslationError(
  { sql, isOriginal }: Statement,
  [reference, subject]: readonly [Failure, Outcome],
  profile: Profile,
): boolean {
  const { errorClass, message } = reference
  if (subject.kind === 'unknown' || subject.kind === 'violation' || isInternalError(subject))
    return false
  if (errorClass === 'parser' || errorClass === 'not-implemented') return isOriginal === true
  // A server with DuckDB's dialect must fail on the translation too, if that is what it got.
  if (!isOriginal && profile.sql !== 'postgres') return false
  if (errorClass === 'conversion') return ARRAY_LITERAL.test(message)
  return errorClass === 'binder' && ARRAY_LITERAL.test(sql) && !MISSING_NAME.test(message)
}
