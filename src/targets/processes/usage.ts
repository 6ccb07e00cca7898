import { readdirSync, readFileSync } from 'node:fs'
import type { ProcessUsage } from '../../core/target.js'

/**
 * Sums the resource usage of processes and their descendants. Undefined if none is running or there
 * is no /proc, as on macOS.
 */
export function sumProcessTreeUsage(roots: readonly number[]): ProcessUsage | undefined {
  const usages = listProcessTree(roots).flatMap((pid) => readProcessUsage(pid) ?? [])
  if (usages.length === 0) return undefined
  return usages.reduce((sum, one) => ({
    handles: sum.handles + one.handles,
    memoryBytes: sum.memoryBytes + one.memoryBytes,
  }))
}

/** Returns undefined if the process has exited. */
function readProcessUsage(pid: number): ProcessUsage | undefined {
  try {
    const status = readFileSync(`/proc/${pid}/status`, 'utf8')
    // RssAnon excludes shared memory, such as PostgreSQL's buffers.
    const kilobytes = /^RssAnon:\s*(\d+) kB$/m.exec(status)?.[1]
    const handles = readdirSync(`/proc/${pid}/fd`).length
    return { handles, memoryBytes: Number(kilobytes ?? 0) * 1024 }
  } catch {
    return undefined
  }
}

function listProcessTree(roots: readonly number[]): readonly number[] {
  const children = groupPidsByParent()
  const all: number[] = []
  for (
    let next = [...roots];
    next.length > 0;
    next = next.flatMap((pid) => children.get(pid) ?? [])
  )
    all.push(...next)
  return all
}

function groupPidsByParent(): ReadonlyMap<number, readonly number[]> {
  const children = new Map<number, number[]>()
  for (const pid of listProcessIds()) {
    const parent = readParentPid(pid)
    if (parent !== undefined) children.getOrInsert(parent, []).push(pid)
  }
  return children
}

function listProcessIds(): readonly number[] {
  try {
    return readdirSync('/proc').map(Number).filter(Number.isInteger)
  } catch {
    return []
  }
}

function readParentPid(pid: number): number | undefined {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8')
    // The command name may contain spaces and parentheses. The state and the parent pid follow it.
    return Number(stat.slice(stat.lastIndexOf(')') + 2).split(' ')[1])
  } catch {
    return undefined
  }
}
