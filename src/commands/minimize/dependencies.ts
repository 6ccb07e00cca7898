import { resolveRealPath } from '../../core/files/file-tree.js'
import type { MinimizedFile } from './minimize-files.js'
import type { ObservedCorpus } from './minimize-observe.js'
import { SetupScripts } from './setup-scripts.js'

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
  const setups = new SetupScripts(files)
  for (const kept of remaining) {
    // One of its own files may be a symbolic link to another case.
    const needed = new Set([...kept.files, ...kept.dependencies].map(resolveRealPath))
    const scripts = new Set(observed.get(kept)?.missing?.flatMap((name) => setups.find(name, kept)))
    for (const { one, paths } of removable) {
      if (remaining.has(one)) continue
      if (!paths.some((path) => needed.has(path)) && !scripts.has(one)) continue
      neededBy.set(one.file, kept.file)
      remaining.add(one)
    }
  }
  return files.map((one) =>
    neededBy.has(one.file) ? { ...one, pinned: `needed by ${neededBy.get(one.file)}` } : one,
  )
}
