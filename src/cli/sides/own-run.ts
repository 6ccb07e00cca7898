import { join } from 'node:path'
import { homeDirectory } from '../../files/home-directory.js'
import { forgetRun, markRun, type RunState, runState } from '../../targets/processes/run-marks.js'
import { clock, THIS_RUN } from '../surroundings.js'

/** How many endpoints are open that outlive this process, and whether names of this run were left on one. */
let endpoints = 0
let hasLeftNames = false

/** Notes on this machine that this run is alive, until the returned function is called. The note stays where names were left. */
export function beginOnEndpoint(): (end: { readonly isClean: boolean }) => void {
  if (endpoints === 0) markRun(runsFolder(), THIS_RUN, clock.nowMs())
  endpoints += 1
  return ({ isClean }) => {
    endpoints -= 1
    hasLeftNames ||= !isClean
    if (endpoints === 0 && !hasLeftNames) forgetRun(runsFolder(), THIS_RUN)
  }
}

export function runNamed(run: string): RunState {
  return runState(runsFolder(), run)
}

/** In the user's home and not in the working directory, because `clean` may be called in another one than `run`. */
function runsFolder(): string {
  const state = process.env.XDG_STATE_HOME || join(homeDirectory(), '.local', 'state')
  return join(state, 'goldeneye', 'runs')
}
