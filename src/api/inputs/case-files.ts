import { existsSync, readdirSync, statSync } from 'node:fs'
import { extname, join } from 'node:path'
import { isBlob } from '../../cases/blob.js'
import { explainCompanion, type FolderEntry, scanFolder } from '../../cases/import/folder.js'
import { isStandardInput } from '../../cases/import/format.js'
import { isFolder, isZip, listFiles } from '../../files/file-tree.js'
import { describeReadError } from '../../files/read-bytes.js'
import { UsageError } from '../../model/errors.js'

const FINDING_ID = /^GE-[0-9a-f]{8}$/

export function isFindingId(word: string): boolean {
  return FINDING_ID.test(word)
}

/**
 * Resolves arguments (files, folders, finding ids, blobs) to case files. Throws UsageError if one
 * has no case.
 */
export function resolveCaseFiles(names: readonly string[], reports: string): readonly string[] {
  return names.flatMap((name) => {
    if (isFindingId(name)) return [requireFindingCaseFile(name, reports)]
    if (looksLikeFolder(name) && !existsSync(name)) throw buildMissingFolderError(name)
    return isFolder(name) ? requireCaseFiles(name) : [name]
  })
}

/**
 * Like resolveCaseFiles, but searches folders and zip archives for every format, and also returns
 * the skipped files.
 */
export async function findInputs(names: readonly string[], reports: string) {
  const found: (readonly FolderEntry[])[] = []
  for (const name of names) {
    const files =
      isBlob(name) || isFindingId(name) || isStandardInput(name) ? undefined : listFiles(name)
    const isOneFile = !files || (files.length === 1 && isZip(name))
    const entries: readonly FolderEntry[] = isOneFile
      ? resolveCaseFiles([name], reports).map((path) => ({ path }))
      : await scanFolder(name, files)
    if (entries.every(({ skipReason }) => skipReason)) throw buildNoCasesError(name, entries)
    found.push(entries)
  }
  const all = found.flat()
  return {
    files: all.filter(({ skipReason }) => !skipReason).map(({ path }) => path),
    skipped: all.filter(({ skipReason }) => skipReason),
  }
}

function buildNoCasesError(folder: string, skipped: readonly FolderEntry[] = []): UsageError {
  const isAlembic = skipped.some(({ path }) => /\bversions[\\/].*\.py$/.test(path))
  return new UsageError(
    `${folder} contains no cases (.case.sql, .sql, .jsonl, .test)`,
    isAlembic
      ? 'write the migrations as SQL: alembic upgrade head --sql | npx --no-install goldeneye replay -'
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

/** The finding's case file from each run that has it, newest first. Run folder names sort by time. */
export function listFindingCaseFiles(id: string, reports: string): readonly string[] {
  const runs = isFolder(reports) ? readdirSync(reports).sort().reverse() : []
  return runs.map((run) => join(reports, run, 'findings', id, 'case.sql')).filter(existsSync)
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

export function requireCaseFiles(folder: string): readonly string[] {
  const files = anyCasesIn(folder)
  if (files.length > 0) return files
  throw buildNoCasesError(folder)
}

/** Corpus commands rewrite and delete files, so they search only for these. */
const CORPUS_FILE = /\.(?:sql|jsonl|test|test_slow)$/i

/** The cases of a corpus folder, sorted by path. For a finding of a run, only its reduced case. */
export function anyCasesIn(folder: string): readonly string[] {
  const files = new Set(listFiles(folder))
  return [...files]
    .filter((file) => CORPUS_FILE.test(file) && explainCompanion(file, files) === undefined)
    .map((file) => join(folder, file))
}

/** Splits a `file:line: message` error into the line number and a reason that includes the hint. */
export function describeBrokenFile(file: string, { message, hint }: UsageError) {
  const rest = message.startsWith(`${file}:`) ? message.slice(file.length + 1) : message
  const [, line, text = rest] = /^(?:(\d+): *)?(.*)$/s.exec(rest) ?? []
  const because = `${text.trim().replace(/\.$/, '')}: ${hint.replace(/\.$/, '')}`
  return { line: line === undefined ? undefined : Number(line), because }
}
