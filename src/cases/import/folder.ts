import { basename, dirname, join, sep } from 'node:path'
import { UsageError } from '../../core/errors.js'
import { isZip, listFiles } from '../../core/files/file-tree.js'
import { findReaderByContent, findReaderByName } from './format.js'
import { findMigrations } from './migrations/layout.js'
import { readHead } from './read-input.js'

/** A case to load, or a file that is skipped. */
export interface FolderEntry {
  readonly path: string
  /** The files of a case that consists of several, such as a migration folder. */
  readonly files?: readonly string[]
  readonly skipReason?: string
}

/** Accounts for every file below a folder or in a zip archive. A migration folder is one case. */
export async function scanFolder(
  folder: string,
  files: readonly string[],
): Promise<readonly FolderEntry[]> {
  const migrations = await findMigrations(folder, files)
  const rest = migrations?.others ?? files
  const scripts =
    migrations && [...migrations.up, ...migrations.down].map((file) => join(folder, file))
  const entries: FolderEntry[] = scripts ? [{ path: folder, files: scripts }] : []
  const names = new Set(files)
  for (const [name, below] of Map.groupBy(rest, (file) => file.split(sep)[0] ?? '')) {
    const path = join(folder, name)
    if (!names.has(name))
      entries.push(
        ...(await scanFolder(
          path,
          below.map((file) => file.slice(name.length + 1)),
        )),
      )
    else {
      const skipReason =
        migrations && !migrations.isInferred
          ? 'is in a migration folder but not named like its migrations; name the file to run it'
          : explainCompanion(name, names)
      entries.push(...(skipReason ? [{ path, skipReason }] : await scanFile(path)))
    }
  }
  return entries
}

/** Why a file belongs to another case in its folder, or undefined if it does not. */
function explainCompanion(file: string, files: ReadonlySet<string>): string | undefined {
  const hasSibling = (name: string) => files.has(join(dirname(file), name))
  if (hasSibling('mismatch.json') && basename(file) !== 'case.sql')
    return 'belongs to a finding, whose case.sql runs'
  if (basename(file) === 'schema.sql' && hasSibling('load.sql')) return 'runs as part of load.sql'
  return file.endsWith('.slt.part') ? 'is meant to be included by a test' : undefined
}

/** Programs and documentation can look like SQL (`from a import b`), so in a folder a script needs a likely name. */
const SCRIPT_NAME =
  /^[^.]+(?:.*\.(?:txt|log|out|ddl|dml|dump|(?:pg)?bench)(?:\.[\d-]+)?)?(?:\.(?:gz|zstd?))?$/i

async function scanFile(path: string): Promise<readonly FolderEntry[]> {
  const byName = findReaderByName(path)?.format
  // These are cases even if they are broken, so that a broken one fails the run.
  const isCase = byName === 'sql' || byName === 'test' || /\.jsonl$/i.test(path)
  try {
    const archived = /\.zip$/i.test(path) && isZip(path) ? listFiles(path) : undefined
    if (archived) return await scanFolder(path, archived)
    if (isCase) return [{ path }]
    if (/\.(?:md|html)$/i.test(path)) return [{ path, skipReason: 'is documentation' }]
    const head = await readHead(path)
    const format = findReaderByContent(head)?.format
    if (format === undefined) return [{ path, skipReason: 'has no recognized format' }]
    const isLikely =
      format !== 'sql' || (SCRIPT_NAME.test(basename(path)) && /;\s*(?:--.*)?$/m.test(head))
    return [isLikely ? { path } : { path, skipReason: 'may not be SQL; name the file to run it' }]
  } catch (error) {
    if (!(error instanceof UsageError)) throw error
    return [isCase ? { path } : { path, skipReason: 'cannot be read; name the file to see why' }]
  }
}
