import { type Dirent, existsSync, readdirSync, realpathSync, statSync } from 'node:fs'
import { basename, dirname, extname, join } from 'node:path'
import { canLoad, isFolder } from '../cases/import/load.js'
import { whyUnreadable } from '../files/read-bytes.js'
import { SUITE_MANIFEST } from '../model/case.js'
import { UsageError } from '../model/errors.js'

const FINDING_ID = /^GE-[0-9a-f]{8}$/

export function isFindingId(word: string): boolean {
  return FINDING_ID.test(word)
}

/** The files that a user's words stand for: files, folders, ids of findings, blobs. Throws UsageError where there is no case. */
export function caseFiles(names: readonly string[], reports: string): readonly string[] {
  return names.flatMap((name) => {
    if (isFindingId(name)) return [caseOfFinding(name, reports)]
    if (looksLikeFolder(name) && !existsSync(name)) throw noFolder(name)
    return isFolder(name) ? casesIn(name) : [name]
  })
}

/** Whether a word can be nothing but a folder: it has no extension, and is no finding, no blob and not standard input. */
export function looksLikeFolder(name: string): boolean {
  return /[/\\]$/.test(name) || (extname(name) === '' && /^(?!-$|GE-)[^:]+$/.test(name))
}

function noFolder(name: string): UsageError {
  try {
    statSync(name)
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT')
      return new UsageError(`${name}: ${whyUnreadable(error)}`, 'name a folder that can be read')
  }
  return new UsageError(
    `there is no folder ${name}`,
    'name a folder of cases, a case file, or a finding such as GE-7f3a9c21',
  )
}

/** Its case in each run that has it, the newest first: the names of runs sort by time. */
export function casesOfFinding(id: string, reports: string): readonly string[] {
  const runs = isFolder(reports) ? readdirSync(reports).sort().reverse() : []
  return runs.map((run) => join(reports, run, 'findings', id, 'case.sql')).filter(existsSync)
}

/** From the newest run that has it. Throws UsageError. */
export function caseOfFinding(id: string, reports: string): string {
  const [file] = casesOfFinding(id, reports)
  if (file !== undefined) return file
  throw new UsageError(
    `no run below ${reports} has a finding ${id}`,
    'name the folder with --out, or give the case file',
  )
}

export function casesIn(folder: string): readonly string[] {
  const files = anyCasesIn(folder)
  if (files.length > 0) return files
  throw new UsageError(
    `${folder} holds no case (.case.sql, .sql, .jsonl, .test)`,
    'name a case file, or a folder that holds some',
  )
}

/** The cases of a folder, sorted by path. For a finding of a run, only its smallest case. */
export function anyCasesIn(folder: string): readonly string[] {
  const all = [...filesBelow(folder, new Set())].sort()
  const names = new Set(all)
  const hasSibling = (file: string, name: string) => names.has(join(dirname(file), name))
  return (
    all
      .filter((file) => IN_FOLDERS.test(file) && canLoad(file))
      .filter((file) => !hasSibling(file, 'mismatch.json') || /(?:^|[\\/])case\.sql$/.test(file))
      // In a folder of EXPORT DATABASE, load.sql brings its schema along.
      .filter((file) => basename(file) !== 'schema.sql' || !hasSibling(file, 'load.sql'))
      .map((file) => join(folder, file))
  )
}

/** Folders of a project that hold files of others: goldeneye itself brings a corpus along in `node_modules`. */
const OF_OTHERS: ReadonlySet<string> = new Set(['node_modules', '.git'])

/** Paths relative to the folder. Each real folder is read once, because links may lead to it twice or form a circle. */
function filesBelow(folder: string, seen: Set<string>): readonly string[] {
  const real = realpathSync(folder)
  // A recorded suite is not part of the corpus around it, so `corpus minimize` must not see its cases.
  if (seen.has(real) || existsSync(join(folder, SUITE_MANIFEST))) return []
  seen.add(real)
  const entries = entriesOf(folder).filter(({ name }) => !OF_OTHERS.has(name))
  const isBelow = (entry: Dirent) =>
    entry.isDirectory() || (entry.isSymbolicLink() && isFolder(join(folder, entry.name)))
  const folders = entries.filter(isBelow)
  const linksLast = folders.sort((a, b) => Number(a.isSymbolicLink()) - Number(b.isSymbolicLink()))
  return [
    ...entries.filter((entry) => !folders.includes(entry)).map(({ name }) => name),
    ...linksLast.flatMap(({ name }) =>
      filesBelow(join(folder, name), seen).map((file) => join(name, file)),
    ),
  ]
}

function entriesOf(folder: string): readonly Dirent[] {
  try {
    return readdirSync(folder, { withFileTypes: true })
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    throw new UsageError(`${folder} cannot be read (${code})`, 'make it readable, or move it away')
  }
}

/** In a folder, many a `.csv` or `.json` is no case. Such files are read when they are named. */
const IN_FOLDERS = /\.(?:sql|jsonl|test|test_slow)$/i

/** Takes the file, and the line if there is one, off the beginning of the message. */
export function brokenFile(file: string, { message, hint }: UsageError) {
  const rest = message.startsWith(`${file}:`) ? message.slice(file.length + 1) : message
  const [, line, text = rest] = /^(?:(\d+): *)?(.*)$/s.exec(rest) ?? []
  const because = `${text.trim().replace(/\.$/, '')}: ${hint.replace(/\.$/, '')}`
  return { line: line === undefined ? undefined : Number(line), because }
}
