import { join } from 'node:path'
import { Argument } from 'commander'
import { parseDuration } from '../src/config/duration.js'
import { parseSeed } from '../src/generate/seed.js'
import { benchmark, read } from './parts/arguments.js'
import { measureRelease, type RunRequest } from './real-bugs/measure.js'
import { formatRelease, SEARCH_TARGETS } from './real-bugs/releases.js'
import { formatReport, type ReleaseRuns } from './real-bugs/report.js'
import { readRun } from './real-bugs/run-folder.js'

interface Options {
  readonly budget: number
  readonly seeds: readonly bigint[]
  readonly out: string
  readonly examples?: boolean
  readonly reportOnly?: boolean
}

const command = benchmark(
  'real-bugs',
  'How many public bugs of old DuckDB and DuckLake releases generated cases find, and how soon.',
)
  .addArgument(
    new Argument('[releases...]', 'default: all').choices(SEARCH_TARGETS.map(formatRelease)),
  )
  .option(
    '--budget <time>',
    'CPU time for each release and seed (default: 200s)',
    read((text) => parseDuration(text, 'the budget')),
  )
  .option(
    '--seeds <list>',
    'seeds, separated by commas (default: 1,2,3)',
    read((text) => [...new Set(text.split(',').map(parseSeed))]),
  )
  .option('--out <folder>', 'where runs are kept, and continued from', 'reports/real-bugs')
  .option('--examples', 'run the example of each bug instead of generated cases')
  .option('--report-only', 'attribute the saved findings again, and run nothing')
  .parse()
const {
  budget = 200_000,
  seeds = [1n, 2n, 3n],
  out = '',
  examples,
  reportOnly,
} = command.opts<Partial<Options>>()
const targets = SEARCH_TARGETS.filter(
  (one) => command.args.length === 0 || command.args.includes(formatRelease(one)),
)

// Each open release adds an exit listener, and attribution opens up to thirteen.
process.setMaxListeners(30)

const results: ReleaseRuns[] = []
for (const target of targets) {
  const parent = join(out, formatRelease(target))
  const requests: readonly RunRequest[] = examples
    ? [{ folder: join(parent, 'examples') }]
    : seeds.map((seed) => ({ folder: join(parent, `seed-${seed}`), seed }))
  if (!reportOnly) await measureRelease(target, requests, budget / 1000)
  results.push({ release: target, runs: requests.map(({ folder }) => readRun(folder)) })
}
console.log(formatReport(results))
