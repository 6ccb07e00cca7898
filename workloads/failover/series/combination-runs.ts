import {
  type Capability,
  type Combination,
  formatOwnerSuffix,
  isSupportedCombination,
  KEYS_PER_COMBINATION,
  type Line,
  type SharedRows,
  toStep,
  type WorkloadContext,
} from '../../../src/building-blocks.js'
import { listLastingObjects } from '../../typed-mutations/list/lasting-objects.js'

/** One execution of a combination by a concurrent client, which has no current schema. */
export interface CombinationRun {
  /** The combination's name without spaces, as a client's arguments have it. */
  readonly name: string
  readonly statements: readonly string[]
  /** Returns one value, which is the same after every execution of the combination. */
  readonly query: string
  readonly cleanup: readonly string[]
}

/** A combination ends with a query only if the subject's catalog cannot be read. */
const WITH_QUERIES: WorkloadContext = { supports: (one) => one !== 'duckdb-catalog', maxSteps: 0 }

const OWN_NAME = /(?<!RENAME TO |CREATE (?:UNIQUE )?INDEX |schema:)\b(?:\w+#|t_[a-z_]+\b)/g
const CREATED =
  /^(?:CREATE (?:OR REPLACE )?(TABLE|VIEW|TYPE|MACRO|FUNCTION|SCHEMA)|ALTER (TABLE) \S+ RENAME TO) (\w+#|\$\{schema:\w+#\}(?!\.))/

let cached: ReadonlyMap<string, Combination> | undefined

/** The combinations whose effect a query shows, by name. */
export function listRunnable(): ReadonlyMap<string, Combination> {
  cached ??= new Map(
    listLastingObjects(WITH_QUERIES)
      .flatMap(({ combinations }) => combinations)
      .filter((one) => writeRun(one, 0))
      .map((one) => [nameRun(one), one]),
  )
  return cached
}

export function listSupportedNames(supports: (one: Capability) => boolean): readonly string[] {
  return [...listRunnable()].flatMap(([name, one]) =>
    isSupportedCombination(one, { ...WITH_QUERIES, supports }) ? name : [],
  )
}

/** Returns undefined if no query can show the combination's effect again and again. */
export function writeRun(one: Combination, number: number): CombinationRun | undefined {
  const firstKey = number * KEYS_PER_COMBINATION
  const { lines = [], shared } = one.write(firstKey) ?? {}
  const texts = lines.flatMap(readSuccessfulSql)
  const writes = texts.filter((sql) => !sql.startsWith('SELECT'))
  const rows = shared ? readOwnRows(shared, firstKey) : texts.find((sql) => !writes.includes(sql))
  const isComplete = !shared || texts.length === lines.length
  if (!rows || rows.includes('nextval') || !isComplete) return undefined
  const bind = (sql: string): string =>
    sql.replaceAll(OWN_NAME, '${schema}.$&').replaceAll(/(?<=\w)#/g, formatOwnerSuffix(number))
  const text = 'CAST(found AS VARCHAR)'
  return {
    name: nameRun(one),
    statements: [...(shared ? fillTable(shared) : []), ...writes].map(bind),
    query: bind(`SELECT string_agg(${text}, ' ' ORDER BY ${text}) FROM (${rows}) AS found`),
    cleanup: [...new Set(writes.flatMap(printDrop))].map(bind),
  }
}

function nameRun({ parts }: Combination): string {
  return parts
    .flatMap(({ name }) => (name === 'autocommit' ? [] : name.replaceAll(' ', '-')))
    .join('/')
}

function readSuccessfulSql(line: Line): readonly string[] {
  const step = toStep(line)
  return step.kind === 'statement' && step.statement.expect === 'ok' ? [step.statement.sql] : []
}

/** A shared table lives through all faults. */
function fillTable({ table: { name, create, columns }, rows }: SharedRows): readonly string[] {
  return [
    ...create.map((sql) => sql.replace(/^CREATE \w+/, '$& IF NOT EXISTS')),
    `INSERT INTO ${name} (${columns}) VALUES ${rows.join(', ')}`,
  ]
}

function readOwnRows({ table: { read } }: SharedRows, firstKey: number): string {
  const relative = read.replace('SELECT k', `SELECT k - ${firstKey} AS k`)
  return `SELECT * FROM (${relative}) AS own WHERE k BETWEEN 0 AND ${KEYS_PER_COMBINATION - 1}`
}

function printDrop(sql: string): readonly string[] {
  const [, created, renamed, name] = CREATED.exec(sql) ?? []
  if (!name) return []
  const kind = sql.includes(' AS TABLE ') ? 'MACRO TABLE' : (created ?? renamed)
  return [`DROP ${kind} IF EXISTS ${name}${kind === 'SCHEMA' ? ' CASCADE' : ''}`]
}
