import { EngineError, type EngineResult, type EngineSession } from '../../src/lab/engine.js'
import { type LocalEngine, openLocalEngine } from '../../src/lab/local-engine.js'
import { bindPlaceholders } from '../../src/sql/placeholders.js'
import type { BenchCase } from './cases.js'
import { type Effect, listDifferences, type Observation, observe } from './effects.js'
import { BuggySession } from './recorded-bugs.js'
import { executeSabotaged, type Sabotage } from './sabotage.js'

/** What a client can see of one execution. It is computed without goldeneye's executor and comparison. */
export interface PlainRun {
  /** By index into the case's `statements`. Undefined if the statement failed. */
  readonly results: readonly (EngineResult | undefined)[]
  /** Each result, the erased and the final tables, and the final catalog, by a unique key. */
  readonly visible: ReadonlyMap<string, Observation>
}

const SCHEMA = 'goldeneye_plain'
const CLOCK = /\bnow\(\)|\bcurrent_timestamp\b/gi
const TABLES = `SELECT table_name, format('"{}"."{}"."{}"', replace(database_name, '"', '""'),
  replace(schema_name, '"', '""'), replace(table_name, '"', '""')) FROM duckdb_tables()`
const CATALOG = `SELECT database_name, sql FROM duckdb_tables()
  UNION ALL SELECT database_name, sql FROM duckdb_views() WHERE NOT internal
  UNION ALL SELECT database_name, sql FROM duckdb_indexes()
  UNION ALL SELECT database_name, concat(sequence_name, ' ', last_value) FROM duckdb_sequences()
  UNION ALL SELECT database_name, type_name FROM duckdb_types() WHERE NOT internal
  UNION ALL SELECT database_name, schema_name FROM duckdb_schemas()`

export function bindNames(sql: string): string {
  return bindPlaceholders(sql, ({ name }) => (name ? `${SCHEMA}_${name}` : SCHEMA))
}

interface PlainOptions {
  readonly hasBugs: boolean
  readonly sabotage?: Sabotage
  /** Runs an hour later, or with other random numbers. */
  readonly varies?: 'clock' | 'seed'
}

/** Lists the results and tables in which a sabotage is visible. */
export async function findEffects(
  one: BenchCase,
  honest: PlainRun,
  options: Required<Omit<PlainOptions, 'varies'>>,
): Promise<readonly Effect[]> {
  const { kind, at } = options.sabotage
  // These always change the statement's own response, so they need no second run.
  if (['lost row', 'internal error', 'dropped connection'].includes(kind))
    return [{ place: { at } }]
  const effects = listDifferences(honest.visible, (await runPlain(one, options)).visible)
  const noise = NOISE.get(honest) ?? (await listNoise(one, honest, options.hasBugs))
  NOISE.set(honest, noise)
  return effects.filter((effect) => !noise.has(JSON.stringify(effect)))
}

const NOISE = new WeakMap<PlainRun, ReadonlySet<string>>()

/** Lists what differs even without a sabotage, because it reads a clock that is not fixed. */
async function listNoise(
  one: BenchCase,
  honest: PlainRun,
  hasBugs: boolean,
): Promise<ReadonlySet<string>> {
  const again = await runPlain(one, { hasBugs })
  return new Set(listDifferences(honest.visible, again.visible).map((each) => JSON.stringify(each)))
}

/**
 * Runs a case on a new in-memory DuckDB. Each statement has its own fixed clock and random seed, so
 * two runs differ only through the sabotage, and a change to a volatile column is visible too.
 */
export async function runPlain(one: BenchCase, options: PlainOptions): Promise<PlainRun> {
  const engine = await openLocalEngine({ path: ':memory:' })
  try {
    const admin = await engine.open()
    await admin.execute(`CREATE SCHEMA ${SCHEMA}`, [])
    const { results, visible } = await runSteps(one, engine, options)
    visible.set('catalog', observe({}, await admin.execute(CATALOG, [])))
    for (const [table, path] of (await admin.execute(TABLES, [])).rows)
      visible.set(
        `${path}`,
        observe({ table: `${table}` }, await admin.execute(`FROM ${path}`, [])),
      )
    return { results, visible }
  } finally {
    await engine.close()
  }
}

async function runSteps(
  { plan, statements, text }: BenchCase,
  engine: LocalEngine,
  { hasBugs, sabotage, varies }: PlainOptions,
) {
  const sessions = new Map<string, EngineSession>()
  const results: (EngineResult | undefined)[] = []
  const visible = new Map<string, Observation>()
  const isRandom = hasBugs || /uuid\(|random\(/i.test(text)
  const [now, seed] = [1_800_000_000 + (varies === 'clock' ? 3_600 : 0), varies === 'seed' ? -1 : 0]
  for (const [stepIndex, step] of plan.steps.entries()) {
    if (step.kind === 'close') await sessions.get(step.session)?.close()
    if (step.kind === 'close') sessions.delete(step.session)
    if (step.kind !== 'statement') continue
    const session = sessions.get(step.session) ?? (await openSession(engine, hasBugs))
    sessions.set(step.session, session)
    const parameters = step.statement.params.map((one) => ({
      ...one,
      text: one.text && bindNames(one.text),
    }))
    for (const [at, one] of statements.entries()) {
      if (one.stepIndex !== stepIndex) continue
      const sql = bindNames(one.sql).replace(CLOCK, `to_timestamp(${now + at})`)
      const execute = (other = sql) => session.execute(other, parameters)
      if (isRandom && session.status() !== 'E')
        await session.execute(`SELECT setseed(${seed + at / 10_000})`, [])
      const erased = await observeErasedTable(sql, session)
      if (erased) visible.set(`before ${at}`, erased)
      try {
        const victim = { sql, execute, dropConnection: () => undefined }
        const result = await (sabotage?.at === at ? executeSabotaged(sabotage, victim) : execute())
        results[at] = result
        visible.set(`${at}`, observe({ at }, result, /\bORDER BY\b/i.test(sql)))
      } catch (error) {
        if (!(error instanceof EngineError)) throw error
        visible.set(`${at}`, {
          place: { at },
          shape: error.errorClass,
          rows: '',
          cells: [],
          columns: [],
        })
        break
      }
    }
  }
  for (const session of sessions.values()) await session.close()
  return { results, visible }
}

const ERASES =
  /^(?:DROP TABLE(?: IF EXISTS)?|TRUNCATE(?: TABLE)?|CREATE OR REPLACE TABLE|DELETE FROM(?= \S+$)) ([\w."]+)/i

/** Another client could have read a table just before it is dropped, replaced or emptied. */
async function observeErasedTable(
  sql: string,
  session: EngineSession,
): Promise<Observation | undefined> {
  const path = session.status() === 'I' && ERASES.exec(sql)?.[1]
  const rows = path && (await session.execute(`FROM ${path}`, []).catch(() => undefined))
  return rows && rows.rows.length > 0
    ? observe({ table: path.split('.').at(-1)?.replaceAll('"', '') }, rows)
    : undefined
}

async function openSession(engine: LocalEngine, hasBugs: boolean): Promise<EngineSession> {
  const session = await engine.open()
  await session.execute(`SET search_path = '${SCHEMA}'`, [])
  return hasBugs ? new BuggySession(session) : session
}
