import { isQuestion } from './case-tables.js'
import { mergeClaims } from './claims.js'
import { type Claim, type EventOf, factsOf } from './events.js'

interface RunEvidence {
  readonly stated: readonly EventOf<'claim'>[]
  readonly finished: readonly EventOf<'case-finished'>[]
  readonly notRun: readonly EventOf<'case-not-run'>[]
}

/** Lists the claims that a command has logged, and those that follow from its cases. */
export function listClaims(evidence: RunEvidence): readonly Claim[] {
  const stated = evidence.stated.map((event) => factsOf<'claim'>(event))
  return mergeClaims(stated.length > 0 ? stated : claimCases(evidence))
}

function claimCases({ finished, notRun }: RunEvidence): readonly Claim[] {
  const cases = finished.filter(({ workload }) => !isQuestion(workload))
  if (cases.length === 0) return []
  const judged = cases.filter(({ verdicts }) =>
    verdicts.some(({ verdict }) => verdict !== 'inconclusive'),
  )
  const asked = cases.length + notRun.length
  return [{ what: 'the results are correct', unit: 'case', asked, verified: judged.length }]
}
