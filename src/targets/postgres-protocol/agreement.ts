import { setTimeout as pause } from 'node:timers/promises'
import type { StateReport, StateUnavailable } from '../../model/state.js'

type Reports = readonly (StateReport | StateUnavailable)[]

/** Delays between attempts. Their sum, about 5 seconds, is how long nodes may take to converge. */
const CATCH_UP_WAITS_MS = [20, 40, 80, 160, 320, 640, 1280, 2560]

/** Repeats `ask` until `isDone` accepts the result. After the last delay, returns the result regardless. */
export async function pollUntil<T>(
  ask: () => Promise<T>,
  isDone: (answer: T) => boolean,
  waitsMs: readonly number[] = CATCH_UP_WAITS_MS,
): Promise<T> {
  for (const waitMs of waitsMs) {
    const answer = await ask()
    if (isDone(answer)) return answer
    await pause(waitMs)
  }
  return ask()
}

/** Reads the state of all nodes until they agree, because a node with local reads may lag. */
export function readConvergedState(read: () => Promise<Reports>): Promise<Reports> {
  return pollUntil(read, areNodeStatesEqual)
}

/** Ignores nodes whose state cannot be read. */
export function areNodeStatesEqual(reports: Reports): boolean {
  const texts = reports.flatMap((report) =>
    report.kind === 'state' ? [JSON.stringify([...report.objects])] : [],
  )
  return new Set(texts).size <= 1
}
