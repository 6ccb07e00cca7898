import { accessSync, constants, unlinkSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { writeOrThrowUsageError } from '../../core/write-errors.js'
import { loadCorpus } from '../corpus/corpus-folder.js'
import type { LostFeature } from './coverage/choose.js'
import { describeCases, hashFiles, type MinimizedFile } from './minimize-files.js'
import type { ObservedCorpus } from './minimize-observe.js'

export interface Deletion {
  readonly roots: readonly string[]
  readonly testData: string | undefined
  readonly kept: readonly MinimizedFile[]
  readonly gone: readonly MinimizedFile[]
  /** The features that the user's limit gives up. */
  readonly lost: readonly LostFeature[]
}

/**
 * Loads the corpus as it would be after the deletion, and runs it without the cache. Returns why
 * the deletion is not safe, or undefined if it is.
 */
export async function verifyRemaining(
  { roots, testData, kept, gone, lost: accepted }: Deletion,
  observed: ObservedCorpus,
): Promise<string | undefined> {
  const without = new Set(gone.flatMap(({ files }) => files.map((file) => resolve(file))))
  const inputs = await loadCorpus(roots, { testData, without, mayBeEmpty: true })
  const remaining = new Map(describeCases(inputs, roots).map((one) => [one.file, one]))
  const changed = kept.find(({ file, key }) => remaining.get(file)?.key !== key)
  if (changed) return `${changed.file} has changed, or would no longer load as the same case`
  const wanted = gone.map((one) => ({
    file: one.file,
    features: observed.get(one)?.features ?? [],
  }))
  const again = await observed.rerun(kept.filter((one) => observed.get(one)))
  if (again.broken[0]) return again.broken[0].error.message
  const covered = new Set(kept.flatMap((one) => observed.get(one)?.features ?? []))
  for (const { feature } of accepted) covered.add(feature)
  for (const { file, features } of wanted) {
    const lost = features.find((feature) => !covered.has(feature))
    if (lost !== undefined)
      return `on a second run, no remaining case has the feature "${lost}" of ${file}`
  }
  return undefined
}

/** Deletes all files of a case. Deletes none, and returns false, if one has changed or is in a read-only folder. */
export function deleteIfUnchanged({ files, hash }: MinimizedFile): boolean {
  if (hashFiles(files) !== hash) return false
  try {
    for (const file of files) accessSync(dirname(file), constants.W_OK)
  } catch {
    return false
  }
  // The last migration goes first, so that an interruption leaves a history that still runs.
  for (const file of files.toReversed())
    writeOrThrowUsageError(file, 'delete it yourself', () => unlinkSync(file))
  return true
}
