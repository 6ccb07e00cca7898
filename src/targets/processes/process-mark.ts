import { execFileSync } from 'node:child_process'
import { readFileSync, readlinkSync } from 'node:fs'
import { hostname } from 'node:os'

/** Identifies a process reliably. The pid alone is not enough, because pids are reused. */
export interface ProcessMark {
  readonly pid: number
  /** The start time in the operating system's format, or null if it is unavailable. */
  readonly started: string | null
  /** The host, boot and container. The pid is only meaningful within them. */
  readonly where: string
}

export function markOfThisProcess(): ProcessMark {
  return {
    pid: process.pid,
    started: readStartTime(process.pid) ?? null,
    where: readMachineIdentity(),
  }
}

/** Whether the process is running. `unknown` if it belongs to a different machine, container or boot. */
export function checkProcessState({
  pid,
  started,
  where,
}: ProcessMark): 'alive' | 'dead' | 'unknown' {
  if (where !== readMachineIdentity()) return 'unknown'
  if (!processExists(pid)) return 'dead'
  const now = readStartTime(pid)
  return now === undefined || started === null || now === started ? 'alive' : 'dead'
}

function processExists(pid: number): boolean {
  try {
    process.kill(pid, 0)
    return true
  } catch (error) {
    // The process exists and belongs to another user.
    return (error as NodeJS.ErrnoException).code === 'EPERM'
  }
}

function readMachineIdentity(): string {
  const boot = tryOrUndefined(() => readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim())
  const container = tryOrUndefined(() => readlinkSync('/proc/self/ns/pid'))
  return [hostname(), boot, container].filter((part) => part !== undefined).join(' ')
}

/** The index of the start time in /proc/<pid>/stat, counted after the name of the command (proc(5), field 22). */
const STARTED = 19

/** Reads a process's start time from /proc on Linux, and from ps elsewhere. */
function readStartTime(pid: number): string | undefined {
  const stat = tryOrUndefined(() => readFileSync(`/proc/${pid}/stat`, 'utf8'))
  if (stat !== undefined) return stat.slice(stat.lastIndexOf(')') + 2).split(' ')[STARTED]
  const asked = tryOrUndefined(() =>
    execFileSync('ps', ['-o', 'lstart=', '-p', String(pid)], {
      encoding: 'utf8',
      env: { PATH: '/usr/bin:/bin', LC_ALL: 'C', TZ: 'UTC' },
      stdio: ['ignore', 'pipe', 'ignore'],
    }),
  )
  return asked?.trim() || undefined
}

function tryOrUndefined<T>(ask: () => T): T | undefined {
  try {
    return ask()
  } catch {
    return undefined // Not supported on this system.
  }
}
