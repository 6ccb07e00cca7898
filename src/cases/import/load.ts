import { existsSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { UsageError } from '../../core/errors.js'
import { isFolder, listFiles } from '../../core/files/file-tree.js'
import { statementsOf } from '../../core/plan.js'
import { abbreviateBlob, decodeBlob, isBlob } from '../blob.js'
import { hasFileSecret, redactFileSecrets } from '../file-secrets.js'
import { DatabaseChoice } from './databases.js'
import { adaptDuckDBInput } from './duckdb/adapt.js'
import {
  chooseReader,
  detectLogOrigin,
  HEAD_LENGTH,
  isStandardInput,
  KNOWN_FORMATS,
  type LogFormatReader,
  type Reader,
} from './format.js'
import type { ScriptPart } from './joined-scripts.js'
import type { LoadedCase, LoadOptions } from './loaded-case.js'
import { findMigrations } from './migrations/layout.js'
import { readCaseFile } from './plain-sql.js'
import { readHead, readInput } from './read-input.js'
import { rejectUnsendable } from './reject-unsendable.js'
import { prependSetup } from './setup/prepend.js'
import { SkipCount } from './skips.js'
import { convertSqlLogicTest } from './sqllogictest/convert.js'
import { findRepository } from './sqllogictest/repository.js'
import { countRecords, openRecords } from './stream/records.js'

/** The name of a case in messages and reports: its file, or the beginning of a blob. */
export function getCaseDisplayName(word: string): string {
  if (isStandardInput(word)) return 'stdin'
  return isBlob(word) ? abbreviateBlob(word) : word
}

/** Loads a case from a token, a file, standard input or a migration folder. Throws UsageError with the line. */
export async function loadCase(path: string, options: LoadOptions = {}): Promise<LoadedCase> {
  if (isBlob(path)) return redactCaseSecrets(loadBlob(path), options)
  if (/^GE-[^./]*$/.test(path) && !existsSync(path))
    throw new UsageError(
      `${path} is not a valid finding id.`,
      'An id is GE- followed by eight lowercase hexadecimal digits, as in the reports.',
    )
  const name = getCaseDisplayName(path)
  if (options.setup?.length) return loadAfterSetup(path, options.setup, options)
  const migrations = await listMigrationScripts(path)
  if (migrations) return loadScripts(path, migrations, options)
  const text = options.piped ?? (await readInput(path, options))
  if (text.trim() === '')
    throw new UsageError(`${name}: no statements to run: the file is empty.`, KNOWN_FORMATS)
  const reader = chooseReader(text, path, options)
  const loaded = {
    ...(await loadText(text, name, { ...options, reader })),
    ...(isStandardInput(path) && { piped: text }),
  }
  return redactCaseSecrets(
    validateLoadedCase(loaded, name, 'open' in reader ? reader : undefined),
    options,
  )
}

/** Scripts are translated together. Other formats are read separately, and their steps are joined. */
async function loadAfterSetup(
  path: string,
  setup: readonly string[],
  options: LoadOptions,
): Promise<LoadedCase> {
  const [own, ...before] = await Promise.all(
    [path, ...setup].map((one) => listScripts(one, options)),
  )
  if (own && before.every((parts) => parts !== undefined)) {
    const parts = before.flat().map((part) => ({ ...part, isSetup: true }))
    return loadScripts(path, [...parts, ...own], options)
  }
  const earlier = { ...options, setup: setup.slice(0, -1), piped: undefined, isDuckDB: undefined }
  const loaded = await loadCase(path, { ...options, setup: [] })
  return prependSetup(loaded, await loadCase(setup.at(-1) ?? '', earlier), setup)
}

/** The SQL scripts that a case consists of, or undefined if it has a different format. */
async function listScripts(
  path: string,
  options: LoadOptions,
): Promise<readonly ScriptPart[] | undefined> {
  if (isStandardInput(path)) return undefined
  const migrations = await listMigrationScripts(path)
  if (migrations) return migrations
  const { format } = chooseReader(await readHead(path, options), path, options)
  return format === 'sql' ? [{ path }] : undefined
}

async function listMigrationScripts(folder: string): Promise<readonly ScriptPart[] | undefined> {
  const files = isStandardInput(folder) ? undefined : listFiles(folder)
  const migrations = files && (await findMigrations(folder, files))
  if (!migrations) return undefined
  return [
    ...migrations.up.map((file) => ({ path: join(folder, file), isMigration: true })),
    ...migrations.down.map((file) => ({ path: join(folder, file), isDownMigration: true })),
  ]
}

async function loadScripts(
  name: string,
  parts: readonly ScriptPart[],
  options: LoadOptions,
): Promise<LoadedCase> {
  const { loadJoinedScripts } = await import('./joined-scripts.js')
  const loaded = await loadJoinedScripts(name, parts, options)
  return redactCaseSecrets(validateLoadedCase(loaded, name), options)
}

/** A valid log without statements. In a folder, it is skipped instead of failing the run. */
export class EmptyLogError extends UsageError {}

/** A valid input whose statements are all skipped. They may mean something after its setup. */
export class AllSkippedError extends UsageError {}

function validateLoadedCase(loaded: LoadedCase, name: string, log?: LogFormatReader): LoadedCase {
  rejectUnsendable({ steps: loaded.case.plan.steps, lines: loaded.lines }, name)
  if (statementsOf(loaded.case.plan).length > 0 || loaded.isTest) return loaded
  const skipped = loaded.skipped.find(({ unit }) => unit === 'statement')
  const message = `${name}: no statements to run.`
  const prose = loaded.reading?.doubts?.find(({ kind }) => kind === 'prose')
  if (prose && !skipped)
    throw new UsageError(
      `${name}: no statements to run: line ${prose.line} has SQL, but only in prose or in a program.`,
      'Copy the statements to lines of their own, each with a semicolon.',
    )
  if (!skipped)
    throw log ? new EmptyLogError(message, log.howToLog) : new UsageError(message, KNOWN_FORMATS)
  throw new AllSkippedError(
    `${name}: no statements to run: all are skipped (line ${skipped.places[0]?.line}: ${skipped.reason}).`,
    'Name an input with statements that both sides can run. docs/reference/formats.md lists what is skipped.',
  )
}

function redactCaseSecrets(loaded: LoadedCase, { environment }: LoadOptions): LoadedCase {
  const { plan } = loaded.case
  const steps = redactFileSecrets(plan.steps, environment)
  // The rows that a test file expects may repeat a secret, so they are not kept.
  const sources = loaded.sources?.map((one) =>
    typeof one?.expected === 'object' && 'rows' in one.expected && hasFileSecret(one.expected.rows)
      ? { ...one, expected: undefined }
      : one,
  )
  const redacted = { ...loaded, case: { ...loaded.case, plan: { ...plan, steps } } }
  return sources ? { ...redacted, sources } : redacted
}

async function loadText(
  text: string,
  path: string,
  options: LoadOptions & { readonly reader: Reader },
): Promise<LoadedCase> {
  const { reader } = options
  switch (reader.format) {
    case 'case':
      return readCaseFile(text, path)
    case 'sql':
      return loadScript(text, path, options)
    case 'test':
      return loadSqlLogicTest(text, path, options)
    default:
      return loadRecords(text, path, { ...options, reader })
  }
}

function loadBlob(word: string): LoadedCase {
  const found = decodeBlob(word)
  return { case: found, found: statementsOf(found.plan).length, skipped: [] }
}

/** Imports the converter lazily, because PostgreSQL's parser is slow to start. */
async function loadScript(
  text: string,
  path: string,
  { fromDatabase, keepsVolatile, isFuzzed, ...dialect }: LoadOptions,
): Promise<LoadedCase> {
  const { convertScript } = await import('./stream/script-steps.js')
  const { readInBestDialect } = await import('./duckdb/dialect.js')
  const { plan, ...read } = await readInBestDialect(
    text,
    (isDuckDB) => convertScript(text, path, { fromDatabase, keepsVolatile, isFuzzed, isDuckDB }),
    dialect,
  )
  return adaptDuckDBInput({ case: { header: {}, plan }, ...read }, path)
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
  return { ...found, isTest: true, reading: { form: 'test' } }
}

async function loadRecords(
  text: string,
  path: string,
  options: LoadOptions & { readonly reader: LogFormatReader },
): Promise<LoadedCase> {
  const { convertRecords } = await import('./trace/trace.js')
  const skips = new SkipCount()
  const head = text.slice(0, HEAD_LENGTH)
  const log = await openRecords(options.reader, { ...options, path, head, skips })
  const records = log.read(text, true)
  const found = countRecords(records) + skips.total
  const choice = new DatabaseChoice(path, options.fromDatabase)
  choice.count(records)
  const origin = detectLogOrigin(options.reader, head)
  const { plan, lines, sources, skipped, remarks } = convertRecords(choice.select(records, skips), {
    skips,
    ...origin,
    keepsVolatile: options.keepsVolatile,
  })
  const loaded = {
    case: { header: {}, plan },
    found,
    skipped,
    lines,
    sources,
    reading: { form: 'log' } as const,
    remarks: [...log.remarks(), ...choice.remarks(), ...remarks],
  }
  return origin.isDuckDB
    ? adaptDuckDBInput(loaded, path, { hasSeeds: options.reader.format === 'dbt-log' })
    : loaded
}
