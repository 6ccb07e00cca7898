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

/** `sameAs` makes a hard link, or a copy where the file system has none. */
type Content = string | { readonly copyOf: string } | { readonly sameAs: string }

/**
 * Writes a draft, then gives it its name, and creates the folder if needed. If that fails, nothing
 * is left and the system's error is thrown. With `create`, the error is EEXIST if the name is taken.
 */
export function writeWholeFile(path: string, content: Content, mode: 'create' | 'replace'): void {
  const existing = statSync(path, { throwIfNoEntry: false })
  // A rename would put a file in the place of /dev/null or a pipe.
  if (mode === 'replace' && (existing?.isCharacterDevice() || existing?.isFIFO())) {
    writeContent(path, content)
    return
  }
  const created = mkdirSync(dirname(path), { recursive: true })
  const draft = join(dirname(path), `.goldeneye-${randomUUID()}.tmp`)
  try {
    writeContent(draft, content)
    if (mode === 'replace') renameSync(draft, path)
    else linkOrRename(draft, path)
  } finally {
    rmSync(draft, { force: true })
    removeEmptyFolders(dirname(path), created)
  }
}

function writeContent(path: string, content: Content): void {
  if (typeof content === 'string') writeFileSync(path, content)
  else if ('copyOf' in content) copyFileSync(content.copyOf, path)
  else
    try {
      linkSync(content.sameAs, path)
    } catch {
      copyFileSync(content.sameAs, path)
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
