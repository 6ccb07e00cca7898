import { createLookupTable } from '../model/word-table.js'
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
  const judged = finished
    .findLast((one) => one.workload === workload && one.index === index)
    ?.verdicts.find(({ oracle }) => oracle === 'cluster-guarantees')
  if (!what || !judged) return []
  const because = judged.verdict === 'inconclusive' ? judged.because : undefined
  const verified = judged.verdict === 'inconclusive' ? 0 : 1
  const next = 'see "Guarantees" in docs/reference/faults.md'
  return [{ what, unit: 'case', asked: 1, verified, because, next }]
}
