import { UsageError } from '../core/errors.js'
import {
  CALL_TYPES,
  type CallOptions,
  type CallResult,
  finishCall,
  prepareOptions,
  toDurationFlag,
} from './call.js'
import {
  BOOLEAN,
  COUNT,
  checkOptions,
  checkType,
  type OptionTypes,
  TEXT,
  TEXTS,
} from './check-options.js'

/** Options of `goldeneye corpus minimize`. Without `to` or `delete`, no case is copied or deleted. */
export interface MinimizeOptions extends CallOptions {
  /** A new folder to which the kept cases are copied. */
  readonly to?: string
  /** Deletes the redundant cases, without a prompt, if a second run confirms that no feature is lost. */
  readonly delete?: boolean
  /** How many DuckDB instances run concurrently. */
  readonly workers?: number
  /** The time limit for each statement. */
  readonly timeoutMs?: number
  /** The folder with the DuckLake extensions, for the cases that need them. */
  readonly extensionDir?: string
}

const MINIMIZE_TYPES: OptionTypes<MinimizeOptions> = {
  ...CALL_TYPES,
  to: TEXT,
  delete: BOOLEAN,
  workers: COUNT,
  timeoutMs: COUNT,
  extensionDir: TEXT,
}

export interface KeptCase {
  readonly file: string
  /** Why the case is kept regardless of its features. */
  readonly pinReason: string | undefined
  /** The features that no other kept case has. */
  readonly uniqueFeatures: readonly string[]
}

export interface MinimizeResult extends CallResult {
  readonly kept: readonly KeptCase[]
  /** The paths of the cases that can be removed without losing a feature. */
  readonly redundant: readonly string[]
  readonly deleted: readonly string[]
  /** The cases that could not run. They are kept too, and make the verdict `inconclusive`. */
  readonly notAnalyzed: readonly { readonly file: string; readonly reason: string }[]
  readonly featureCount: number
}

/** Selects the cheapest cases that cover every feature, like `goldeneye corpus minimize`. Throws UsageError. */
export async function minimizeCorpus(
  paths: readonly string[],
  options: MinimizeOptions = {},
): Promise<MinimizeResult> {
  checkType('the list of paths', paths, TEXTS)
  checkOptions(options, MINIMIZE_TYPES)
  // A glob without matches must not fall back to deleting from the default folder.
  if (paths.length === 0)
    throw new UsageError('the list of paths is empty', "name a folder, such as ['corpus']")
  const { minimizeFolders } = await import('../commands/minimize/corpus-minimize.js')
  const {
    selection,
    deleted = [],
    ...result
  } = await minimizeFolders(paths, {
    ...(await prepareOptions(options)),
    ignoresProcessSignals: true,
    to: options.to ?? undefined,
    delete: options.delete,
    yes: options.delete,
    workers: options.workers?.toString(),
    timeout: toDurationFlag(options.timeoutMs),
    extensionDir: options.extensionDir,
  })
  const { kept = [], gone = [], broken = [], features } = selection ?? {}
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
  }
}
