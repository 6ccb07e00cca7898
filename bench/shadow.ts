import { spawnSync } from 'node:child_process'
import { mkdtempSync } from 'node:fs'
import { join } from 'node:path'
import { Argument } from 'commander'
import pg from 'pg'
import { EVENTS_FILE } from '../src/report/event-log.js'
import type { RunEvent } from '../src/report/events.js'
import { formatCount, formatDuration, pluralize } from '../src/report/numbers.js'
import { readEvents } from '../src/report/read-events.js'
import { findPostgres } from '../src/targets/postgres-server/binaries.js'
import { startPostgresCluster } from '../src/targets/postgres-server/cluster.js'
import { OWNER } from '../src/targets/postgres-server/data-folder.js'
import { createManagedFolder } from '../src/targets/processes/managed-folder.js'
import { benchmark, count } from './parts/arguments.js'
import { exitOnSignals, startCommand } from './parts/command.js'
import { median } from './parts/figures.js'
import { type Latency, type Load, measureLatency, runPgbench } from './parts/pgbench.js'

const SCRIPTS = ['select-only', 'tpcb-like']
const TEMPLATE = 'template'
const DATABASE = 'bench'
const LATENCIES = ['averageMs', 'p95Ms', 'p99Ms'] as const

const command = benchmark(
  'shadow',
  'Latency of pgbench transactions through goldeneye shadow, beside direct connections.',
)
  .addArgument(new Argument('[scripts...]', 'built into pgbench; default: both').choices(SCRIPTS))
  .option('--clients <n>', 'concurrent pgbench clients', count, 8)
  .option('--seconds <n>', 'measured in each round, after a warm-up of one second', count, 2)
  .option('--rounds <n>', 'each measures direct connections and then shadow', count, 3)
  .option('--scale <n>', "pgbench's scale factor", count, 1)
  .parse()
const { clients, seconds, rounds, scale } = command.opts<{
  readonly clients: number
  readonly seconds: number
  readonly rounds: number
  readonly scale: number
}>()

/** The ports of the two servers. */
interface Servers {
  readonly production: number
  readonly candidate: number
}

interface Round {
  readonly direct: Latency
  readonly shadow: Latency
  /** The time from the end of the load until shadow had compared everything and exited. */
  readonly catchUpMs: number
  readonly exitCode: number | null
  readonly events: readonly RunEvent[]
}

const programs = findPrograms()
exitOnSignals()
const folder = createManagedFolder('goldeneye-bench-')
const stops = [folder.close]
try {
  const servers = { production: await startServer(), candidate: await startServer() }
  console.log(
    `PostgreSQL ${programs.major}, scale ${scale}, ${pluralize(clients, 'client')}, medians of ${pluralize(rounds, 'round')} of ${seconds} s`,
  )
  for (const script of command.args.length > 0 ? command.args : SCRIPTS) {
    const results: Round[] = []
    for (let round = 0; round < rounds; round += 1)
      results.push(await measureRound(servers, { script, clients, seconds }))
    reportLatency(script, results)
    reportComparison(results)
  }
} finally {
  await Promise.all(stops.map((stop) => stop()))
}

function findPrograms() {
  if (spawnSync('pgbench', ['--version']).status !== 0)
    command.error('pgbench is not on the PATH: install it with PostgreSQL')
  const found = findPostgres({ path: process.env.PATH })
  return found.kind === 'found' ? found : command.error(`${found.reason}: ${found.hint}`)
}

/** Starts a server with pgbench's tables in a template database, and returns its port. */
async function startServer(): Promise<number> {
  const settings = { shared_buffers: '128MB' }
  const cluster = await startPostgresCluster({
    programs,
    settings,
    standbys: 0,
    replication: 'async',
  })
  stops.push(cluster.stop)
  const [{ port }] = cluster.endpoints
  await execute(port, [`CREATE DATABASE ${TEMPLATE}`])
  await runPgbench(['--initialize', `--scale=${scale}`, buildUrl(port, TEMPLATE)])
  return port
}

/**
 * Each round has its own shadow process, which compares its whole backlog and exits before the round
 * ends. So neither a lagging comparison nor a table scan can run during a direct measurement.
 */
async function measureRound({ production, candidate }: Servers, load: Load): Promise<Round> {
  await resetDatabase(production)
  const direct = await measureLatency(buildUrl(production), load, createFolder())
  await Promise.all([production, candidate].map(resetDatabase))
  const running = startCommand(
    [
      ...['shadow', '--to', buildUrl(production), '--subject', buildUrl(candidate)],
      ...['--listen', '127.0.0.1:0', '--reference', 'none'],
    ],
    createFolder(),
  )
  const port = Number(await running.waitForOutput(/connect to 127\.0\.0\.1:(\d+) /))
  const shadow = await measureLatency(buildUrl(port), load, createFolder()).finally(
    running.interrupt,
  )
  const stoppedMs = performance.now()
  const exitCode = await running.exited
  const catchUpMs = performance.now() - stoppedMs
  const events = readEvents(join(running.findRunFolder(), EVENTS_FILE))
  return { direct, shadow, catchUpMs, exitCode, events }
}

/** Gives every measurement the same data, and leaves no dirty pages for the server to write meanwhile. */
function resetDatabase(port: number): Promise<void> {
  return execute(port, [
    `DROP DATABASE IF EXISTS ${DATABASE} WITH (FORCE)`,
    `CREATE DATABASE ${DATABASE} TEMPLATE ${TEMPLATE}`,
    'CHECKPOINT',
  ])
}

async function execute(port: number, statements: readonly string[]): Promise<void> {
  const client = new pg.Client(buildUrl(port, 'postgres'))
  await client.connect()
  try {
    for (const sql of statements) await client.query(sql)
  } finally {
    await client.end()
  }
}

function buildUrl(port: number, database = DATABASE): string {
  return `postgres://${OWNER}@127.0.0.1:${port}/${database}?sslmode=disable`
}

function createFolder(): string {
  return mkdtempSync(join(folder.path, 'round-'))
}

/** A ratio is the median of the rounds' ratios, so that a drift in machine speed cancels out. */
function reportLatency(script: string, results: readonly Round[]): void {
  const printRow = (name: string, cells: readonly string[]) =>
    console.log(name.padEnd(18) + cells.map((cell) => cell.padStart(16)).join(''))
  console.log()
  printRow(script, ['average', '95th percentile', '99th percentile', 'transactions/s'])
  for (const path of ['direct', 'shadow'] as const) {
    const findMedian = (key: keyof Latency) => median(results.map((round) => round[path][key]))
    const latencies = LATENCIES.map((key) => `${findMedian(key).toFixed(3)} ms`)
    printRow(`  ${path}`, [...latencies, formatCount(findMedian('perSecond'))])
  }
  const ratios = [...LATENCIES, 'perSecond' as const].map((key) =>
    median(results.map(({ direct, shadow }) => shadow[key] / direct[key])).toFixed(2),
  )
  printRow('  shadow / direct', ratios)
}

/** The counts cover all rounds, including their warm-up. */
function reportComparison(results: readonly Round[]): void {
  const totals = results.flatMap(({ events }) =>
    events.flatMap((event) => (event.type === 'case-finished' ? [event] : [])),
  )
  const compared = totals.reduce((total, { statements }) => total + statements, 0)
  const skipped = new Map<string, number>()
  for (const { because, count } of totals.flatMap((one) => one.skipped))
    skipped.set(because, (skipped.get(because) ?? 0) + count)
  const skippedCount = [...skipped.values()].reduce((total, one) => total + one, 0)
  console.log(
    `  compared ${pluralize(compared, 'statement')}, skipped ${formatCount(skippedCount)}`,
  )
  for (const [because, count] of skipped) console.log(`    ${formatCount(count)}: ${because}`)
  const catchUp = formatDuration(median(results.map(({ catchUpMs }) => catchUpMs)))
  const exitCodes = results.map(({ exitCode }) => exitCode).join(', ')
  console.log(`  shadow caught up and exited ${catchUp} after the load; exit codes: ${exitCodes}`)
}
