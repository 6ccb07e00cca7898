import type { FlagTable } from '../config/options/commands.js'
import type { ApiOptions } from '../config/options/flag.js'
import { UsageError } from '../core/errors.js'
import { type CallOptions, type CallResult, finishCall } from './call.js'

/** Options of `goldeneye corpus minimize`. Without `to` or `delete`, no case is copied or deleted. */
export interface MinimizeOptions extends CallOptions, ApiOptions<FlagTable<'corpus minimize'>> {}

export interface KeptCase {
  readonly file: string
  /** Why the case is kept regardless of its features. */
  readonly pinReason: string | undefined
  /** The features that no other kept case has. */
  readonly uniqueFeatures: readonly string[]
}

export interface MinimizeResult extends CallResult {
  readonly kept: readonly KeptCase[]
  /** The paths of the cases that can be removed without losing a feature, or that a limit leaves out. */
  readonly redundant: readonly string[]
  readonly deleted: readonly string[]
  /** The cases that could not run. They are kept too, and make the verdict `inconclusive`. */
  readonly notAnalyzed: readonly { readonly file: string; readonly reason: string }[]
  /** The number of features that the kept cases have. */
  readonly featureCount: number
  /** The features that `maxCases` or `maxTimeMs` gives up, the most common first. */
  readonly lostFeatures: readonly string[]
}

/** Selects the cheapest cases that cover every feature, like `goldeneye corpus minimize`. Throws UsageError. */
export async function minimizeCorpus(
  paths: readonly string[],
  options: MinimizeOptions = {},
): Promise<MinimizeResult> {
  const { readOptions, requireList } = await import('./read-options.js')
  requireList('the list of paths', paths)
  const flags = await readOptions('corpus minimize', options)
  // A glob without matches must not fall back to deleting from the default folder.
  if (paths.length === 0)
    throw new UsageError('the list of paths is empty', "name a folder, such as ['corpus']")
  const { minimizeFolders } = await import('../commands/minimize/corpus-minimize.js')
  const {
    selection,
    deleted = [],
    ...result
  } = await minimizeFolders(paths, { ...flags, ignoresProcessSignals: true, yes: flags.delete })
  const { kept = [], gone = [], broken = [], lost = [], features } = selection ?? {}
  return {
    ...(await finishCall(result, options.isPrinted ? 'stdout' : undefined)),
    kept: kept.map(({ file, pinned, alone }) => ({
      file,
      pinReason: pinned ?? undefined,
      uniqueFeatures: alone,
    })),
    redundant: gone.map(({ file }) => file),
    deleted,
    notAnalyzed: broken.map(({ file, because }) => ({ file, reason: because })),
    featureCount: features?.after ?? 0,
    lostFeatures: lost.map(({ feature }) => feature),
  }
}
