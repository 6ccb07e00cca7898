import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { loadConfig } from '../../config/config.js'
import { getConfigPathFromEnv } from '../../config/find-config.js'
import { createOptionReader, resolveSetting } from '../../config/options/resolve.js'
import { resolveReportsFolder } from '../../config/settings.js'
import { UsageError } from '../../core/errors.js'
import { isBelow, isFolder } from '../../core/files/file-tree.js'
import { LAUNCHER } from '../../core/launcher.js'
import { createPrinter } from '../../report/terminal/printer.js'
import { CORPUS } from '../corpus/corpus-folder.js'
import type { CommandOptions } from '../shared/options.js'

export type MinimizeFlags = CommandOptions<'corpus minimize'>

export type MinimizeTask = ReturnType<typeof resolveMinimizeTask>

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
  const read = createOptionReader('corpus minimize', flags)
  return {
    flags,
    roots,
    index: flags.index ?? join(resolveReportsFolder(flags), 'corpus-features.ndjson'),
    maxCases: read('maxCases'),
    maxTimeMs: read('maxTime'),
    workers: read('workers'),
    timeoutMs: read('timeout'),
    extensionDirectory: resolveSetting(
      'extensionDir',
      flags,
      loadConfig(flags.config ?? getConfigPathFromEnv()),
    ),
    isQuiet: flags.quiet === true || flags.isSilent === true,
    print: createPrinter(flags),
  }
}

function rejectConflictingFlags({ to, merge, yes, ...flags }: MinimizeFlags): void {
  const given = [to && '--to', flags.delete && '--delete', merge && '--merge'].filter(Boolean)
  if (given.length > 1)
    throw new UsageError(`${given.join(' and ')} cannot be used together`, 'pass only one of them')
  if (merge && (flags.maxCases ?? flags.maxTime) !== undefined)
    throw new UsageError(
      '--merge cannot be used with --max-cases or --max-time',
      'merge first, then minimize the result',
    )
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
