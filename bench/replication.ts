import { mkdirSync, mkdtempSync } from 'node:fs'
import { loadavg } from 'node:os'
import { join, resolve } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { Argument, Option } from 'commander'
import { parseSeed } from '../src/generate/seed.js'
import { EVENTS_FILE } from '../src/report/event-log.js'
import type { EventOf, RunEvent } from '../src/report/events.js'
import { readEvents } from '../src/report/read-events.js'
import { findRunFolders } from '../src/report/runs.js'
import { eventsOfType } from '../src/report/summary.js'
import { readNullVectors } from '../src/targets/duckdb/node-api-fixes.js'
import { benchmark, read } from './parts/arguments.js'
import { exitOnSignals, startCommand } from './parts/command.js'
import { BLIND_MISTAKES } from './replication/blind/mistakes.js'
import { BLIND_0_4_MISTAKES } from './replication/blind-0.4/mistakes.js'
import { withCluster } from './replication/cluster.js'
import { INDEPENDENT_MISTAKES, measureCombined } from './replication/combined.js'
import { SCENARIOS, withFaultConfig } from './replication/control.js'
import { EDGE_CASE_MISTAKES } from './replication/edge-case-mistakes.js'
import { type Mistake, needsFault } from './replication/mistake.js'
import { TUNED_MISTAKES } from './replication/mistakes.js'
import { measureSuite } from './replication/suite.js'
import { verifyMistake } from './replication/verify.js'

/** A cluster to measure. A healthy control has no mistake. */
interface Subject {
  readonly name: string
  readonly sets: readonly string[]
  readonly mistake: Mistake | undefined
  readonly hasFaults: boolean
}

interface Run {
  readonly events: readonly RunEvent[]
  readonly exitCode: number | null
}

const SETS = {
  tuned: [...TUNED_MISTAKES, ...EDGE_CASE_MISTAKES],
  blind: BLIND_MISTAKES,
  'blind-0.4': BLIND_0_4_MISTAKES,
}
const SUBJECTS: readonly Subject[] = [
  { name: 'healthy', sets: Object.keys(SETS), mistake: undefined, hasFaults: false },
  { name: 'healthy-with-faults', sets: Object.keys(SETS), mistake: undefined, hasFaults: true },
  ...Object.entries(SETS).flatMap(([set, mistakes]) =>
    mistakes.map((mistake) => {
      return { name: mistake.name, sets: [set], mistake, hasFaults: needsFault(mistake) }
    }),
  ),
]
const DURATION_WITH_FAULTS = '3m'
const EXPECTED_RESULTS = ['caught', 'missed', '0 findings']
const POLL_MS = 1000

const command = benchmark(
  'replication',
  'How many publicly reported replication mistakes a run finds, given a URL or fault commands.',
)
  .addArgument(new Argument('[names...]', 'default: all').choices(SUBJECTS.map(({ name }) => name)))
  .addOption(
    new Option('--set <name>', 'only this set and its controls').choices(Object.keys(SETS)),
  )
  .option('--seed <number>', 'of every run (default: 1)', read(parseSeed))
  .option(
    '--duration <time>',
    `of every run (default: 60s, or ${DURATION_WITH_FAULTS} with faults)`,
  )
  .option(
    '--fault-workloads <names>',
    'of the runs with faults, with commas (default: those of run)',
  )
  .option('--check', 'measure a default suite instead of a run')
  .option(
    '--combine',
    'one run on a cluster with all named mistakes (default: seven independent ones)',
  )
  .option('--reduce-budget <time>', 'of the combined run')
  .option('--verify-only', 'check the examples of the mistakes, and measure nothing')
  .option('--out <folder>', 'where runs are kept', 'reports/replication')
  .parse()
const options = command.opts<{
  set?: string
  seed?: bigint
  duration?: string
  faultWorkloads?: string
  check?: true
  combine?: true
  reduceBudget?: string
  verifyOnly?: true
  out: string
}>()
const { seed = 1n, out } = options
const faultWords = [...(options.faultWorkloads?.split(',') ?? []), '--faults', SCENARIOS.join(',')]
const names =
  options.combine && command.args.length === 0 ? Object.keys(INDEPENDENT_MISTAKES) : command.args
const subjects = SUBJECTS.filter(
  ({ name, sets, hasFaults }) =>
    !(options.combine && hasFaults) &&
    (names.length === 0 || names.includes(name)) &&
    (options.set === undefined || sets.includes(options.set)),
)
if (subjects.length === 0) command.error(`error: none of the names is in the set ${options.set}`)

exitOnSignals()
readNullVectors()
const mistakes = subjects.flatMap(({ mistake }) => mistake ?? [])
for (const mistake of mistakes) await verifyMistake(mistake)
if (options.verifyOnly) console.log(`Verified the examples of ${mistakes.length} mistakes.`)
else if (options.check) await measureSuite(mistakes, { seed, out })
else if (options.combine) await measureCombined(mistakes, { out, words: listCombinedWords() })
else await measureAll()

function listCombinedWords(): readonly string[] {
  const { duration, reduceBudget } = options
  return [
    ...['--seed', String(seed)],
    ...(duration ? ['--duration', duration] : []),
    ...(reduceBudget ? ['--reduce-budget', reduceBudget] : []),
  ]
}

async function measureAll(): Promise<void> {
  mkdirSync(out, { recursive: true })
  console.log('| cluster | result | seconds | workload | oracle | cases | faults | acts | load |')
  console.log('|---|---|---|---|---|---|---|---|---|')
  const caught: Subject[] = []
  for (const subject of subjects) if (await measure(subject)) caught.push(subject)
  console.log()
  for (const set of Object.keys(SETS)) {
    const all = subjects.filter(({ mistake, sets }) => mistake && sets.includes(set))
    const showShare = (some: readonly Subject[]) =>
      `${some.filter((one) => caught.includes(one)).length} of ${some.length}`
    const withFaults = all.filter(({ hasFaults }) => hasFaults)
    const detail = withFaults.length > 0 ? ` (${showShare(withFaults)} that need a fault)` : ''
    if (all.length > 0) console.log(`Set ${set}: caught ${showShare(all)}${detail}.`)
  }
  console.log(`The runs used seed ${seed}, and are in ${out}.`)
}

/** Prints the subject's row, and returns whether the run had a finding. */
function measure(subject: Subject): Promise<boolean> {
  const { name, mistake, hasFaults } = subject
  const folder = mkdtempSync(resolve(out, `${name}-seed-${seed}-`))
  const earlierActCount = mistake?.countActs?.() ?? 0
  return withCluster(subject, async (cluster) => {
    const run = (words: readonly string[]) => runGoldeneye(subject, words, folder)
    const { events, exitCode } = hasFaults
      ? await withFaultConfig(cluster, folder, () => run(faultWords))
      : await run(['--subject', cluster.url])
    const isFound = findFirstFinding(events) !== undefined
    const result = describeResult(subject, { isFound, exitCode, faultCount: cluster.faultCount })
    const actCount = mistake?.countActs && mistake.countActs() - earlierActCount
    const head = [mistake ? `[${name}](${mistake.source})` : name, result]
    printRow(head, events, [cluster.faultCount, actCount])
    if (!EXPECTED_RESULTS.includes(result)) process.exitCode = 1
    return isFound
  })
}

function describeResult(
  { mistake, hasFaults }: Subject,
  run: { isFound: boolean; exitCode: number | null; faultCount: number },
): string {
  if (run.isFound) return mistake ? 'caught' : 'UNEXPECTED FINDING'
  if (run.exitCode !== 0) return `NO FINDING, EXIT CODE ${run.exitCode}`
  if (mistake) return 'missed'
  return hasFaults && run.faultCount === 0 ? 'NO FAULT INJECTED' : '0 findings'
}

/** With a mistake, the run is interrupted at its first finding. */
async function runGoldeneye(
  { mistake, hasFaults }: Subject,
  words: readonly string[],
  folder: string,
): Promise<Run> {
  const duration = options.duration ?? (hasFaults ? DURATION_WITH_FAULTS : undefined)
  const limit = duration ? ['--duration', duration] : []
  const run = startCommand(['run', ...words, ...limit, '--seed', String(seed)], folder)
  const readLog = () => readEvents(join(run.findRunFolder(), EVENTS_FILE))
  while (mistake && (await Promise.race([run.exited, pause(POLL_MS)])) === undefined) {
    if (findRunFolders(folder).length === 0 || !findFirstFinding(readLog())) continue
    run.interrupt()
    break
  }
  const exitCode = await run.exited
  return { events: readLog(), exitCode }
}

/**
 * Diverging nodes count at once, because triage can take the rest of the run. Other mismatches count
 * only after triage, which may accept them as known differences.
 */
function findFirstFinding(
  events: readonly RunEvent[],
): EventOf<'mismatch-seen'> | EventOf<'finding-opened'> | undefined {
  const divergence = eventsOfType(events, 'mismatch-seen').find(
    ({ oracle }) => oracle === 'node-agreement',
  )
  return divergence ?? eventsOfType(events, 'finding-opened')[0]
}

function printRow(
  head: readonly string[],
  events: readonly RunEvent[],
  counts: readonly (number | undefined)[],
): void {
  const found = findFirstFinding(events)
  const seconds = (((found ?? events.at(-1))?.t ?? 0) / 1000).toFixed(1)
  const caseCount = eventsOfType(events, 'case-finished').length
  const load = loadavg()[0]?.toFixed(1)
  console.log(
    `| ${[...head, seconds, found?.workload, found?.oracle, caseCount, ...counts, load].join(' | ')} |`,
  )
}
