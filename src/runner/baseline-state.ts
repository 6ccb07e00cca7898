import type { Trial } from '../execute/both-sides/trial.js'
import type { EventOf, RunEvent } from '../report/events.js'
import { eventsOfType } from '../report/summary.js'
import { excuseVanished } from '../triage/excuse/excuses.js'

type Hashes = EventOf<'case-finished'>['hashes']

/** A key for a plan together with its final state. Undefined if no state was read. */
function buildFinalStateKey(hashes: Hashes): string | undefined {
  return hashes?.states.length ? [hashes.plan, ...hashes.states].join() : undefined
}

/** Returns a predicate that checks whether a plan ended in the same state in the baseline run's log. */
export function createBaselineStateMatcher(log: readonly RunEvent[]): (hashes: Hashes) => boolean {
  const ends = new Set(
    eventsOfType(log, 'case-finished').flatMap(({ hashes }) => buildFinalStateKey(hashes) ?? []),
  )
  return (hashes) => ends.has(buildFinalStateKey(hashes) ?? '')
}

/**
 * Drops the state mismatch of a trial that also has another mismatch. A wrong state after a wrong
 * result is rarely reported, because it may be a consequence. The baseline therefore has no finding
 * for it, and it would count as new once the wrong result is accepted.
 */
export function dropMaskedStateMismatch(trial: Trial): Trial {
  const wrong = trial.verdicts.filter(({ verdict }) => verdict.kind === 'mismatch')
  const hidden = wrong.length > 1 && wrong.find(({ oracle }) => oracle.name === 'state')
  if (!hidden) return trial
  const verdicts = trial.verdicts.filter((one) => one !== hidden)
  return excuseVanished(
    trial,
    { ...trial, verdicts },
    { reason: 'baseline', evidence: 'the case ended in the same state' },
  )
}
