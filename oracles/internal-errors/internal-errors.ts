import {
  agree,
  defineOracle,
  describeOutcome,
  type Evidence,
  type Outcome,
  type Verdict,
} from '../../src/building-blocks.js'

/** Beside a reference, `differential` compares the errors of both sides. */
export const internalErrors = defineOracle({
  name: 'internal-errors',
  summary: 'No statement fails with an internal error of DuckDB.',
  judgesSubjectAlone: true,
  standsForReference: true,
  mayMissCanary: true,
  judge,
})

/** Only the first one counts: it may have invalidated the database, and then all later statements fail. */
function judge({ subject }: Evidence): Verdict {
  for (const { stepIndex, outcomes } of subject.records) {
    const failure = outcomes.find((one) => INTERNAL.test(messageOf(one)))
    if (!failure) continue
    return {
      kind: 'mismatch',
      mismatch: failure.kind === 'unknown' ? 'crash' : 'invariant',
      stepIndex,
      code: 'internal-error',
      // The message is part of the finding's id, so that each DuckDB bug has its own.
      facts: { detail: saidBy(failure) },
      summary: `an internal error, ${saidBy(failure)}`,
      reference: 'any other answer',
      subject: describeOutcome(failure),
      ignored: [],
    }
  }
  return agree()
}

/** A server may put words of its own before DuckDB's. Its SQLSTATE says little: some send XX000 with every error. */
const INTERNAL = /\bINTERNAL Error: /

/** The error, also where it has invalidated the database of an endpoint, which counts as a crash. */
function messageOf(outcome: Outcome): string {
  if (outcome.kind === 'error') return outcome.message
  return outcome.kind === 'unknown' && outcome.isInvalidated ? outcome.detail : ''
}

function saidBy(failure: Outcome): string {
  const [, text = ''] = messageOf(failure).split(INTERNAL)
  return (text.split('\n', 1)[0] ?? '').trim()
}
