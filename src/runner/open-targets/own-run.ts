import { join } from 'node:path'
import { clock, THIS_RUN } from '../../config/surroundings.js'
import { homeDirectory } from '../../core/files/home-directory.js'
import {
  deleteRunMark,
  markRun,
  type RunState,
  runState,
} from '../../targets/processes/run-marks.js'

/** The number of open external endpoints, and whether this run left objects on any of them. */
let endpoints = 0
let hasLeftNames = false

/**
 * Writes a local marker that this run is alive, until the returned function is called. The marker
 * stays if cleanup was incomplete.
 */
export function markRunActive(): (end: { readonly isClean: boolean }) => void {
  if (endpoints === 0) markRun(getRunStateFolder(), THIS_RUN, clock.nowMs())
  endpoints += 1
  return ({ isClean }) => {
    endpoints -= 1
    hasLeftNames ||= !isClean
    if (endpoints === 0 && !hasLeftNames) deleteRunMark(getRunStateFolder(), THIS_RUN)
  }
}

export function lookUpRunState(run: string): RunState {
  return runState(getRunStateFolder(), run)
}

/** Under the user's home, because `clean` may run in a different working directory than `run`. */
function getRunStateFolder(): string {
  const state = process.env.XDG_STATE_HOME || join(homeDirectory(), '.local', 'state')
  return join(state, 'goldeneye', 'runs')
}
