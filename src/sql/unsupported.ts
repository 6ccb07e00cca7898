import { firstLine } from '../core/clip.js'
import type { ErrorClass } from '../core/error-class.js'
import { type Failure, isInternalError, type Outcome } from '../core/outcome.js'
import { classifyForwardedError } from './duckdb-error.js'
import { listPossibleErrorClasses } from './sqlstate-classes.js'

const FEATURE_NOT_SUPPORTED = '0A000'

/** Matches "not supported" in English and in the languages into which PostgreSQL translates its messages. */
export const UNSUPPORTED = new RegExp(
  [
    'not (?:yet |currently |been )*(?:supported|implemented)|not (?:yet |currently )?support|unsupported|unimplemented',
    'unterstütz|implementier|support[éeai]|soport|implément|implement[ae]|stöd',
    'поддерж|реализов|підтрим|реалізов|サポート|実装|支持|实现|지원|구현|მხარდა',
  ].join('|'),
  'i',
)

/** Phrases that PostgreSQL uses instead of "not supported" in some 0A000 errors. */
const NOT_ALLOWED = /\b(?:cannot|can't|must not|not allowed|not permitted|not possible|disabled)\b/i

/** Whether both the SQLSTATE and the message say that the endpoint lacks a feature. */
export function isUnsupportedError(failure: Failure): boolean {
  return (
    hasUnsupportedSqlstate(failure) && UNSUPPORTED.test(failure.message) && !isMalfunction(failure)
  )
}

const MALFUNCTIONS: readonly ErrorClass[] = ['io', 'out-of-memory', 'internal']

/** PostgreSQL gives this error of the operating system the SQLSTATE of a missing privilege. */
const FILE_ACCESS_DENIED = /": Permission denied/

/** Whether an error reports a broken disk, memory or engine. Its other words then mean nothing. */
function isMalfunction(failure: Failure): boolean {
  const { message, sqlstate = '' } = failure
  const classes = [classifyForwardedError(message), ...listPossibleErrorClasses(failure)]
  return (
    classes.some((one) => MALFUNCTIONS.includes(one)) ||
    /^XX00[12]$/.test(sqlstate) ||
    FILE_ACCESS_DENIED.test(message) ||
    isInternalError(failure)
  )
}

/**
 * A looser check for statements that succeed on the reference. Only a missing feature can explain
 * their error, so more phrases count.
 */
export function isUnsupportedValidSql(failure: Failure): boolean {
  const isOther = classifyForwardedError(failure.message) !== 'other'
  return (
    isUnsupportedError(failure) ||
    (hasUnsupportedSqlstate(failure) && !isOther && NOT_ALLOWED.test(failure.message))
  )
}

/** Whether the SQLSTATE says "feature not supported", regardless of the message. */
export function hasUnsupportedSqlstate({ sqlstate }: Failure): boolean {
  return sqlstate === FEATURE_NOT_SUPPORTED
}

const DENIAL_CLASSES: ReadonlySet<ErrorClass> = new Set([
  'not-implemented',
  'parser',
  'permission',
] satisfies ErrorClass[])
const NAME_ERROR_CLASSES: ReadonlySet<ErrorClass> = new Set([
  'binder',
  'catalog',
] satisfies ErrorClass[])

/**
 * Kinds of object that a plan creates. If the endpoint cannot find one, it has lost the object,
 * which is not a missing feature.
 */
const CASE_OBJECT_KIND =
  /\b(?:table|view|schema|relation|sequence|index|column|catalog|database|statement|portal)\b/i

/** The function exists, but the endpoint lost the type of an argument. */
const AMBIGUOUS = /best candidate function/

/** Errors for operations that the endpoint's administrator has disallowed. */
const FORBIDDEN = /\b(?:permission denied|configuration has been locked|in read-only mode)\b/i

/** A server that has no specific SQLSTATE must say so in these words. An "unsupported type" may be a bug of its encoder. */
const PLAINLY_UNSUPPORTED = /\b(?:is|are) not (?:yet )?(?:supported|implemented)\b/i

/** Whether an error says "not supported" in so many words, rather than as a syntax, name or permission error. */
export function saysNotSupported(failure: Failure): boolean {
  if (hasUnsupportedSqlstate(failure)) return isUnsupportedValidSql(failure)
  const classes = listPossibleErrorClasses(failure)
  const isUnspecific = classes.length === 0 || classes.includes('invalid-input')
  return (
    isUnspecific && PLAINLY_UNSUPPORTED.test(firstLine(failure.message)) && !isMalfunction(failure)
  )
}

/** Whether the error comes from DuckDB's own parser, rather than from one in front of it. */
export function isDuckDBSyntaxError(outcome: Outcome | undefined): outcome is Failure {
  return outcome?.kind === 'error' && classifyForwardedError(outcome.message) === 'parser'
}

/** DuckDB's error for a type or function whose extension is not loaded. */
const MISSING_EXTENSION = /is not in the catalog, but it exists in the \w+ extension/

/**
 * Whether a server says that it lacks a feature: with a syntax, unknown-name, permission or not-supported
 * error. This is the only such rule, and a feature is unsupported only after two of these errors.
 *
 * An unknown name does not count if the client created that object. A caller whose objects all have
 * `ownPrefix` in their names passes it. Otherwise any table, column or similar object counts as the client's.
 */
export function saysUnsupported(
  answer: Outcome | undefined,
  ownPrefix?: string,
): answer is Failure {
  if (answer?.kind !== 'error' || isMalfunction(answer)) return false
  if (FORBIDDEN.test(answer.message) || MISSING_EXTENSION.test(answer.message)) return true
  if (saysNotSupported(answer)) return true
  if (hasUnsupportedSqlstate(answer)) return false
  const classes = listPossibleErrorClasses(answer)
  if (classes.some((one) => DENIAL_CLASSES.has(one))) return true
  // The part after a prefix such as `Catalog Error: `.
  const bareMessage = firstLine(answer.message).replace(/^.*?\bError: /, '')
  const isOwnObject = ownPrefix
    ? bareMessage.includes(ownPrefix)
    : CASE_OBJECT_KIND.test(bareMessage)
  return (
    classes.some((one) => NAME_ERROR_CLASSES.has(one)) &&
    !isOwnObject &&
    !AMBIGUOUS.test(bareMessage)
  )
}
