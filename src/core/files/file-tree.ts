import { existsSync, readdirSync, realpathSync, statSync } from 'node:fs'
import { basename, dirname, join, normalize, relative, resolve, sep } from 'node:path'
import { SUITE_MANIFEST, SUITE_WORK_FOLDER } from '../case.js'
import { UsageError } from '../errors.js'
import { TEXT_LENGTH_MAX } from '../limits.js'
import { readBytes, readFirstBytes } from './read-bytes.js'
import { detectPacking, SIGNATURE_BYTES, unzip } from './unpack.js'

export function isFolder(path: string): boolean {
  return existsSync(path) && statSync(path).isDirectory()
}

export function isFile(path: string): boolean {
  return existsSync(path) && statSync(path).isFile()
}

export function isZip(path: string): boolean {
  try {
    return isFile(path) && detectPacking(readFirstBytes(path, SIGNATURE_BYTES)) === 'zip'
  } catch {
    return false // Reading the file reports the reason.
  }
}

/**
 * Lists the files below a folder, as sorted relative paths. A zip archive counts as a folder, so `a.zip/db` is one too.
 * Returns undefined for any other path.
 */
export function listFiles(path: string): readonly string[] | undefined {
  if (isFolder(path)) return walkFolder(path, new Set()).toSorted()
  const found = findInArchive(path)
  if (!found) return undefined
  const prefix = found.inner === '' ? '' : join(found.inner, '/')
  const names = [...found.files.keys()].filter((name) => name.startsWith(prefix))
  return names.length > 0 ? names.map((name) => name.slice(prefix.length)).sort() : undefined
}

/** Reads a file, which may be inside a zip archive. Throws like readBytes. */
export function readTreeFile(path: string): Uint8Array {
  const found = existsSync(path) ? undefined : findInArchive(path)
  return found?.files.get(found.inner) ?? readBytes(path, TEXT_LENGTH_MAX)
}

/** The files of an archive are read one after another, so the last archive stays unpacked. */
let lastArchive:
  | { readonly key: string; readonly files: ReadonlyMap<string, Uint8Array> }
  | undefined

function findInArchive(path: string) {
  const archive = findArchive(path)
  if (archive === undefined) return undefined
  const { size, mtimeMs } = statSync(archive)
  const key = `${realpathSync(archive)} ${size} ${mtimeMs}`
  if (lastArchive?.key !== key) {
    const entries = [...unzip(readBytes(archive, TEXT_LENGTH_MAX), archive)]
    // An entry named `../a.sql` must not refer to a file outside the archive.
    const confine = (name: string) => normalize(`/${name.replaceAll('\\', '/')}`).slice(1)
    lastArchive = { key, files: new Map(entries.map(([name, bytes]) => [confine(name), bytes])) }
  }
  return { files: lastArchive.files, inner: relative(archive, path) }
}

/** These hold other projects' files: goldeneye itself installs a corpus in `node_modules`. */
const IGNORED_FOLDERS: ReadonlySet<string> = new Set(['node_modules', '.git', SUITE_WORK_FOLDER])

/** Reads each real folder once, because links may lead to it twice or form a cycle. */
function walkFolder(folder: string, seen: Set<string>): readonly string[] {
  const real = realpathSync(folder)
  // A recorded suite is not part of the corpus around it, so `corpus minimize` must not see its cases.
  if (seen.has(real) || existsSync(join(folder, SUITE_MANIFEST))) return []
  seen.add(real)
  const entries = readFolder(folder).filter(({ name }) => !IGNORED_FOLDERS.has(name))
  const folders = entries
    .filter(
      (one) => one.isDirectory() || (one.isSymbolicLink() && isFolder(join(folder, one.name))),
    )
    .sort((a, b) => Number(a.isSymbolicLink()) - Number(b.isSymbolicLink()))
  return [
    ...entries.filter((entry) => !folders.includes(entry)).map(({ name }) => name),
    ...folders.flatMap(({ name }) =>
      walkFolder(join(folder, name), seen).map((file) => join(name, file)),
    ),
  ]
}

function readFolder(folder: string) {
  try {
    return readdirSync(folder, { withFileTypes: true })
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    throw new UsageError(`${folder} cannot be read (${code})`, 'make it readable, or move it away')
  }
}

/** Resolves symbolic links as far as the path exists, so a dangling link or a file in an archive keeps its name. */
export function resolveRealPath(path: string): string {
  if (existsSync(path)) return realpathSync(path)
  const parent = dirname(path)
  return parent === path ? path : join(resolveRealPath(parent), basename(path))
}

/** Whether a path is the folder or lies below it. */
export function isBelow(path: string, folder: string): boolean {
  return join(resolve(path), sep).startsWith(join(resolve(folder), sep))
}

/** The zip archive that a path names or lies in. */
export function findArchive(path: string): string | undefined {
  let archive = path
  while (!existsSync(archive) && dirname(archive) !== archive) archive = dirname(archive)
  return isZip(archive) ? archive : undefined
}
