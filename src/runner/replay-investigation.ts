import { clock } from '../config/surroundings.js'
import type { Oracle } from '../core/verdict.js'
import type { Investigation } from '../triage/confirm/investigation.js'
import { CONFIRMATION_RUNS } from '../triage/confirm/reruns.js'
import { buildTrialSettings } from './build-trial-settings.js'
import type { OpenedSides } from './open-targets/sides.js'

/** The settings for triaging existing cases, without reducing them. */
export function buildReplayInvestigation(
  { perturbed, disturbances }: OpenedSides,
  given: {
    readonly oracles: readonly Oracle[]
    readonly signal: AbortSignal
    readonly timeoutMs: number
  },
): Investigation {
  const { oracles, signal, timeoutMs } = given
  return {
    oracles,
    signal,
    perturbed,
    disturbances,
    settings: buildTrialSettings(timeoutMs),
    confirm: CONFIRMATION_RUNS,
    reduceBudgetMs: 0,
    nowMs: clock.nowMs,
  }
}
