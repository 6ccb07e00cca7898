import { createReadStream, existsSync, statSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { decodeText } from '../../files/decode-text.js'
import { collectBytes, readBytes, whyUnreadable } from '../../files/read-bytes.js'
import type { Case } from '../../model/case.js'
import { UsageError } from '../../model/errors.js'
import { TEXT_LENGTH_MAX } from '../../model/limits.js'
import { type Plan, statementsOf } from '../../model/plan.js'
import { blobName, decodeBlob, isBlob } from '../blob.js'
import { withoutFileSecrets } from '../file-secrets.js'
import { DatabaseChoice } from './databases.js'
import { formatByContent, formatByName, type InputFormat, isStandardInput } from './format.js'
import { isTitled, readTitled } from './plain-sql.js'
import { refuseUnsendable } from './refuse-unsendable.js'
import { ONE_SESSION } from './server-log/stderr-log.js'
import { SkipCount, type SkippedInput } from './skips.js'
import { convertSqlLogicTest, type FileNeeds } from './sqllogictest/convert.js'
import { findRepository } from './sqllogictest/repository.js'
import { asLogged, recordReader, type StreamOptions } from './stream/records.js'

export interface LoadedCase {
  readonly case: Case
  readonly found: number
  readonly skipped: readonly SkippedInput[]
  /** The line on which each step begins, counted from 1, if the format has line numbers. */
  readonly lines?: readonly number[]
  /** The absolute paths of the files that it includes, directly or not. */
  readonly includes?: readonly string[]
  /** What both targets must provide; undefined if nothing special is needed. */
  readonly needs?: FileNeeds
  /** Whether it is a sqllogictest file, which may have statements that fail on purpose, or none. */
  readonly isTest?: boolean
  /** Sentences without a full stop about what the file does not tell, for the report. */
  readonly remarks?: readonly string[]
}

export interface LoadOptions extends StreamOptions {
  /** The folder to which relative paths in sqllogictest files refer, unless the file is in a checkout of the suite. */
  readonly testData?: string
}

const FORMATS =
  'A dump of pg_dump -Fc becomes SQL with pg_restore -f dump.sql. Known are .case.sql and .sql (SQL with or without directives), .test and .slt (sqllogictest), .jsonl (traces), .csv, .json and .log (PostgreSQL logs).'

/** The name of a case in messages and reports: its file, or the beginning of a blob. */
export function caseName(word: string): string {
  if (isStandardInput(word)) return 'stdin'
  return isBlob(word) ? blobName(word) : word
}

/** Loads a case from a blob or a file, whose extension decides the format. Throws UsageError with the line. */
export async function loadCase(path: string, options: LoadOptions = {}): Promise<LoadedCase> {
  if (isBlob(path)) return withoutSecrets(loadBlob(path), options)
  const format = formatByName(path)
  if (!format && !isStandardInput(path)) throw noFile(path)
  const name = caseName(path)
  const text = await readText(path, options)
  if (text.trim() === '')
    throw new UsageError(`${name}: the file is empty, there is no statement to run in it.`, FORMATS)
  const isLogOnStdin = format === undefined && options.logLinePrefix !== undefined
  const known = format ?? (isLogOnStdin ? 'stderr-log' : formatByContent(text))
  const read = await loadText(text, name, { ...options, format: known })
  refuseUnsendable({ steps: read.case.plan.steps, lines: read.lines }, name)
  const loaded = withoutSecrets(read, options)
  if (statementsOf(loaded.case.plan).length > 0 || loaded.isTest) return loaded
  const [left] = loaded.skipped
  const why = left ? `: what it has ${left.reason}` : ''
  const isLog = known !== 'sql' && known !== 'trace'
  throw new UsageError(
    `${name}: there is no statement to run in it${why}.`,
    isLog && !left ? 'PostgreSQL logs statements with log_statement = all.' : FORMATS,
  )
}

function withoutSecrets(loaded: LoadedCase, { environment }: LoadOptions): LoadedCase {
  const { plan } = loaded.case
  const steps = withoutFileSecrets(plan.steps, environment)
  return { ...loaded, case: { ...loaded.case, plan: { ...plan, steps } } }
}

function noFile(path: string): UsageError {
  if (isFolder(path)) {
    return new UsageError(`${path} is a folder.`, 'Name a file in it.')
  }
  if (path.startsWith('GE-')) {
    const next = 'An id is GE- and eight digits of 0-9 and a-f, as in the reports.'
    return new UsageError(`${path} is no id of a finding.`, next)
  }
  return new UsageError(`${path || "''"}: this extension is not known.`, FORMATS)
}

export function isFolder(path: string): boolean {
  return existsSync(path) && statSync(path).isDirectory()
}

export function canLoad(path: string): boolean {
  return formatByName(path) !== undefined
}

async function loadText(
  text: string,
  path: string,
  options: LoadOptions & KnownFormat,
): Promise<LoadedCase> {
  if (options.format === 'sql')
    return isTitled(text) ? loadTitled(text, path) : loadScript(text, path, options)
  return options.format === 'test'
    ? loadSqlLogicTest(text, path, options)
    : loadRecords(text, path, options)
}

interface KnownFormat {
  readonly format: InputFormat
}

function loadBlob(word: string): LoadedCase {
  const found = decodeBlob(word)
  return { case: found, found: statementsOf(found.plan).length, skipped: [] }
}

function loadTitled(text: string, path: string): LoadedCase {
  const { case: found, skipped, lines } = readTitled(text, path)
  return { case: found, found: foundIn(found.plan, skipped), skipped, lines }
}

/** The parser of PostgreSQL's SQL takes a moment to start, so only what needs it loads it. */
async function loadScript(
  text: string,
  path: string,
  { fromDatabase }: LoadOptions,
): Promise<LoadedCase> {
  const { convertScript } = await import('./stream/script-steps.js')
  const { plan, ...read } = convertScript(withSchema(text, path), path, fromDatabase)
  return { case: { header: {}, plan }, found: foundIn(plan, read.skipped), ...read }
}

/** `EXPORT DATABASE` writes a folder, in which load.sql fills the tables of schema.sql from the files beside it. */
function withSchema(text: string, path: string): string {
  if (basename(path) !== 'load.sql' || !existsSync(join(dirname(path), 'schema.sql'))) return text
  const copy = /^COPY (.*?) FROM '(?:[^'\n]*[\\/])?([^'\\/\n]+\.csv)'/gm
  return `\\i schema.sql ${text.replaceAll(copy, "\\copy $1 from '$2'")}`
}

function foundIn(plan: Plan, skipped: readonly SkippedInput[]): number {
  return skipped.reduce((sum, { count }) => sum + count, statementsOf(plan).length)
}

function loadSqlLogicTest(text: string, path: string, options: LoadOptions): LoadedCase {
  const { testData, environment = {} } = options
  if (testData !== undefined && !isFolder(testData))
    throw new UsageError(
      `--test-data ${testData}: there is no such folder.`,
      'Name the folder that has data/ and test/ in it.',
    )
  const repository = testData === undefined ? findRepository(path) : resolve(testData)
  const variables = Object.entries(environment).map(([name, value = '']) => [name, value] as const)
  const found = convertSqlLogicTest(text, path, { repository, environment: new Map(variables) })
  return { ...found, isTest: true }
}

async function loadRecords(
  text: string,
  path: string,
  options: LoadOptions & KnownFormat,
): Promise<LoadedCase> {
  const { convertRecords } = await import('./trace/trace.js')
  const skips = new SkipCount()
  const logged = asLogged(text, { ...options, skips })
  const reader = recordReader(path, logged, { ...options, skips })
  reader.read(logged)
  const records = reader.take(true)
  const choice = new DatabaseChoice(path, options.fromDatabase)
  choice.count(records)
  const selected = choice.select(records, skips)
  const unread = skips.total
  const isPostgres = options.format !== 'trace'
  const { plan, lines, statements, skipped, remarks } = convertRecords(selected, {
    skips,
    isPostgres,
  })
  return {
    case: { header: {}, plan },
    found: statements + unread,
    skipped,
    lines,
    remarks: [...(reader.hasOneSession ? [ONE_SESSION] : []), ...choice.remarks(), ...remarks],
  }
}

const OTHER_ENCODING = 'Save it as UTF-8, or name its encoding: --encoding windows-1252'

async function readText(path: string, { encoding }: LoadOptions): Promise<string> {
  const bytes = await readInput(path)
  return decodeText(bytes, caseName(path), { encoding, next: OTHER_ENCODING })
}

async function readInput(path: string): Promise<Uint8Array> {
  try {
    if (!isStandardInput(path)) return readBytes(path, TEXT_LENGTH_MAX)
    const input = path === '-' ? process.stdin : createReadStream(path)
    return await collectBytes(input, caseName(path), TEXT_LENGTH_MAX)
  } catch (error) {
    if (error instanceof UsageError) throw error
    throw new UsageError(`${path}: ${whyUnreadable(error)}.`, 'Name a readable file.')
  }
}
