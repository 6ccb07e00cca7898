import { fork } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { runReplayCommand } from '../src/cli/handlers/replay/replay.js'
import { benchmark, count } from './parts/arguments.js'
import { writeServerLog } from './parts/server-log.js'

const command = benchmark(
  'large-files',
  "What goldeneye's own process needs to replay a server log with so many statements.",
)
  .argument('[statements...]', 'a log for each number; default: 10000 100000')
  .option('--subject <target>', 'as of goldeneye replay', 'duckdb')
  .option('--file <file>', 'replay this log in this process, and say what that took')
  .parse()
const { subject, file } = command.opts<{ readonly subject: string; readonly file?: string }>()

/**
 * Limits the JavaScript heap. With more memory, garbage is collected later, and a long file would
 * seem to need more than a short one.
 */
const HEAP_MB = 300
const SESSIONS = 32

if (file === undefined) await measureAll(command.args.map(count))
else await measure(file)

async function measureAll(lengths: readonly number[]): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'goldeneye-large-'))
  try {
    for (const statements of lengths.length > 0 ? lengths : [10_000, 100_000]) {
      const log = join(folder, 'server.csv')
      const bytes = writeServerLog(log, { statements, sessions: SESSIONS, format: 'csv' })
      console.log(`${statements} statements, ${(bytes / 1e6).toFixed(1)} MB`)
      const own = fork(fileURLToPath(import.meta.url), ['--file', log, '--subject', subject], {
        execArgv: [...process.execArgv, `--max-old-space-size=${HEAP_MB}`],
        cwd: folder,
      })
      await once(own, 'exit')
    }
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}

async function measure(log: string): Promise<void> {
  const startedMs = performance.now()
  const exitCode = await runReplayCommand([log], { subject, reporter: 'json' }, { fromBytes: 0 })
  const seconds = (performance.now() - startedMs) / 1000
  const { maxRSS, userCPUTime, systemCPUTime } = process.resourceUsage()
  const cpuSeconds = (userCPUTime + systemCPUTime) / 1e6
  console.log(
    `\n  ${seconds.toFixed(1)} s, ${cpuSeconds.toFixed(1)} s of processor time, ${Math.round(maxRSS / 1024)} MB at most, exit code ${exitCode}`,
  )
}
