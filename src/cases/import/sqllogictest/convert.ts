import { dirname } from 'node:path'
import type { SourceStatement } from '../../../core/input.js'
import type { Plan, Step } from '../../../core/plan.js'
import { type Comparison, statement } from '../../../core/statement.js'
import { quoteIdentifier, quoteString } from '../../../sql/identifiers.js'
import { significantTokens, tokenize } from '../../../sql/lexer.js'
import { readSetting } from '../../../sql/setting.js'
import { splitStatements } from '../../../sql/split.js'
import { statementKind } from '../../../sql/statement-kind.js'
import { tokenizeWithDepth } from '../../../sql/token-depth.js'
import { IncludedFiles } from '../psql/included-files.js'
import { INERT, SkipCount } from '../skips.js'
import { type AdaptedStatement, LakeStatements } from './lake-statements.js'
import { testNameOf } from './repository.js'
import { BUILD_DIRECTORY, TEST_DIRECTORY, UNKNOWN_REPOSITORY } from './substitute.js'
import { TestFile } from './test-file.js'
import { TestRun, type UnrolledStep } from './test-run.js'

/** Settings that belong to a connection and end with it. */
const SESSION_SETTINGS = new Set(['VARIABLE', 'SCHEMA', 'SEARCH_PATH', 'TRANSACTION'])

/**
 * Builds statements that undo the file's settings. DuckDB keeps most settings process-wide, so they
 * would leak into the next case.
 */
function buildResetStatements(statements: readonly string[]): readonly string[] {
  const texts = statements.flatMap((sql) => {
    if (!/^\s*(?:set|pragma|call)\b|;/i.test(sql)) return []
    return splitStatements(sql).flatMap(({ text }) => {
      const name = findChangedSetting(text)
      const call = /^call\s+enable_(\w+)/i.exec(text)?.[1]
      if (call !== undefined) return [`CALL disable_${call.toLowerCase()}()`]
      return name === undefined ? [] : [`RESET ${name}`]
    })
  })
  return [...new Set(texts)]
}

function findChangedSetting(sql: string): string | undefined {
  const { name: token, isAssigned } = readSetting(significantTokens(sql))
  const name = token?.text ?? ''
  const isChange = isAssigned && /^(?:SET|PRAGMA)$/.test(statementKind(sql))
  if (!isChange || SESSION_SETTINGS.has(name.toUpperCase()) || !/^\w+$/.test(name)) return undefined
  return name.toLowerCase()
}

/** Catalogs that list the objects of all users, the state of the server, or its internal ids. */
const CATALOG =
  /\b(?:information_schema\s*\.|pg_catalog\s*\.|pg_\w+|sqlite_(?:master|schema)|duckdb_(?:databases|schemas|tables|views|columns|constraints|indexes|sequences|types|functions|dependencies|settings|memory|temporary_files|secrets|extensions|logs|log_contexts|connections|prepared_statements|logs_parsed|external_file_cache|connection_count|approx_database_count)\b|pragma_(?:database_list|database_size|metadata_info|platform|user_agent)\b)/i
const SHOWS =
  /^\s*(?:(?:show|describe)\s+(?:all\s+tables|databases|schemas)|pragma\s+(?:database_list|database_size|show_databases|show_tables_expanded|platform|user_agent|version))\b/i

/**
 * Relaxes the comparison for a statement that reads server-wide state, which includes other users'
 * objects. Undefined for other statements.
 */
function chooseCatalogComparison(sql: string): Comparison | undefined {
  if (/\b(?:ducklake_)?settings\s*\(/i.test(sql))
    return { rows: 'count', because: 'the lakes have different kinds of catalog' }
  if (!(SHOWS.test(sql) || CATALOG.test(sql))) return undefined
  return { rows: 'none', because: 'it asks about the whole endpoint, where others have things too' }
}

export interface FileNeeds {
  readonly extensions: readonly string[]
  /** Whether it reads or writes files, so that both targets need access to the same ones. */
  readonly files: boolean
  /** Whether it attaches a lake whose catalog the targets provide. */
  readonly lake?: boolean
}

export interface SqlLogicOptions {
  /** The absolute path of the folder whose `data/` and `test/` the file reads. */
  readonly repository?: string
  readonly environment?: ReadonlyMap<string, string>
}

/** The statements keep their order, and loops are unrolled. Throws UsageError with the file and line. */
export function convertSqlLogicTest(
  text: string,
  fileName: string,
  { repository, environment = new Map() }: SqlLogicOptions = {},
) {
  const folder = dirname(fileName)
  const root = repository ?? folder
  const skips = new SkipCount()
  let uuids = 0
  const nextUuid = () => `00000000-0000-4000-8000-${(++uuids).toString(16).padStart(12, '0')}`
  const surroundings = { testName: testNameOf(fileName), repository, environment, nextUuid }
  const run = new TestRun(surroundings)
  const files = new IncludedFiles(fileName)
  const places = { folders: [folder, root], root }
  const file = new TestFile(text, fileName, { run, files, places, around: [] })
  file.follow()
  for (const { reason, text: sql, ...place } of run.skipped) skips.add(reason, sql, place)
  const usesLake = run.extensions.has('ducklake') || /'ducklake:/i.test(text)
  const lake = usesLake ? new LakeStatements() : undefined
  const adapt = (sql: string): AdaptedStatement => {
    const one = adaptStatement(sql, repository)
    return lake && one.kind === 'send' ? lake.adapt(one.sql) : one
  }
  const suited = adaptSteps(run.steps, adapt, skips)
  const texts = suited.flatMap((step) => (step.kind === 'statement' ? step.sql : []))
  const needs = {
    extensions: [...run.extensions],
    files: texts.some((sql) => touchesFiles(sql, repository)),
    ...(lake?.isAttached && { lake: true }),
  }
  const { plan, lines, sources } = planOf(suited, file.dialect === 'sqlite')
  const found = texts.length + skips.total
  return {
    case: { header: {}, plan },
    needs,
    remarks: lake?.remarks(),
    lines,
    sources,
    skipped: skips.list(),
    found,
    includes: files.paths,
  }
}

function touchesFiles(sql: string, repository: string | undefined): boolean {
  const isInRepository = repository !== undefined && sql.includes(`${repository}/`)
  return isInRepository || sql.includes('${dir:')
}

function planOf(unrolled: readonly UnrolledStep[], isSqlite: boolean) {
  const sources = new Map<number, SourceStatement>()
  const steps: Step[] = []
  const lines: number[] = []
  const sessions = new Set<string>()
  let line = 1
  const push = (step: Step) => {
    sessions.add(step.session)
    steps.push(step)
    lines.push(line)
  }
  const send = (session: string, ...args: Parameters<typeof statement>) =>
    push({ kind: 'statement', session, statement: statement(...args) })
  for (const step of unrolled) {
    const { session } = step
    const isFresh = step.kind === 'open' || !sessions.has(session)
    if (step.kind !== 'statement') push({ kind: step.kind, session })
    if (isFresh && isSqlite) send(session, INTEGER_DIVISION)
    if (step.kind !== 'statement') continue
    line = step.line
    const compare = chooseCatalogComparison(step.sql)
    const { expect, mayFail, expected } = step
    sources.set(steps.length, { line, mayFail, ...(expected && { expected }) })
    send(session, trimTrailingSemicolon(step.sql), {
      ...(compare && { compare }),
      ...(expect && { expect }),
    })
  }
  const texts = unrolled.flatMap((step) => (step.kind === 'statement' ? step.sql : []))
  for (const sql of buildResetStatements(texts)) send(RESET_SESSION, sql)
  const specs = [...sessions].map((name) => ({ name, node: 'any' }) as const)
  const plan: Plan = { sessions: specs, steps, features: [] }
  return { plan, lines, sources: steps.map((_, index) => sources.get(index)) }
}

/** Settings are reset in a new session, because the file's sessions may be in a failed transaction. */
const RESET_SESSION = 'settings_back'

/** In SQLite, `/` on integers is integer division. */
const INTEGER_DIVISION = 'SET integer_division = true'

function trimTrailingSemicolon(sql: string): string {
  // Fast path that covers most statements; a suite has hundreds of thousands.
  if (!/--|\/\*|["'$]|;(?!\s*$)/.test(sql)) return sql.replace(/;\s*$/, '').trim()
  const slices = splitStatements(sql)
  return slices.length === 1 ? (slices[0]?.text ?? sql) : sql
}

const REPOSITORY_PATH = /^(['"])(?:\.\/)?((?:data|test|third_party|extension)\/[^'"]*)\1$/

const SKIPPED: readonly (readonly [RegExp, string])[] = [
  [
    /^\s*PRAGMA\s+(?:enable_verification|disable_verification|verify_\w+|enable_optimizer_verification)\b/i,
    INERT.verification,
  ],
  // The statements that open a new session may then fail to parse.
  [
    /^\s*(?:CALL\s+(?:en|dis)able_peg_parser|SET\s+(?:GLOBAL\s+)?allow_parser_override_extension)\b/i,
    'changes the parser of every session',
  ],
]
/** Statements that write to a file that they name. ATTACH does unless it says READ_ONLY. */
const WRITES = /^\s*(?:attach\b(?!.*\bread_only\b)|export\b|copy\b.*\bto\s+')/is

/** Exported files name the schema `main`, which a case does not own. */
const IMPORTS = /^\s*IMPORT\s+DATABASE\b/i

/**
 * Skips statements that cannot be sent. If later statements depend on one, skips the rest of the
 * file too.
 */
function adaptSteps(
  steps: readonly UnrolledStep[],
  adapt: (sql: string) => AdaptedStatement,
  skips: SkipCount,
): readonly UnrolledStep[] {
  const kept: UnrolledStep[] = []
  let left: string | undefined
  for (const step of steps) {
    if (step.kind !== 'statement') {
      if (left === undefined) kept.push(step)
      continue
    }
    const suited: AdaptedStatement =
      left === undefined ? adapt(step.sql) : { kind: 'skip', because: left }
    if (suited.kind === 'leave') left = suited.because
    if (suited.kind === 'send') kept.push({ ...step, sql: suited.sql })
    else skips.add(suited.because, step.sql, { line: step.line })
  }
  return kept
}

function adaptStatement(sql: string, repository: string | undefined): AdaptedStatement {
  const skipped = SKIPPED.find(([pattern]) => pattern.test(sql))
  if (skipped) return { kind: 'skip', because: skipped[1] }
  if (sql.includes(BUILD_DIRECTORY)) {
    return { kind: 'leave', because: 'reads files that exist only in a DuckDB build' }
  }
  if (IMPORTS.test(sql)) return { kind: 'leave', because: 'imports a whole database into another' }
  if (!sql.includes('/')) return { kind: 'send', sql }
  return resolveRepositoryPaths(sql, repository)
}

/** A COPY may read test data, as long as it writes to the test's own folder. */
function mayWriteTestData(sql: string): boolean {
  if (!WRITES.test(sql)) return false
  const tokens = tokenizeWithDepth(sql)
  const target = tokens.find(({ depth }, at) => depth === 0 && tokens[at - 1]?.word === 'TO')
  return !target?.token.text.startsWith(`'${TEST_DIRECTORY}`)
}

function resolveRepositoryPaths(sql: string, repository: string | undefined): AdaptedStatement {
  const tokens = tokenize(sql)
  const paths = tokens.filter(({ text }) => REPOSITORY_PATH.test(text))
  const isAbsolute = repository !== undefined && sql.includes(`${repository}/`)
  if (sql.includes(UNKNOWN_REPOSITORY) || (paths.length > 0 && repository === undefined)) {
    return { kind: 'leave', because: 'reads test data files; pass their folder with --test-data' }
  }
  if (paths.length === 0 && !isAbsolute) return { kind: 'send', sql }
  if (splitStatements(sql).some(({ text }) => mayWriteTestData(text))) {
    return { kind: 'leave', because: 'would write to the test data files' }
  }
  const full = tokens.map(({ text }) => {
    const [, quote, path] = REPOSITORY_PATH.exec(text) ?? []
    if (path === undefined) return text
    const inFull = `${repository}/${path}`
    return quote === '"' ? quoteIdentifier(inFull) : quoteString(inFull)
  })
  return { kind: 'send', sql: full.join('') }
}
