import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { loadConfig } from '../../config/config.js'
import { parseCount, parseDuration } from '../../config/duration.js'
import { getConfigPathFromEnv } from '../../config/find-config.js'
import { resolveReportsFolder, resolveSetting } from '../../config/settings.js'
import { UsageError } from '../../core/errors.js'
import { isBelow, isFolder } from '../../core/files/file-tree.js'
import { LAUNCHER } from '../../core/launcher.js'
import { createPrinter } from '../../report/terminal/printer.js'
import { CORPUS } from '../corpus/corpus-folder.js'
import type { RunOptions } from '../shared/options.js'

export interface MinimizeFlags extends RunOptions {
  readonly to?: string
  readonly delete?: boolean
  readonly yes?: boolean
  readonly merge?: readonly string[]
  readonly index?: string
  readonly json?: boolean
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
    index: flags.index ?? join(resolveReportsFolder(flags), 'corpus-features.ndjson'),
    workers: parseCount(flags.workers ?? '2', '--workers', { min: 1, max: WORKERS_MAX }),
    timeoutMs: parseDuration(flags.timeout ?? '30s', '--timeout', 1),
    extensionDirectory: resolveSetting(
      flags.extensionDir,
      'extension-dir',
      loadConfig(flags.config ?? getConfigPathFromEnv()).extensionDir,
    ),
    isQuiet: flags.quiet === true || flags.isSilent === true,
    print: createPrinter(flags),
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
    `pass the destination first: ${LAUNCHER} corpus minimize corpus --merge other`,
  )
}
