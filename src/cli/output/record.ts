import { randomBytes } from 'node:crypto'
import { cpus } from 'node:os'
import { basename, join } from 'node:path'
import { type Logger, pino } from 'pino'
import type { Config } from '../../config/config.js'
import { listTargetFlags, resolveSetting, toCommandLineArgs } from '../../config/settings.js'
import { clock, readPackageVersion, THIS_RUN } from '../../config/surroundings.js'
import { unknownNameError } from '../../model/nearest.js'
import type { TargetFacts } from '../../model/target.js'
import { decideExitCode, type StopReason } from '../../report/conclusion.js'
import { formatFinalSummary } from '../../report/console/final.js'
import { LiveConsole } from '../../report/console/live-console.js'
import { detectTerminal } from '../../report/console/terminal.js'
import { EventLog } from '../../report/event-log.js'
import {
  buildTargetDescribedEvent,
  type EventBody,
  type EventOf,
  type RunEvent,
} from '../../report/events.js'
import { createMasker, type Masker } from '../../report/mask.js'
import {
  FILE_REPORTERS,
  type FileReporter,
  formatDisplayPath,
  renderRun,
  writeLastRunFile,
} from '../../report/render.js'
import { type RunSummary, summarizeRun } from '../../report/summary.js'
import { Redactor } from '../../runner/events/redact-events.js'
import type { Budget } from '../../runner/schedule.js'
import type { GivenFlags } from '../commands/flags.js'
import { EXIT } from '../exit.js'
import { writeOwn } from './guard.js'
import { publishToGitHubJob } from './job.js'

export interface RunFacts {
  readonly config: Config
  readonly verb: string
  readonly seed: bigint
  readonly workloads: readonly string[]
  readonly oracles: readonly string[]
  readonly budget: Budget
  readonly facts: { readonly reference: TargetFacts; readonly subject: TargetFacts }
  readonly settings: Readonly<Record<string, unknown>>
  readonly secrets: readonly string[]
}

export interface RunRecord {
  emit(event: EventBody): void
  within(text: string): void
  readonly withholding?: Redactor
  readonly folder: string
  finish(
    ending:
      | StopReason
      | { readonly kind: 'lost'; readonly target: string; readonly reason: string },
  ): number
}

const KEY_BYTES = 32

export function openRecord(flags: GivenFlags, facts: RunFacts): RunRecord {
  const reporters = resolveReporters(flags)
  const mask = createMasker(facts.secrets)
  const name = flags.name ?? facts.verb
  const id = randomBytes(2).toString('hex')
  const out = resolveSetting(flags.out, 'out', facts.config.out) ?? 'reports'
  const options = { out, name, id, now: clock.nowMs, mask }
  const { resumed } = flags
  const log = resumed
    ? EventLog.reopen(resumed.folder, resumed.events, options)
    : EventLog.open(options)
  flags.onFolder?.(log.folder)
  const debugLog = openLog(log.folder, flags.logLevel ?? 'info', mask)
  const events: RunEvent[] = [...(resumed?.events ?? [])]
  // CPU use is measured only for `run`, the one command here that runs cases on several workers.
  const busy = facts.verb === 'run' ? startCpuMeter() : () => ({})
  let finished = false
  log.subscribe((event) => events.push(event))
  // Skip the events that list thousands of statement results, which would flood the log file.
  log.subscribe((event) => {
    if (event.type !== 'clients-waited' && event.type !== 'faults-caused')
      debugLog.info(event, event.type)
  })
  const screen = reporters.has('console') ? openConsole(flags.quiet === true) : undefined
  if (screen) log.subscribe((event) => screen.show(event))
  const timeout = resolveSetting(flags.timeout, 'timeout', facts.config.timeout)
  const run = {
    run: basename(log.folder),
    name,
    // Record the timeout, because it decides whether a slow response counts as a hang.
    targetFlags: [...listTargetFlags(flags, facts.config), ...toCommandLineArgs({ timeout })],
    startedAt: new Date(log.startedAtMs).toISOString(),
    config: { ...facts.settings },
    seed: facts.seed.toString(),
    workloads: facts.workloads,
    oracles: facts.oracles,
    budget: { ...facts.budget },
  }
  // A resumed run's log already has its `run-started` event.
  for (const event of buildRunStartEvents(run, facts.facts).slice(resumed ? 1 : 0))
    log.append(event)
  const withholding = flags.digest ? new Redactor(randomBytes(KEY_BYTES)) : undefined
  const append = (event: EventBody) => log.append(withholding?.event(event) ?? event)
  return {
    // Ignore events emitted while the targets close, after the run has finished.
    emit: (event) => void (finished || append(event)),
    withholding,
    within: (text) => screen?.within(text),
    folder: log.folder,
    finish: (ending) => {
      if (finished) return EXIT.inconclusive // The first call failed to write the reports and already threw.
      if (ending.kind === 'lost')
        append({ type: 'target-lost', target: ending.target, reason: ending.reason })
      const how: StopReason = ending.kind === 'lost' ? { kind: 'budget' } : ending
      log.append({ type: 'run-finished', ...decideExitCode(summarizeRun(events), how), ...busy() })
      finished = true
      log.close()
      screen?.stop()
      return reportRun(log.folder, reporters)
    },
  }
}

/** Writes and prints the reports of a finished run. Returns its exit code. */
export function reportRun(folder: string, reporters: ReadonlySet<Reporter>): number {
  const files = FILE_REPORTERS.filter((reporter) => reporters.has(reporter))
  const summary = renderRun(folder, files)
  writeLastRunFile(folder, summary)
  if (reporters.has('console')) printSummary(summary, folder)
  return summary.exitCode
}

function printSummary(summary: RunSummary, folder: string): void {
  const { color } = detectTerminal(process.stdout, process.env)
  const lines = formatFinalSummary(summary, { color, folder: formatDisplayPath(folder) })
  writeOwn(process.stdout, `${lines.join('\n')}\n`, 'colours')
  publishToGitHubJob(summary, formatDisplayPath(folder))
}

/**
 * Starts measuring CPU use. The returned function gives this process's busy share and the machine's
 * idle share since then.
 */
function startCpuMeter(): () => Pick<EventOf<'run-finished'>, 'busy' | 'idle'> {
  const [startedMs, before, coresBefore] = [clock.nowMs(), process.cpuUsage(), readCpuTimes()]
  return () => {
    const { user, system } = process.cpuUsage(before)
    const busy = roundToHundredths((user + system) / 1000 / Math.max(1, clock.nowMs() - startedMs))
    const cores = readCpuTimes()
    const allMs = cores.allMs - coresBefore.allMs
    if (allMs <= 0) return { busy } // Some systems do not report per-core times.
    const idle = roundToHundredths((cores.idleMs - coresBefore.idleMs) / allMs)
    return { busy, idle: Math.min(1, Math.max(0, idle)) }
  }
}

function readCpuTimes() {
  const times = cpus().map((core) => core.times)
  const sum = (all: readonly number[]) => all.reduce((total, one) => total + one, 0)
  return {
    idleMs: sum(times.map(({ idle }) => idle)),
    allMs: sum(times.flatMap((one) => Object.values(one))),
  }
}

function roundToHundredths(share: number): number {
  return Math.round(share * 100) / 100
}

type Reporter = FileReporter | 'console'

export function resolveReporters(flags: GivenFlags): ReadonlySet<Reporter> {
  const list = resolveSetting(flags.reporter, 'reporter')
  const known: readonly Reporter[] = ['console', ...FILE_REPORTERS]
  const names = list === undefined ? known : list.split(',').map((name) => name.trim())
  const unknown = names.find((name) => !known.some((reporter) => reporter === name))
  if (unknown === undefined) return new Set(names as Reporter[])
  throw unknownNameError('there is no reporter', unknown, known)
}

function openConsole(quiet: boolean) {
  const startedMs = clock.nowMs()
  const live = new LiveConsole({
    stream: { write: (text) => writeOwn(process.stderr, text, 'colours') },
    terminal: () => detectTerminal(process.stderr, process.env),
    elapsedMs: () => clock.nowMs() - startedMs,
  })
  if (!quiet) live.start()
  return {
    show: (event: RunEvent) => quiet || live.onEvent(event),
    within: (text: string) => live.within(text),
    stop: () => live.stop(),
  }
}

/**
 * Opens `goldeneye.log` in the run's folder: a debug log for goldeneye's developers, unlike the
 * event log.
 */
export function openLog(folder: string, level: string, mask: Masker): Logger {
  const destination = pino.destination({ dest: join(folder, 'goldeneye.log'), sync: true })
  // A full disk is already reported when the events and reports are written.
  destination.on('error', () => undefined)
  return pino({ level, base: null, hooks: { streamWrite: mask } }, destination)
}

type RunStarted = Extract<EventBody, { readonly type: 'run-started' }>

export function buildRunStartEvents(
  run: Omit<RunStarted, 'type' | 'tool' | 'node' | 'platform'>,
  facts: Readonly<Record<'reference' | 'subject', TargetFacts>>,
): readonly EventBody[] {
  const platform = `${process.platform} ${process.arch}`
  return [
    { type: 'run-started', ...run, tool: readPackageVersion(), node: process.version, platform },
    buildTargetDescribedEvent('reference', facts.reference),
    { type: 'target-described', role: 'subject', facts: facts.subject, owner: THIS_RUN },
  ]
}
