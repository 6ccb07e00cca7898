import type { Concurrent } from '../../model/history.js'
import type { CaseId, Plan } from '../../model/plan.js'
import { unlessCutShort } from '../../trial/cut-short.js'
import type { Sides } from '../../trial/trial.js'
import { type FoundMismatch, signatureOf } from '../identity/signature.js'
import { storyOf } from './concurrent-excerpt.js'
import { countRuns, together } from './confirm.js'
import { findingOf } from './finding.js'
import type { Investigation, InvestigationResult } from './investigate.js'

/**
 * Concludes a mismatch that shows only while clients run concurrently. The whole run is repeated as often as a mismatch
 * is confirmed. The case is not reduced; an excerpt of its serial order shows what happened.
 */
export async function concludeRun(
  found: FoundMismatch,
  { concurrent, from, sides }: { concurrent: Concurrent; from: CaseId | undefined; sides: Sides },
  investigation: Investigation,
): Promise<InvestigationResult> {
  const plan = askedAfter(found, concurrent)
  const { oracle } = found
  const { signal, isBriefIfFlaky, confirm } = investigation
  const times = signal.aborted || (isBriefIfFlaky && !oracle.needsRepetition) ? 0 : confirm
  const again = await unlessCutShort(() =>
    countRuns(plan, signatureOf(found, sides.profile), sides, { ...investigation, times }),
  )
  // The original run counts, too: an acknowledged commit that is lost is a proof by itself, and no two runs are the same.
  const first = { seen: 1, of: 1, instead: [], last: undefined }
  const runs = again ? together(first, again) : first
  if (oracle.needsRepetition && (runs.of === 1 || runs.seen < runs.of)) {
    const doubt =
      runs.of === 1
        ? 'there was no time to run it again, which --duration gives'
        : `it showed in ${runs.seen} of ${runs.of} runs, which may be chance`
    return { kind: 'doubtful', because: `${found.mismatch.summary}; ${doubt}` }
  }
  return findingOf(storyOf(found, concurrent), { sides, from, plan, runs })
}

/** The plan of the run. Where the mismatch was found by a check, the plan also sends that check, after its clients. */
function askedAfter({ oracle, trial }: FoundMismatch, { plan }: Concurrent): Plan {
  const { evidence } = trial
  const serialEnd = evidence.plan.steps.length
  const checks = evidence.subject.checks?.map(({ check, outcome }) => {
    const isEnd = check.after === serialEnd
    return { check: isEnd ? { ...check, after: plan.steps.length } : check, outcome }
  })
  const asRun = { ...evidence, plan, subject: { ...evidence.subject, checks } }
  // The plans are not tried here, so the last one is used, which has the most general query.
  return oracle.askInPlan?.(asRun).at(-1) ?? plan
}
