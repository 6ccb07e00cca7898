import { appendFileSync, existsSync, mkdirSync, readdirSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { resolveCompiledProgram } from '../src/core/files/package-folder.js'
import { createManagedFolder } from '../src/targets/processes/managed-folder.js'
import { benchmark, count } from './parts/arguments.js'
import { exitOnSignals } from './parts/command.js'
import { cpuSeconds } from './parts/figures.js'
import type { Outcome } from './sensitivity/attacks.js'
import { isMiss } from './sensitivity/classify.js'
import { measure } from './sensitivity/measure.js'
import { describeOutcome, formatMeasurement, formatScripted } from './sensitivity/report.js'
import { measureScripted } from './sensitivity/scripted.js'

interface Options {
  readonly sabotages: number
  readonly seed: number
  readonly scripted: boolean
  readonly cli?: string
  readonly out?: string
}

const CASES_PER_CONCURRENT_CASE = 12

const command = benchmark(
  'sensitivity',
  'Sabotages one statement of a case, and counts how often replay and check notice. Exits 1 if they miss one that a correct comparison could see.',
)
  .option('--sabotages <n>', 'with a visible effect, rounded up to whole cases', count, 300)
  .option('--seed <n>', 'of the cases and the sabotages', count, 1)
  .option('--no-scripted', 'skip the fixed sabotages beside gaps, and those of concurrent clients')
  .option('--cli <file>', 'measure another build, given as its dist/src/cli/main.js')
  .option('--out <folder>', 'keep the cases, suites and reports in this new folder')
  .parse()
const { sabotages, seed, out, scripted, ...given } = command.opts<Options>()

const cli = resolve(given.cli ?? resolveCompiledProgram('src/cli/main.ts'))
if (!existsSync(cli))
  command.error(`${cli} does not exist: pass the dist/src/cli/main.js of a build`)
if (out && existsSync(out) && readdirSync(out).length > 0)
  command.error(`${out} is not empty: name a new folder`)
exitOnSignals()
const temporary = out === undefined ? createManagedFolder('goldeneye-bench-') : undefined
try {
  const folder = resolve(out ?? temporary?.path ?? '')
  mkdirSync(folder, { recursive: true })
  const onProgress = (text: string) => console.error(`${cpuSeconds().toFixed(0)} CPU s: ${text}`)
  const onPass = (one: Outcome) => {
    console.error(describeOutcome(one))
    appendFileSync(join(folder, 'passed.txt'), `${describeOutcome(one)}\n${one.printed}\n`)
  }
  const measurement = await measure({ cli, folder, seed, sabotages, onProgress, onPass })
  console.log(formatMeasurement(measurement))
  if (measurement.outcomes.some(isMiss)) process.exitCode = 1
  if (scripted) {
    const concurrentCases = Math.ceil(measurement.cases / CASES_PER_CONCURRENT_CASE)
    const outcomes = await measureScripted({ cli, folder }, { seed, concurrentCases })
    if (outcomes.some(({ exitCode }) => exitCode === 0)) process.exitCode = 1
    console.log(formatScripted(outcomes))
  }
  console.log(`Seed ${seed}, ${cpuSeconds().toFixed(0)} CPU seconds.`)
} finally {
  await temporary?.close()
}
