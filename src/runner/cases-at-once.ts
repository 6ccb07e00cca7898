import type { LostConnection } from '../execute/execute.js'
import type { Plan } from '../model/plan.js'
import { unlessCutShort } from '../trial/cut-short.js'
import type { Sides } from '../trial/trial.js'
import { eachInLanes } from './each-in-lanes.js'
import { exclusiveReason } from './exclusive-access.js'
import {
  type SupportedTrial,
  SupportedTrials,
  type TrialContext,
} from './refusals/supported-trials.js'

/** A case whose plan is made, and that may run beside others. */
export interface ReadyCase {
  readonly plan: Plan
}

export interface CaseRun {
  readonly part: SupportedTrial
  readonly elapsedMs: number
}

interface AtOnceContext<Ready> extends Omit<TrialContext, 'sides' | 'untilReached'> {
  readonly lanes: readonly Sides[]
  readonly signal: AbortSignal
  readonly nowMs: () => number
  /** Gives the next cases when a lane has nothing to do. It is asked as long as no case has to run by itself. */
  readonly more: () => readonly Ready[]
  readonly onRunning: (running: readonly Ready[]) => void
  readonly onDone: (ready: Ready, run: CaseRun) => void
  readonly onLost: (ready: Ready, lost: LostConnection) => void
}

/** Runs cases at the same time, but for those that must run alone. */
export async function runAtOnce<Ready extends ReadyCase>(
  cases: readonly Ready[],
  { lanes, signal, nowMs, more, onRunning, onDone, onLost, ...context }: AtOnceContext<Ready>,
): Promise<void> {
  let hasExclusive = false
  const shareable = (taken: readonly Ready[]) => {
    const found = taken.filter(({ plan }) => !mustRunAlone(plan))
    hasExclusive ||= found.length < taken.length
    return found
  }
  const first = shareable(cases)
  if (first.length < 2) return
  const running = new Set<Ready>()
  const next = () => (hasExclusive ? [] : shareable(more()))
  await eachInLanes(first, { lanes, signal, more: next }, async (ready, sides) => {
    const startedMs = nowMs()
    running.add(ready)
    onRunning([...running])
    const settings = { ...context.settings, onLost: (lost: LostConnection) => onLost(ready, lost) }
    const trials = new SupportedTrials({
      ...context,
      settings,
      sides,
      untilReached: (act) => act(),
    })
    const part = await unlessCutShort(() => trials.run(ready.plan)).finally(() =>
      running.delete(ready),
    )
    if (part) onDone(ready, { part, elapsedMs: nowMs() - startedMs })
  })
}

/** Whether no other case may run beside this one: it uses what all of them share, or has clients of its own. */
export function mustRunAlone(plan: Plan): boolean {
  return plan.clients !== undefined || exclusiveReason(plan) !== undefined
}
