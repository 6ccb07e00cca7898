import { ReconnectingTarget } from '../../execute/both-sides/reconnecting-target.js'
import type { Sides } from '../../execute/both-sides/trial-settings.js'
import type { EventBody } from '../../report/events.js'
import { buildNote } from '../../report/note.js'
import type { CampaignSettings } from '../../runner/campaign-settings.js'
import type { OpenedSides } from '../../runner/open-targets/sides.js'
import { BaselineJudge } from '../check/expectations/baseline-judge.js'
import { applyRecordedRules, extractRules } from '../check/expectations/suite/manifest.js'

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
    if ((workers?.count ?? 1) > 1) emit(buildNote(sides.subject.facts.name, detail))
    return new BaselineJudge(
      { ...options, sides, settings: { ...options.settings, opensInOrder: true } },
      new ReconnectingTarget(baseline.subject, { nowMs, pause, signal }),
      emit,
    )
  }
}
