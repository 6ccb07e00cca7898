import {
  type CaseStream,
  openCaseStream,
  type StepsPart,
  type StreamObserver,
} from '../../../cases/import/stream/case-stream.js'
import type { StreamOptions } from '../../../cases/import/stream/records.js'
import { nameVolatileVariant, openVolatileStream } from '../../../cases/import/volatile-variant.js'
import { clock } from '../../../config/surroundings.js'
import { Interrupted, TargetLost, UsageError } from '../../../core/errors.js'
import type { EventBody } from '../../../report/events.js'
import { formatCount, formatPercent, formatRate, pluralize } from '../../../report/numbers.js'
import { printStderrLine } from '../../../report/terminal/lines.js'
import { type NotRunReason, needsVolatileVariants } from '../../../runner/cases/prepare-cases.js'
import { InputLedger } from '../../../runner/input/input-ledger.js'
import { streamWithTableSamples } from '../../../runner/input/table-samples.js'
import { FileLog } from '../streaming/file-log.js'
import { replayWindows } from '../streaming/replay-windows.js'
import { Totals } from '../streaming/totals.js'
import type { WindowsProgress } from '../streaming/window-context.js'
import { ChangedLines } from '../version-changes/changed-lines.js'
import { emitSubjectNote, type ReplayRun } from './replay-run.js'

export interface LargeFile {
  readonly name: string
  readonly stream: CaseStream
  /** A second run of the file that compares only the nodes of a cluster. It does not count as input. */
  readonly isVariant?: boolean
}

/** How a file is streamed and split into windows. Tests use these options to stream small files. */
export interface WindowOptions extends StreamOptions {
  readonly windowSteps?: number
  /** Files of at least this size are streamed. Defaults to STREAMED_FROM_BYTES. */
  readonly fromBytes?: number
  readonly onWindow?: (progress: WindowsProgress) => void
  /** Set if the sides are different DuckDB versions: selects what is reported besides the findings. */
  readonly upgrade?: { readonly speed: boolean }
}

const PROGRESS_INTERVAL_MS = 10_000

export async function openLargeFile(
  name: string,
  options: WindowOptions & Pick<StreamObserver, 'see'> & { readonly quiet?: boolean },
): Promise<LargeFile> {
  let reportedMs = clock.nowMs()
  const onProgress = (share: number) => {
    if (options.quiet || clock.nowMs() - reportedMs < PROGRESS_INTERVAL_MS) return
    reportedMs = clock.nowMs()
    printStderrLine(`reading ${name}: ${formatPercent(share, 1)}`)
  }
  const stream = await openCaseStream(name, options, { onProgress, see: options.see })
  if (stream.statements > 0) return { name, stream }
  throw new UsageError(
    `${name}: there is no statement to run in it.`,
    'PostgreSQL logs statements with log_statement = all.',
  )
}

/** Call it after the file was replayed. */
export async function openLargeVariant(
  { name, stream }: LargeFile,
  { opened, investigation }: ReplayRun,
  options: StreamOptions = {},
): Promise<LargeFile | undefined> {
  if (!needsVolatileVariants(opened.sides, investigation.oracles)) return undefined
  const variant = await openVolatileStream(name, stream, options)
  return variant && { name: nameVolatileVariant(name), stream: variant, isVariant: true }
}

export async function replayLargeFile(
  { name, stream, isVariant }: LargeFile,
  index: number,
  { run, windowSteps, onWindow, upgrade }: WindowOptions & { readonly run: ReplayRun },
): Promise<void> {
  const { record, investigation, known, opened } = run
  const { sides } = opened
  const startedMs = clock.nowMs()
  const totals = new Totals()
  const ledger = new InputLedger(name, stream.reading().form)
  async function* readParts(): AsyncGenerator<StepsPart> {
    for await (const part of stream.parts()) {
      ledger.addSkipped(stream.skipped())
      yield part
    }
  }
  let isCutShort = false
  let notRun: NotRunReason | undefined
  const id = { workload: name, index }
  const say = (detail: string) => emitSubjectNote(run, `${name}: ${detail}`)
  const changed = upgrade ? new ChangedLines(run) : undefined
  const emit = (event: EventBody) => {
    changed?.learn([event])
    record.emit(event)
  }
  const nameOf = (count: number) => (count === 1 ? `F${index + 1}` : `F${index + 1}.${count}`)
  const log = new FileLog(sides, emit, { withholding: record.withholding, nameOf })
  let at: WindowsProgress | undefined
  const onProgress = (progress: WindowsProgress) => {
    at = progress
    onWindow?.(progress)
    const { statements, share, findings } = progress
    const rate = formatRate(statements, clock.nowMs() - startedMs)
    const counts = `${formatCount(statements)} statements, ${formatPercent(share, 1)}, ${rate}`
    record.within(`${counts}, ${pluralize(findings, 'finding')}: ${name}`)
  }
  try {
    await replayWindows(streamWithTableSamples(readParts(), sides), {
      sides,
      investigation,
      known,
      log,
      totals,
      ledger,
      observations: record.ledger,
      onProgress,
      windowSteps,
      from: { ...id, seed: '0' },
      remark: say,
      isVariant,
      takeInternalLoss: opened.takeInternalLoss,
      onVacuous: (reason) => {
        notRun ??= reason
      },
      differs: (one) => changed?.see(one),
    })
    // Report how many statements of the file reproduce each finding.
    for (const [found, { count, firstLine }] of log.shown)
      if (count > 1)
        say(`${found} occurs in ${pluralize(count, 'statement')}, first at line ${firstLine}`)
  } catch (error) {
    isCutShort = true
    if (error instanceof Interrupted || error instanceof TargetLost)
      say(`stopped after line ${at?.line ?? 0}; everything up to there was compared`)
    throw error
  } finally {
    if (!isVariant) stream.remarks().forEach(say)
    for (const change of changed?.all ?? [])
      record.emit({ type: 'version-change', what: name, ...change })
    const notJudgedBy = investigation.oracles
      .filter(({ checks }) => checks !== undefined)
      .map((oracle) => oracle.name)
    const skipped = stream
      .skipped()
      .map(({ reason, unit, count: times }) => ({ what: unit, because: reason, count: times }))
    const elapsedMs = clock.nowMs() - startedMs
    const finished = totals.finished(id, { elapsedMs, notJudgedBy, skipped })
    // The file's statements were counted in its first run.
    const uncounted = {
      statements: 0,
      executedOnBoth: 0,
      failedOnBoth: 0,
      failures: [],
      skipped: [],
    }
    if (!isVariant)
      record.emit(
        ledger.finish(
          { found: stream.found, skipped: stream.skipped(), reading: stream.reading() },
          isCutShort,
        ),
      )
    record.emit({ ...finished, ...(isVariant && uncounted) })
    if (notRun) record.emit({ type: 'case-not-run', ...id, ...notRun })
  }
}
