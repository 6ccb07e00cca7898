import { isByUrl } from '../../config/settings.js'
import { Interrupted, TargetLost } from '../../core/errors.js'
import { EXIT } from '../../core/exit-codes.js'
import type { Sides } from '../../execute/both-sides/trial-settings.js'
import { hasFailed } from '../../report/checks/check-summary.js'
import { classifyStopError } from '../../report/conclusion.js'
import { isCounted } from '../../report/findings.js'
import { summarizeRun } from '../../report/summary.js'
import { emitLateServerReports } from '../late-reports.js'
import type { RunEnd } from '../loop/pipeline.js'
import type { OpenedSides } from '../open-targets/sides.js'
import type { OwnFailures } from '../own-failures.js'
import { Interrupt } from './interrupt.js'
import { reportAsSeen, reportOwnFailures } from './report-own-failures.js'
import { RunOpener } from './run-opener.js'
import type { RunOutcome, RunRecord } from './run-record.js'
import type { RunSpec } from './run-spec.js'
import { TimeLimit } from './time-limit.js'

/** A run whose sides and record are open. */
export interface OpenRun {
  readonly opened: OpenedSides
  /** Why the DuckLake client is unavailable, if the catalog databases were opened instead. */
  readonly withoutClient: string | undefined
  readonly record: RunRecord
  /** Aborted by Ctrl-C and SIGTERM. */
  readonly signal: AbortSignal
  readonly limit: TimeLimit
  readonly failures: OwnFailures
}

const STOPPING: Readonly<Record<RunSpec['kind'], string>> = {
  search: 'stopping after the running cases',
  replay: 'stopping in the middle of the case',
}

/**
 * The life cycle of every command that has an event log: handles signals and the deadline, opens
 * the sides and the record, calls `work`, writes the reports however it ends, and cleans up.
 * Throws UsageError, and TargetLost if a side cannot be opened.
 */
export async function executeRun(
  spec: RunSpec,
  work: (run: OpenRun) => Promise<RunEnd>,
): Promise<RunOutcome> {
  const interrupt = new Interrupt(STOPPING[spec.kind], spec)
  const limit = new TimeLimit(interrupt.signal, spec.deadline?.hasKnown)
  const opener = new RunOpener(spec, limit, interrupt)
  try {
    if (interrupt.exitCode !== undefined) return { exitCode: interrupt.exitCode }
    const { sides, outcome } = await openWithinDeadline(spec, opener, { limit, interrupt })
    if (!sides)
      return { ...outcome, exitCode: interrupt.exitCode ?? outcome?.exitCode ?? EXIT.inconclusive }
    try {
      const record = opener.record(sides.opened.sides)
      const run = { ...sides, record, limit, signal: interrupt.signal, failures: opener.failures }
      return await recordWork(work, run, interrupt)
    } finally {
      interrupt.close()
      limit.beginClosing()
      await sides.opened.close()
    }
  } finally {
    interrupt.close()
    limit.close()
    opener.close()
  }
}

/**
 * For an external endpoint, the time limit starts before connecting, because it may never respond.
 * Targets that goldeneye starts do respond, and their startup time on a busy machine does not count.
 */
async function openWithinDeadline(
  { specs, deadline, prepare }: RunSpec,
  opener: RunOpener,
  { limit, interrupt }: { readonly limit: TimeLimit; readonly interrupt: Interrupt },
): ReturnType<RunOpener['open']> {
  const isExternal = [specs.reference, specs.subject].some(isByUrl)
  if (deadline && isExternal) {
    const { awaitEndpoints } = await import('../open-targets/await-endpoints.js')
    const waitedMs = await awaitEndpoints(specs, interrupt.signal)
    limit.start(deadline.durationMs, performance.now() - deadline.startedMs - waitedMs)
  }
  await prepare?.()
  const result = await opener.open()
  limit.opened()
  if (!isExternal) limit.start(deadline?.durationMs)
  return result
}

async function recordWork(
  work: (run: OpenRun) => Promise<RunEnd>,
  run: OpenRun,
  interrupt: Interrupt,
): Promise<RunOutcome> {
  const { record, opened, signal, failures } = run
  const { sides } = opened
  try {
    failures.phase = 'cases'
    const end = await work(run).catch((error: unknown) => toRunEnd(error, signal))
    await emitLateServerReports(opened.sides.subject, record.emit)
    for (const claim of opened.listMutantClaims()) record.emit({ type: 'claim', ...claim })
    if (end.kind !== 'interrupted') {
      reportUnexcused(record, sides)
      failures.phase = 'cleanup'
      // The cleanup can still fail a command. A report that has failed already does not wait for it.
      if (end.kind === 'budget' && summarizeRun(record.events).exitCode !== EXIT.findings) {
        run.limit.beginClosing()
        await opened.close()
      }
      reportOwnFailures(failures, { record, sides })
    }
    return record.finish(end.kind === 'interrupted' ? interrupt.ending : end)
  } catch (error) {
    const outcome = record.finish(classifyStopError(error))
    if (outcome.exitCode === EXIT.findings) return outcome
    throw error
  }
}

function toRunEnd(error: unknown, signal: AbortSignal): RunEnd {
  const isLost = error instanceof TargetLost
  if (error instanceof Interrupted || (isLost && signal.aborted)) return { kind: 'interrupted' }
  if (isLost) return { kind: 'lost', target: error.target, reason: error.reason }
  throw error
}

/** A command that fails only for an unexcused mismatch still shows it as a finding. */
function reportUnexcused(record: RunRecord, sides: Sides): void {
  const [one] = record.ledger.listOpen().flatMap(({ unexcused }) => unexcused)
  if (!one) return
  const { findings, checks } = summarizeRun(record.events)
  if (findings.some(isCounted) || (checks && hasFailed(checks))) return
  reportAsSeen(one, 'nothing excuses it', { record, sides })
}
