import { type Dice, reach, statement, transactionOf } from '../../src/building-blocks.js'
import { ANY_ORDER, ONE_ROW, ORDERED } from '../plan-state.js'
import { type AttachPlanState, addStatement, getSessionState, isStranded } from './world.js'

const LIST = [
  "SELECT substr(database_name, length('${schema}_') + 1) AS name, readonly",
  "FROM duckdb_databases() WHERE starts_with(database_name, '${schema}_') ORDER BY name",
].join(' ')

export function listDatabases(world: AttachPlanState, dice: Dice): void {
  const names = world.script.sessions.map(({ name }) => name)
  const clear = names.filter((name) => !isStranded(world, name))
  const count = Math.min(clear.length, 1 + dice.below(3))
  const start = dice.below(names.length)
  reach(world, 'list-databases')
  for (let offset = 0; offset < count; offset += 1) {
    const session = clear[(start + offset) % clear.length]
    if (session) addStatement(world, session, statement(LIST, { compare: ORDERED }))
  }
}

/** The catalog views that list databases: a label, the column with the database name, and the source. */
const CATALOGS = [
  ['duckdb_databases', 'database_name', 'duckdb_databases()'],
  ['schemata', 'catalog_name', "information_schema.schemata WHERE schema_name = 'main'"],
  ['tables', 'table_catalog', 'information_schema.tables'],
  ['pg_database', 'datname', 'pg_catalog.pg_database'],
] as const

const ALL_CATALOGS_QUERY = CATALOGS.map(([label, name, source]) => {
  const inCase = `starts_with(${name}, '\${schema}_')`
  const where = source.includes(' WHERE ') ? `${source} AND ${inCase}` : `${source} WHERE ${inCase}`
  return `SELECT '${label}' AS catalog, substr(${name}, length('\${schema}_') + 1) AS name FROM ${where}`
}).join(' UNION ALL ')

/**
 * Lists the case's databases through every catalog view. Only idle sessions do this, because the
 * views read every database, and an open transaction would then hold them all.
 */
export function listInEveryCatalog(world: AttachPlanState): void {
  reach(world, 'every-catalog')
  for (const { name } of world.script.sessions) {
    if (isStranded(world, name) || transactionOf(world.script, name) !== 'idle') continue
    addStatement(world, name, statement(ALL_CATALOGS_QUERY, { compare: ANY_ORDER }))
  }
}

const DEFAULT_NAME = "SELECT substr(current_database(), length('${schema}_') + 1) AS name"

export function checkOtherSessionDefault(world: AttachPlanState, session: string): void {
  const before = world.script.steps.findLast((step) => step.session !== session)?.session
  if (!before || isStranded(world, before)) return
  if (transactionOf(world.script, before) === 'aborted') return
  reach(world, 'default-of-another')
  const atHome = getSessionState(world, before).home === undefined
  const what = atHome
    ? statement('SELECT i, v FROM home ORDER BY i', { compare: ORDERED })
    : statement(DEFAULT_NAME, { compare: ONE_ROW })
  addStatement(world, before, what)
}
