import { existsSync, readdirSync, readFileSync, realpathSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { isFolder, loadCase } from '../../cases/import/load.js'
import { hashCaseFile } from '../../corpus/minimize/feature-index.js'
import { UsageError } from '../../model/errors.js'
import { statementsOf } from '../../model/plan.js'
import { type ReadPath, readPaths } from '../../sql/read-paths.js'
import type { MinimizedFile } from './minimize-files.js'

/** Adds the files that each case includes or reads. Included files become part of its key, because they decide its features. */
export async function resolveDependencies(
  files: readonly MinimizedFile[],
): Promise<readonly MinimizedFile[]> {
  const resolved: MinimizedFile[] = []
  for (const one of files) {
    try {
      const { case: loaded, includes = [] } = await loadCase(one.file)
      const data = statementsOf(loaded.plan).flatMap(({ sql }) => readPaths(sql))
      const key = includes.reduce(
        (before, path) =>
          hashCaseFile(path, Buffer.concat([Buffer.from(before), readFileSync(path)])),
        one.key,
      )
      resolved.push({
        ...one,
        key,
        dependencies: [...new Set([...includes, ...data.flatMap(expandPathPattern)])],
      })
    } catch (error) {
      if (!(error instanceof UsageError)) throw error
      resolved.push({ ...one, dependencies: findMentioned(one.file, files) })
    }
  }
  return resolved
}

/**
 * Pins the files that a kept file depends on, directly or indirectly. `gone` names the files that
 * could otherwise be deleted.
 */
export function pinDependencies(
  files: readonly MinimizedFile[],
  gone: ReadonlySet<string>,
): readonly MinimizedFile[] {
  const neededBy = new Map<string, string>()
  const removable = files
    .filter(({ file }) => gone.has(file))
    .map((one) => ({ one, path: resolveRealPath(one.file) }))
  const remaining = new Set(files.filter(({ file }) => !gone.has(file)))
  for (const { file, dependencies } of remaining) {
    // The file itself may be a symbolic link to another case.
    const paths = new Set([file, ...dependencies].map(resolveRealPath))
    for (const { one, path } of removable) {
      if (!paths.has(path) || remaining.has(one)) continue
      neededBy.set(one.file, file)
      remaining.add(one)
    }
  }
  return files.map((one) =>
    neededBy.has(one.file) ? { ...one, pinned: `needed by ${neededBy.get(one.file)}` } : one,
  )
}

function resolveRealPath(path: string): string {
  return existsSync(path) ? realpathSync(path) : resolve(path)
}

/** A superset of the files that a path or pattern matches: only the text before and after its wildcards is compared. */
function expandPathPattern({ path, kind }: ReadPath): readonly string[] {
  const [prefix = '', ...rest] = resolve(path, kind === 'folder' ? '*' : '').split(/[*?[\]]/)
  const suffix = rest.at(-1)
  const folder = dirname(`${prefix}x`)
  const recursive = rest.join('*').includes('/') || path.includes('**')
  const found =
    suffix !== undefined && isFolder(folder)
      ? readdirSync(folder, { recursive, encoding: 'utf8' }).map((name) => join(folder, name))
      : [prefix]
  return found.filter(
    (one) =>
      one.startsWith(prefix) && one.endsWith(suffix ?? '') && existsSync(one) && !isFolder(one),
  )
}

/** A case that cannot be loaded is never deleted, and may need any file whose name it contains. */
function findMentioned(broken: string, files: readonly MinimizedFile[]): readonly string[] {
  try {
    const text = readFileSync(broken, 'utf8')
    return files.map(({ file }) => file).filter((file) => text.includes(basename(file)))
  } catch {
    return []
  }
}
