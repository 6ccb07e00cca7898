import { existsSync, readFileSync } from 'node:fs'
import { availableParallelism, cpus } from 'node:os'
import { join } from 'node:path'
import { EVENTS_FILE } from '../src/report/event-log.js'
import { readEvents } from '../src/report/read-events.js'
import { createManagedFolder } from '../src/targets/processes/managed-folder.js'
import { benchmark, count } from './parts/arguments.js'
import { measureBareRate } from './parts/bare-rate.js'
import { exitOnSignals, startCommand } from './parts/command.js'
import { startDelayingProxy } from './parts/delaying-proxy.js'
import { openBoth } from './sides.js'

interface Options {
  readonly subject?: string
  readonly cases: number
  readonly workers: readonly number[]
  readonly roundTrip: number
  readonly commit: number
}

interface Measurement {
  readonly statements: number
  readonly seconds: number
  readonly cpuSeconds: number
  readonly exitCode: number | null
}

const TICKS_PER_SECOND = 100
const SEED = 1n

const command = benchmark('throughput', 'Statements per second of the run command, with startup.')
  .argument('[workload]', 'as of goldeneye run', 'typed-mutations')
  .option(
    '--subject <target>',
    'as of goldeneye run (default: a three-node lab by URL, with the delays)',
  )
  .option('--cases <n>', 'in each run', count, 60)
  .option(
    '--workers <list>',
    'one run for each count, such as 1,4',
    (text) => text.split(',').map(count),
    [1],
  )
  .option('--round-trip <ms>', 'the distance of the lab', Number, 20)
  .option('--commit <ms>', 'the time that the lab takes for a commit', Number, 10)
  .parse()
const options = command.opts<Options>()

if (!existsSync('/proc/self/stat')) command.error('there is no /proc: run this on Linux')
exitOnSignals()
const lab = options.subject ? undefined : await openBoth('lab')
try {
  const nodes = lab?.endpoints ?? []
  const delays = { roundTripMs: options.roundTrip, commitMs: options.commit }
  const ports = await Promise.all(nodes.map(({ port }) => startDelayingProxy(port, delays)))
  const hosts = ports.map((port) => `127.0.0.1:${port}`).join()
  const login = [nodes[0]?.user, nodes[0]?.password].filter(Boolean).join(':')
  await printRuns(
    options.subject ?? `postgres://${login}@${hosts}/${nodes[0]?.database}?sslmode=disable`,
  )
} finally {
  await lab?.close()
}

async function printRuns(subject: string): Promise<void> {
  console.log(`${availableParallelism()} cores of ${cpus()[0]?.model}, Node ${process.version}\n`)
  console.log(
    '| Workers | Statements | Per second | Per CPU second | Speedup | Exit code |\n|---|---|---|---|---|---|',
  )
  let firstRate: number | undefined
  for (const workers of options.workers) {
    const { statements, seconds, cpuSeconds, exitCode } = await measureRun(subject, workers)
    const rate = statements / seconds
    firstRate ??= rate
    const rates = [
      rate.toFixed(1),
      (statements / cpuSeconds).toFixed(0),
      (rate / firstRate).toFixed(2),
    ]
    console.log(`| ${[workers, statements, ...rates, exitCode].join(' | ')} |`)
  }
  if (subject !== 'duckdb') return
  const bare = await measureBareRate(command.processedArgs[0], SEED, options.cases)
  // A comparison must execute each statement twice.
  console.log(`\nThe limit is ${(bare / 2).toFixed(0)} statements per CPU second.`)
}

async function measureRun(subject: string, workers: number): Promise<Measurement> {
  const folder = createManagedFolder('goldeneye-bench-')
  try {
    const flags = {
      subject,
      workers,
      cases: options.cases,
      seed: SEED,
      confirm: 1,
      'reduce-budget': 0,
    }
    const words = Object.entries(flags).flatMap(([name, value]) => [`--${name}`, `${value}`])
    const [startedMs, cpuBefore] = [performance.now(), readChildCpuSeconds()]
    const running = startCommand(['run', command.processedArgs[0], ...words], folder.path)
    const exitCode = await running.exited
    const seconds = (performance.now() - startedMs) / 1000
    const statements = readEvents(join(running.findRunFolder(), EVENTS_FILE)).reduce(
      (total, event) => total + (event.type === 'case-finished' ? event.statements : 0),
      0,
    )
    return { statements, seconds, cpuSeconds: readChildCpuSeconds() - cpuBefore, exitCode }
  } finally {
    await folder.close()
  }
}

/** The CPU time of the child processes that have ended, including their own children. */
function readChildCpuSeconds(): number {
  const stat = readFileSync('/proc/self/stat', 'utf8')
  const [user, system] = stat
    .slice(stat.lastIndexOf(')') + 2)
    .split(' ')
    .slice(13)
  return (Number(user) + Number(system)) / TICKS_PER_SECOND
}
