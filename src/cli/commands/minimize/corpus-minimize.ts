import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { CORPUS } from '../../../api/corpus/corpus-folder.js'
import { resolveDependencies } from '../../../api/minimize/dependencies.js'
import {
  copyCases,
  deleteIfUnchanged,
  isBelow,
  type MinimizedFile,
  readFilesToMinimize,
  readFolderCasesIfAny,
} from '../../../api/minimize/minimize-files.js'
import {
  buildCandidates,
  type ObservedCorpus,
  withObservedCorpus,
} from '../../../api/minimize/minimize-observe.js'
import {
  chooseWithDependencies,
  selectFiles,
  storeSelection,
} from '../../../api/minimize/selection.js'
import { isFolder } from '../../../cases/import/load.js'
import { parseCount, parseDuration } from '../../../config/duration.js'
import { resolveReportsFolder } from '../../../config/settings.js'
import { type CorpusSelection, chooseCases } from '../../../corpus/minimize/choose.js'
import { UsageError } from '../../../model/errors.js'
import { EXIT } from '../../../model/exit-codes.js'
import { pluralize } from '../../../report/numbers.js'
import { runInterruptibly } from '../../../runner/lifecycle/interrupt.js'
import { printStderrLine } from '../../../terminal/lines.js'
import { Dialogue } from '../../dialogue.js'
import { probeProgress } from '../../output/probe-progress.js'
import { requireEvidence } from '../../output/verdict.js'
import type { GivenFlags } from '../flags.js'
import { formatMergeResult, formatMinimizeJson, formatMinimizeResult } from './minimize-format.js'

/**
 * `goldeneye corpus minimize`: selects the cheapest cases that cover all features of the corpus.
 * Changes no case unless asked to.
 */
export function runCorpusMinimizeCommand(
  folders: readonly string[],
  flags: GivenFlags,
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
  conclude: (observed: ObservedCorpus, signal: AbortSignal) => Promise<void>,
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
      await conclude(observed, signal)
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
            next: 'fix or remove the files named above',
          }),
        },
      ])
    }),
  )
}

async function minimizeCorpus(task: MinimizeTask): Promise<number> {
  const found = await resolveDependencies(readFilesToMinimize(task.roots))
  return observeAndConclude(found, task, async (observed, signal) => {
    const { choice, files } = chooseWithDependencies(found, observed)
    storeSelection(choice, files, observed)
    const minimized = { ...observed, choice, files: new Map(files.map((one) => [one.file, one])) }
    process.stdout.write(
      task.flags.json ? formatMinimizeJson(minimized) : formatMinimizeResult(minimized),
    )
    await applyCorpusSelection(choice, files, { ...task, signal })
  })
}

async function applyCorpusSelection(
  { kept, gone }: CorpusSelection,
  files: readonly MinimizedFile[],
  { flags, roots, signal }: RunningTask,
): Promise<void> {
  const { to } = flags
  if (to !== undefined) {
    copyCases(to, selectFiles(kept, files), roots)
    printStderrLine(`copied ${pluralize(kept.length, 'case')} to ${to}`)
  }
  if (flags.delete) {
    const names = new Set(gone.map(({ name }) => name))
    const others = files.filter(({ file }) => names.has(file))
    await confirmAndDeleteFiles(others, { flags, signal })
  }
}

async function confirmAndDeleteFiles(
  files: readonly MinimizedFile[],
  { flags, signal }: Pick<RunningTask, 'flags' | 'signal'>,
): Promise<void> {
  if (files.length === 0) return printStderrLine('there is nothing to delete')
  const count = pluralize(files.length, 'file')
  printStderrLine(`${count} would be deleted (listed above)`)
  if (!flags.yes && !(await askForConfirmation(`Delete ${count}?`, signal)))
    return printStderrLine('nothing was deleted')
  const left = files.filter((file) => !deleteIfUnchanged(file))
  printStderrLine(`deleted ${pluralize(files.length - left.length, 'file')}`)
  for (const { file } of left)
    printStderrLine(`${file} was not deleted: it has changed, or permission was denied`)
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
  const corpus = await resolveDependencies(readFolderCasesIfAny(into))
  const has = new Set(corpus.map(({ key }) => key))
  const fresh = (await resolveDependencies(readFilesToMinimize(folders))).filter(
    ({ key }) => !has.has(key),
  )
  const incoming = fresh.filter((file) => !isKnown(file))
  return observeAndConclude([...corpus, ...incoming], { roots, ...task }, async ({ index }) => {
    const inCorpus = new Set(corpus)
    const all = buildCandidates([...corpus, ...incoming], index, (file) => inCorpus.has(file))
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
  })
}

/** Known differences must be accepted individually, so --merge does not copy them. */
function isKnown({ pinned }: MinimizedFile): boolean {
  return pinned === 'below known/' || pinned === 'a known difference'
}

export type MinimizeTask = ReturnType<typeof resolveMinimizeTask>

const WORKERS_MAX = 64

export function resolveMinimizeTask(folders: readonly string[], flags: GivenFlags) {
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
    isQuiet: flags.quiet === true,
  }
}

function rejectConflictingFlags({ to, merge, yes, ...flags }: GivenFlags): void {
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
