import {
  agree,
  buildInternalError,
  defineOracle,
  type Evidence,
  findInternalReadError,
  saysInternalError,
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
function judgeInternalErrors(evidence: Evidence): Verdict {
  for (const { stepIndex, outcomes } of evidence.subject.records) {
    const failure = outcomes.find(saysInternalError)
    if (failure) return buildInternalError(failure, stepIndex)
  }
  const failure = findInternalReadError(evidence)
  return failure ? buildInternalError(failure, undefined) : agree()
}
