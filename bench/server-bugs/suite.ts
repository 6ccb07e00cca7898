import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { loadavg } from 'node:os'
import { join, resolve } from 'node:path'
import { SUITE_MANIFEST } from '../../src/core/case.js'
import { EVENTS_FILE } from '../../src/report/event-log.js'
import { readEvents } from '../../src/report/read-events.js'
import { findRunFolders } from '../../src/report/runs.js'
import { eventsOfType } from '../../src/report/summary.js'
import { startCommand } from '../parts/command.js'
import type { ServerBug } from './bug.js'
import { withServer } from './server.js'

interface Check {
  readonly exitCode: number | null
  readonly actCount: number
  readonly seconds: number
  readonly folder: string
}

/**
 * Records a default suite on the healthy server, and prints whether `check` fails with each bug.
 * The recording and its control are not repeated if `out` has them.
 */
export async function measureSuite(bugs: readonly ServerBug[], out: string): Promise<void> {
  mkdirSync(out, { recursive: true })
  const suite = resolve(out, 'suite')
  const controlPassed = join(out, 'control-passed')
  const isRecorded = existsSync(join(suite, SUITE_MANIFEST))
  const check = (name: string, flag: string, bug?: ServerBug): Promise<Check> =>
    runCheck(bug, [flag, '--expected', suite], mkdtempSync(resolve(out, `${name}-`)))
  console.log('| bug | result | acted | seconds | load | first regression |')
  console.log('|---|---|---|---|---|---|')
  if (!isRecorded) {
    rmSync(controlPassed, { force: true })
    expectPass('recording', await check('recording', '--update'))
  }
  if (!existsSync(controlPassed)) {
    expectPass('control', await check('control', '--bail'))
    writeFileSync(controlPassed, '')
  }
  let caught = 0
  for (const bug of bugs) {
    const done = await check(bug.name, '--bail', bug)
    const { exitCode } = done
    const result = ['missed', 'caught'][exitCode ?? -1] ?? `missed, EXIT CODE ${exitCode}`
    const isUnexplained = exitCode === 1 && done.actCount === 0
    printRow(`[${bug.name}](${bug.source})`, isUnexplained ? 'FAILED WITHOUT ACTING' : result, done)
    if (exitCode === 1 && !isUnexplained) caught += 1
    else if (exitCode !== 0) process.exitCode = 1
  }
  console.log(`\nThe suite caught ${caught} of ${bugs.length}. It is in ${out}, with the reports.`)
}

function runCheck(
  bug: ServerBug | undefined,
  flags: readonly string[],
  folder: string,
): Promise<Check> {
  return withServer(bug, async ({ url, countActs }) => {
    const start = performance.now()
    const exitCode = await startCommand(['check', ...flags, '--subject', url], folder).exited
    return { exitCode, actCount: countActs(), seconds: (performance.now() - start) / 1000, folder }
  })
}

function expectPass(name: string, check: Check): void {
  const { exitCode, folder } = check
  printRow(`healthy ${name}`, exitCode === 0 ? 'passed' : `EXIT CODE ${exitCode}`, check)
  if (exitCode !== 0) throw new Error(`the ${name} fails on the healthy server; see ${folder}`)
}

function printRow(name: string, result: string, { actCount, seconds, folder }: Check): void {
  const headline = readFirstHeadline(folder).replaceAll('|', '\\|')
  const cells = [name, result, actCount, seconds.toFixed(1), loadavg()[0]?.toFixed(1), headline]
  console.log(`| ${cells.join(' | ')} |`)
}

function readFirstHeadline(folder: string): string {
  const events = findRunFolders(folder).flatMap((run) => readEvents(join(run, EVENTS_FILE)))
  const [first] = eventsOfType(events, 'regression-confirmed')
  return first ? `${first.name}: ${first.detail}`.replace(/\s+/g, ' ') : ''
}
