import { existsSync, mkdirSync, realpathSync, writeFileSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import pLimit from 'p-limit'
import { isFolder, type LoadedCase, loadCase } from '../../cases/import/load.js'
import { findUnusedPath } from '../../files/new-files.js'
import { UsageError } from '../../model/errors.js'
import { writeOrThrowUsageError } from '../../model/write-errors.js'
import { slugify } from '../../triage/identity/case-name.js'
import { looksLikeFolder, requireCaseFiles } from '../inputs/case-files.js'

export const CORPUS = 'corpus'

export type CorpusKind = 'seed' | 'regression' | 'known' | 'case'

export type CorpusEntry = { readonly file: string; readonly kind: CorpusKind } & (
  | { readonly loaded: LoadedCase; readonly broken?: undefined }
  | { readonly loaded?: undefined; readonly broken: UsageError }
)

const OPEN_FILES_MAX = 32

/**
 * The named files and the cases in the named folders, deduplicated and sorted by path. Throws
 * UsageError if there are none.
 */
export function corpusFiles(names: readonly string[]): readonly string[] {
  const asked = names.length > 0 ? names : [CORPUS]
  const files = asked.flatMap((name) => {
    if (!existsSync(name)) throw missingPathError(name)
    return isFolder(name) ? requireCaseFiles(name) : [name]
  })
  return [...dedupeByRealPath([...new Set(files)])].sort()
}

/**
 * Keeps one path per file, preferring the real path: `--delete` must not mistake two paths to one
 * file for two copies.
 */
function dedupeByRealPath(files: readonly string[]): readonly string[] {
  const names = new Map<string, string>()
  for (const file of files) {
    const real = resolveRealPath(file)
    if (!names.has(real) || resolve(file) === real) names.set(real, file)
  }
  return [...names.values()]
}

/** A dangling symbolic link counts as a separate, unreadable file. */
function resolveRealPath(file: string): string {
  return existsSync(file) ? realpathSync(file) : join(realpathSync(dirname(file)), basename(file))
}

function missingPathError(name: string): UsageError {
  return new UsageError(
    `there is no ${looksLikeFolder(name) ? 'folder' : 'file'} ${name}`,
    name === CORPUS
      ? 'name a folder of cases, or create one: npx --no-install goldeneye corpus add GE-...'
      : 'name a folder of cases, or a case file',
  )
}

/** Reads every file. A broken file is returned with its error and does not stop the others. */
export function readCorpus(
  files: readonly string[],
  load: (file: string) => Promise<LoadedCase> = loadCase,
): Promise<readonly CorpusEntry[]> {
  const limit = pLimit(OPEN_FILES_MAX)
  return Promise.all(files.map((file) => limit(() => readEntry(file, load))))
}

async function readEntry(
  file: string,
  load: (file: string) => Promise<LoadedCase>,
): Promise<CorpusEntry> {
  const kind = classifyCorpusFile(file)
  try {
    return { file, kind, loaded: await load(file) }
  } catch (error) {
    if (error instanceof UsageError) return { file, kind, broken: error }
    throw error
  }
}

const KINDS: Readonly<Record<string, CorpusKind>> = {
  seeds: 'seed',
  regressions: 'regression',
  known: 'known',
}

/** The nearest parent folder named seeds, regressions or known determines the kind. */
function classifyCorpusFile(file: string): CorpusKind {
  const folder = file
    .split(/[\\/]/)
    .slice(0, -1)
    .findLast((name) => Object.hasOwn(KINDS, name))
  return (folder && KINDS[folder]) || 'case'
}

interface CaseFileName {
  readonly name: string | undefined
  /** The default name if --name is not given. A number is appended if it is taken. */
  readonly otherwise: string
  readonly flag: '--to' | '--known'
}

export function writeCase(
  folder: string,
  text: string,
  { name, otherwise, flag }: CaseFileName,
): string {
  if (name !== undefined && slugify(name) !== name)
    throw new UsageError(
      `--name "${name}" is not a valid case name`,
      `use lower-case letters, digits and dashes: --name ${slugify(name) || otherwise}`,
    )
  const wanted = join(folder, `${name ?? otherwise}.case.sql`)
  const file = findUnusedPath(wanted)
  if (name !== undefined && file !== wanted) {
    const next = 'choose a different name with --name'
    throw new UsageError(`${wanted} already exists`, next)
  }
  writeOrThrowUsageError(file, `choose a different folder with ${flag}`, () => {
    mkdirSync(folder, { recursive: true })
    writeFileSync(file, text, { flag: 'wx' })
  })
  return file
}
