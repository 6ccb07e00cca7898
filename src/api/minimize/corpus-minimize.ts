import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { loadConfig } from '../../config/config.js'
import { parseCount, parseDuration } from '../../config/duration.js'
import { getConfigPathFromEnv } from '../../config/find-config.js'
import { resolveReportsFolder, resolveSetting } from '../../config/settings.js'
import { chooseCases } from '../../corpus/minimize/choose.js'
import { findArchive, isBelow, isFolder } from '../../files/file-tree.js'
import { UsageError } from '../../model/errors.js'
import { EXIT } from '../../model/exit-codes.js'
import { pluralize } from '../../report/numbers.js'
import { runInterruptibly } from '../../runner/lifecycle/interrupt.js'
import { Dialogue } from '../../terminal/dialogue.js'
import { printStderrLine } from '../../terminal/lines.js'
import { probeProgress } from '../../terminal/progress.js'
import { requireEvidence } from '../../terminal/summary.js'
import { CORPUS, loadCorpus, loadCorpusIfAny } from '../corpus/corpus-folder.js'
import { type Inputs, printSkippedFiles } from '../inputs/load-inputs.js'
import type { RunOptions } from '../options.js'
import { copyCases } from './copy-cases.js'
import { type Deletion, deleteIfUnchanged, verifyRemaining } from './delete-cases.js'
import { describeCases, type MinimizedFile } from './minimize-files.js'
import { formatMergeResult, formatMinimizeJson, formatMinimizeResult } from './minimize-format.js'
import { type ObservedCorpus, withObservedCorpus } from './minimize-observe.js'
import {
  buildCandidates,
  chooseWithDependencies,
  pinIncomplete,
  selectFiles,
  storeSelection,
} from './selection.js'

export interface MinimizeFlags extends RunOptions {
  readonly to?: string
  readonly delete?: boolean
  readonly yes?: boolean
  readonly merge?: readonly string[]
  readonly index?: string
  readonly json?: boolean
}

/**
 * `goldeneye corpus minimize`: selects the cheapest cases that cover all features of the corpus.
 * Changes no case unless asked to.
 */
export function runCorpusMinimizeCommand(
  folders: readonly string[],
  flags: MinimizeFlags,
): Promise<number> {
  const task = resolveMinimizeTask(folders, flags)
  return flags.merge ? mergeIntoCorpus(task, flags.merge) : minimizeCorpus(task)
}

interface RunningTask extends MinimizeTask {
  readonly signal: AbortSignal
}

function observeAndConclude(
  files: readonly MinimizedFile[],
  task: MinimizeTask,
  conclude: (observed: ObservedCorpus, signal: AbortSignal) => Promise<number>,
): Promise<number> {
  const print = probeProgress(task.isQuiet)
  const progress = (done: number, all: number) =>
    print(`analyzed ${done} of ${all} cases`, done === all)
  return runInterruptibly((signal) =>
    withObservedCorpus(files, { ...task, signal, progress }, async (observed) => {
      if (signal.aborted) {
        printStderrLine(
          'nothing was changed; progress is saved in the index, so run the same command to resume',
        )
        return EXIT.interrupted
      }
      for (const { error } of observed.broken)
        printStderrLine(`${error.message}\n  next: ${error.hint}`)
      const exitCode = await conclude(observed, signal)
      if (exitCode !== EXIT.agree) return exitCode
      const { length: broken } = observed.broken
      return requireEvidence(EXIT.agree, [
        {
          what: 'the features of every case are kept',
          unit: 'case',
          asked: files.length,
          verified: files.length - broken,
          shareMin: 1,
          ...(broken > 0 && {
            because: 'they could not be run',
            next: 'follow the advice for each case above',
          }),
        },
      ])
    }),
  )
}

async function minimizeCorpus(task: MinimizeTask): Promise<number> {
  const found = takeCases(await loadCorpus(task.roots), task.roots)
  return observeAndConclude(found, task, async (observed, signal) => {
    const { choice, files } = chooseWithDependencies(pinIncomplete(found, observed), observed)
    storeSelection(choice, files, observed)
    const minimized = { ...observed, choice, files: new Map(files.map((one) => [one.file, one])) }
    process.stdout.write(
      task.flags.json ? formatMinimizeJson(minimized) : formatMinimizeResult(minimized),
    )
    const names = new Set(choice.gone.map(({ name }) => name))
    const kept = files.filter(({ file }) => !names.has(file))
    const gone = files.filter(({ file }) => names.has(file))
    const { roots, flags } = task
    if (flags.to !== undefined) {
      const present = kept.filter(({ file }) => existsSync(findArchive(file) ?? file))
      copyCases(flags.to, present, roots)
      printStderrLine(`copied ${pluralize(present.length, 'case')} to ${flags.to}`)
    }
    return flags.delete
      ? confirmAndDelete({ roots, kept, gone }, observed, { ...task, signal })
      : EXIT.agree
  })
}

function takeCases(inputs: Inputs, roots: readonly string[]): readonly MinimizedFile[] {
  printSkippedFiles(inputs.skipped)
  return describeCases(inputs, roots)
}

/** Returns the exit code. */
async function confirmAndDelete(
  deletion: Deletion,
  observed: ObservedCorpus,
  { flags, signal }: RunningTask,
): Promise<number> {
  const { gone } = deletion
  const count = (cases: readonly MinimizedFile[]): string =>
    pluralize(cases.flatMap(({ files }) => files).length, 'file')
  const stop = (message: string, exitCode: number): number => {
    printStderrLine(message)
    return exitCode
  }
  if (gone.length === 0) return stop('there is nothing to delete', EXIT.agree)
  printStderrLine(`${count(gone)} would be deleted (listed above)`)
  if (!flags.yes && !(await askForConfirmation(`Delete ${count(gone)}?`, signal)))
    return stop('nothing was deleted', EXIT.agree)
  const problem = await verifyRemaining(deletion, observed)
  if (signal.aborted) return stop('nothing was deleted', EXIT.interrupted)
  if (problem !== undefined)
    return stop(
      `nothing was deleted: ${problem}\n  next: run the command again; if this recurs, put -- pin in the cases to keep`,
      EXIT.inconclusive,
    )
  printStderrLine('ran the remaining cases again: they have every feature of the others')
  const deleted = gone.filter(deleteIfUnchanged)
  printStderrLine(`deleted ${count(deleted)}`)
  for (const { file } of gone.filter((one) => !deleted.includes(one)))
    printStderrLine(`${file} was not deleted: it has changed, or permission was denied`)
  return EXIT.agree
}

/** Whether the user types `yes`. Ctrl-C and the end of the input mean no. */
async function askForConfirmation(question: string, signal: AbortSignal): Promise<boolean> {
  const dialogue = new Dialogue(process.stdin, process.stderr, signal)
  const answer = await dialogue.ask(`${question} Type yes: `)
  dialogue.close()
  return answer?.trim().toLowerCase() === 'yes'
}

/** Copies the cases of other folders that add features to the corpus. All cases of the corpus itself are kept. */
async function mergeIntoCorpus(
  { roots, ...task }: MinimizeTask,
  folders: readonly string[],
): Promise<number> {
  const [into = ''] = roots
  const corpus = takeCases(await loadCorpusIfAny(into), roots)
  const has = new Set(corpus.map(({ key }) => key))
  const fresh = takeCases(await loadCorpus(folders), folders).filter(({ key }) => !has.has(key))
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
    const json = () => `${JSON.stringify(merged, null, 2)}\n`
    process.stdout.write(task.flags.json ? json() : formatMergeResult(merged, into))
    return EXIT.agree
  })
}

/** Known differences must be accepted individually, so --merge does not copy them. */
function isKnown({ pinned }: MinimizedFile): boolean {
  return pinned === 'below known/' || pinned === 'a known difference'
}

export type MinimizeTask = ReturnType<typeof resolveMinimizeTask>

const WORKERS_MAX = 64

export function resolveMinimizeTask(folders: readonly string[], flags: MinimizeFlags) {
  const roots = folders.length > 0 ? folders : [CORPUS]
  rejectConflictingFlags(flags)
  if (flags.to !== undefined) validateDestinationFolder(flags.to, roots)
  if (flags.merge) requireSingleMergeFolder(roots)
  if (flags.delete && !flags.yes && !process.stdin.isTTY)
    throw new UsageError(
      '--delete needs a terminal to ask for confirmation',
      'run without --delete to see what would be deleted, then pass --delete --yes',
    )
  return {
    flags,
    roots,
    index: flags.index ?? join(resolveReportsFolder({}), 'corpus-features.ndjson'),
    workers: parseCount(flags.workers ?? '2', '--workers', { min: 1, max: WORKERS_MAX }),
    timeoutMs: parseDuration(flags.timeout ?? '30s', '--timeout', 1),
    extensionDirectory: resolveSetting(
      flags.extensionDir,
      'extension-dir',
      loadConfig(getConfigPathFromEnv()).extensionDir,
    ),
    isQuiet: flags.quiet === true,
  }
}

function rejectConflictingFlags({ to, merge, yes, ...flags }: MinimizeFlags): void {
  const given = [to && '--to', flags.delete && '--delete', merge && '--merge'].filter(Boolean)
  if (given.length > 1)
    throw new UsageError(`${given.join(' and ')} cannot be used together`, 'pass only one of them')
  if (yes && !flags.delete)
    throw new UsageError('--yes requires --delete', 'add --delete, or omit --yes')
}

/**
 * Rejects a --to folder that is not empty, or that is inside a minimized folder, where the copies
 * would be found as cases.
 */
function validateDestinationFolder(to: string, roots: readonly string[]): void {
  if (existsSync(to) && !(isFolder(to) && readdirSync(to).length === 0))
    throw new UsageError(
      `${to} already exists and is not an empty folder`,
      'name a new folder with --to',
    )
  const root = roots.find((name) => isBelow(to, name))
  if (root === undefined) return
  throw new UsageError(
    `${to} is inside ${root}, so its cases would be found twice`,
    'choose a folder outside it with --to',
  )
}

function requireSingleMergeFolder([into = '', ...others]: readonly string[]): void {
  if (others.length === 0 && (!existsSync(into) || isFolder(into))) return
  throw new UsageError(
    '--merge requires exactly one destination folder',
    'pass the destination first: npx --no-install goldeneye corpus minimize corpus --merge other',
  )
}
