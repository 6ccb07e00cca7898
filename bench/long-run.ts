import { existsSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { Option } from 'commander'
import { parseDuration } from '../src/config/duration.js'
import { parseSeed } from '../src/generate/seed.js'
import { EVENTS_FILE } from '../src/report/event-log.js'
import { formatCount, formatDuration, formatRate } from '../src/report/numbers.js'
import { readEvents } from '../src/report/read-events.js'
import { createManagedFolder } from '../src/targets/processes/managed-folder.js'
import { benchmark, read } from './parts/arguments.js'
import { exitOnSignals, startCommand } from './parts/command.js'
import { median } from './parts/figures.js'
import { type Memory, ROLES, readMemory } from './parts/memory.js'

/** Multiples of `--duration`. */
const LENGTHS = { short: 1, long: 10 }
const SAMPLE_MS = 1000

const command = benchmark(
  'long-run',
  'Time and memory of goldeneye run on the lab, at the default length and at ten times that.',
)
  .addOption(new Option('--only <length>', 'default: both').choices(Object.keys(LENGTHS)))
  .option(
    '--duration <time>',
    'of the short run (default: 60s)',
    read((text) => parseDuration(text, 'the duration', SAMPLE_MS)),
  )
  .option(
    '--interval <time>',
    'between rows of the memory table (default: 1m)',
    read((text) => parseDuration(text, 'the interval', SAMPLE_MS)),
  )
  .option('--seed <number>', 'of both runs (default: 1)', read(parseSeed))
  .parse()
const {
  only,
  duration = 60_000,
  interval = 60_000,
  seed = 1n,
} = command.opts<{
  readonly only?: string
  readonly duration?: number
  readonly interval?: number
  readonly seed?: bigint
}>()

/** The times are milliseconds since the epoch, like the start time in the event log. */
interface Timing {
  readonly durationMs: number
  readonly spawnedAtMs: number
  readonly exitedAtMs: number
}

if (!existsSync('/proc/self/status')) command.error('there is no /proc: run this on Linux')
exitOnSignals()
for (const [length, factor] of Object.entries(LENGTHS))
  if (only === undefined || only === length) await measureRun(factor * duration)

async function measureRun(durationMs: number): Promise<void> {
  const words = ['run', '--seed', `${seed}`, '--duration', `${durationMs / 1000}s`]
  console.log(`goldeneye ${words.join(' ')}`)
  const folder = createManagedFolder('goldeneye-bench-')
  try {
    const spawnedAtMs = Date.now()
    const running = startCommand(words, folder.path)
    const stopWatching = watchMemory(running.pid)
    const exitCode = await running.exited.finally(stopWatching)
    const timing = { durationMs, spawnedAtMs, exitedAtMs: Date.now() }
    reportRun(join(running.findRunFolder(), EVENTS_FILE), timing)
    console.log(`  exit code ${exitCode}\n`)
  } finally {
    await folder.close()
  }
}

/**
 * Prints a row for each interval until the returned function is called. A single sample depends on
 * the running case and on garbage collection, so a row has the median and the peak of many.
 */
function watchMemory(pid: number): () => void {
  const startedMs = performance.now()
  let samples: Memory[] = []
  let rowCount = 0
  const flush = () => {
    const elapsed = formatDuration(performance.now() - startedMs)
    if (samples.length > 0)
      printRow(
        elapsed,
        ROLES.map((role) => formatMemory(samples, role)),
      )
    samples = []
    rowCount += 1
  }
  console.log('  resident memory in MB, sampled every second: median (peak)')
  printRow('until', ROLES)
  const timer = setInterval(() => {
    samples.push(readMemory(pid))
    if (performance.now() - startedMs >= (rowCount + 1) * interval) flush()
  }, SAMPLE_MS)
  return () => {
    clearInterval(timer)
    flush()
  }
}

function formatMemory(samples: readonly Memory[], role: keyof Memory): string {
  const megabytes = samples.map((sample) => sample[role] / 1e6)
  return `${formatCount(median(megabytes))} (${formatCount(Math.max(...megabytes))})`
}

function printRow(name: string, cells: readonly string[]): void {
  console.log(name.padStart(8) + cells.map((cell) => cell.padStart(16)).join(''))
}

/** The deadline and the rates count from the start of the event log, when both sides are open. */
function reportRun(file: string, { durationMs, spawnedAtMs, exitedAtMs }: Timing): void {
  const events = readEvents(file)
  const [first, last] = [events[0], events.at(-1)]
  if (first?.type !== 'run-started' || last?.type !== 'run-finished')
    throw new Error('the event log is incomplete, so the run has crashed')
  const startedAtMs = Date.parse(first.startedAt)
  const cases = events.flatMap((event) => (event.type === 'case-finished' ? [event] : []))
  const statements = cases.reduce((total, one) => total + one.statements, 0)
  const workers = events.findLast((event) => event.type === 'workers-chosen')?.count ?? 1
  const formatSeconds = (ms: number) => `${(ms / 1000).toFixed(1)} s`
  const lines = [
    `wall time ${formatSeconds(exitedAtMs - spawnedAtMs)}`,
    `startup ${formatSeconds(startedAtMs - spawnedAtMs)}`,
    `from the deadline to the exit ${formatSeconds(exitedAtMs - startedAtMs - durationMs)}`,
    `cases ${formatCount(cases.length)} (${formatRate(cases.length, last.t)})`,
    `statements ${formatCount(statements)} (${formatRate(statements, last.t)})`,
    `workers ${workers}`,
    `event log ${(statSync(file).size / 1e6).toFixed(2)} MB, ${formatCount(events.length)} events`,
    `result: ${last.reason}`,
    // The run's folder is deleted, so this is the only record of a finding.
    ...events.flatMap((event) =>
      event.type === 'finding-opened'
        ? `${event.workload} #${event.index}: ${event.mismatch.summary}`
        : [],
    ),
  ]
  for (const line of lines) console.log(`  ${line}`)
}
