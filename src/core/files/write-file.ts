import { randomUUID } from 'node:crypto'
import {
  copyFileSync,
  linkSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  renameSync,
  rmdirSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { dirname, join, resolve } from 'node:path'

type Content = string | { readonly copyOf: string }

/**
 * Writes a draft, then gives it its name, and creates the folder if needed. If that fails, nothing
 * is left and the system's error is thrown. With `create`, the error is EEXIST if the name is taken.
 */
export function writeWholeFile(path: string, content: Content, mode: 'create' | 'replace'): void {
  const write = (to: string): void =>
    typeof content === 'string' ? writeFileSync(to, content) : copyFileSync(content.copyOf, to)
  const existing = statSync(path, { throwIfNoEntry: false })
  // A rename would put a file in the place of /dev/null or a pipe.
  if (mode === 'replace' && (existing?.isCharacterDevice() || existing?.isFIFO())) {
    write(path)
    return
  }
  const created = mkdirSync(dirname(path), { recursive: true })
  const draft = join(dirname(path), `.goldeneye-${randomUUID()}.tmp`)
  try {
    write(draft)
    if (mode === 'replace') renameSync(draft, path)
    else linkOrRename(draft, path)
  } finally {
    rmSync(draft, { force: true })
    removeEmptyFolders(dirname(path), created)
  }
}

/** Like `writeWholeFile`, but returns false if the name is taken, even by a broken link. */
export function createFileIfAbsent(path: string, text: string): boolean {
  if (lstatSync(path, { throwIfNoEntry: false })) return false
  try {
    writeWholeFile(path, text, 'create')
    return true
  } catch (error) {
    const { code, syscall } = error as NodeJS.ErrnoException
    if (code === 'EEXIST' && syscall === 'link') return false
    throw error
  }
}

/** Only a link fails atomically if the name is taken, but FAT and some network mounts have none. */
function linkOrRename(draft: string, path: string): void {
  try {
    linkSync(draft, path)
  } catch (error) {
    const isTaken = (error as NodeJS.ErrnoException).code === 'EEXIST'
    if (isTaken || lstatSync(path, { throwIfNoEntry: false })) throw error
    renameSync(draft, path)
  }
}

/** Undoes a recursive `mkdirSync` that returned `created`, as far as the folders are empty. */
export function removeEmptyFolders(folder: string, created: string | undefined): void {
  if (created === undefined) return
  for (let path = resolve(folder); path.startsWith(resolve(created)); path = dirname(path)) {
    if (readdirSync(path).length > 0) return
    rmdirSync(path)
  }
}
