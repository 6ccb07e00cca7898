import type { Sides } from '../execute/both-sides/trial-settings.js'
import type { Investigation, InvestigationResult } from './confirm/investigation.js'
import { KnownDifferences } from './excuse/known/known-differences.js'
import type { InvestigatorContext } from './explain/explanation.js'
import { ownSteps } from './explain/own-steps.js'
import { requestCause } from './explain/request-cause.js'
import type { WaitingDifference } from './group/queue.js'
import { triageMismatch } from './investigator.js'

/** Confirms, reduces and explains one mismatch outside of a run. Other mismatches of its reruns are ignored. */
export async function triageAlone(
  waiting: WaitingDifference,
  sides: Sides,
  investigation: Investigation,
): Promise<InvestigationResult | undefined> {
  const results: InvestigationResult[] = []
  const ignore = () => undefined
  const context: InvestigatorContext = {
    sides,
    investigation,
    known: new KnownDifferences([]),
    stale: new Map(),
    crashingSteps: new Set(),
    reportedWrites: [],
    origin: waiting.from,
    consider: async () => undefined,
    triageNow: async () => undefined,
    findCause: ignore,
    again: ignore,
    repeat: ignore,
    follows: ignore,
    reportAsSeen: ignore,
    conclude: (_, result) => void results.push(result),
  }
  await triageMismatch(waiting, context, [requestCause, ownSteps])
  return results[0]
}
