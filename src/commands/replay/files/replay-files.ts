import type { LoadOptions } from '../../../cases/import/loaded-case.js'
import type { Trial } from '../../../execute/both-sides/trial.js'
import type { TrialSettings } from '../../../execute/both-sides/trial-settings.js'
import type { ExecutionObserver } from '../../../execute/execute.js'
import type { EventBody } from '../../../report/events.js'
import {
  type NamedCase,
  type NotRunReason,
  type PreparedCase,
  prepareCases,
} from '../../../runner/cases/prepare-cases.js'
import { accountForCase } from '../../../runner/input/input-ledger.js'
import { StepResults } from '../../../runner/input/step-results.js'
import { runPipeline } from '../../../runner/loop/run-loop.js'
import { listCauseMatches } from '../../../triage/excuse/known/cause-match.js'
import { removeKnownDifferences } from '../version-changes/all-changes.js'
import {
  createChangesSearch,
  reportSpeedChanges,
  reportVersionChanges,
} from '../version-changes/report-changes.js'
import {
  type LargeFile,
  openLargeVariant,
  replayLargeFile,
  type WindowOptions,
} from './large-file.js'
import { executeCase, judgeExecutedCase } from './replay-case.js'
import { emitSubjectNote, type ReplayRun } from './replay-run.js'

/** Lets the user look into one case while it runs, and at its data afterwards. */
export interface CaseInspection {
  readonly watches: TrialSettings['watches']
  /** Called after the case is logged, while the targets are still open. */
  afterCase(): Promise<void>
  close(): void
}

/** The run on DuckLake clients, or the reason why there is none. */
export type LakeRun = ReplayRun | { readonly because: string }

export interface ReplayFilesOptions extends WindowOptions {
  /** For the cases that attach a lake, unless the main sides are DuckLake clients. */
  readonly lake?: LakeRun
  /** If set, each case runs only once, under this inspection. */
  readonly inspect?: (one: NamedCase, run: ReplayRun) => CaseInspection
  readonly reading?: LoadOptions
}

interface ReplayInputs {
  readonly cases: readonly NamedCase[]
  readonly large: readonly LargeFile[]
}

interface ReplayedCase {
  readonly one: NamedCase
  readonly trial: Trial
  readonly events: readonly EventBody[]
}

/** The verdict policy of `replay`: each file is triaged completely before the next one starts. */
export async function replayFiles(
  { cases, large }: ReplayInputs,
  run: ReplayRun,
  options: ReplayFilesOptions,
): Promise<void> {
  const prepared = await prepareReplay(cases, run, options)
  const compared: ReplayedCase[] = []
  await runPipeline({
    source: [
      ...prepared.filter(({ isVariant }) => !isVariant),
      ...large,
      ...prepared.filter(({ isVariant }) => isVariant),
    ].entries(),
    signal: run.investigation.signal,
    run: async ([index, one]) => {
      if ('stream' in one) {
        await replayLargeFile(one, index, { ...options, run })
        const variant = await openLargeVariant(one, run, options.reading)
        return (
          variant &&
          replayLargeFile(variant, prepared.length + large.length + index, { ...options, run })
        )
      }
      if (one.notRun) return listNotRunEvents(one, index, one.notRun).forEach(run.record.emit)
      const replayed = await replayFile(one, { ...options, index })
      if (options.upgrade && one.run === run && !one.isVariant) compared.push(replayed)
    },
  })
  // A cause that one file reveals also explains the changes in the others, so this comes last.
  const causes = compared.flatMap(({ events }) => listCauseMatches(events))
  for (const { one, trial } of compared) await reportVersionChanges(one, trial, { run, causes })
  for (const { one, trial } of options.upgrade?.speed ? compared : [])
    await reportSpeedChanges(one, trial, run)
}

/** A prepared case, and the run whose sides it needs. */
export type ReplayCase = PreparedCase & { readonly run: ReplayRun }

export async function prepareReplay(
  files: readonly NamedCase[],
  run: ReplayRun,
  { lake, reading, inspect }: ReplayFilesOptions,
): Promise<readonly ReplayCase[]> {
  const getTargets = ({ opened, investigation }: ReplayRun) => ({ ...investigation, ...opened })
  const prepared = await prepareCases(files, {
    ...getTargets(run),
    openLake: lake && (async () => ('because' in lake ? lake : getTargets(lake))),
    reading,
    isInspected: inspect !== undefined,
  })
  return prepared.map((one) => ({
    ...one,
    run: one.usesLake && lake && 'opened' in lake ? lake : run,
  }))
}

async function replayFile(
  one: ReplayCase,
  { index, inspect, upgrade }: ReplayFilesOptions & { readonly index: number },
): Promise<ReplayedCase> {
  const { run, name, isVariant } = one
  for (const detail of one.loaded.remarks ?? []) emitSubjectNote(run, `${name}: ${detail}`)
  const inspection = isVariant ? undefined : inspect?.(one, run)
  const removeKnown = (trial: Trial) => removeKnownDifferences(trial, createChangesSearch(run))
  const place = {
    run,
    index,
    isNamed: !isVariant,
    isOnce: inspection !== undefined,
    watches: inspection?.watches ?? { subject: watchProgress(one, run), reference: IDLE },
    behindAccepted: upgrade && !run.known.isEmpty ? removeKnown : undefined,
  }
  try {
    const replayed = await judgeExecutedCase(one, await executeCase(one, place), place)
    if (isVariant && replayed.trial.evidence.rejected)
      emitSubjectNote(run, `${name}: the server rejects a clock or random value, which is allowed`)
    for (const event of replayed.events) run.record.emit(event)
    await inspection?.afterCase()
    return replayed
  } finally {
    inspection?.close()
  }
}

const IDLE: ExecutionObserver = { isPassive: true, before: () => undefined }

/** Shows a side's progress. It is used for the subject, which is usually the slower side. */
export function watchProgress(
  { name, loaded }: NamedCase,
  { record }: ReplayRun,
): ExecutionObserver {
  const { length } = loaded.case.plan.steps
  return {
    isPassive: true,
    before: ({ records }) => {
      if (records.length < length) record.within(`${name}: step ${records.length + 1} of ${length}`)
    },
  }
}

export function listNotRunEvents(
  { name: workload, loaded }: NamedCase,
  index: number,
  reason: NotRunReason,
): readonly EventBody[] {
  return [
    { type: 'case-not-run', workload, index, ...reason },
    { ...accountForCase(workload, loaded, new StepResults(reason.because)), gaps: [] },
  ]
}
