import { appendFileSync, existsSync, mkdirSync, readdirSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { createManagedFolder } from '../src/targets/processes/managed-folder.js'
import { resolveCompiledProgram } from '../src/targets/processes/package-folder.js'
import { benchmark, count } from './parts/arguments.js'
import { exitOnSignals } from './parts/command.js'
import { cpuSeconds } from './parts/figures.js'
import { measure, type Outcome, SERIES } from './sensitivity/measure.js'
import { describeOutcome, formatMeasurement, formatScripted } from './sensitivity/report.js'
import { measureScripted } from './sensitivity/scripted.js'

interface Options {
  readonly sabotages: number
  readonly seed: number
  readonly cli?: string
  readonly out?: string
}

/** Only every second case can be streamed. */
const SABOTAGES_PER_CASE = SERIES.reduce(
  (sum, { mode, rounds }) => sum + (mode === 'streamed' ? rounds / 2 : rounds),
  0,
)
const CASES_PER_CONCURRENT_CASE = 12

const command = benchmark(
  'sensitivity',
  'Sabotages one statement of a case, and counts how often replay and check notice. Exits 1 if one passes silently.',
)
  .option('--sabotages <n>', 'with a visible effect, rounded up to whole cases', count, 300)
  .option('--seed <n>', 'of the cases and the sabotages', count, 1)
  .option('--cli <file>', 'measure another build, given as its dist/src/cli/main.js')
  .option('--out <folder>', 'keep the cases, suites and reports in this new folder')
  .parse()
const { sabotages, seed, out, ...given } = command.opts<Options>()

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
  const cases = Math.ceil(sabotages / SABOTAGES_PER_CASE)
  const onProgress = (text: string) => console.error(`${cpuSeconds().toFixed(0)} CPU s: ${text}`)
  const onPass = (one: Outcome) =>
    appendFileSync(join(folder, 'passed.txt'), `${describeOutcome(one)}\n${one.printed}\n`)
  const measurement = await measure({
    cli,
    folder,
    seed,
    cases,
    onProgress,
    onPass,
  })
  console.log(formatMeasurement(measurement))
  const concurrentCases = Math.ceil(cases / CASES_PER_CONCURRENT_CASE)
  const scripted = await measureScripted({ cli, folder }, { seed, concurrentCases })
  if (scripted.some(({ exitCode }) => exitCode === 0)) process.exitCode = 1
  console.log(`${formatScripted(scripted)}\nSeed ${seed}, ${cpuSeconds().toFixed(0)} CPU seconds.`)
  if (measurement.outcomes.some(({ result }) => result === 'silent')) process.exitCode = 1
} finally {
  await temporary?.close()
}
