import {
  type Dice,
  newScript,
  type Plan,
  planFrom,
  type Statement,
  send,
  statement,
  type WorkloadContext,
} from '../../src/building-blocks.js'
import type { PlanState } from '../plan-state.js'
import { COLUMNS, drawNames, type Names, replaceIdentifiers } from './names.js'
import type { Recording } from './recordings.js'

export interface DriverPlanState extends PlanState {
  readonly recording: Recording
  readonly names: Names
}

const SESSION = 'a'
const ROWS = 9
const VALUES = ['7000000007', '1.25', '19.99', "'2024-02-29'", "'2024-02-29 12:30:00'", 'true']

function makeTable(): readonly Statement[] {
  const columns = Object.entries(COLUMNS).map(([name, type]) => `${name} ${type}`)
  const rows = Array.from({ length: ROWS }, (_, index) => {
    const others = VALUES.map((value) => (index % 3 === 2 ? 'NULL' : value))
    return `(${index + 1}, 'duck ${index + 1}', ${others.join(', ')})`
  })
  return [
    statement(`CREATE TABLE duck (${columns.join(', ')})`),
    statement(`INSERT INTO duck VALUES ${rows.join(', ')}`),
  ]
}

export function createDriverPlanState(
  context: WorkloadContext,
  recording: Recording,
  dice: Dice,
): DriverPlanState {
  const script = newScript([{ name: SESSION, node: 'leader', driver: recording.driver }])
  const names = drawNames(context, dice)
  const world = { script, context, nextNumber: 1, recording, names }
  for (const one of makeTable()) addDriverStatement(world, one)
  addDriverStartupStatements(world)
  return world
}

/** Adds a statement about the table `duck`, rewritten to use this plan's table and column names. */
export function addDriverStatement(world: DriverPlanState, what: Statement): void {
  const { names, script, context } = world
  const { sql, postgres } = shortenCanceledQuery(what, context.supports)
  // Only rename in statements about `duck`, because catalog tables also have a `name` column.
  const isAboutTable = postgres !== undefined && /\bduck\b/.test(postgres)
  const named = isAboutTable ? { postgres: replaceIdentifiers(postgres, names) } : { postgres }
  send(script, SESSION, { expect: 'ok', ...what, sql: replaceIdentifiers(sql, names), ...named })
}

function addDriverStartupStatements(world: DriverPlanState): void {
  const { recording, context } = world
  for (const one of recording.greeting)
    if (isSupportedByEndpoint(one, context.supports)) addDriverStatement(world, one)
}

/**
 * Shortens the query that gets canceled. A server that drops the cancel request has to finish it,
 * which should take only seconds.
 */
function shortenCanceledQuery(one: Statement, supports: WorkloadContext['supports']): Statement {
  const steps = supports('duckdb-types') ? '40000' : '4000000'
  return { ...one, sql: one.sql.replace('n < 40000000', `n < ${steps}`) }
}

/**
 * Matches SQL cursors, savepoints and reads of PostgreSQL's system tables, whose support `probe
 * drivers` reports. A text that starts with BEGIN never matches, because later statements need its
 * transaction.
 */
const ONLY_IN_POSTGRES = /^(?!begin\b)[\s\S]*\b(?:declare|fetch|close|savepoint|release|pg_\w+)\b/i

export function isSupportedByEndpoint(
  { postgres = '' }: Statement,
  supports: WorkloadContext['supports'],
) {
  return !supports('duckdb-types') || !ONLY_IN_POSTGRES.test(postgres)
}

/** Reconnects, as when a pool has no connection left and gives the next client a new one. */
export function reconnectDriver(world: DriverPlanState): void {
  world.script.steps.push({ kind: 'close', session: SESSION }, { kind: 'open', session: SESSION })
  addDriverStartupStatements(world)
}

export function finishWithTableRead(world: DriverPlanState): Plan {
  addDriverStatement(world, statement('SELECT * FROM duck ORDER BY id'))
  return planFrom(world.script)
}

/**
 * Pools send these to check or reset a connection. Failures are harmless, because the pool then
 * uses another connection.
 */
const POOL_HOUSEKEEPING = /^(?:DISCARD ALL|SELECT 1)?$/

/**
 * Builds a plan that creates the table, replays all recorded statements that the driver depends on,
 * and reads the table.
 */
export function buildRecordingPlan(
  { driver, greeting, actions }: Recording,
  supports: WorkloadContext['supports'],
  setsZone?: string,
): Plan {
  const script = newScript([{ name: SESSION, node: 'leader', driver }])
  const first = setsZone ? [statement("SELECT 'UTC' AS set_config", { postgres: setsZone })] : []
  const last = statement('SELECT id, name FROM duck ORDER BY id')
  const all = [...makeTable(), ...first, ...greeting, ...[...actions.values()].flat(), last]
  for (const one of all)
    if (!POOL_HOUSEKEEPING.test(one.postgres ?? one.sql))
      send(script, SESSION, shortenCanceledQuery(one, supports))
  return planFrom(script)
}

/** Builds a plan that only connects as the driver does, and checks that the session works. */
export function buildConnectionPlan(
  { driver, greeting }: Recording,
  { supports }: WorkloadContext,
): Plan {
  const script = newScript([{ name: SESSION, node: 'leader', driver }])
  for (const one of [...greeting, statement('SELECT 1 AS one')])
    if (isSupportedByEndpoint(one, supports)) send(script, SESSION, one)
  return planFrom(script)
}
