import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { parseSeed } from '../src/generate/seed.js'
import { readNullVectors } from '../src/targets/duckdb/node-api-fixes.js'
import { benchmark, read } from './parts/arguments.js'
import { exitOnSignals, startCommand } from './parts/command.js'
import { withCluster } from './replication/cluster.js'
import { countMatches, loadTriggers, verifyTrigger } from './triggers/match.js'
import { type Recorded, RecordingSession } from './triggers/recorder.js'
import { replay } from './triggers/replay.js'

const command = benchmark(
  'triggers',
  'How many triggers of publicly fixed bugs a default run reaches on a healthy cluster, given its URL.',
)
  .option('--seed <number>', 'of the run (default: 1)', read(parseSeed))
  .option('--program <file>', 'the main.js of another build of goldeneye')
  .option('--recording <file>', 'count in the recording of an earlier run')
  .option('--sealed', 'also print the total of the half that must not guide the generators')
  .option('--verify-only', 'check the witnesses and controls, and measure nothing')
  .option('--out <folder>', 'where runs are kept', 'reports/triggers')
  .parse()
const options = command.opts<{
  seed?: bigint
  program?: string
  recording?: string
  sealed?: true
  verifyOnly?: true
  out: string
}>()

exitOnSignals()
readNullVectors()
const open = await loadTriggers('open')
const sealed = await loadTriggers('sealed')
if (options.verifyOnly) await verifyAll()
else await measure(options.recording ?? (await recordRun()))

async function verifyAll(): Promise<void> {
  for (const [file, trigger] of [...open, ...sealed])
    for (const problem of await verifyTrigger(file, trigger)) {
      console.log(`${file}: ${problem}`)
      process.exitCode = 1
    }
  console.log(`Checked ${open.size} open and ${sealed.size} sealed triggers.`)
}

async function recordRun(): Promise<string> {
  const { seed = 1n, out, program } = options
  mkdirSync(out, { recursive: true })
  const folder = mkdtempSync(resolve(out, `seed-${seed}-`))
  const log: Recorded[] = []
  let session = 0
  const exitCode = await withCluster(
    {
      mistake: undefined,
      hasFaults: false,
      wrapClient: (client, { name }) =>
        new RecordingSession(client, { session: ++session, node: name }, log),
    },
    ({ url }) =>
      startCommand(['run', '--subject', url, '--seed', String(seed)], folder, program).exited,
  )
  const file = join(folder, 'recording.json')
  writeFileSync(file, JSON.stringify(log))
  console.log(`The run exited with code ${exitCode}. Its ${log.length} requests are in ${file}.`)
  return file
}

async function measure(file: string): Promise<void> {
  const history = await replay(JSON.parse(readFileSync(file, 'utf8')))
  const showTotal = (counts: ReadonlyMap<unknown, number>): string =>
    `${[...counts.values()].filter((count) => count > 0).length} of ${counts.size}`
  const counts = countMatches([...open.values()], history)
  console.log('| matches | trigger |\n|---|---|')
  for (const [{ summary, source }, count] of counts)
    console.log(`| ${count} | [${summary}](${source}) |`)
  console.log(`\nOpen half: reached ${showTotal(counts)}.`)
  if (options.sealed)
    console.log(`Sealed half: reached ${showTotal(countMatches([...sealed.values()], history))}.`)
}
