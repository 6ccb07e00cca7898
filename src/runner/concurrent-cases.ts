import type { LostConnection } from '../execute/execute.js'
import type { Plan } from '../model/plan.js'
import { ignoreLossOrInterrupt } from '../trial/cut-short.js'
import type { Sides } from '../trial/trial.js'
import { findExclusiveAccessReason } from './exclusive-access.js'
import {
  type SupportedTrial,
  SupportedTrials,
  type TrialContext,
} from './refusals/supported-trials.js'
import { runInWorkerPool } from './worker-pool.js'

/** A case whose plan has been generated. */
export interface ReadyCase {
  readonly plan: Plan
}

export interface CaseRun {
  readonly part: SupportedTrial
  readonly elapsedMs: number
}

interface ConcurrentRunContext<Ready> extends Omit<TrialContext, 'sides' | 'untilReached'> {
  readonly lanes: readonly Sides[]
  readonly signal: AbortSignal
  readonly nowMs: () => number
  /** Supplies more cases when a worker is idle. It is no longer called once a case has to run alone. */
  readonly more: () => readonly Ready[]
  readonly onRunning: (running: readonly Ready[]) => void
  readonly onDone: (ready: Ready, run: CaseRun) => void
  readonly onLost: (ready: Ready, lost: LostConnection) => void
}

/** Runs cases concurrently, and skips those that must run alone. */
export async function runCasesConcurrently<Ready extends ReadyCase>(
  cases: readonly Ready[],
  {
    lanes,
    signal,
    nowMs,
    more,
    onRunning,
    onDone,
    onLost,
    ...context
  }: ConcurrentRunContext<Ready>,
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
  await runInWorkerPool(first, { lanes, signal, more: next }, async (ready, sides) => {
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
    const part = await ignoreLossOrInterrupt(() => trials.run(ready.plan)).finally(() =>
      running.delete(ready),
    )
    if (part) onDone(ready, { part, elapsedMs: nowMs() - startedMs })
  })
}

/**
 * Whether a plan must not run concurrently with others, because it uses shared server state or has
 * its own clients.
 */
export function mustRunAlone(plan: Plan): boolean {
  return plan.clients !== undefined || findExclusiveAccessReason(plan) !== undefined
}
