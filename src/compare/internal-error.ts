import type { Outcome } from '../core/outcome.js'
import type { Mismatch } from '../core/verdict.js'
import { describeOutcome, summarizeSides } from './describe.js'

export function buildInternalError(
  failure: Outcome,
  stepIndex: number | undefined,
  detail: string = extractErrorDetail(failure),
): Mismatch {
  return {
    kind: 'mismatch',
    mismatch: failure.kind === 'unknown' ? 'crash' : 'invariant',
    stepIndex,
    code: 'internal-error',
    // The message is part of the finding's id, so that each DuckDB bug gets its own id.
    facts: { detail, ...summarizeSides(undefined, failure) },
    summary: `an internal error, ${detail}`,
    reference: 'any other answer',
    subject: describeOutcome(failure),
    ignored: [],
  }
}

export function saysInternalError(outcome: Outcome): boolean {
  return [INTERNAL, FATAL].some((words) => words.test(getErrorMessage(outcome)))
}

/**
 * Not anchored, because a server may prefix DuckDB's message. The SQLSTATE is ignored, because some
 * servers send XX000 for every error.
 */
const INTERNAL = /\bINTERNAL Error: /
/**
 * Matches an error that invalidates the database, such as a failed checkpoint, but not the errors
 * that follow it.
 */
const FATAL = /\bFATAL Error: (?!.*because of a previous fatal error)/

/**
 * Returns the error message, even if the error invalidated the endpoint's database and so was
 * recorded as a crash.
 */
function getErrorMessage(outcome: Outcome): string {
  if (outcome.kind === 'error') return outcome.message
  return outcome.kind === 'unknown' && outcome.isInvalidated ? outcome.detail : ''
}

function extractErrorDetail(failure: Outcome): string {
  const message = getErrorMessage(failure)
  const [, text = ''] = message.split(INTERNAL.test(message) ? INTERNAL : FATAL)
  return (text.split('\n', 1)[0] ?? '').trim()
}
