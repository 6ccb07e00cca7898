import { dirname, resolve } from 'node:path'
import { resolveRealPath } from '../../core/files/file-tree.js'
import { listCreatedNames } from './coverage/gaps.js'
import type { MinimizedFile } from './minimize-files.js'
import type { ObservedCorpus } from './minimize-observe.js'

/**
 * Pins the cases that a kept case depends on, directly or indirectly. `gone` names the cases that
 * could otherwise be deleted.
 */
export function pinDependencies(
  files: readonly MinimizedFile[],
  gone: ReadonlySet<string>,
  observed: ObservedCorpus,
): readonly MinimizedFile[] {
  const neededBy = new Map<string, string>()
  const removable = files
    .filter(({ file }) => gone.has(file))
    .map((one) => ({ one, paths: one.files.map(resolveRealPath) }))
  const remaining = new Set(files.filter(({ file }) => !gone.has(file)))
  for (const kept of remaining) {
    // One of its own files may be a symbolic link to another case.
    const needed = new Set([...kept.files, ...kept.dependencies].map(resolveRealPath))
    const missing = observed.get(kept)?.missing ?? []
    for (const { one, paths } of removable) {
      if (remaining.has(one)) continue
      if (!paths.some((path) => needed.has(path)) && !isSetupOf(one, kept, missing)) continue
      neededBy.set(one.file, kept.file)
      remaining.add(one)
    }
  }
  return files.map((one) =>
    neededBy.has(one.file) ? { ...one, pinned: `needed by ${neededBy.get(one.file)}` } : one,
  )
}

/** Whether a script creates an object that its neighbor lacks, as `01_schema.sql` does for `02_queries.sql`. */
function isSetupOf(
  { file, loaded }: MinimizedFile,
  other: MinimizedFile,
  missing: readonly string[],
): boolean {
  if (missing.length === 0 || !loaded || loaded.isTest) return false
  if (resolve(dirname(file)) !== resolve(dirname(other.file))) return false
  return listCreatedNames(loaded.case.plan).some((name) => missing.includes(name))
}
