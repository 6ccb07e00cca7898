import { setTimeout as pause } from 'node:timers/promises'

const RETRY_MS = 20

/** Cancels until the statement ends, because a single request may arrive before it starts. */
export async function cancelUntil<T>(running: Promise<T>, cancel: () => unknown): Promise<T> {
  for (let isOver = false; !isOver;) {
    await cancel()
    isOver = await Promise.race([running.then(() => true), pause(RETRY_MS, false)])
  }
  return running
}
