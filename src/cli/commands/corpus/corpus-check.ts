import { availableParallelism } from 'node:os'
import { getSecretVariableName } from '../../../cases/file-secrets.js'
import type { LoadedCase } from '../../../cases/import/load.js'
import { parseCount } from '../../../config/duration.js'
import { lookUpSecret } from '../../../config/secret.js'
import { resolveSetting } from '../../../config/settings.js'
import { clock } from '../../../config/surroundings.js'
import { describeMissingCapabilities } from '../../../model/missing-capabilities.js'
import { printLine } from '../../../report/console/lines.js'
import type { EventBody, EventOf } from '../../../report/events.js'
import { describeExternalBlame } from '../../../report/findings.js'
import { formatCount } from '../../../report/numbers.js'
import { findExclusiveAccessReason } from '../../../runner/exclusive-access.js'
import { createNeedsChecker } from '../../../runner/needs.js'
import { findMissingCapability, findMissingSecret } from '../../../runner/required-capabilities.js'
import { findVacuousAgreement } from '../../../runner/vacuous-agreement.js'
import { runInWorkerPool } from '../../../runner/worker-pool.js'
import type { Investigation } from '../../../triage/investigate/investigate.js'
import { repeatCase } from '../../../trial/repeat.js'
import { findFirstMismatch, type Sides, type Trial, tryPlan } from '../../../trial/trial.js'
import { describeBrokenFile } from '../../case-files.js'
import type { GivenFlags } from '../flags.js'
import {
  buildReplayFinishedEvent,
  type NamedCase,
  replayCase,
  skipKnownReads,
} from '../replay/replay-case.js'
import { type ReplayRun, replayRun, replaySettings } from '../replay/replay-run.js'
import { type CorpusEntry, corpusFiles, readCorpus } from './corpus-folder.js'

/** With more workers, contention between cases outweighs the time saved. */
const WORKERS_DEFAULT_MAX = 4
const WORKERS_MAX = 64

/**
 * `goldeneye corpus check`: replays every case. Returns 1 if any case differs, 3 if any cannot run,
 * and otherwise 0.
 */
export async function runCorpusCheckCommand(
  names: readonly string[],
  flags: GivenFlags,
): Promise<number> {
  const settings = replaySettings({ ...flags, name: flags.name ?? 'corpus-check' })
  const workers = resolveWorkerCount(flags)
  const entries = await readCorpus(corpusFiles(names))
  const plan = {
    verb: 'corpus check',
    needsCapabilities: true,
    cases: entries.map(({ file }) => file),
  }
  const checked: CorpusCaseResult[] = []
  const tell = (one: CorpusCaseResult) => void checked.push(one)
  const exitCode = await replayRun(settings, plan, (run) =>
    checkCases(entries, { ...run, workers, tell }),
  )
  printLine(formatCheckTotals(checked, entries.length))
  return exitCode
}

function resolveWorkerCount(flags: GivenFlags): number {
  const text = resolveSetting(flags.workers, 'workers')
  if (text === undefined) return Math.min(WORKERS_DEFAULT_MAX, availableParallelism())
  return parseCount(text, '--workers', { min: 1, max: WORKERS_MAX })
}

const RESULT_LABELS: readonly (readonly [CorpusCaseResult['kind'], string])[] = [
  ['differs', 'differ'],
  ['cannot-run', 'cannot run'],
  ['undecided', 'undecided'],
  ['left-out', 'skipped for this server'],
  ['known', 'known'],
  ['agrees', 'agree'],
]

/**
 * Formats counts such as `0 differ, 2 cannot run, 113 agree`, plus the cases not reached. `count`
 * is the total number of cases.
 */
export function formatCheckTotals(checked: readonly CorpusCaseResult[], count: number): string {
  const parts = RESULT_LABELS.flatMap(([kind, words]) => {
    const number = checked.filter((one) => one.kind === kind).length
    return number > 0 || kind === 'differs' || kind === 'agrees'
      ? [`${formatCount(number)} ${words}`]
      : []
  })
  const rest = count - checked.length
  return [...parts, ...(rest > 0 ? [`${formatCount(rest)} not reached`] : [])].join(', ')
}

export interface CorpusCaseResult {
  readonly file: string
  /** `known`: every mismatch is a known difference or also occurs on the baseline. */
  readonly kind: 'agrees' | 'known' | 'differs' | 'cannot-run' | 'left-out' | 'undecided'
  /** 1-based. */
  readonly line?: number
  /** Why the case was not run. */
  readonly text?: string
}

interface CheckRun extends ReplayRun {
  readonly workers: number
  readonly tell: (checked: CorpusCaseResult) => void
}

interface RunnableCase {
  readonly index: number
  readonly one: NamedCase
}

/**
 * Replays every case, concurrently if that is safe. A case that does not agree is rerun alone and
 * only that result counts, so the events are the same for any number of workers. Throws TargetLost.
 */
export async function checkCases(entries: readonly CorpusEntry[], run: CheckRun): Promise<void> {
  const out = createOrderedEmitter<readonly EventBody[]>((events) => {
    run.tell(summarizeCaseEvents(events))
    for (const event of events) run.record.emit(event)
  })
  try {
    const { sides } = run.opened
    const needs = entries.map(({ loaded }) => loaded?.needs)
    const unmet = await createNeedsChecker(needs, sides, run.investigation.settings.nextScope)
    const ready = entries.flatMap(({ file, loaded, broken }, index): readonly RunnableCase[] => {
      const refused = loaded
        ? findNotRunReason(loaded, sides.profile, unmet)
        : { isLeftOut: false, ...describeBrokenFile(file, broken) }
      if (refused) out.put(index, [buildCaseNotRunEvent(file, index, refused)])
      if (!loaded || refused) return []
      return [{ index, one: skipKnownReads({ name: file, loaded }, run.known) }]
    })
    const agreed = await checkConcurrently(ready, run, out.put)
    for (const one of ready.filter(({ index }) => !agreed.has(index))) {
      if (run.interrupt.signal.aborted) return
      out.put(one.index, await checkAlone(one, run))
    }
  } finally {
    out.flush()
  }
}

/** Emits items in index order. `flush` emits the remaining items, skipping indices that never arrived. */
function createOrderedEmitter<T>(pass: (item: T) => void) {
  const waiting = new Map<number, T>()
  let next = 0
  const take = (index: number): boolean => {
    const item = waiting.get(index)
    if (item !== undefined) pass(item)
    return waiting.delete(index)
  }
  return {
    put: (index: number, item: T): void => {
      waiting.set(index, item)
      while (take(next)) next += 1
    },
    flush: () => [...waiting.keys()].sort((a, b) => a - b).forEach(take),
  }
}

async function checkConcurrently(
  ready: readonly RunnableCase[],
  { opened, investigation, record, interrupt, workers: most }: CheckRun,
  put: (index: number, events: readonly EventBody[]) => void,
): Promise<ReadonlySet<number>> {
  const agreed = new Set<number>()
  const shareable = ready.filter(
    ({ one }) => findExclusiveAccessReason(one.loaded.case.plan) === undefined,
  )
  const workers = Math.min(most, shareable.length)
  if (workers < 2) return agreed
  const lanes = await opened.lanes(workers)
  await runInWorkerPool(shareable, { lanes, signal: interrupt.signal }, async (next, sides) => {
    record.within(`${next.one.name} and others`)
    const done = await tryForAgreement(next, sides, investigation)
    if (!done) return
    agreed.add(next.index)
    put(next.index, done)
  })
  return agreed
}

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
  run: CheckRun,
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
