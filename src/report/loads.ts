import type { CaseTables } from './case-tables.js'
import { formatCount, formatDuration, formatRate } from './numbers.js'
import type { ReportTable } from './report-table.js'

type CaseLoad = CaseTables['loads'][number]

/** Example: `attach-storm #0: 302 sessions in 12 s, 600 connections (50/s), 6,402 statements (534/s)`. */
export function loadText(load: CaseLoad): string {
  const { workload, index, sessions, elapsedMs, connections, statements } = load
  const rate = (count: number, noun: string) =>
    `${formatCount(count)} ${noun} (${formatRate(count, elapsedMs)})`
  const done = `${rate(connections, 'connections')}, ${rate(statements, 'statements')}`
  return `${workload} #${index}: ${formatCount(sessions)} sessions in ${formatDuration(elapsedMs)}, ${done}`
}

/** Describes goldeneye's own load, so that its slowness is not mistaken for the endpoint's. */
export function describeOwnLoad({ own }: CaseLoad): string {
  const { memoryBytesMax, pausedMs, pauseMsMax } = own
  const paused = `paused for ${formatDuration(pausedMs)} in total (longest pause ${formatDuration(pauseMsMax)}), which is subtracted from these latencies`
  return `goldeneye: ${formatCount(memoryBytesMax / 2 ** 20)} MB of memory, ${paused}`
}

export function loadTable(load: CaseLoad): ReportTable {
  const rows = load.waits.map((wait) => [
    wait.what,
    ...[wait.count, wait.failed].map(formatCount),
    ...[wait.p50Ms, wait.p90Ms, wait.p99Ms, wait.maxMs].map(formatDuration),
  ])
  const numbers = ['count', 'failed', 'p50', 'p90', 'p99', 'max']
  return { title: loadText(load), heads: ['operation', ...numbers], rows, numbers }
}
