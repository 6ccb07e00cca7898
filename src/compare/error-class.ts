import type { ErrorClass } from '../core/error-class.js'
import { type Failure, isInternalError } from '../core/outcome.js'
import { classifyForwardedError } from '../sql/duckdb-error.js'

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

/** Whether two failures can be the same error. Undefined if either side's class is unknown. */
export function isSameErrorClass(reference: Failure, subject: Failure): boolean | undefined {
  const [left, right] = [listPossibleErrorClasses(reference), listPossibleErrorClasses(subject)]
  if (left.length === 0 || right.length === 0) return undefined
  return left.some((name) => right.includes(name)) && !isOtherConflict(reference, subject)
}

/** DuckDB reports a duplicate key as a constraint error or, at COMMIT or beside another writer, as a transaction error. */
const KEY_CONFLICT = /duplicate key|conflict|constraint violat|violates \w+ (?:key )?constraint/i
const CLASS_OF_CONFLICT_STATE: Readonly<Record<string, ErrorClass>> = {
  '23': 'constraint',
  '40': 'transaction',
}

/**
 * Whether one error is a constraint error and the other a transaction error, although DuckDB's is not
 * about a key. Only for a key can a server report either class.
 */
export function isOtherConflict(reference: Failure, subject: Failure): boolean {
  if (reference.sqlstate !== undefined) return false
  const { errorClass, message } = reference
  const own = CLASS_OF_CONFLICT_STATE[subject.sqlstate?.slice(0, 2) ?? '']
  if (!own || own === errorClass || subject.errorClass === errorClass) return false
  if (errorClass === 'constraint') return !/duplicate key/i.test(message)
  return errorClass === 'transaction' && !KEY_CONFLICT.test(message)
}

const FEATURE_NOT_SUPPORTED = '0A000'

/** Matches "not supported" in English and in the languages into which PostgreSQL translates its messages. */
const UNSUPPORTED = new RegExp(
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
  return hasUnsupportedSqlstate(failure) && UNSUPPORTED.test(failure.message)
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

/** The classes of errors that deny a statement, rather than fail to execute it. */
const DENIALS: readonly ErrorClass[] = ['not-implemented', 'permission']
/** Servers use these classes if they have no specific SQLSTATE, so the message must give the reason. */
const UNSPECIFIC: readonly ErrorClass[] = ['other', 'internal', 'invalid-input']
/** "Replication failed" is not among these: that server has tried. */
const HARD_TO_REPLICATE = /determinis|volatile|cannot (?:be )?replicat|not replicable/i
const FORBIDDEN = /not (?:allowed|permitted)/i

/**
 * Whether the server says that it declines a statement. Any other error, such as a syntax error,
 * shows that it tried and failed. A single server may have replicas that the run does not know.
 * It must give that reason, or an error whose class is a denial.
 */
export function isDeliberateRejection(failure: Failure, isCluster: boolean): boolean {
  const { errorClass, message } = failure
  if (isInternalError(failure) || /syntax error/i.test(message)) return false
  const isDenial = DENIALS.includes(errorClass)
  if (!isDenial && !UNSPECIFIC.includes(errorClass)) return false
  if (HARD_TO_REPLICATE.test(message)) return true
  if (isCluster) return isDenial || UNSUPPORTED.test(message) || FORBIDDEN.test(message)
  const isMislabelled =
    hasUnsupportedSqlstate(failure) &&
    !['other', ...DENIALS].includes(classifyForwardedError(message))
  return isDenial && !isMislabelled
}

/** Whether the SQLSTATE says "feature not supported", regardless of the message. */
export function hasUnsupportedSqlstate({ sqlstate }: Failure): boolean {
  return sqlstate === FEATURE_NOT_SUPPORTED
}
