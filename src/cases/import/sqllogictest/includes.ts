import { readdirSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { decodeIfUtf8, type IncludedFiles, type IncludeSearchPath } from '../psql/included-files.js'

interface NamedFile {
  readonly path: string
  readonly text: string
}

/** Reads the files that an `include` names, or returns why it cannot. The file name may contain `*`. */
export function readIncludes(
  name: string,
  places: IncludeSearchPath,
  includes: IncludedFiles,
): readonly NamedFile[] | { readonly because: string } {
  const names = name.includes('*') ? expandWildcard(name, places) : [name]
  const files: NamedFile[] = []
  for (const one of names) {
    const found = includes.read(one, places)
    if ('because' in found) return found
    const text = decodeIfUtf8(found.bytes)
    if (text === undefined) return { because: 'is not UTF-8 text' }
    files.push({ path: found.path, text })
  }
  return files.length === 0 ? { because: 'names a file that does not exist' } : files
}

function expandWildcard(name: string, { folders }: IncludeSearchPath): readonly string[] {
  const parts = basename(name).split('*')
  const pattern = new RegExp(`^${parts.map(RegExp.escape).join('.*')}$`)
  for (const folder of folders) {
    try {
      const names = readdirSync(resolve(folder, dirname(name))).filter((one) => pattern.test(one))
      if (names.length > 0) return names.toSorted().map((one) => join(dirname(name), one))
    } catch {
      // Try the next folder.
    }
  }
  return []
}
