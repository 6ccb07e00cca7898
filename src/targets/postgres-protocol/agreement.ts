import { setTimeout as pause } from 'node:timers/promises'
import type { StateReport, StateUnavailable } from '../../model/state.js'

type Reports = readonly (StateReport | StateUnavailable)[]

/** Waits between answers. Their sum, about 5 seconds, is the longest time that nodes may take to agree. */
const CATCH_UP_WAITS_MS = [20, 40, 80, 160, 320, 640, 1280, 2560]

/** Asks again until the answer is as it should be. After the last wait it gives the answer that there is. */
export async function askUntil<T>(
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

/** The state of all nodes. With local reads a node may lag, so it is read until they agree. */
export function agreeing(read: () => Promise<Reports>): Promise<Reports> {
  return askUntil(read, doAgree)
}

/** A node whose state cannot be read is not waited for. */
export function doAgree(reports: Reports): boolean {
  const texts = reports.flatMap((report) =>
    report.kind === 'state' ? [JSON.stringify([...report.objects])] : [],
  )
  return new Set(texts).size <= 1
}
