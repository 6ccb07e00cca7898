import { isUtf8 } from 'node:buffer'
import { realpathSync } from 'node:fs'
import { dirname, isAbsolute, relative, resolve } from 'node:path'
import { UsageError } from '../../../core/errors.js'
import { readBytes } from '../../../core/files/read-bytes.js'
import { formatLimit, INCLUDED_FILES_MAX, TEXT_LENGTH_MAX } from '../../../core/limits.js'

export type IncludedFile =
  { readonly path: string; readonly bytes: Buffer } | { readonly because: string }

export const FILE_MISSING = 'names a file that does not exist'

export interface IncludeSearchPath {
  readonly folders: readonly string[]
  /** Only files in this folder and below it are read. */
  readonly root: string
  /** Rows may also come from below the working directory, but not from a hidden file or folder there. */
  readonly isData?: boolean
}

/**
 * Reads the files that a script includes. They must be below its folder, so that an untrusted
 * script cannot pull other files into a case.
 */
export class IncludedFiles {
  /** The absolute path of each file that was read. */
  readonly paths: string[] = []
  private count = 0
  private length = 0

  constructor(private readonly scriptName: string) {}

  /** Throws UsageError if the path is not a regular file, or if a limit on included files is exceeded. */
  read(name: string, { folders, root, isData }: IncludeSearchPath): IncludedFile {
    let because: string = FILE_MISSING
    for (const path of new Set(folders.map((folder) => resolve(folder, name)))) {
      try {
        const real = realpathSync(path)
        if (
          !isOutsideFolder(relative(realpathSync(root), real)) ||
          (isData && isVisibleHere(real))
        ) {
          const bytes = this.bytesOf(real)
          this.paths.push(path)
          return { path, bytes }
        }
        because = "names a file outside of the script's folder"
      } catch (error) {
        if (error instanceof UsageError) throw error
        // Try the next folder.
      }
    }
    return { because }
  }

  private bytesOf(path: string): Buffer {
    const bytes = readBytes(path, TEXT_LENGTH_MAX)
    this.count += 1
    this.length += bytes.length
    const limit =
      this.count > INCLUDED_FILES_MAX
        ? `${formatLimit(INCLUDED_FILES_MAX)} files`
        : `${formatLimit(TEXT_LENGTH_MAX)} characters`
    if (this.count <= INCLUDED_FILES_MAX && this.length <= TEXT_LENGTH_MAX) return bytes
    throw new UsageError(
      `${this.scriptName}: this script includes more than ${limit}, which is the limit.`,
      'Replay the included files separately.',
    )
  }
}

/** From the root of the file system, every file would qualify. */
function isVisibleHere(path: string): boolean {
  const here = realpathSync('.')
  const below = relative(here, path)
  return dirname(here) !== here && !isOutsideFolder(below) && !/(?:^|[/\\])\./.test(below)
}

export function decodeIfUtf8(bytes: Buffer): string | undefined {
  return isUtf8(bytes) ? bytes.toString('utf8') : undefined
}

/** Whether a relative path leaves its folder. */
export function isOutsideFolder(path: string): boolean {
  return /^\.\.(?:[/\\]|$)/.test(path) || isAbsolute(path)
}
