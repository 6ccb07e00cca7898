import { existsSync } from 'node:fs'
import { UsageError } from '../../core/errors.js'
import { EXIT } from '../../core/exit-codes.js'
import { findArchive } from '../../core/files/file-tree.js'
import { type CommandResult, requireEvidence } from '../../report/command-result.js'
import type { Claim } from '../../report/events.js'
import { pluralize } from '../../report/numbers.js'
import { probeProgress } from '../../report/terminal/progress.js'
import { runToResult } from '../../runner/lifecycle/interrupt.js'
import { loadCorpus, loadCorpusIfAny } from '../corpus/corpus-folder.js'
import { type Inputs, printSkippedFiles } from '../shared/inputs/load-inputs.js'
import { confirmAndDelete } from './confirm-deletion.js'
import { copyCases } from './copy-cases.js'
import { chooseCases } from './coverage/choose.js'
import type { SelectionLimit } from './coverage/limit.js'
import { describeCases, type MinimizedFile } from './minimize-files.js'
import {
  buildSelectionReport,
  formatErrors,
  formatSelection,
  type SelectionReport,
  summarizeMerge,
  summarizeSelection,
} from './minimize-format.js'
import { type ObservedCorpus, withObservedCorpus } from './minimize-observe.js'
import { type MinimizeFlags, type MinimizeTask, resolveMinimizeTask } from './minimize-task.js'
import {
  buildCandidates,
  chooseWithDependencies,
  pinIncomplete,
  selectFiles,
  storeSelection,
} from './selection.js'

export interface MinimizeOutcome extends CommandResult {
  /** Undefined for a merge, and if the analysis was interrupted. */
  readonly selection?: SelectionReport
  readonly deleted?: readonly string[]
}

/**
 * `goldeneye corpus minimize`: selects the cheapest cases that cover all features of the corpus.
 * With a limit, selects those that cover most. Changes no case unless asked to. Throws UsageError.
 */
export async function minimizeFolders(
  folders: readonly string[],
  flags: MinimizeFlags,
): Promise<MinimizeOutcome> {
  const task = resolveMinimizeTask(folders, flags)
  return flags.merge ? mergeIntoCorpus(task, flags.merge) : selectFromCorpus(task)
}

const INTERRUPTED: CommandResult = {
  exitCode: EXIT.interrupted,
  conclusion: 'interrupted; nothing was changed',
  next: 'progress is saved in the index, so run the same command to resume',
}

function observeAndConclude(
  files: readonly MinimizedFile[],
  task: MinimizeTask,
  conclude: (observed: ObservedCorpus, signal: AbortSignal) => Promise<MinimizeOutcome>,
): Promise<MinimizeOutcome> {
  const print = probeProgress(task.isQuiet)
  const progress = (done: number, all: number) =>
    print(`analyzed ${done} of ${all} cases`, done === all)
  const work = (signal: AbortSignal): Promise<MinimizeOutcome> =>
    withObservedCorpus(files, { ...task, signal, progress }, async (observed) => {
      if (signal.aborted) return INTERRUPTED
      for (const message of formatErrors(observed)) task.print.note(message)
      const outcome = await conclude(observed, signal)
      if (outcome.exitCode !== EXIT.agree) return outcome
      const isLimited = (task.maxCases ?? task.maxTimeMs) !== undefined
      const claims = [buildAnalysisClaim(files.length, observed.broken.length, isLimited)]
      return { ...outcome, ...requireEvidence({ ...outcome, claims }) }
    })
  return runToResult(work, task.flags)
}

function buildAnalysisClaim(caseCount: number, brokenCount: number, isLimited: boolean): Claim {
  return {
    what: `the features of every case are ${isLimited ? 'known' : 'kept'}`,
    verb: 'analyzed',
    unit: 'case',
    asked: caseCount,
    verified: caseCount - brokenCount,
    shareMin: 1,
    ...(brokenCount > 0 && {
      because: `${pluralize(brokenCount, 'case')} could not be run`,
      next: 'follow the advice for each case above',
    }),
  }
}

async function selectFromCorpus(task: MinimizeTask): Promise<MinimizeOutcome> {
  const { roots, flags, print } = task
  const { testData } = flags
  const found = takeCases(await loadCorpus(roots, { testData }), roots)
  return observeAndConclude(found, task, async (observed, signal) => {
    const limit = resolveLimit(task, found.length - observed.broken.length)
    // With a limit, the user accepts a loss, so a case that ran only in part competes like any other.
    const pinned = limit ? found : pinIncomplete(found, observed)
    const { choice, files } = chooseWithDependencies(pinned, observed, limit)
    if (!limit) storeSelection(choice, files, observed)
    if (limit && choice.kept.length === 0 && choice.lost.length > 0)
      throw new UsageError('no case runs within --max-time', 'pass a longer time')
    const minimized = { ...observed, choice, files: new Map(files.map((one) => [one.file, one])) }
    const selection = buildSelectionReport(minimized)
    const outcome = { ...summarizeSelection(minimized), selection }
    print.result(flags.json ? JSON.stringify(selection, null, 2) : formatSelection(minimized))
    const names = new Set(choice.gone.map(({ name }) => name))
    const kept = files.filter(({ file }) => !names.has(file))
    const gone = files.filter(({ file }) => names.has(file))
    if (flags.to !== undefined) {
      const present = kept.filter(({ file }) => existsSync(findArchive(file) ?? file))
      copyCases(flags.to, present, roots)
      print.note(`copied ${pluralize(present.length, 'case')} to ${flags.to}`)
    }
    if (!flags.delete) return outcome
    if (observed.broken.length > 0) {
      print.note('nothing was deleted, because the analysis is inconclusive')
      return { ...outcome, deleted: [] }
    }
    const { deleted, problem } = await confirmAndDelete(
      { roots, testData, kept, gone, lost: choice.lost },
      observed,
      {
        ...task,
        signal,
      },
    )
    if (problem === undefined) return { ...outcome, deleted: deleted.map(({ file }) => file) }
    return {
      ...outcome,
      exitCode: EXIT.inconclusive,
      conclusion: `inconclusive: ${problem}`,
      next: 'run the command again; if this recurs, put -- pin in the cases to keep',
    }
  })
}

/** A share refers to the analyzed cases, and allows at least one. */
function resolveLimit(
  { maxCases, maxTimeMs: ms }: MinimizeTask,
  caseCount: number,
): SelectionLimit | undefined {
  if (maxCases === undefined) return ms === undefined ? undefined : { ms }
  const { count, isPercent } = maxCases
  return { ms, cases: isPercent ? Math.max(1, Math.floor((caseCount * count) / 100)) : count }
}

function takeCases(inputs: Inputs, roots: readonly string[]): readonly MinimizedFile[] {
  printSkippedFiles(inputs.skipped)
  return describeCases(inputs, roots)
}

/** Copies the cases of other folders that add features to the corpus. All cases of the corpus itself are kept. */
async function mergeIntoCorpus(
  { roots, ...task }: MinimizeTask,
  folders: readonly string[],
): Promise<MinimizeOutcome> {
  const [into = ''] = roots
  const options = { testData: task.flags.testData }
  const corpus = takeCases(await loadCorpusIfAny(into, options), roots)
  const has = new Set(corpus.map(({ key }) => key))
  const fresh = takeCases(await loadCorpus(folders, options), folders).filter(
    ({ key }) => !has.has(key),
  )
  const incoming = fresh.filter((file) => !isKnown(file))
  return observeAndConclude([...corpus, ...incoming], { roots, ...task }, async (observed) => {
    const inCorpus = new Set(corpus)
    const all = buildCandidates([...corpus, ...incoming], observed, (file) => inCorpus.has(file))
    const before = chooseCases(all.filter(({ isPinned }) => isPinned))
    const { kept, featuresAfter } = chooseCases(all)
    const taken = kept.filter(({ candidate }) => !candidate.isPinned)
    const copies = copyCases(into, selectFiles(taken, incoming), folders)
    const merged = {
      taken: taken.map(({ candidate, alone }, at) => ({
        from: candidate.name,
        to: copies[at] ?? '',
        alone,
      })),
      incoming: incoming.length,
      refused: fresh.length - incoming.length,
      featuresBefore: before.featuresBefore,
      featuresAfter,
    }
    if (task.flags.json) task.print.result(JSON.stringify(merged, null, 2))
    return summarizeMerge(merged, into)
  })
}

/** Known differences must be accepted individually, so --merge does not copy them. */
function isKnown({ pinned }: MinimizedFile): boolean {
  return pinned === 'below known/' || pinned === 'a known difference'
}
