import { constants } from 'node:fs'
import { chmod, copyFile, mkdir, readdir, rename, rm, stat, utimes } from 'node:fs/promises'
import { basename, dirname, join, parse, relative, resolve } from 'node:path'
import { homeDirectory } from '../files/home-directory.js'
import { UsageError } from '../model/errors.js'
import { whyNotWritten } from '../model/not-written.js'
import { quoteIdentifier, quoteString } from '../sql/identifiers.js'
import type { ReadPath } from '../sql/read-paths.js'

/** Where the targets of a run, whose folder this is, have copies of the user's files. */
export function copiesIn(directory: string): string {
  return resolve(directory, 'copies')
}

/** Puts copies of the user's files into a statement, so that nothing reaches the files. Throws UsageError. */
export async function withCopies(
  sql: string,
  paths: readonly ReadPath[],
  folder: string,
): Promise<string> {
  let text = ''
  let from = 0
  for (const { path, start, end, kind } of paths) {
    const original = resolve(path.replace(/^~(?=\/)/, homeDirectory()))
    const files = await matching(kind === 'folder' ? join(original, '*') : original)
    if (files.length === 0) continue
    const logs = kind === 'database' ? await matching(`${original}.wal`) : []
    for (const file of [...files, ...logs]) await keepCopy(file, copyOf(file, folder))
    const quote = sql[start] === '"' ? quoteIdentifier : quoteString
    text += sql.slice(from, start) + quote(copyOf(original, folder))
    from = end
  }
  return text + sql.slice(from)
}

/** Below the folder stands the whole path, so that it can be read off the path of the copy. */
function copyOf(path: string, folder: string): string {
  return join(folder, relative(parse(path).root, path))
}

const PATTERN = /[*?[]/

/** The files that a path names, which may be a pattern as DuckDB knows them. */
async function matching(path: string): Promise<readonly string[]> {
  const { root } = parse(path)
  let found: readonly string[] = [root]
  for (const part of relative(root, path).split(/[/\\]/)) {
    const next = found.map((folder) =>
      PATTERN.test(part) ? within(folder, part) : [join(folder, part)],
    )
    found = (await Promise.all(next)).flat()
  }
  const isFile = await Promise.all(
    found.map((one) =>
      stat(one).then(
        (s) => s.isFile(),
        () => false,
      ),
    ),
  )
  return found.filter((_, at) => isFile[at])
}

async function within(folder: string, pattern: string): Promise<readonly string[]> {
  const isDeep = pattern === '**'
  const names = await readdir(folder, { recursive: isDeep }).catch(() => [])
  if (isDeep) return [folder, ...names.map((name) => join(folder, name))]
  const parts = pattern.replaceAll(/[.+^${}()|\\]/g, '\\$&').replaceAll('[!', '[^')
  const fits = new RegExp(`^${parts.replaceAll('*', '.*').replaceAll('?', '.')}$`, 's')
  return names.filter((name) => fits.test(name)).map((name) => join(folder, name))
}

/** Both sides of a run may ask for the same copy at once. */
const copying = new Map<string, Promise<void>>()

async function keepCopy(file: string, copy: string): Promise<void> {
  const running = copying.get(copy) ?? refresh(file, copy).finally(() => copying.delete(copy))
  copying.set(copy, running)
  await running
}

/** A copy is as old as its original, so that a change of either shows. */
async function refresh(file: string, copy: string): Promise<void> {
  const [original, present] = await Promise.all([stat(file), stat(copy).catch(() => undefined)])
  const isSame = present?.size === original.size && Math.abs(present.mtimeMs - original.mtimeMs) < 1
  if (isSame) return
  const making = join(dirname(copy), `.${basename(copy)}.${process.pid}`)
  try {
    await mkdir(dirname(copy), { recursive: true })
    // Without taking room, where the file system can share the blocks of two files.
    await copyFile(file, making, constants.COPYFILE_FICLONE)
    await chmod(making, 0o444)
    await utimes(making, original.atimeMs / 1000, original.mtimeMs / 1000)
    await rename(making, copy)
  } catch (error) {
    await rm(making, { force: true })
    throw new UsageError(
      `${file} cannot be copied to ${dirname(copy)}, where DuckDB would read it: ${whyNotWritten(error)}`,
      'set TMPDIR to a folder that has room for the files that your statements read',
    )
  }
}
