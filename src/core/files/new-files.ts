import { existsSync, statSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { UsageError } from '../errors.js'
import { writeOrThrowUsageError } from '../write-errors.js'
import { isFile, resolveRealPath } from './file-tree.js'
import { writeWholeFile } from './write-file.js'

export interface NewFile {
  readonly path: string
  readonly flag: string
}

/**
 * Throws UsageError if a file exists or its folder does not. Call it first, to fail early.
 * `isForced` is undefined for a command without --force.
 */
export function refuseToOverwrite(files: readonly NewFile[], isForced?: boolean): void {
  for (const { path, flag } of files) {
    requireParentFolder(path, flag)
    if (isForced || !existsSync(path)) continue
    throw new UsageError(
      `${path} already exists`,
      `name a new file with ${flag}${isForced === undefined ? '' : ', or pass --force'}`,
    )
  }
}

function requireParentFolder(path: string, flag: string): void {
  const folder = dirname(path)
  if (existsSync(folder) && statSync(folder).isDirectory()) return
  throw new UsageError(
    `${path} cannot be written, because the folder ${folder} does not exist`,
    `create the folder, or choose a different file with ${flag}`,
  )
}

/**
 * Returns the path if it is unused, and otherwise the first unused one of `small-2.case.sql`,
 * `small-3.case.sql`, ...
 */
export function findUnusedPath(path: string): string {
  const [, stem, extension] = /^(.[^.]*)(.*)$/s.exec(basename(path)) ?? []
  for (let number = 1; ; number += 1) {
    const name = number === 1 ? path : join(dirname(path), `${stem}-${number}${extension}`)
    if (!existsSync(name)) return name
  }
}

export function writeNewFile({ path, flag }: NewFile, text: string, isForced: boolean): void {
  writeOrThrowUsageError(path, `choose a different file with ${flag}`, () =>
    isForced
      ? writeWholeFile(isFile(path) ? resolveRealPath(path) : path, text, 'replace')
      : writeWholeFile(path, text, 'create'),
  )
}
