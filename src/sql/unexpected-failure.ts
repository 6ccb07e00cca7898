import type { Expected, ExpectedFailure, UnexpectedFailure } from '../core/expected-failure.js'
import {
  type Failure,
  isDiskFull,
  isInternalError,
  isNotSent,
  isSuccess,
  type Outcome,
  type Unknown,
} from '../core/outcome.js'
import { listPossibleErrorClasses } from './sqlstate-classes.js'
import { saysUnsupported } from './unsupported.js'

/** Returns the first failure that a request has not declared. This is the only such rule, whoever has sent the request. */
export function findUnexpectedFailure(
  outcomes: readonly Outcome[],
  expected: Expected,
): UnexpectedFailure['outcome'] | undefined {
  if (expected.includes('anything')) return undefined
  return outcomes
    .filter((one) => !isSuccess(one))
    .find((one) => {
      if (one.kind === 'violation') return true
      if (one.kind === 'unknown') return !isExpectedSilence(one, expected)
      return !isNotSent(one) && !isDiskFull(one) && !expected.some((it) => covers(it, one))
    })
}

/** A server that ends a connection to resolve a conflict says so, as a PostgreSQL standby does. */
function isExpectedSilence(lost: Unknown, expected: Expected): boolean {
  if (lost.isSent === false || lost.isCut || lost.isTooLarge) return true
  if (lost.reason === 'timeout') return expected.includes('timeout')
  if (lost.isInvalidated) return false
  return (
    expected.includes('closed') || (expected.includes('conflict') && /conflict/.test(lost.detail))
  )
}

const UNAVAILABLE_SQLSTATE = /^(?:08|53[34]00|57P0|40003)/
const LOCK_NOT_AVAILABLE = '55P03'
/** System errors, and corrupted data or indexes. */
const FAULT_SQLSTATE = /^(?:58|XX00[12])/

/** Some servers send the same SQLSTATE for every error, so only their words tell its class. */
const WORDS: Readonly<Record<string, RegExp>> = {
  transaction: /conflict|concurrent|transaction|serializ|deadlock/i,
  catalog: /not exist|not found|already exists/i,
  constraint: /duplicate|unique|constraint/i,
}

function covers(expected: ExpectedFailure, error: Failure): boolean {
  const { sqlstate = '', errorClass, message } = error
  if (isInternalError(error)) return expected === 'internal'
  if (typeof expected === 'function') return expected(error)
  if (UNAVAILABLE_SQLSTATE.test(sqlstate)) return expected === 'unavailable'
  if (errorClass === 'io' || FAULT_SQLSTATE.test(sqlstate)) return expected === 'io'
  if (expected === 'rejection') return true
  if (expected === 'unsupported') return saysUnsupported(error)
  if (expected === 'conflict' && sqlstate === LOCK_NOT_AVAILABLE) return true
  const wanted = expected === 'conflict' ? 'transaction' : expected
  const classes: readonly string[] = listPossibleErrorClasses(error)
  if (classes.length === 0) return WORDS[wanted]?.test(message) ?? false
  return errorClass === wanted || classes.includes(wanted)
}
