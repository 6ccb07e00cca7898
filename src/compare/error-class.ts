import type { ErrorClass } from '../core/error-class.js'
import { type Failure, isInternalError } from '../core/outcome.js'
import { classifyForwardedError } from '../sql/duckdb-error.js'
import { listPossibleErrorClasses } from '../sql/sqlstate-classes.js'
import { hasUnsupportedSqlstate, UNSUPPORTED } from '../sql/unsupported.js'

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
function isOtherConflict(reference: Failure, subject: Failure): boolean {
  if (reference.sqlstate !== undefined) return false
  const { errorClass, message } = reference
  const own = CLASS_OF_CONFLICT_STATE[subject.sqlstate?.slice(0, 2) ?? '']
  if (!own || own === errorClass || subject.errorClass === errorClass) return false
  if (errorClass === 'constraint') return !/duplicate key/i.test(message)
  return errorClass === 'transaction' && !KEY_CONFLICT.test(message)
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
