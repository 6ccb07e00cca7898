import { basename } from 'node:path'
import { UsageError } from '../../core/errors.js'
import { LAUNCHER } from '../../core/launcher.js'
import { startsWithSql } from './paste/sql-start.js'
import { hasOwnStatement, hasUnloggedStatement, isTranscript } from './paste/transcript.js'
import { hasCaseTitle } from './plain-sql.js'
import type { Origin } from './postgres/origin.js'
import { isMarkdown } from './psql/script-source.js'
import type { RecordSource } from './record-source.js'
import { isContainerLog, unwrapContainerLog } from './server-log/container.js'
import { CSVLOG } from './server-log/entries.js'
import { detectLinePrefix } from './server-log/line-prefix.js'
import type { RecordReader } from './stream/record-ends.js'
import { DbtLogReader, isDbtLog } from './tool-logs/dbt-log.js'
import { DuckDBLogReader, isDuckDBLog } from './tool-logs/duckdb-log.js'
import { isSqlMeshLog, SqlMeshLogReader } from './tool-logs/sqlmesh-log.js'
import { TraceReader } from './trace/trace-records.js'

/** Length of the sample used to detect a format. */
export const HEAD_LENGTH = 256 * 1024

interface BaseReader {
  readonly matches: (head: string) => boolean
  /** Used only if no reader recognizes the content, so that this reader can say what is wrong with the file. */
  readonly extension?: RegExp
}

/** A reader of logs or traces, which hold the statements of several connections. */
export interface LogFormatReader extends BaseReader {
  readonly format:
    | 'trace'
    | 'csvlog'
    | 'jsonlog'
    | 'stderr-log'
    | 'duckdb-log'
    | 'dbt-log'
    | 'sqlmesh-log'
  readonly open: (source: RecordSource) => Promise<RecordReader>
  /** Whether a PostgreSQL server executed the statements. */
  readonly isPostgres: (head: string) => boolean
  /** The advice for a log without statements. */
  readonly howToLog: string
}

export type Reader = LogFormatReader | (BaseReader & { readonly format: 'case' | 'sql' | 'test' })

/** PostgreSQL's parser takes a moment to start, so it is loaded only when needed. */
const loadServerLogs = () => import('./server-log/open.js')
const SERVER_LOG = {
  isPostgres: () => true,
  howToLog: 'PostgreSQL logs statements with log_statement = all.',
}

const SCRIPT: Reader = {
  format: 'sql',
  extension: /\.(?:p|pg)?sql$/,
  matches: (head) => startsWithSql(head) || isTranscript(head),
}

const STDERR_LOG: Reader = {
  ...SERVER_LOG,
  format: 'stderr-log',
  matches: isStderrLog,
  open: async (source) => (await loadServerLogs()).openStderrLog(source),
}

/** The readers for files, folders and standard input. The first one that recognizes the content is used. */
export const READERS: readonly Reader[] = [
  { format: 'case', matches: hasCaseTitle },
  {
    format: 'test',
    extension: /\.(?:test(?:_slow|_coverage)?|slt(?:\.part)?)$/,
    matches: isSqlLogicTest,
  },
  {
    format: 'trace',
    extension: /\.(?:jsonl|ndjson)$/,
    matches: (head) => /^\s*\{.*"kind"\s*:\s*"(?:sql|simple|txn|client|error)"/.test(head),
    open: async ({ path }) => new TraceReader(path),
    isPostgres: () => false,
    howToLog: `Record a trace with: ${LAUNCHER} record`,
  },
  {
    ...SERVER_LOG,
    format: 'jsonlog',
    extension: /\.json(?:\.[\d-]+)?$/,
    matches: (head) => /^\s*\{.*"error_severity"/.test(head),
    open: async (source) => (await loadServerLogs()).openJsonLog(source),
  },
  {
    format: 'duckdb-log',
    matches: (head) => !startsWithSql(head) && isDuckDBLog(head),
    open: async ({ path, head, skips }) => new DuckDBLogReader(path, head, skips),
    isPostgres: () => false,
    howToLog: "DuckDB logs statements after CALL enable_logging('QueryLog').",
  },
  {
    format: 'sqlmesh-log',
    matches: isSqlMeshLog,
    open: async () => new SqlMeshLogReader(),
    isPostgres: () => false,
    howToLog: 'SQLMesh logs all statements with sqlmesh --debug.',
  },
  {
    format: 'dbt-log',
    matches: isDbtLog,
    open: async () => new DbtLogReader(),
    isPostgres: (head) => /\bpostgres connection\b|adapter: postgres=/.test(head),
    howToLog: 'dbt build logs statements with --log-level-file debug.',
  },
  {
    ...SERVER_LOG,
    format: 'csvlog',
    extension: /\.csv(?:\.[\d-]+)?$/,
    // The session id and line number distinguish a csvlog from other CSV files that start with a timestamp.
    matches: (head) =>
      CSVLOG.test(head) &&
      /[,;\t]"?[\da-f]+\.[\da-f]+"?[,;\t]"?\d+"?[,;\t].{0,1000}[,;\t]"?\p{L}+"?[,;\t]"?[\dA-Z]{1,5}"?[,;\t]/u.test(
        head,
      ),
    open: async (source) => (await loadServerLogs()).openCsvLog(source),
  },
  STDERR_LOG,
  SCRIPT,
]

function isSqlLogicTest(head: string): boolean {
  const first = /^[^#\s].*/m.exec(head)?.[0] ?? ''
  const isDirective =
    /^[a-z][a-z_-]*(?:\s[^;(]*)?$/.test(first) || /^(?:statement|query) /.test(first)
  return (
    isDirective &&
    /^(?:statement (?:ok|error|maybe|count \d+)|query (?:error|[TIRBDP?]+))(?:\s|$)|^query\r?\n(?:(?!query\r?\n).+\r?\n)+?----/m.test(
      head,
    )
  )
}

function isStderrLog(head: string): boolean {
  if (detectLinePrefix(head.split('\n'))) return true
  // Without a known prefix, `ERROR:` alone could be psql's output.
  return /^(?!--).{0,300}\bLOG: (?: \S|statement|execute|duration|AUDIT)/m.test(head)
}

/** Finds a reader by extension, ignoring case and any compression suffix. */
export function findReaderByName(path: string): Reader | undefined {
  const name = basename(path)
    .toLowerCase()
    .replace(/\.(?:gz|zstd?|zip)$/, '')
  return READERS.find(({ extension }) => extension?.test(name))
}

export function findReaderByContent(text: string): Reader | undefined {
  const head = text.slice(0, HEAD_LENGTH)
  const isLog = (reader: Reader) => 'open' in reader
  const isScript = startsWithStatement(head) || hasOwnStatement(head)
  const log = isContainerLog(head) ? unwrapContainerLog(head) : head
  return READERS.find((reader) =>
    isLog(reader) ? !isScript && reader.matches(log) : reader.matches(head),
  )
}

/** A script may hold log lines as data. A log may start with the indented rest of an entry, or with psql's command tags. */
function startsWithStatement(head: string): boolean {
  const [beforeEntries = ''] = head.split(/^\d{4}-|\bLOG: /m, 1)
  return !head.startsWith('\t') && startsWithSql(head) && /[;']\s*$/m.test(beforeEntries)
}

export const KNOWN_FORMATS =
  'goldeneye reads SQL scripts, shell sessions, sqllogictest files, traces, and logs of PostgreSQL, DuckDB, dbt and SQLMesh (docs/reference/formats.md).'

/** Chooses the reader for an input that the user has named. Throws UsageError. */
export function chooseReader(
  text: string,
  path: string,
  { logLinePrefix }: Pick<RecordSource, 'logLinePrefix'> = {},
): Reader {
  const [byContent, byName] = [findReaderByContent(text), findReaderByName(path)]
  // Directives such as `load` and `set` look like SQL.
  if (
    byContent === SCRIPT &&
    byName?.format === 'test' &&
    (!text.includes(';') || /^(?:statement |query\b)/m.test(text))
  )
    return byName
  // A report without fences may quote a few lines of a log.
  if (byContent === STDERR_LOG && isMarkdown(path) && hasUnloggedStatement(text)) return SCRIPT
  const reader = byContent ?? byName
  if (reader) return reader
  const hasLabels = detectLinePrefix(text.slice(0, HEAD_LENGTH).split('\n')) !== undefined
  if (logLinePrefix !== undefined || hasLabels || /\p{Lu}: {2}\S/u.test(text.slice(0, HEAD_LENGTH)))
    return STDERR_LOG
  if (isStandardInput(path) || isMarkdown(path)) return SCRIPT
  throw new UsageError(
    `${path}: the format of this file is not recognized.`,
    hasStatementLine(text)
      ? `${KNOWN_FORMATS} To read it as SQL, rename it to .sql.`
      : KNOWN_FORMATS,
  )
}

/** Whether a statement starts on a line after the unrecognized text has ended, so that reading the file as SQL runs something. */
function hasStatementLine(text: string): boolean {
  return text
    .slice(0, HEAD_LENGTH)
    .split(/;\s*\n/)
    .some((part) => startsWithSql(part))
}

/** Which system executed the statements of a log. A trace may come from either. */
export function detectLogOrigin(reader: LogFormatReader, head: string): Origin {
  const isPostgres = reader.isPostgres(head)
  const isUnknown = reader.format === 'trace' || /Registered adapter: (?!duckdb)/.test(head)
  return { isPostgres, isDuckDB: !isPostgres && !isUnknown }
}

export function isStandardInput(path: string): boolean {
  return (
    path === '-' || /^\/dev\/(?:stdin|fd\/\d+)$/.test(path) || /^\/proc\/self\/fd\/\d+$/.test(path)
  )
}
