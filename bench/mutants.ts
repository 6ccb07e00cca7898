import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { startLab } from '../src/lab/lab.js'
import { MUTANTS, type MutantName } from '../src/mutants/mutants.js'
import { findMutant } from '../src/mutants/stack.js'
import { benchmark, read } from './parts/arguments.js'
import { exitOnSignals, startCommand } from './parts/command.js'

const command = benchmark(
  'mutants',
  'Which mutants the default suite catches: records it on the healthy lab by URL, and runs check against each mutant.',
)
  .argument(
    '[mutants...]',
    'their names; default: all that need no fault and no second login',
    (name, others: MutantName[] = []) => [...others, read(findMutant)(name)],
  )
  .option('--seed <number>', 'generate the suite from this seed', '1')
  .parse()
const { seed } = command.opts<{ readonly seed: string }>()
const [named = []] = command.processedArgs as [(readonly MutantName[])?]

/** A plain URL gives goldeneye no fault commands and only one login. */
const NEEDS_SETUP: readonly string[] = ['recovery', 'fault-steps', 'tenant']
const mutants =
  named.length > 0
    ? named
    : MUTANTS.filter(({ area }) => !NEEDS_SETUP.includes(area)).map(({ name }) => name)

exitOnSignals()
const folder = mkdtempSync(join(tmpdir(), 'goldeneye-mutants-'))
process.once('exit', () => rmSync(folder, { recursive: true, force: true }))

/** Starts a new lab each time, because some mutants leave lasting damage. Resolves to the exit code. */
async function check(flags: readonly string[], mutant?: MutantName): Promise<number | null> {
  const lab = await startLab({ mutations: new Set(mutant ? [mutant] : []) })
  try {
    const hosts = lab.endpoints.map(({ host, port }) => `${host}:${port}`)
    const subject = `postgres://goldeneye@${hosts.join()}/lab`
    return await startCommand(['check', '--subject', subject, ...flags], folder).exited
  } finally {
    await lab.close()
  }
}

const CHECK = ['--bail', '--reduce-budget', '0']

// If the healthy lab failed the suite, every mutant would seem to be caught.
for (const flags of [['--update', '--runs', '1', '--seed', seed], CHECK]) {
  const code = await check(flags)
  if (code !== 0) throw new Error(`check ${flags.join(' ')} exited with ${code} on the healthy lab`)
}

const RESULTS = new Map([
  [0, 'missed'],
  [1, 'caught'],
  [3, 'inconclusive'],
])

let caughtCount = 0
console.log('seconds  result        mutant')
for (const mutant of mutants) {
  const startedMs = performance.now()
  const code = await check(CHECK, mutant)
  const seconds = ((performance.now() - startedMs) / 1000).toFixed(0)
  const result = RESULTS.get(code ?? -1) ?? `exit ${code}`
  console.log(`${seconds.padStart(7)}  ${result.padEnd(12)}  ${mutant}`)
  if (code === 1) caughtCount += 1
}
console.log(`the default suite caught ${caughtCount} of ${mutants.length} mutants`)
