import type { EventOf, RunEvent } from '../report/events.js'
import { of } from '../report/summary.js'
import type { Trial } from '../trial/trial.js'

type Hashes = EventOf<'case-finished'>['hashes']

/** A plan and the state that it has left. Undefined where no state was read. */
function endOf(hashes: Hashes): string | undefined {
  return hashes?.states.length ? [hashes.plan, ...hashes.states].join() : undefined
}

/** Says whether a plan has left the same state in the run of this log. */
export function endsAsIn(log: readonly RunEvent[]): (hashes: Hashes) => boolean {
  const ends = new Set(of(log, 'case-finished').flatMap(({ hashes }) => endOf(hashes) ?? []))
  return (hashes) => ends.has(endOf(hashes) ?? '')
}

/**
 * A wrong state behind a wrong answer is seldom a finding, because it may follow from that. So the baseline has none for it, and it
 * would count as new once the answer is accepted.
 */
export function withoutHiddenState(trial: Trial): Trial {
  const wrong = trial.verdicts.filter(({ verdict }) => verdict.kind === 'mismatch')
  const hidden = wrong.length > 1 && wrong.find(({ oracle }) => oracle.name === 'state')
  return hidden ? { ...trial, verdicts: trial.verdicts.filter((one) => one !== hidden) } : trial
}
