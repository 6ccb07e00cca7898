import { randomBytes } from 'node:crypto'
import { basename } from 'node:path'
import { clock, THIS_RUN } from '../../config/surroundings.js'
import { formatBuild, isOtherBuild } from '../../core/build.js'
import type { UsageError } from '../../core/errors.js'
import { EXIT } from '../../core/exit-codes.js'
import type { TargetFacts } from '../../core/target.js'
import { Ledger } from '../../execute/both-sides/ledger.js'
import { decideExitCode, type StopReason } from '../../report/decide.js'
import { EventLog } from '../../report/event-log.js'
import { isLedgerEvent } from '../../report/event-schemas/ledger.js'
import { buildTargetDescribedEvent, type EventBody, type RunEvent } from '../../report/events.js'
import { createMasker } from '../../report/mask.js'
import { buildNote } from '../../report/note.js'
import { type FileReporter, writeLastRunFile, writeReports } from '../../report/render.js'
import type { RunObserver } from '../../report/run-observer.js'
import { type RunSummary, summarizeRun } from '../../report/summary.js'
import { printStderrLine } from '../../report/terminal/lines.js'
import { writeOptionalOutput } from '../../report/terminal/optional-output.js'
import { readOwnBuild } from '../../targets/processes/own-build.js'
import { Redactor } from '../events/redact-events.js'
import type { RunEnd } from '../loop/pipeline.js'
import type { Budget } from '../schedule.js'
import type { DebugLog } from './debug-log.js'

/** Where a run's log and reports go. */
export interface RunOutput {
  /** The folder of all runs. */
  readonly out: string
  /** Default: the name of the command. */
  readonly name: string | undefined
  readonly reporters: readonly FileReporter[]
  readonly observer: RunObserver | undefined
  readonly isQuiet: boolean
  readonly logLevel: string
  /** Whether cases are anonymized and results are stored as digests. */
  readonly isDigested: boolean
  /** Whether the debug log must omit statements, because they contain the user's data. */
  readonly hidesSql: boolean
  /** The flags that a printed command needs to repeat the run. */
  readonly targetFlags: readonly string[]
  /** The log of a killed run, which this run continues. */
  readonly resumed?: { readonly folder: string; readonly events: readonly RunEvent[] }
}

/** What the first event of the log says about a run. */
export interface RunDescription {
  readonly verb: string
  readonly seed: bigint
  readonly workloads: readonly string[]
  readonly oracles: readonly string[]
  readonly budget: Budget
  readonly settings: Readonly<Record<string, unknown>>
  /** The reference to name in the report, if it is not the one that is opened. */
  readonly reference?: TargetFacts
}

export interface RunTargets {
  readonly facts: Readonly<Record<'reference' | 'subject', TargetFacts>>
  readonly secrets: readonly string[]
  readonly debugLog: DebugLog
  /** Stops the run, because its log cannot be written. */
  readonly stop: () => void
}

export interface RunOutcome {
  readonly exitCode: number
  /** Undefined if the run was interrupted before its event log was opened. */
  readonly report?: { readonly folder: string; readonly summary: RunSummary }
}

export interface RunRecord {
  emit(event: EventBody): void
  readonly ledger: Ledger
  /** Shows what the run is doing now. */
  within(text: string): void
  readonly withholding?: Redactor
  readonly folder: string
  /** The events so far. */
  readonly events: readonly RunEvent[]
  /** Ends the event log and writes the reports. */
  finish(ending: StopReason | Extract<RunEnd, { kind: 'lost' }>): RunOutcome
}

const KEY_BYTES = 32

export function openRecord(
  output: RunOutput,
  description: RunDescription,
  { facts, secrets, debugLog, stop }: RunTargets,
): RunRecord {
  const { out, name = description.verb, resumed, observer } = output
  const mask = createMasker(secrets)
  let failure: UsageError | undefined
  const onFailure = (error: UsageError): void => {
    failure = error
    stop()
  }
  const id = randomBytes(2).toString('hex')
  const options = { out, name, id, now: clock.nowMs, mask, onFailure }
  const log = resumed
    ? EventLog.reopen(resumed.folder, resumed.events, options)
    : EventLog.open(options)
  debugLog.openIn(log.folder)
  const events: RunEvent[] = [...(resumed?.events ?? [])]
  observer?.onStart()
  log.subscribe((event) => {
    events.push(event)
    // Skip the events that list thousands of statement results, which would flood the log file.
    if (event.type !== 'clients-waited' && event.type !== 'faults-caused' && !isLedgerEvent(event))
      debugLog.logger.info(event, event.type)
    observer?.onEvent(event)
  })
  const run = {
    run: basename(log.folder),
    name,
    targetFlags: [...output.targetFlags],
    startedAt: new Date(log.startedAtMs).toISOString(),
    config: { ...description.settings },
    seed: description.seed.toString(),
    workloads: description.workloads,
    oracles: description.oracles,
    budget: { ...description.budget },
  }
  const shown = { ...facts, reference: description.reference ?? facts.reference }
  // A resumed run's log already has its `run-started` event.
  for (const event of buildRunStartEvents(run, shown).slice(resumed ? 1 : 0)) log.append(event)
  for (const event of describeBuildChange(resumed?.events[0])) log.append(event)
  const withholding = output.isDigested ? new Redactor(randomBytes(KEY_BYTES)) : undefined
  const append = (event: EventBody) => log.append(withholding?.event(event) ?? event)
  let isFinished = false
  // Ignore events emitted while the targets close, and the findings of a triage that a failed write cut short.
  const emit = (event: EventBody): void => {
    if (!isFinished && (!failure || event.type === 'incident')) append(event)
  }
  return {
    emit,
    ledger: new Ledger(emit),
    withholding,
    within: (text) => observer?.onProgress(text),
    folder: log.folder,
    events,
    finish: (ending) => {
      // The first call failed to write the reports and already threw.
      if (isFinished) return { exitCode: EXIT.inconclusive }
      if (ending.kind === 'lost')
        append({ type: 'target-lost', target: ending.target, reason: ending.reason })
      const own: StopReason = ending.kind === 'lost' ? { kind: 'budget' } : ending
      const how: StopReason = failure ? { kind: 'disk-full', message: failure.message } : own
      log.append({ type: 'run-finished', ...decideExitCode(summarizeRun(events), how) })
      isFinished = true
      log.close()
      observer?.onEnd()
      const summary = summarizeRun(events)
      if (failure && summary.exitCode !== EXIT.findings) throw failure
      const lost = failure ?? (own.kind === 'disk-full' ? own : undefined)
      if (lost && summary.exitCode === EXIT.findings)
        printStderrLine(`warning: the run is incomplete, because ${mask(lost.message)}`)
      return reportRun(log.folder, summary, output)
    },
  }
}

/** The log names only the build that started the run, so a run that another build resumes must say so. */
function describeBuildChange(first: RunEvent | undefined): readonly EventBody[] {
  const own = readOwnBuild()
  if (first?.type !== 'run-started' || !isOtherBuild(first, own)) return []
  const detail = `version ${formatBuild(first)} started this run, and ${formatBuild(own)} continues it, so the seed may now generate different cases`
  return [buildNote('goldeneye', detail)]
}

/** Writes the reports of a finished run, and tells the observer. */
export function reportRun(
  folder: string,
  summary: RunSummary,
  { reporters, observer }: Pick<RunOutput, 'reporters' | 'observer'>,
): RunOutcome {
  const write = (): void => writeReports(folder, summary, reporters)
  // A finding ranks above a full disk.
  if (summary.exitCode === EXIT.findings) writeOptionalOutput(`the report in ${folder}`, write)
  else write()
  writeOptionalOutput(`.last-run.json beside ${folder}`, () => writeLastRunFile(folder, summary))
  observer?.onReport(summary, folder)
  return { exitCode: summary.exitCode, report: { folder, summary } }
}

type RunStarted = Extract<EventBody, { readonly type: 'run-started' }>

export function buildRunStartEvents(
  run: Omit<RunStarted, 'type' | 'tool' | 'gitSha' | 'node' | 'platform'>,
  facts: Readonly<Record<'reference' | 'subject', TargetFacts>>,
): readonly EventBody[] {
  const platform = `${process.platform} ${process.arch}`
  return [
    { type: 'run-started', ...run, ...readOwnBuild(), node: process.version, platform },
    buildTargetDescribedEvent('reference', facts.reference),
    { type: 'target-described', role: 'subject', facts: facts.subject, owner: THIS_RUN },
  ]
}
