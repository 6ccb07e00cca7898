import type { Outcome } from '../../../core/outcome.js'
import type { ConnectFailure } from './connect-failure.js'

/** The outcome of a connection attempt that the run's deadline interrupted. */
export const DEADLINE_OUTCOME: Outcome = {
  kind: 'unknown',
  reason: 'timeout',
  detail: 'no answer to the login before the time of the run was over',
  isSent: false,
  isCut: true,
}

/** Converts a failed connection attempt to an outcome. */
export function connectFailureToOutcome({ message, sqlstate, obstacle }: ConnectFailure): Outcome {
  if (obstacle === 'banned') return { kind: 'error', errorClass: 'not-sent', message }
  if (sqlstate !== undefined) {
    const reason = message.replace(/^.*? does not accept the connection: /, '')
    return { kind: 'error', errorClass: 'other', sqlstate, message: reason }
  }
  if (obstacle === 'starting' || /\btime/.test(message))
    return { kind: 'unknown', reason: 'timeout', detail: 'no answer to the login', isSent: false }
  const detail = obstacle === 'crowded' ? 'it closed the connection during the login' : message
  return { kind: 'unknown', reason: 'connection-lost', detail, isSent: false }
}
