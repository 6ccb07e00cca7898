import { Interrupted } from '../../core/errors.js'
import type { TrialSettings } from '../../execute/both-sides/trial-settings.js'

/** One mismatch has used up its share of the triage time. The run itself continues. */
export class DeadlinePassed extends Interrupted {}

/**
 * Returns settings that prevent executions from starting after the deadline. A running one
 * finishes, so nothing has to be canceled.
 */
export function applyDeadline(
  settings: TrialSettings,
  isPassed: () => boolean,
  Passed: new () => Interrupted = DeadlinePassed,
): TrialSettings {
  // Every execution starts by asking for a scope.
  const nextScope = () => {
    if (isPassed()) throw new Passed()
    return settings.nextScope()
  }
  return { ...settings, nextScope }
}
