import { BaselineJudge } from '../../expectations/baseline-judge.js'
import { applyRecordedRules, extractRules } from '../../expectations/suite/manifest.js'
import type { EventBody } from '../../report/events.js'
import type { CampaignSettings } from '../../runner/campaign-settings.js'
import type { OpenedSides } from '../../sides/sides.js'
import { ReconnectingTarget } from '../../trial/reconnecting-target.js'
import type { Sides } from '../../trial/trial-settings.js'

/** With a baseline, its capabilities and rules apply to both servers, so the run does not adapt to a regression. */
export function applyBaselineRules({ sides, baseline }: OpenedSides): Sides {
  if (!baseline) return sides
  return { ...sides, profile: applyRecordedRules(sides.profile, extractRules(baseline.profile)) }
}

export function createBaselineJudge(
  { baseline }: OpenedSides,
  emit: (event: EventBody) => void,
): CampaignSettings['createJudge'] {
  if (!baseline) return undefined
  return (sides, options) => {
    const { nowMs, pause, signal, workers } = options
    const detail = 'with --baseline, cases run one at a time; use --shard instead of --workers'
    if ((workers?.count ?? 1) > 1)
      emit({ type: 'incident', kind: 'other', target: sides.subject.facts.name, detail })
    return new BaselineJudge(
      { ...options, sides, settings: { ...options.settings, opensInOrder: true } },
      new ReconnectingTarget(baseline.subject, { nowMs, pause, signal }),
      emit,
    )
  }
}
