import { lstatSync, readFileSync, readlinkSync, statSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import type { FolderEntry } from '../../cases/import/folder.js'
import {
  findArchive,
  isBelow,
  isFile,
  isFolder,
  listFiles,
  readTreeFile,
  resolveRealPath,
} from '../../core/files/file-tree.js'
import type { InputCase, Inputs } from '../shared/inputs/load-inputs.js'
import { listUsedFiles } from '../shared/inputs/used-files.js'
import { hashCaseFile } from './coverage/feature-index.js'
import { findPinReason } from './coverage/pinned.js'

/** A case, which is kept, copied or deleted with all of its `files`. */
export type MinimizedFile = InputCase & {
  /** Its key in the feature index, which covers every file that decides its features. */
  readonly key: string
  /** A hash of its own files. */
  readonly hash: string
  /** The other files that it needs. */
  readonly dependencies: readonly string[]
  /** The files of the cases that run before it. */
  readonly setupFiles: readonly string[]
  /** Why the case is kept even if it adds no feature. Undefined if it is not pinned. */
  readonly pinned: string | undefined
}

/** Adds what minimization must know about each case that was loaded from `roots`. */
export function describeCases(
  { cases, skipped }: Inputs,
  roots: readonly string[],
): readonly MinimizedFile[] {
  const filesByCase = new Map(cases.map(({ file, files }) => [file, files]))
  const linked = new Set(roots.flatMap(listLinkTargets))
  return cases.map((one) => {
    const setupFiles = one.loaded?.setup?.files.flatMap((file) => filesByCase.get(file) ?? []) ?? []
    const used = one.loaded ? listUsedFiles(one.file, one.loaded) : findMentioned(one, cases)
    const files = [...one.files, ...listExportedFiles(one, used)]
    const others = listCompanions(one, skipped)
    const hash = hashFiles(files)
    const included = new Set(one.loaded?.includes)
    const parts = used.map((path) => (included.has(path) ? hashFile(path) : stampDataFile(path)))
    const reasons = [
      ...one.files.map((path) => findPinReason(path, readOrEmpty(path).toString('utf8'))),
      explainUndeletable(files, roots),
      files.some((file) => linked.has(locateEntry(file)))
        ? 'a symbolic link points to it'
        : undefined,
      others[0] && `its folder also has ${basename(others[0])}`,
    ]
    const key = one.loaded
      ? combineHashes([hash, ...parts, ...setupFiles.map(hashFile)])
      : `broken ${one.file}`
    return {
      ...one,
      files,
      hash,
      key,
      setupFiles,
      dependencies: [...used, ...others],
      pinned: reasons.find(Boolean),
    }
  })
}

/** The files that the symbolic links in a corpus point to, directly or in the end. */
function listLinkTargets(root: string): readonly string[] {
  const paths = isFolder(root) ? (listFiles(root) ?? []).map((name) => join(root, name)) : [root]
  return paths
    .filter((path) => isFile(path) && lstatSync(path).isSymbolicLink())
    .map(locateEntry)
    .flatMap((link) => [
      locateEntry(resolve(dirname(link), readlinkSync(link))),
      resolveRealPath(link),
    ])
}

/** Resolves the links in a path, except for its last part. */
function locateEntry(path: string): string {
  return join(resolveRealPath(dirname(path)), basename(path))
}

/** The schema and data of an `EXPORT DATABASE` folder are part of its load.sql. */
function listExportedFiles(
  { file, loaded }: InputCase,
  used: readonly string[],
): readonly string[] {
  const folder = resolve(dirname(file))
  const isExport =
    loaded && basename(file) === 'load.sql' && used.includes(resolve(folder, 'schema.sql'))
  return isExport ? used.filter((path) => dirname(path) === folder && path !== resolve(file)) : []
}

/** The files in a migration folder that did not run, such as a lock file or a migration in Java. */
function listCompanions(
  { file, files }: InputCase,
  skipped: readonly FolderEntry[],
): readonly string[] {
  if (files.includes(file)) return []
  return skipped
    .map(({ path }) => resolve(path))
    .filter((path) => isBelow(path, file) && isFile(path))
}

function explainUndeletable(
  files: readonly string[],
  roots: readonly string[],
): string | undefined {
  if (files.some((file) => (findArchive(file) ?? file) !== file)) return 'in an archive'
  const isInside = (file: string): boolean =>
    roots.includes(file) ||
    roots.some((root) => isBelow(resolveRealPath(dirname(file)), resolveRealPath(root)))
  return files.every(isInside) ? undefined : 'has files outside of the corpus'
}

/** A case that cannot be loaded is never deleted, and may need any file whose name it contains. */
function findMentioned(broken: InputCase, cases: readonly InputCase[]): readonly string[] {
  const text = broken.files.map((file) => readOrEmpty(file).toString('utf8')).join('\n')
  return cases
    .flatMap(({ files }) => files)
    .filter((file) => text.includes(basename(file)) && isFile(file))
    .map((file) => resolve(file))
}

export function hashFiles(files: readonly string[]): string {
  return combineHashes(files.map(hashFile))
}

function hashFile(path: string): string {
  return hashCaseFile(path, readOrEmpty(path))
}

/** Data files can be too large to read on every run. */
function stampDataFile(path: string): string {
  const { size, mtimeMs } = statSync(path)
  return `${size} ${mtimeMs}`
}

function combineHashes(hashes: readonly string[]): string {
  return hashes.reduce((before, hash) => hashCaseFile('', Buffer.from(before + hash)))
}

/** The loader reports why a file cannot be read. */
export function readOrEmpty(path: string): Buffer {
  try {
    return isFile(path) ? readFileSync(path) : Buffer.from(readTreeFile(path))
  } catch {
    return Buffer.alloc(0)
  }
}
