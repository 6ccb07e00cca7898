import { readdirSync, readFileSync } from 'node:fs'

/** Linux reports CPU time in hundredths of a second, whatever the kernel's own tick is. */
const TICKS_PER_SECOND = 100

/**
 * Returns the CPU seconds that this process and all its descendants have used, whether they are
 * running or have exited. A daemon that outlives its parent is not counted, and on a system without
 * /proc, neither are the other descendants.
 */
export function measureCpuSeconds(): number {
  const ticks = countTicks(process.pid)
  if (ticks > 0) return ticks / TICKS_PER_SECOND
  const { user, system } = process.cpuUsage()
  return (user + system) / 1e6
}

function countTicks(pid: number): number {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8')
    // The command name may contain spaces. Fields 14 to 17 are utime, stime, cutime and cstime.
    const times = stat
      .slice(stat.lastIndexOf(')') + 2)
      .split(' ')
      .slice(11, 15)
    const ticks = [...times.map(Number), ...listChildren(pid).map(countTicks)]
    return ticks.reduce((sum, one) => sum + one, 0)
  } catch {
    // The process exited meanwhile. Its time moves to its parent's cutime and cstime.
    return 0
  }
}

function listChildren(pid: number): number[] {
  return readdirSync(`/proc/${pid}/task`).flatMap((thread) => {
    try {
      const children = readFileSync(`/proc/${pid}/task/${thread}/children`, 'utf8')
      return children.split(' ').filter(Boolean).map(Number)
    } catch {
      // DuckDB's threads come and go.
      return []
    }
  })
}
