import { constants, copyFileSync, existsSync, mkdirSync, readFileSync, unlinkSync } from 'node:fs'
import { dirname, join, relative, resolve, sep } from 'node:path'
import { isFolder } from '../../cases/import/load.js'
import { hashCaseFile } from '../../corpus/minimize/feature-index.js'
import { findPinReason } from '../../corpus/minimize/pinned.js'
import { findUnusedPath } from '../../files/new-files.js'
import { UsageError } from '../../model/errors.js'
import { writeOrThrowUsageError } from '../../model/write-errors.js'
import { printStderrLine } from '../../terminal/lines.js'
import { corpusFiles } from '../corpus/corpus-folder.js'
import { anyCasesIn } from '../inputs/case-files.js'

export interface MinimizedFile {
  readonly file: string
  /** Its key in the feature index. */
  readonly key: string
  /** A hash of this file alone. */
  readonly hash: string
  /** The files that it includes or reads; see resolveDependencies. */
  readonly dependencies: readonly string[]
  /** Why the file is kept even if it adds no feature. Undefined if it is not pinned. */
  readonly pinned: string | undefined
}

export function readFilesToMinimize(names: readonly string[]): readonly MinimizedFile[] {
  return corpusFiles(names).map(readFile)
}

export function readFolderCasesIfAny(folder: string): readonly MinimizedFile[] {
  return isFolder(folder) ? anyCasesIn(folder).map(readFile) : []
}

function readFile(file: string): MinimizedFile {
  try {
    const contents = readFileSync(file)
    const hash = hashCaseFile(file, contents)
    return {
      file,
      key: hash,
      hash,
      dependencies: [],
      pinned: findPinReason(file, contents.toString('utf8')),
    }
  } catch {
    // No other file has this key. The file is reported as broken when it is parsed as a case.
    return { file, key: `unreadable ${file}`, hash: '', dependencies: [], pinned: undefined }
  }
}

export function isBelow(path: string, folder: string): boolean {
  return `${resolve(path)}${sep}`.startsWith(`${resolve(folder)}${sep}`)
}

/**
 * Copies cases with their dependencies, keeping their paths relative to `roots`, and returns the
 * path of each case's copy. A case is renamed if its name is taken. Dependencies cannot be renamed,
 * so a conflict between them throws UsageError before anything is copied.
 */
export function copyCases(
  folder: string,
  cases: readonly MinimizedFile[],
  roots: readonly string[],
): readonly string[] {
  const rootOf = (file: string) =>
    roots.find((name) => isBelow(file, name) && resolve(file) !== resolve(name)) ?? dirname(file)
  const needed = new Map<string, string>()
  for (const { file, dependencies } of cases) {
    const root = rootOf(file)
    for (const from of dependencies) {
      if (!isBelow(from, root)) {
        printStderrLine(
          `warning: ${file} needs ${from}, which is outside of ${root} and is not copied`,
        )
        continue
      }
      const to = join(folder, relative(root, from))
      const other = needed.get(to) ?? to
      if (existsSync(other) && (isFolder(other) || !readFileSync(other).equals(readFileSync(from))))
        throw new UsageError(
          `${file} needs ${from}, but a different file has the name ${to}; nothing was copied`,
          'rename the file, also in the cases that use it',
        )
      needed.set(to, from)
    }
  }
  for (const [to, from] of needed) if (!existsSync(to)) copyToNewFile(from, to)
  return cases.map(({ file }) => {
    const to = join(folder, relative(rootOf(file), file))
    return needed.get(to) === resolve(file) ? to : copyToNewFile(file, findUnusedPath(to))
  })
}

function copyToNewFile(from: string, to: string): string {
  writeOrThrowUsageError(to, 'name a writable folder', () => {
    mkdirSync(dirname(to), { recursive: true })
    copyFileSync(from, to, constants.COPYFILE_EXCL)
  })
  return to
}

/**
 * Deletes a file. Returns false if its contents changed since it was analyzed, or if it cannot be
 * deleted.
 */
export function deleteIfUnchanged({ file, hash }: MinimizedFile): boolean {
  try {
    if (hashCaseFile(file, readFileSync(file)) !== hash) return false
    unlinkSync(file)
    return true
  } catch {
    return false
  }
}
