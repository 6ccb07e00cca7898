import { GUARANTEES_ORACLE } from '../core/verdict.js'
import { createLookupTable } from '../core/word-table.js'
import type { Claim, EventOf } from './events.js'
import type { CaseFaults } from './faults.js'

const CLAIMS = createLookupTable({
  quorum: 'a minority acknowledges no write',
  readiness: 'a ready node serves clients',
  'damaged-storage': 'a damaged node serves no wrong data',
  backup: 'a backup restores',
})

/** A guarantee is a claim of its own, so that surviving writes cannot hide a check that did not happen. */
export function buildGuaranteeClaims(
  { workload, index, guarantee = '' }: CaseFaults,
  finished: readonly EventOf<'case-finished'>[],
): readonly Claim[] {
  const what = CLAIMS[guarantee]
  const end = finished.findLast((one) => one.workload === workload && one.index === index)
  // The oracle does not apply to a guarantee that the cluster has not declared.
  if (!what || !end || end.notJudgedBy?.includes(GUARANTEES_ORACLE)) return []
  const judged = end.verdicts.find(({ oracle }) => oracle === GUARANTEES_ORACLE)
  const because = judged ? judged.because : `the oracle ${GUARANTEES_ORACLE} was not selected`
  const verified = judged && judged.verdict !== 'inconclusive' ? 1 : 0
  const next = 'see "Guarantees" in docs/reference/faults.md'
  return [{ what, unit: 'case', asked: 1, verified, because, next }]
}
