import type { CaseId } from '../../core/plan.js'
import type { Sides } from '../../execute/both-sides/trial-settings.js'
import { buildFinding, type Finding } from '../group/finding.js'
import type { FoundMismatch } from '../group/identity/signature.js'
import { extractConcurrentExcerpt } from '../reduce/concurrent-excerpt.js'
import { truncateAtMismatch } from '../reduce/up-to-mismatch.js'

/** Builds the finding for a mismatch that no rerun can confirm. It fails the run. */
export function buildObserved(
  found: FoundMismatch,
  origin: { readonly sides: Sides; readonly from: CaseId | undefined; readonly observed: string },
): Finding {
  const { concurrent } = found.trial.evidence
  return concurrent
    ? buildFinding(extractConcurrentExcerpt(found, concurrent), {
        ...origin,
        plan: concurrent.plan,
      })
    : buildFinding(truncateAtMismatch(found, origin.sides), origin)
}
