import { needsLakeClient } from '../../../cases/import/duckdb/lake-script.js'
import type { LoadedCase } from '../../../cases/import/loaded-case.js'
import type { Trial } from '../../../execute/both-sides/trial.js'
import type { TrialSettings } from '../../../execute/both-sides/trial-settings.js'
import type { ExecutionObserver } from '../../../execute/execute.js'
import type { EventBody, EventOf } from '../../../report/events.js'
import { accountForCase } from '../../../runner/input/input-ledger.js'
import { StepResults } from '../../../runner/input/step-results.js'
import { addTableSamples } from '../../../runner/input/table-samples.js'
import { runPipeline } from '../../../runner/loop/run-loop.js'
import { createNeedsChecker } from '../../../runner/needs.js'
import { listCauseMatches } from '../../../triage/accepted/cause-match.js'
import { removeKnownDifferences } from '../../upgrade/changes/all-changes.js'
import {
  createChangesSearch,
  reportSpeedChanges,
  reportVersionChanges,
} from '../../upgrade/changes/report-upgrade.js'
import { type LargeFile, replayLargeFile, type WindowOptions } from './large-file.js'
import { type NamedCase, replayCase, skipKnownReads } from './replay-case.js'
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
}

interface ReplayInputs {
  readonly cases: readonly NamedCase[]
  readonly large: readonly LargeFile[]
  /** Second runs of some files, which compare only the nodes of a cluster. They do not count as input. */
  readonly variants?: readonly NamedCase[]
}

interface ReplayedCase {
  readonly one: NamedCase
  readonly trial: Trial
  readonly events: readonly EventBody[]
}

/** The verdict policy of `replay`: each file is triaged completely before the next one starts. */
export async function replayFiles(
  { cases, large, variants = [] }: ReplayInputs,
  run: ReplayRun,
  options: ReplayFilesOptions,
): Promise<void> {
  const { settings, signal } = run.investigation
  const needs = cases.map(({ loaded }) => loaded.needs)
  const findUnmetNeed = await createNeedsChecker(needs, run.opened.sides, settings.nextScope)
  const { lake = run } = options
  const findUnmetLakeNeed =
    lake === run || 'because' in lake
      ? findUnmetNeed
      : await createNeedsChecker(needs, lake.opened.sides, settings.nextScope)
  const compared: ReplayedCase[] = []
  await runPipeline({
    source: [...cases, ...large, ...variants].entries(),
    signal,
    run: async ([index, file]) => {
      if ('stream' in file) return replayLargeFile(file, index, { ...options, run })
      const on = needsLakeClient(file.loaded.case.plan) ? lake : run
      if (variants.includes(file)) return on === run ? replayVariant(file, run, index) : undefined
      if ('because' in on) return reportSkippedFile(file, run, { index, ...on, isLeftOut: false })
      const loaded = options.inspect ? file.loaded : addTableSamples(file.loaded, on.opened.sides)
      const one = skipKnownReads({ ...file, loaded }, run.known)
      const because =
        (on === run ? findUnmetNeed : findUnmetLakeNeed)(loaded.needs) ??
        findEmptyCaseReason(one.loaded)
      if (because !== undefined)
        return reportSkippedFile(file, run, { index, because, isLeftOut: true })
      const replayed = await replayFile(one, on, { ...options, index })
      if (options.upgrade && on === run) compared.push(replayed)
    },
  })
  // A cause that one file reveals also explains the changes in the others, so this comes last.
  const causes = compared.flatMap(({ events }) => listCauseMatches(events))
  for (const { one, trial } of compared) await reportVersionChanges(one, trial, { run, causes })
  for (const { one, trial } of options.upgrade?.speed ? compared : [])
    await reportSpeedChanges(one, trial, run)
}

/** The file's statements were counted in its first run, and the server may reject those of the variant. */
async function replayVariant(one: NamedCase, run: ReplayRun, index: number): Promise<void> {
  const { events, trial } = await replayCase(one, { run, index })
  if (trial.evidence.rejected)
    emitSubjectNote(
      run,
      `${one.name}: the server rejects a clock or random value, which is allowed`,
    )
  const uncounted = { statements: 0, executedOnBoth: 0, failedOnBoth: 0 }
  for (const event of events)
    run.record.emit(event.type === 'case-finished' ? { ...event, ...uncounted } : event)
}

async function replayFile(
  one: NamedCase,
  run: ReplayRun,
  { index, inspect, upgrade }: ReplayFilesOptions & { readonly index: number },
): Promise<ReplayedCase> {
  for (const detail of one.loaded.remarks ?? []) emitSubjectNote(run, `${one.name}: ${detail}`)
  const inspection = inspect?.(one, run)
  const removeKnown = (trial: Trial) => removeKnownDifferences(trial, createChangesSearch(run))
  try {
    const replayed = await replayCase(one, {
      ...{ run, index, isNamed: true, isOnce: inspection !== undefined },
      watches: inspection?.watches ?? { subject: watchProgress(one, run), reference: IDLE },
      behindAccepted: upgrade && !run.known.isEmpty ? removeKnown : undefined,
    })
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

function reportSkippedFile(
  { name: workload, loaded }: NamedCase,
  { record }: ReplayRun,
  { index, because, isLeftOut }: Pick<EventOf<'case-not-run'>, 'index' | 'because' | 'isLeftOut'>,
): void {
  record.emit({ type: 'case-not-run', workload, index, because, isLeftOut })
  record.emit({ ...accountForCase(workload, loaded, new StepResults(because)), gaps: [] })
}

function findEmptyCaseReason({ case: { plan }, skipped }: LoadedCase): string | undefined {
  return plan.steps.length === 0 ? (skipped[0]?.reason ?? 'holds no statement') : undefined
}
