import { getSecretVariableName } from '../../cases/file-secrets.js'
import type { LoadedCase } from '../../cases/import/loaded-case.js'
import { lookUpSecret } from '../../config/secret.js'
import { clock } from '../../config/surroundings.js'
import { describeMissingCapabilities } from '../../core/missing-capabilities.js'
import { repeatCase } from '../../execute/both-sides/repeat.js'
import { findFirstMismatch, type Trial, tryPlan } from '../../execute/both-sides/trial.js'
import type { Sides } from '../../execute/both-sides/trial-settings.js'
import type { EventBody, EventOf } from '../../report/events.js'
import { describeExternalBlame } from '../../report/findings.js'
import { findExclusiveAccessReason } from '../../runner/exclusive-access.js'
import { runPipeline } from '../../runner/loop/run-loop.js'
import { createFixedWorkers } from '../../runner/loop/workers.js'
import { createNeedsChecker } from '../../runner/needs.js'
import { findMissingCapability, findMissingSecret } from '../../runner/required-capabilities.js'
import { findVacuousAgreement } from '../../runner/vacuous-agreement.js'
import type { Investigation } from '../../triage/investigate/investigation.js'
import {
  buildReplayFinishedEvent,
  type NamedCase,
  replayCase,
  skipKnownReads,
} from '../replay/files/replay-case.js'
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
  readonly onResult: (result: CorpusCaseResult) => void
}

type QueuedCase = { readonly index: number } & (
  | { readonly one: NamedCase }
  | { readonly one?: undefined; readonly notRun: EventBody }
)

/**
 * The verdict policy of `corpus check`: replays every case, concurrently if that is safe. A case
 * that does not agree is rerun alone and only that result counts, so the events are the same for
 * any number of workers. Throws TargetLost and Interrupted.
 */
export async function checkCases(files: readonly CorpusFile[], run: CorpusCheckRun): Promise<void> {
  const { opened, investigation, record } = run
  const source = (await queueCases(files, run)).values()
  const report = (events: readonly EventBody[]): void => {
    run.onResult(summarizeCaseEvents(events))
    for (const event of events) record.emit(event)
  }
  await runPipeline<QueuedCase, readonly EventBody[]>({
    source,
    signal: investigation.signal,
    run: async (next) => report(next.one ? await checkAlone(next, run) : [next.notRun]),
    concurrency: {
      workers: createFixedWorkers(Math.min(run.workers, files.length), opened.lanes),
      mayShare: ({ one }) => !!one && findExclusiveAccessReason(one.loaded.case.plan) === undefined,
      takeAlong: () => source.next().value,
      execute: async (next, sides) => next.one && tryForAgreement(next, sides, investigation),
      isPassing: () => true,
      reportPassing: (_, events) => report(events),
      onRunning: ([first]) => record.within(`${first?.one?.name} and others`),
    },
  })
}

async function queueCases(files: readonly CorpusFile[], run: ReplayRun): Promise<QueuedCase[]> {
  const { sides } = run.opened
  const needs = files.map(({ loaded }) => loaded?.needs)
  const unmet = await createNeedsChecker(needs, sides, run.investigation.settings.nextScope)
  return files.map((entry, index) => {
    const skip = (reason: NotRunReason) => ({
      index,
      notRun: buildCaseNotRunEvent(entry.file, index, reason),
    })
    if (!entry.loaded) return skip({ isLeftOut: false, line: entry.line, because: entry.because })
    const reason = findNotRunReason(entry.loaded, sides.profile, unmet)
    if (reason) return skip(reason)
    return { index, one: skipKnownReads({ name: entry.file, loaded: entry.loaded }, run.known) }
  })
}

type RunnableCase = Extract<QueuedCase, { readonly one: NamedCase }>

/** Returns the events of a case that agrees, or undefined if the case must be rerun alone. */
async function tryForAgreement(
  { one, index }: RunnableCase,
  sides: Sides,
  { oracles, settings, signal }: Investigation,
): Promise<readonly EventBody[] | undefined> {
  const startedMs = clock.nowMs()
  const run = () => tryPlan(one.loaded.case.plan, sides, oracles, { ...settings, signal })
  const trial = await repeatCase(one.loaded.case, run, signal)
  if (!isRealAgreement(trial, sides)) return undefined
  return [buildReplayFinishedEvent(trial, one, { startedMs, index, profile: sides.profile })]
}

function isRealAgreement(trial: Trial, sides: Sides): boolean {
  if (findFirstMismatch(trial) || findVacuousAgreement(trial, sides)) return false
  return trial.verdicts.some(({ verdict }) => verdict.kind === 'agree')
}

async function checkAlone(
  { one, index }: RunnableCase,
  run: ReplayRun,
): Promise<readonly EventBody[]> {
  run.record.within(one.name)
  const { one: judged, trial, events } = await replayCase(one, { run, index })
  const vacuous = findFirstMismatch(trial)
    ? undefined
    : findVacuousAgreement(trial, run.opened.sides)
  if (!vacuous) return events
  const { stepIndex, because } = vacuous
  const line = judged.loaded.lines?.[stepIndex]
  return [buildCaseNotRunEvent(one.name, index, { line, because, isLeftOut: false })]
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
  if (sure.length > 0 || events.some(({ type }) => type === 'known-matched'))
    return { file, kind: 'known' }
  const verdicts = events.flatMap((event) => (event.type === 'case-finished' ? event.verdicts : []))
  const isSeen = events.some(({ type }) => type === 'mismatch-seen')
  const agrees = !isSeen && verdicts.some(({ verdict }) => verdict === 'agree')
  return { file, kind: agrees ? 'agrees' : 'undecided' }
}

type NotRunReason = Pick<EventOf<'case-not-run'>, 'isLeftOut' | 'line' | 'because'>

function findNotRunReason(
  { case: { plan }, lines, needs }: LoadedCase,
  profile: Sides['profile'],
  unmet: Awaited<ReturnType<typeof createNeedsChecker>>,
): NotRunReason | undefined {
  const secret = findMissingSecret(plan, (name) => lookUpSecret(name) !== undefined)
  if (secret) {
    const because = `the secret ${secret.name} is not set: export ${getSecretVariableName(secret.name)}`
    return { isLeftOut: false, line: lines?.[secret.stepIndex], because }
  }
  const because = unmet(needs)
  if (because !== undefined) return { isLeftOut: true, because }
  const need = findMissingCapability(plan, profile)
  if (!need) return undefined
  const lacks = describeMissingCapabilities([need.capability])
  return { isLeftOut: true, line: lines?.[need.stepIndex], because: lacks }
}

function buildCaseNotRunEvent(workload: string, index: number, refused: NotRunReason): EventBody {
  return { type: 'case-not-run', workload, index, ...refused }
}
