import {
  agree,
  defineOracle,
  describeOutcome,
  type Evidence,
  type Mismatch,
  type Outcome,
  summarizeSides,
  type Verdict,
} from '../../src/building-blocks.js'

/** For runs without a reference. With one, `differential` compares both sides' errors. */
export const internalErrors = defineOracle({
  name: 'internal-errors',
  summary: 'No statement fails with an internal DuckDB error.',
  judgesSubjectAlone: true,
  standsForReference: true,
  mayMissCanary: true,
  judge: judgeInternalErrors,
})

/**
 * Reports only the first internal error, which may have invalidated the database and made all later
 * statements fail.
 */
function judgeInternalErrors({ subject }: Evidence): Verdict {
  for (const { stepIndex, outcomes } of subject.records) {
    const failure = outcomes.find(
      (one) => INTERNAL.test(getErrorMessage(one)) || FATAL.test(getErrorMessage(one)),
    )
    if (failure) return buildInternalError(failure, stepIndex)
  }
  return agree()
}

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
