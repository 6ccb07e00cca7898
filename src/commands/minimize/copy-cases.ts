import { existsSync, readFileSync } from 'node:fs'
import { dirname, join, relative, resolve } from 'node:path'
import { UsageError } from '../../core/errors.js'
import { findArchive, isBelow, isFile, isFolder } from '../../core/files/file-tree.js'
import { findUnusedPath } from '../../core/files/new-files.js'
import { writeWholeFile } from '../../core/files/write-file.js'
import { writeOrThrowUsageError } from '../../core/write-errors.js'
import { printStderrLine } from '../../report/terminal/lines.js'
import type { MinimizedFile } from './minimize-files.js'

/** The source of each copy, by its destination. */
type Copies = Map<string, string>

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
  const needed: Copies = new Map()
  // A migration folder may be copied under a new name, and must not be copied a second time as a setup.
  const migrations = new Set(cases.flatMap(({ file, files }) => (isFolder(file) ? files : [])))
  const places = cases.map((one) => {
    const archive = findArchive(one.file)
    const source = resolve(archive ?? one.file)
    const root = findRoot(source, roots)
    const wanted = join(folder, relative(root, source))
    const isMigrations = isFolder(source)
    const to = isMigrations ? findUnusedFolder(wanted, needed) : wanted
    const own = archive ? [archive] : isMigrations || one.files.length > 1 ? one.files : []
    for (const from of one.setupFiles.filter((file) => isFile(file) && !migrations.has(file))) {
      const copy = join(folder, relative(findRoot(resolve(from), roots), from))
      planCopy(needed, { file: one.file, from: resolve(from), to: copy })
    }
    for (const from of [...own, ...one.dependencies].filter(isFile)) {
      const copy = isBelow(from, source)
        ? join(to, relative(source, from))
        : join(folder, relative(root, from))
      if (isBelow(from, root)) planCopy(needed, { file: one.file, from: resolve(from), to: copy })
      else
        printStderrLine(
          `warning: ${one.file} needs ${from}, which is outside of ${root} and is not copied`,
        )
    }
    return { source, to, isPlanned: own.length > 0 }
  })
  for (const [to, from] of needed) if (!existsSync(to)) copyToNewFile(from, to)
  return places.map(({ source, to, isPlanned }) =>
    isPlanned || needed.get(to) === source ? to : copyToNewFile(source, findUnusedPath(to)),
  )
}

function findRoot(source: string, roots: readonly string[]): string {
  return roots.find((name) => isBelow(source, name) && source !== resolve(name)) ?? dirname(source)
}

/** Two migration histories must not be mixed in one folder. */
function findUnusedFolder(wanted: string, needed: Copies): string {
  const isTaken = (path: string): boolean =>
    existsSync(path) || [...needed.keys()].some((to) => isBelow(to, path))
  let path = wanted
  for (let number = 2; isTaken(path); number += 1) path = `${wanted}-${number}`
  return path
}

function planCopy(
  needed: Copies,
  { file, from, to }: Readonly<Record<'file' | 'from' | 'to', string>>,
): void {
  const other = needed.get(to) ?? to
  if (
    other !== from &&
    existsSync(other) &&
    (isFolder(other) || !readFileSync(other).equals(readFileSync(from)))
  )
    throw new UsageError(
      `${file} needs ${from}, but a different file has the name ${to}; nothing was copied`,
      'rename the file, also in the cases that use it',
    )
  needed.set(to, from)
}

function copyToNewFile(from: string, to: string): string {
  writeOrThrowUsageError(to, 'name a writable folder', () =>
    writeWholeFile(to, { copyOf: from }, 'create'),
  )
  return to
}
