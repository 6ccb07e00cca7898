import { mkdtempSync, rmSync } from 'node:fs'
import { availableParallelism, cpus, tmpdir } from 'node:os'
import { join } from 'node:path'
import { Argument } from 'commander'
import { parseDuration } from '../src/config/duration.js'
import { WORKLOADS } from '../src/runner/registry.js'
import { isAbsent } from '../src/targets/absent.js'
import { benchmark, count, read } from './parts/arguments.js'
import { openBareDuckDB } from './parts/bare-duckdb.js'
import { createBarePg } from './parts/bare-pg.js'
import { type Cost, measureRound, type Round, type RoundRequest } from './parts/driver-rounds.js'
import { openBoth } from './sides.js'

/** A bare driver cannot run client programs, whose statements depend on earlier results. */
const able = WORKLOADS.filter(({ programs }) => !programs)
const command = benchmark(
  'drivers',
  'Statements per second of a run, beside those of the bare drivers, which compare nothing.',
)
  .addArgument(new Argument('[workload]').choices(able.map(({ name }) => name)).default('queries'))
  .option('--reference <target>', 'as of goldeneye run', 'duckdb')
  .option('--subject <target>', 'as of goldeneye run', 'duckdb')
  .option('--workers <n>', 'cases at a time, for goldeneye and for the drivers', count, 1)
  .option('--cases <n>', 'for each worker in a round', count, 4)
  .option('--rounds <n>', 'run this many rounds, however long they take', count)
  .option(
    '--duration <time>',
    'run rounds for this long (default: 1m)',
    read((text) => parseDuration(text, '--duration')),
  )
  .parse()
const options = command.opts<{
  readonly reference: string
  readonly subject: string
  readonly workers: number
  readonly cases: number
  readonly rounds?: number
  readonly duration?: number
}>()
const { workers, duration: durationMs = 60_000 } = options

const directory = mkdtempSync(join(tmpdir(), 'goldeneye-bench-'))
const opened = await openBoth(options.subject, { reference: options.reference })
const isAlone = isAbsent(opened.sides.reference.facts)
const drivers = {
  reference: isAlone ? undefined : await openBareDuckDB(directory),
  subject: opened.endpoints ? createBarePg(opened) : await openBareDuckDB(directory),
}
try {
  for (const workload of able.filter(({ name }) => name === command.processedArgs[0]))
    await measure({ opened, drivers, workload, workers, cases: options.cases * workers })
} finally {
  await drivers.reference?.close()
  await drivers.subject.close()
  await opened.close()
  rmSync(directory, { recursive: true, force: true })
}

async function measure(request: Omit<RoundRequest, 'seed'>): Promise<void> {
  await measureRound({ ...request, seed: 0n }) // Warm up, so that loading code is not measured.
  const endMs = performance.now() + durationMs
  const all: (Round | undefined)[] = []
  do all.push(await measureRound({ ...request, seed: BigInt(all.length + 1) }))
  while (options.rounds === undefined ? performance.now() < endMs : all.length < options.rounds)
  const rounds = all.filter((round) => round !== undefined)
  const cases = sum(rounds, (round) => round.cases)
  const statements = sum(rounds, (round) => round.statements)
  console.log(
    `${request.workload.name} on ${options.subject}, --workers ${workers}: ${statements} statements in ${cases} cases, seeds 1 to ${all.length}`,
  )
  console.log(`${availableParallelism()} cores of ${cpus()[0]?.model}, Node ${process.version}`)
  if (rounds.length < all.length)
    console.log(`Rounds left out because of a finding: ${all.length - rounds.length}`)
  if (rounds.length > 0) printTable(rounds, statements)
  else {
    console.error('Every round had a finding, so nothing was measured. Try fewer --cases.')
    process.exitCode = 3
  }
}

function printTable(rounds: readonly Round[], statements: number): void {
  const total = (who: 'bare' | 'goldeneye', key: keyof Cost) =>
    sum(rounds, (round) => round[who][key])
  const formatRates = (who: 'bare' | 'goldeneye') =>
    (['seconds', 'cpuSeconds'] as const).map((key) => (statements / total(who, key)).toFixed(0))
  const formatRatio = (key: keyof Cost) => {
    const each = rounds.map(({ bare, goldeneye }) => bare[key] / goldeneye[key])
    const range = `${Math.min(...each).toFixed(2)} to ${Math.max(...each).toFixed(2)}`
    return `${(total('bare', key) / total('goldeneye', key)).toFixed(2)} (${range})`
  }
  const rows = [
    ['', 'Statements per second', 'Per CPU second', 'Failed statements'],
    ['---', '---', '---', '---'],
    ['Bare drivers', ...formatRates('bare'), total('bare', 'failures')],
    ['goldeneye', ...formatRates('goldeneye'), total('goldeneye', 'failures')],
    ['Ratio (range of rounds)', formatRatio('seconds'), formatRatio('cpuSeconds'), ''],
  ]
  console.log(`\n${rows.map((row) => `| ${row.join(' | ')} |`).join('\n')}`)
}

function sum(rounds: readonly Round[], count: (round: Round) => number): number {
  return rounds.reduce((total, round) => total + count(round), 0)
}
