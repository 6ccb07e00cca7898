import { readdirSync, readFileSync } from 'node:fs'

/** The median. For an even count, returns the upper of the two middle values. */
export function median(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? 0
}

/** Example: `83.3 %`. */
export function percent(part: number, whole: number): string {
  return `${((100 * part) / whole).toFixed(1)} %`
}

/** Linux counts a process's time in hundredths of a second. */
const TICKS_PER_SECOND = 100

/** CPU seconds used by this process and its descendants. Returns NaN if there is no /proc. */
export function cpuSeconds(): number {
  const processes = processesOf('/proc')
  if (processes.length === 0) return Number.NaN
  const mine = new Set([process.pid])
  for (let size = 0; size < mine.size;) {
    size = mine.size
    for (const { pid, parent } of processes) if (mine.has(parent)) mine.add(pid)
  }
  const ticks = processes.map(({ pid, ticks }) => (mine.has(pid) ? ticks : 0))
  return ticks.reduce((total, one) => total + one, 0) / TICKS_PER_SECOND
}

function processesOf(directory: string) {
  try {
    const pids = readdirSync(directory).filter((name) => /^\d+$/.test(name))
    return pids.flatMap((name) => statOf(`${directory}/${name}/stat`))
  } catch {
    return []
  }
}

/** The process name in parentheses may contain anything, so the fields are read after the last `)`. */
function statOf(file: string) {
  try {
    const text = readFileSync(file, 'utf8')
    const fields = text
      .slice(text.lastIndexOf(')') + 2)
      .split(' ')
      .map(Number)
    // User and system time of the process itself, and of its children that have exited.
    const ticks = fields.slice(11, 15).reduce((total, one) => total + one, 0)
    return [{ pid: Number.parseInt(text, 10), parent: fields[1] ?? 0, ticks }]
  } catch {
    return [] // The process has exited.
  }
}
