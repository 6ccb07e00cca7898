import { clock } from '../../config/surroundings.js'
import type { Oracle } from '../../model/verdict.js'
import type { OpenedSides } from '../../sides/sides.js'
import type { KnownDifferences } from '../../triage/accepted/known-differences.js'
import type { Investigation } from '../../triage/investigate/investigate.js'
import type { RunRecord } from '../lifecycle/run-record.js'
import { buildTrialSettings } from '../registry.js'

/** How often a mismatch in one of the user's cases is rerun to confirm it. */
export const CONFIRM = 2

/** A run of existing cases. `investigation.signal` is aborted by Ctrl-C. */
export interface ReplayRun {
  readonly opened: OpenedSides
  readonly record: Pick<RunRecord, 'emit' | 'within' | 'withholding' | 'folder'>
  readonly investigation: Investigation
  readonly known: KnownDifferences
}

/** Logs a note about the subject. */
export function emitSubjectNote({ record, opened }: ReplayRun, detail: string): void {
  const target = opened.sides.subject.facts.name
  record.emit({ type: 'incident', kind: 'other', target, detail })
}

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
    confirm: CONFIRM,
    reduceBudgetMs: 0,
    nowMs: clock.nowMs,
  }
}
