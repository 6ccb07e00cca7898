import type { LoadedCase } from '../../cases/import/loaded-case.js'
import { blocksPass } from '../../core/gap.js'
import { describeMissingCapabilities } from '../../core/missing-capabilities.js'
import type { Sides } from '../../execute/both-sides/trial-settings.js'
import type { EventBody } from '../../report/events.js'
import { describeExternalBlame } from '../../report/findings.js'
import { listInputGaps } from '../../report/input/input-gaps.js'
import { summarizeInput } from '../../report/input/input-summary.js'
import type { NotRunReason } from '../../runner/cases/prepare-cases.js'
import { abandonFailedLogin, hasFailedLogin, isAgreeing } from '../../runner/cases/run-case.js'
import { findExclusiveAccessReason } from '../../runner/exclusive-access.js'
import { runPipeline } from '../../runner/loop/run-loop.js'
import { createFixedWorkers } from '../../runner/loop/workers.js'
import { findMissingCapability } from '../../runner/required-capabilities.js'
import { findUpstreamBugs } from '../../triage/excuse/upstream.js'
import { type ExecutedCase, executeCase, judgeExecutedCase } from '../replay/files/replay-case.js'
import {
  type LakeRun,
  listNotRunEvents,
  prepareReplay,
  type ReplayCase,
} from '../replay/files/replay-files.js'
import type { ReplayRun } from '../replay/files/replay-run.js'

export interface CorpusCaseResult {
  readonly file: string
  /** `known`: every mismatch is a known difference or also occurs on the baseline. */
  readonly kind: 'agrees' | 'known' | 'differs' | 'cannot-run' | 'left-out' | 'undecided'
  /** 1-based. */
  readonly line?: number
  /** Why the case was not run. */
  readonly text?: string
}

/** A file of the corpus: its case, or the reason why it cannot be read. */
export type CorpusFile = { readonly file: string } & (
  | { readonly loaded: LoadedCase }
  | { readonly loaded?: undefined; readonly line?: number; readonly because: string }
)

export interface CorpusCheckRun extends ReplayRun {
  readonly workers: number
  readonly lake?: LakeRun
  readonly onResult: (result: CorpusCaseResult) => void
}

/** A case to run, or the events of a file that cannot run. */
type QueuedCase = { readonly index: number } & (
  | { readonly one: ReplayCase }
  | { readonly one?: undefined; readonly events: readonly EventBody[] }
)

interface WorkerResult {
  readonly executed: ExecutedCase
  /** Set if the case agrees. */
  readonly events?: readonly EventBody[]
}

/**
 * The verdict policy of `corpus check`: replays every case, concurrently if that is safe. A case
 * that does not agree is rerun alone, so the events are the same for any number of workers. Throws
 * TargetLost and Interrupted.
 */
export async function checkCases(files: readonly CorpusFile[], run: CorpusCheckRun): Promise<void> {
  const { opened, investigation, record } = run
  const source = (await queueCases(files, run)).values()
  const report = ({ one }: QueuedCase, events: readonly EventBody[] = []): void => {
    const result = summarizeCaseEvents(events)
    if (!one?.isVariant || result.kind === 'differs') run.onResult(result)
    for (const event of events) record.emit(event)
  }
  await runPipeline<QueuedCase, WorkerResult>({
    source,
    signal: investigation.signal,
    run: async (next, first) =>
      report(next, next.one ? await checkAlone(next, first?.executed) : next.events),
    concurrency: {
      workers: createFixedWorkers(Math.min(run.workers, files.length), opened.lanes),
      mayShare: ({ one }) =>
        one?.run === run && findExclusiveAccessReason(one.loaded.case.plan) === undefined,
      takeAlong: () => source.next().value,
      execute: async (next, sides) => next.one && checkOnWorker(next, sides),
      isPassing: ({ events }) => events !== undefined,
      reportPassing: (next, { events }) => report(next, events),
      onRunning: ([first]) => record.within(`${first?.one?.name} and others`),
    },
  })
}

async function queueCases(
  files: readonly CorpusFile[],
  run: CorpusCheckRun,
): Promise<QueuedCase[]> {
  const named = files.flatMap(({ file, loaded }) =>
    loaded ? { name: file, path: file, loaded } : [],
  )
  const prepared = Map.groupBy(
    await prepareReplay(named, run, { lake: run.lake, reading: { environment: process.env } }),
    ({ file }) => file.name,
  )
  const all = files.flatMap<CorpusFile | ReplayCase>((one) => prepared.get(one.file) ?? one)
  return all.map((one, index): QueuedCase => {
    if ('run' in one) {
      const reason = one.notRun ?? explainUnsupportedCase(one)
      return reason ? { index, events: listNotRunEvents(one, index, reason) } : { index, one }
    }
    const { file: workload, line, because } = one as CorpusFile & NotRunReason
    return { index, events: [{ type: 'case-not-run', workload, index, line, because }] }
  })
}

/** A case file tests a feature, so it is skipped for a server that lacks it. A script is a workload, and always runs. */
function explainUnsupportedCase({ loaded, run, isVariant }: ReplayCase): NotRunReason | undefined {
  const isScript = loaded.sources !== undefined || isVariant
  const need = !isScript && findMissingCapability(loaded.case.plan, run.opened.sides.profile)
  if (!need) return undefined
  const because = describeMissingCapabilities([need.capability])
  return { isLeftOut: true, line: loaded.lines?.[need.stepIndex], because }
}

type RunnableCase = Extract<QueuedCase, { readonly one: ReplayCase }>

async function checkOnWorker({ one, index }: RunnableCase, sides: Sides): Promise<WorkerResult> {
  const place = { run: one.run, index }
  const executed = await executeCase(one, place, sides)
  const { trial } = executed
  // Triage needs the targets for itself.
  if (!isAgreeing(trial) || findUpstreamBugs(trial, sides.profile).length > 0) return { executed }
  return { executed, events: (await judgeExecutedCase(one, executed, place)).events }
}

/** A mismatch on a worker still counts if it does not recur, unless the other workers had used up the connections. */
async function checkAlone(
  { one, index }: RunnableCase,
  first: ExecutedCase | undefined,
): Promise<readonly EventBody[]> {
  const place = { run: one.run, index }
  one.run.record.within(one.name)
  const earlier = first && !hasFailedLogin(first.trial) ? first : undefined
  const { investigation, opened } = one.run
  if (first && !earlier)
    await abandonFailedLogin(first.trial, { ...investigation, sides: opened.sides })
  const alone = await executeCase(one, place)
  // The ledger has both executions, so this only chooses the one that the report counts.
  const executed = earlier && isAgreeing({ ...alone.trial, execution: undefined }) ? earlier : alone
  return (await judgeExecutedCase(one, executed, place)).events
}

function summarizeCaseEvents(events: readonly EventBody[]): CorpusCaseResult {
  const [file = ''] = events.flatMap((event) => ('workload' in event ? (event.workload ?? []) : []))
  const sure = events.filter(
    (event) => event.type === 'finding-closed' && event.status !== 'unconfirmed',
  )
  if (sure.some((event) => event.type === 'finding-closed' && !describeExternalBlame(event))) {
    const line = events.find((event) => event.type === 'finding-opened')?.line
    return { file, kind: 'differs', line }
  }
  const unable = events.find((event) => event.type === 'case-not-run')
  if (unable) {
    const { isLeftOut, line, because } = unable
    return { file, kind: isLeftOut ? 'left-out' : 'cannot-run', line, text: because }
  }
  const accounts = events.filter((event) => event.type === 'input-accounted')
  const gaps = events.flatMap((event) =>
    event.type === 'case-finished' ? (event.ignored ?? []) : [],
  )
  const lost = [...listInputGaps(summarizeInput(accounts)), ...gaps].find(blocksPass)
  if (lost) return { file, kind: 'cannot-run', text: lost.because }
  if (sure.length > 0 || events.some(({ type }) => type === 'known-matched'))
    return { file, kind: 'known' }
  const verdicts = events.flatMap((event) => (event.type === 'case-finished' ? event.verdicts : []))
  const isSeen = events.some(({ type }) => type === 'mismatch-seen')
  const agrees = !isSeen && verdicts.some(({ verdict }) => verdict === 'agree')
  return { file, kind: agrees ? 'agrees' : 'undecided' }
}
