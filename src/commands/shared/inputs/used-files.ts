import { readdirSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import type { LoadedCase } from '../../../cases/import/loaded-case.js'
import { isFile, isFolder } from '../../../core/files/file-tree.js'
import { statementsOf } from '../../../core/plan.js'
import { readPaths } from '../../../sql/read-paths.js'

/**
 * The absolute paths of the files that a case includes or may read. A relative path is looked up
 * both in the working directory and next to the case.
 */
export function listUsedFiles(file: string, loaded: LoadedCase): readonly string[] {
  const folders = ['', isFolder(file) ? file : dirname(file)]
  const patterns = statementsOf(loaded.case.plan)
    .flatMap(({ sql }) => readPaths(sql))
    .flatMap(({ path, kind }) =>
      folders.map((folder) => resolve(folder, path, kind === 'folder' ? '*' : '')),
    )
  return [
    ...new Set([...(loaded.includes ?? []), ...[...new Set(patterns)].flatMap(expandPattern)]),
  ]
}

/** A superset of the files that a pattern matches: only the text before and after its wildcards is compared. */
function expandPattern(pattern: string): readonly string[] {
  const [prefix = '', ...rest] = pattern.split(/[*?[\]]/)
  const suffix = rest.at(-1)
  if (suffix === undefined) return isFile(pattern) ? [pattern] : []
  const folder = dirname(`${prefix}x`)
  const recursive = rest.join('*').includes('/') || pattern.includes('**')
  try {
    return readdirSync(folder, { recursive, encoding: 'utf8' })
      .map((name) => join(folder, name))
      .filter((one) => one.startsWith(prefix) && one.endsWith(suffix) && isFile(one))
  } catch {
    return [] // The statement reports a missing or unreadable folder when it runs.
  }
}
