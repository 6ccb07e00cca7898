import { existsSync, readdirSync, statSync } from 'node:fs'
import { extname, join, resolve } from 'node:path'
import { isBlob } from '../../../cases/blob.js'
import { type FolderEntry, scanFolder } from '../../../cases/import/folder.js'
import { isStandardInput } from '../../../cases/import/format.js'
import { UsageError } from '../../../core/errors.js'
import { isFolder, isZip, listFiles, resolveRealPath } from '../../../core/files/file-tree.js'
import { describeReadError } from '../../../core/files/read-bytes.js'
import { LAUNCHER } from '../../../core/launcher.js'
import { sortRunFolders } from '../../../report/runs.js'

const FINDING_ID = /^GE-[0-9a-f]{8}$/

export function isFindingId(word: string): boolean {
  return FINDING_ID.test(word)
}

export interface FindOptions {
  /** The folder in which finding ids are looked up. */
  readonly reports?: string
  /** Accepts a folder without cases. */
  readonly mayBeEmpty?: boolean
  /** Reads folders as if the files with these absolute paths had been deleted. */
  readonly without?: ReadonlySet<string>
}

/**
 * The loader's first step: resolves files, folders, archives, finding ids and tokens to cases and
 * skipped files. Throws UsageError if an argument has no case.
 */
export async function findInputs(
  names: readonly string[],
  options: FindOptions,
): Promise<readonly FolderEntry[]> {
  const found: (readonly FolderEntry[])[] = []
  for (const name of names) {
    const entries = await resolveArgument(name, options)
    if (!options.mayBeEmpty && entries.every(({ skipReason }) => skipReason))
      throw buildNoCasesError(name, entries)
    found.push(entries)
  }
  return skipAliases(found.flat())
}

async function resolveArgument(
  name: string,
  { reports = 'reports', without }: FindOptions,
): Promise<readonly FolderEntry[]> {
  if (isFindingId(name)) return [{ path: requireFindingCaseFile(name, reports) }]
  if (isBlob(name) || isStandardInput(name)) return [{ path: name }]
  const files = listFiles(name)?.filter((file) => !without?.has(resolve(name, file)))
  if (files && !(files.length === 1 && isZip(name))) return scanFolder(name, files)
  if (looksLikeFolder(name) && !existsSync(name)) throw buildMissingFolderError(name)
  return without?.has(resolve(name)) ? [] : [{ path: name }]
}

/** Keeps one path per case, preferably the real one: `--delete` must not mistake two paths to one file for two copies. */
function skipAliases(entries: readonly FolderEntry[]): readonly FolderEntry[] {
  const identify = (path: string): string =>
    isBlob(path) || isStandardInput(path) ? path : resolveRealPath(path)
  const chosen = new Map<string, string>()
  for (const { path } of entries.filter(({ skipReason }) => !skipReason)) {
    const real = identify(path)
    if (!chosen.has(real) || resolve(path) === real) chosen.set(real, path)
  }
  return entries.map((entry) => {
    const first = entry.skipReason ? entry.path : chosen.get(identify(entry.path))
    return first === entry.path
      ? entry
      : { path: entry.path, skipReason: `is the same as ${first}` }
  })
}

function buildNoCasesError(folder: string, skipped: readonly FolderEntry[]): UsageError {
  const isAlembic = skipped.some(({ path }) => /\bversions[\\/].*\.py$/.test(path))
  return new UsageError(
    `${folder} contains no cases (.case.sql, .sql, .jsonl, .test)`,
    isAlembic
      ? `write the migrations as SQL: alembic upgrade head --sql | ${LAUNCHER} replay -`
      : 'pass a case file, or a folder that contains cases',
  )
}

/**
 * Whether an argument can only be a folder: it ends in a slash, or has no extension and is not a
 * finding id, a blob or `-`.
 */
export function looksLikeFolder(name: string): boolean {
  return /[/\\]$/.test(name) || (extname(name) === '' && /^(?!-$|GE-)[^:]+$/.test(name))
}

function buildMissingFolderError(name: string): UsageError {
  try {
    statSync(name)
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT')
      return new UsageError(`${name}: ${describeReadError(error)}`, 'pass a readable folder')
  }
  return new UsageError(
    `there is no folder ${name}`,
    'name a folder of cases, a case file, or a finding such as GE-7f3a9c21',
  )
}

/** The finding's case file from each run that has it, newest first. */
function listFindingCaseFiles(id: string, reports: string): readonly string[] {
  const runs = isFolder(reports) ? readdirSync(reports).map((run) => join(reports, run)) : []
  return sortRunFolders(runs)
    .toReversed()
    .map((run) => join(run, 'findings', id, 'case.sql'))
    .filter(existsSync)
}

/** The finding's case file from the newest run that has it. Throws UsageError. */
export function requireFindingCaseFile(id: string, reports: string): string {
  const [file] = listFindingCaseFiles(id, reports)
  if (file !== undefined) return file
  throw new UsageError(
    `no run in ${reports} has the finding ${id}`,
    'set the reports folder with --out, or pass the case file',
  )
}

/** Splits a `file:line: message` error into the line number and a reason that includes the hint. */
export function describeBrokenFile(file: string, { message, hint }: UsageError) {
  const rest = message.startsWith(`${file}:`) ? message.slice(file.length + 1) : message
  const [, line, text = rest] = /^(?:(\d+): *)?(.*)$/s.exec(rest) ?? []
  const because = `${text.trim().replace(/\.$/, '')}: ${hint.replace(/\.$/, '')}`
  return { line: line === undefined ? undefined : Number(line), because }
}
