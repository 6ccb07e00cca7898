import { readdirSync, readFileSync } from 'node:fs'
import { setTimeout as pause } from 'node:timers/promises'

/** Each poll reads two files for every process on the machine. */
const POLL_MS = 100

/** A process as listed in Linux's /proc. */
export interface Process {
  readonly pid: number
  readonly parent: number
  readonly commandLine: string
  /** The start time in clock ticks. Process ids wrap around, so they do not give the order. */
  readonly started: number
}

/** All children of a process, and theirs. */
export function descendants(pid: number): readonly Process[] {
  const all = processes()
  const below = (parent: number): readonly Process[] =>
    all.filter((one) => one.parent === parent).flatMap((one) => [one, ...below(one.pid)])
  return below(pid)
}

/** The index of `starttime` in /proc/<pid>/stat, counted after the command name (proc(5), field 22). */
const STARTED = 19

/** All processes, oldest first. */
function processes(): readonly Process[] {
  return readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .flatMap((name) => {
      try {
        const stat = readFileSync(`/proc/${name}/stat`, 'utf8')
        const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ')
        const [state, parent] = fields
        // Ignore zombies, which hold no resources.
        if (state === 'Z') return []
        const started = Number(fields[STARTED])
        return [{ pid: Number(name), parent: Number(parent), commandLine: shown(name), started }]
      } catch {
        return [] // The process has already exited.
      }
    })
    .sort((one, other) => one.started - other.started)
}

function shown(pid: string): string {
  return readFileSync(`/proc/${pid}/cmdline`, 'utf8').replaceAll('\0', ' ').trim()
}

/** Waits until all these processes have exited. Only the test's timeout limits the wait. */
export async function untilGone(those: readonly Process[]): Promise<void> {
  const isLeft = ({ pid, commandLine }: Process) =>
    processes().some((one) => one.pid === pid && one.commandLine === commandLine)
  while (those.some(isLeft)) await pause(POLL_MS)
}

/** The reference's process with its DuckDB instance. */
export function duckdbChildren(pid: number): readonly Process[] {
  return descendants(pid).filter(({ commandLine }) => commandLine.includes('duckdb/child'))
}

/** The nodes of the lab. */
export function labNodes(pid: number): readonly Process[] {
  return descendants(pid).filter(({ commandLine }) => commandLine.includes('lab/node-main'))
}
