import { mkdirSync } from 'node:fs'
import { Argument, Option } from 'commander'
import { parseSeed } from '../src/generate/seed.js'
import type { MutantName } from '../src/mutants/mutants.js'
import { type RecordingOptions, recordSuite } from './mutant-pairs/recording.js'
import { explainOverwrite, type PairSuite, SUITES } from './mutant-pairs/suites.js'
import { benchmark, read } from './parts/arguments.js'
import { exitOnSignals } from './parts/command.js'

/** A complete run with fewer counted pairs fails, so that exclusions cannot make it pass. */
const PAIRS_MIN = 60

interface Flags extends RecordingOptions {
  readonly old?: readonly MutantName[]
  readonly new?: readonly MutantName[]
  readonly alone?: boolean
}

const command = benchmark(
  'mutant-pairs',
  'Whether check finds a new bug on a server whose old bug is recorded.',
)
  .addArgument(new Argument('[suites...]', 'default: all').choices(SUITES.map(({ name }) => name)))
  .addOption(new Option('--old <mutants...>', 'only these old bugs').choices(listBugs('oldBugs')))
  .addOption(new Option('--new <mutants...>', 'only these new bugs').choices(listBugs('newBugs')))
  .addOption(
    new Option('--seed <number>', 'of every suite').argParser(read(parseSeed)).default(1n, '1'),
  )
  .option('--alone', 'only show which new bugs each suite catches on a healthy lab')
  .option('--bail', 'pass --bail to check')
  .option('--out <folder>', 'where suites and runs are kept', 'reports/mutant-pairs')
  .parse()
const flags = command.opts<Flags>()
const suites = SUITES.filter(({ name }) => command.args.length === 0 || command.args.includes(name))
  .map((suite) => ({
    ...suite,
    oldBugs: suite.oldBugs.filter((one) => flags.old?.includes(one) ?? true),
    newBugs: suite.newBugs.filter((one) => flags.new?.includes(one) ?? true),
  }))
  .filter(({ oldBugs, newBugs }) => oldBugs.length > 0 && newBugs.length > 0)
if (suites.length === 0) command.error('no suite has these mutants')

const totals = { counted: 0, caught: 0, excluded: 0, errors: 0 }
let lastRowMs = performance.now()

exitOnSignals()
mkdirSync(flags.out, { recursive: true })
console.log('| suite | old bug | new bug | result | seconds |\n|---|---|---|---|---|')
for (const suite of suites) {
  const caughtAlone = await listCaughtAlone(suite)
  if (!flags.alone) for (const oldBug of suite.oldBugs) await checkPairs(suite, oldBug, caughtAlone)
}
if (!flags.alone) concludePairs()
if (totals.errors > 0) process.exitCode = 1

function listBugs(role: 'oldBugs' | 'newBugs'): readonly MutantName[] {
  return [...new Set(SUITES.flatMap((suite) => suite[role]))]
}

async function listCaughtAlone(suite: PairSuite): Promise<ReadonlySet<MutantName>> {
  const { check } = await recordSuite(suite, undefined, flags)
  reportControl(suite, 'none', await check())
  const caught = new Set<MutantName>()
  for (const newBug of suite.newBugs) {
    const code = await check(newBug)
    if (code === 1) caught.add(newBug)
    else if (code !== 0) totals.errors += 1
    printRow([suite.name, 'none', newBug, code === 1 ? 'caught' : `not caught: exit ${code}`])
  }
  return caught
}

async function checkPairs(
  suite: PairSuite,
  oldBug: MutantName,
  caughtAlone: ReadonlySet<MutantName>,
): Promise<void> {
  const { check, hasFailures } = await recordSuite(suite, oldBug, flags)
  reportControl(suite, oldBug, await check())
  for (const newBug of suite.newBugs.filter((one) => one !== oldBug)) {
    const exclusion =
      (!hasFailures && 'the suite does not trigger the old bug') ||
      (!caughtAlone.has(newBug) && 'the suite does not catch the new bug alone') ||
      explainOverwrite(oldBug, newBug)
    if (exclusion) {
      totals.excluded += 1
      printRow([suite.name, oldBug, newBug, `excluded: ${exclusion}`])
      continue
    }
    const code = await check(newBug)
    totals.counted += 1
    if (code === 1) totals.caught += 1
    printRow([suite.name, oldBug, newBug, code === 1 ? 'caught' : `MISSED: exit ${code}`])
  }
}

/** A failure with the new bug proves nothing unless the unchanged server passes. */
function reportControl({ name }: PairSuite, oldBug: string, code: number | null): void {
  if (code !== 0) totals.errors += 1
  printRow([name, oldBug, 'none', code === 0 ? 'control passed' : `CONTROL FAILED: exit ${code}`])
}

function printRow(cells: readonly string[]): void {
  const nowMs = performance.now()
  console.log(`| ${cells.join(' | ')} | ${((nowMs - lastRowMs) / 1000).toFixed(1)} |`)
  lastRowMs = nowMs
}

function concludePairs(): void {
  const { counted, caught, excluded, errors } = totals
  const pairsMin = command.args.length > 0 || flags.old || flags.new ? 1 : PAIRS_MIN
  console.log(
    `\nCaught ${caught} of ${counted} pairs with seed ${flags.seed}, and excluded ${excluded}.`,
  )
  console.log(`Failed controls and other errors: ${errors}. The runs are in ${flags.out}.`)
  if (counted < pairsMin) console.log(`Too few pairs count: the minimum is ${pairsMin}.`)
  if (caught < counted || counted < pairsMin) process.exitCode = 1
}
