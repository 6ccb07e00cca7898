import { constants } from 'node:fs'
import { chmod, copyFile, mkdir, readdir, rename, rm, stat, utimes } from 'node:fs/promises'
import { basename, dirname, join, parse, relative, resolve } from 'node:path'
import { UsageError } from '../core/errors.js'
import { isFile } from '../core/files/file-tree.js'
import { homeDirectory } from '../core/files/home-directory.js'
import type { Outcome } from '../core/outcome.js'
import { describeWriteError } from '../core/write-errors.js'
import { readAttach } from '../sql/attach.js'
import { quoteIdentifier, quoteString } from '../sql/identifiers.js'
import { significantTokens } from '../sql/lexer.js'
import { isReadOnly, matchesGlob, type ReadPath } from '../sql/read-paths.js'

/** The folder for copies of the user's files, inside a run's directory. */
export function resolveCopiesFolder(directory: string): string {
  return resolve(directory, 'copies')
}

/**
 * Rewrites a statement to use copies of the user's files, so that the originals are never touched.
 * Throws UsageError.
 */
export async function redirectPathsToCopies(
  sql: string,
  paths: readonly ReadPath[],
  folder: string,
): Promise<string> {
  let text = ''
  let from = 0
  for (const { path, start, end, kind } of paths) {
    const original = resolve(path.replace(/^~(?=\/)/, homeDirectory()))
    const files = await expandGlob(kind === 'folder' ? join(original, '*') : original)
    if (files.length === 0) continue
    const logs = kind === 'database' ? await expandGlob(`${original}.wal`) : []
    for (const file of [...files, ...logs]) await ensureCopy(file, copyPathOf(file, folder))
    const quote = sql[start] === '"' ? quoteIdentifier : quoteString
    text += sql.slice(from, start) + quote(copyPathOf(original, folder))
    from = end
  }
  return text + sql.slice(from)
}

/**
 * Mirrors the whole absolute path under the folder, so that the original path can be recovered from
 * the copy's.
 */
function copyPathOf(path: string, folder: string): string {
  return join(folder, relative(parse(path).root, path))
}

const PATTERN = /[*?[]/

/** Lists the files that match a path, which may be a DuckDB glob pattern. */
async function expandGlob(path: string): Promise<readonly string[]> {
  const { root } = parse(path)
  let found: readonly string[] = [root]
  for (const part of relative(root, path).split(/[/\\]/)) {
    const next = found.map((folder) =>
      PATTERN.test(part) ? listMatches(folder, part) : [join(folder, part)],
    )
    found = (await Promise.all(next)).flat()
  }
  const areFiles = await Promise.all(
    found.map((one) =>
      stat(one).then(
        (s) => s.isFile(),
        () => false,
      ),
    ),
  )
  return found.filter((_, at) => areFiles[at])
}

async function listMatches(folder: string, pattern: string): Promise<readonly string[]> {
  const isDeep = pattern === '**'
  const names = await readdir(folder, { recursive: isDeep }).catch(() => [])
  if (isDeep) return [folder, ...names.map((name) => join(folder, name))]
  return names.filter((name) => matchesGlob(name, pattern)).map((name) => join(folder, name))
}

/** Copies in progress. Both sides of a run may request the same copy concurrently. */
const copying = new Map<string, Promise<void>>()

async function ensureCopy(file: string, copy: string): Promise<void> {
  const running =
    copying.get(copy) ?? refreshStaleCopy(file, copy).finally(() => copying.delete(copy))
  copying.set(copy, running)
  await running
}

/**
 * Updates a copy if it is stale. The copy gets the original's modification time, so that a change
 * to either is detected.
 */
async function refreshStaleCopy(file: string, copy: string): Promise<void> {
  const [original, present] = await Promise.all([stat(file), stat(copy).catch(() => undefined)])
  const isSame = present?.size === original.size && Math.abs(present.mtimeMs - original.mtimeMs) < 1
  if (isSame) return
  const temporaryPath = join(dirname(copy), `.${basename(copy)}.${process.pid}`)
  try {
    await mkdir(dirname(copy), { recursive: true })
    // Clone the file if the file system supports it, which takes no extra space.
    await copyFile(file, temporaryPath, constants.COPYFILE_FICLONE)
    await chmod(temporaryPath, 0o444)
    await utimes(temporaryPath, original.atimeMs / 1000, original.mtimeMs / 1000)
    await rename(temporaryPath, copy)
  } catch (error) {
    await rm(temporaryPath, { force: true })
    throw new UsageError(
      `${file} cannot be copied to ${dirname(copy)}, where DuckDB would read it: ${describeWriteError(error)}`,
      'set TMPDIR to a folder with enough space for the files that your statements read',
    )
  }
}

const NOT_FOUND =
  /No files found that match|Cannot (?:open|access) (?:file|directory)|could not open file|disabled by configuration|which is not there/i

/** A server that cannot open one of the user's files did not get it, so its error is not a result. */
export function excuseMissingFile(outcome: Outcome): Outcome {
  if (outcome.kind !== 'error' || !NOT_FOUND.test(outcome.message)) return outcome
  const message =
    'the server cannot open a file that it reads; check that the file exists, and that the server sees the --subject-files folder at the same path'
  return { kind: 'error', errorClass: 'not-sent', message }
}

/** Whether an ATTACH would open an existing file for writing. A case gets a new, empty one instead. */
export function attachesExistingFile(sql: string): boolean {
  const path = readAttach(sql)?.path
  return path !== undefined && !isReadOnly(significantTokens(sql)) && isFile(path)
}
