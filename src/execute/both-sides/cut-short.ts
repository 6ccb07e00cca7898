import { Interrupted, TargetLost } from '../../core/errors.js'

/** Errors that prevent a rerun: the target was lost, or the run was interrupted or ran out of time. */
export type CutShort = TargetLost | Interrupted

export function isCutShort(error: unknown): error is CutShort {
  return error instanceof TargetLost || error instanceof Interrupted
}

/** Returns the result of `act`, or undefined if it throws TargetLost or Interrupted. */
export async function ignoreLossOrInterrupt<T>(act: () => Promise<T>): Promise<T | undefined> {
  try {
    return await act()
  } catch (error) {
    if (isCutShort(error)) return undefined
    throw error
  }
}
