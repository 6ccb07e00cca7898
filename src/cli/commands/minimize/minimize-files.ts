import { constants, copyFileSync, mkdirSync, readFileSync, unlinkSync } from 'node:fs'
import { basename, dirname, join, relative, resolve, sep } from 'node:path'
import { isFolder } from '../../../cases/import/load.js'
import { keyOf } from '../../../corpus/minimize/feature-index.js'
import { pinnedBy } from '../../../corpus/minimize/pinned.js'
import { writeOrRefuse } from '../../../model/not-written.js'
import { anyCasesIn } from '../../case-files.js'
import { freeName } from '../../new-files.js'
import { corpusFiles } from '../corpus/corpus-folder.js'

export interface MinimizedFile {
  readonly file: string
  readonly key: string
  /** Why the file is kept even if it adds no feature; undefined for all others. */
  readonly pinned: string | undefined
}

export function minimizedFiles(names: readonly string[]): readonly MinimizedFile[] {
  return corpusFiles(names).map(readFile)
}

export function minimizedFilesIfAny(folder: string): readonly MinimizedFile[] {
  return isFolder(folder) ? anyCasesIn(folder).map(readFile) : []
}

function readFile(file: string): MinimizedFile {
  try {
    const contents = readFileSync(file)
    return { file, key: keyOf(file, contents), pinned: pinnedBy(file, contents.toString('utf8')) }
  } catch {
    // No other file has this key. The file is reported as broken when it is parsed as a case.
    return { file, key: `unreadable ${file}`, pinned: undefined }
  }
}

export function isBelow(path: string, folder: string): boolean {
  return `${resolve(path)}${sep}`.startsWith(`${resolve(folder)}${sep}`)
}

/** Copies a file to the place below a folder that it has below one of `roots`, under a free name. Throws UsageError. */
export function copyInto(folder: string, from: string, roots: readonly string[]): string {
  const root = roots.find((name) => isBelow(from, name) && resolve(from) !== resolve(name))
  const to = freeName(join(folder, root === undefined ? basename(from) : relative(root, from)))
  writeOrRefuse(to, 'name a folder that can be', () => {
    mkdirSync(dirname(to), { recursive: true })
    copyFileSync(from, to, constants.COPYFILE_EXCL)
  })
  return to
}

/** Deletes a file. False where its contents have changed since they were judged, or where it cannot be deleted. */
export function isDeleted({ file, key }: MinimizedFile): boolean {
  try {
    if (keyOf(file, readFileSync(file)) !== key) return false
    unlinkSync(file)
    return true
  } catch {
    return false
  }
}
