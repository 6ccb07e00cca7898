import { execFile } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { constants, setPriority } from 'node:os'

const LEVELS = {
  low: constants.priority.PRIORITY_BELOW_NORMAL,
  normal: constants.priority.PRIORITY_NORMAL,
}

/** Sets the CPU priority of a detached child process and its process group, as far as the system permits. */
export function setGroupPriority(pid: number | undefined, level: keyof typeof LEVELS): void {
  if (pid === undefined) return
  const priority = LEVELS[level]
  // On Linux, setPriority reaches only one thread.
  execFile('renice', [`${priority}`, '-g', `${pid}`], (failure) => {
    if (failure) tryPriorityChange(() => setPriority(pid, priority))
  })
  // With Linux autogroups, a nice value only counts within a session, and a detached process has its own.
  tryPriorityChange(() => writeFileSync(`/proc/${pid}/autogroup`, `${priority}`))
}

function tryPriorityChange(change: () => void): void {
  try {
    change()
  } catch {
    // The user may not raise priorities, or the system has no autogroups.
  }
}
