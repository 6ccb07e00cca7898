import {
  begin,
  type Dice,
  finish,
  freshNumber,
  reach,
  statement,
  transactionOf,
} from '../../src/building-blocks.js'
import { ONE_ROW, ORDERED } from '../plan-state.js'
import { addTable, markDatabaseInUse } from './attaching.js'
import { checkOtherSessionDefault } from './catalog-reads.js'
import {
  AT_HOME,
  type AttachedDatabase,
  type AttachPlanState,
  addStatement,
  buildSucceedingStatement,
  getSessionState,
  isStranded,
  pickAttachedDatabase,
  pickUsableSession,
} from './world.js'

export function beginRandomTransaction(world: AttachPlanState, dice: Dice): void {
  const session = pickUsableSession(world, dice)
  if (session) begin(world.script, session)
}

export function finishRandomTransaction(world: AttachPlanState, dice: Dice): void {
  const busy = listSessionsInTransaction(world)
  if (busy.length > 0) finishTransaction(world, dice.pick(busy), dice)
}

export function listSessionsInTransaction(world: AttachPlanState): readonly string[] {
  const names = world.script.sessions.map(({ name }) => name)
  return names.filter((name) => transactionOf(world.script, name) !== 'idle')
}

export function finishTransaction(world: AttachPlanState, session: string, dice: Dice): void {
  const state = getSessionState(world, session)
  const writers = [...world.sessions.values()].filter(({ wrote }) => wrote !== undefined)
  if (writers.length > 1) reach(world, 'concurrent-commit')
  const detached = [...state.touched].some((alias) => isGone(world, alias))
  if (detached) reach(world, 'commit-after-detach')
  finish(world.script, session, dice.chance(3, 4) ? 'COMMIT' : 'ROLLBACK')
  state.touched = new Set()
  state.wrote = undefined
}

function isGone(world: AttachPlanState, alias: string): boolean {
  return !alias.startsWith('file ') && !world.attached.has(alias)
}

export function useDatabase(world: AttachPlanState, dice: Dice): void {
  const session = pickUsableSession(world, dice)
  if (!session) return
  const database = dice.chance(1, 12) ? undefined : pickAttachedDatabase(world, dice)
  if (!database) {
    reach(world, 'use-unknown')
    addStatement(world, session, statement('USE ${db:nobody}', { expect: 'catalog' }))
    return
  }
  reach(world, 'use')
  addStatement(world, session, buildSucceedingStatement(`USE \${db:${database.alias}}`))
  getSessionState(world, session).home = database.alias
  if (dice.chance(2, 3)) checkOtherSessionDefault(world, session)
}

/**
 * Resets a session's default to the case's schema. If its default database was detached, first
 * sends a query that must fail.
 */
export function resetDefaultDatabase(world: AttachPlanState, dice: Dice): void {
  const away = world.script.sessions
    .map(({ name }) => name)
    .filter((name) => getSessionState(world, name).home !== undefined)
    .filter((name) => transactionOf(world.script, name) === 'idle')
  if (away.length === 0) return
  const session = dice.pick(away)
  if (isStranded(world, session)) {
    reach(world, 'stranded')
    addStatement(world, session, statement('SELECT current_schema() AS name', { expect: 'binder' }))
  }
  if (world.context.supports('multi-session') && dice.chance(1, 2)) reconnectSession(world, session)
  else restoreDefaultDatabase(world, session)
}

/** `USE` alone looks for the schema in the current default database, so the search path is reset first. */
function restoreDefaultDatabase(world: AttachPlanState, session: string): void {
  reach(world, 'use-home')
  addStatement(world, session, statement('RESET search_path'))
  addStatement(world, session, statement('USE ${schema}'))
  getSessionState(world, session).home = undefined
}

function reconnectSession(world: AttachPlanState, session: string): void {
  reach(world, 'reconnect')
  world.script.steps.push({ kind: 'close', session }, { kind: 'open', session })
  getSessionState(world, session).home = undefined
}

/**
 * Reconnects an idle session. Sessions in a transaction are excluded, because the time at which the
 * server notices the disconnect is nondeterministic.
 */
export function reconnectRandomSession(world: AttachPlanState, dice: Dice): void {
  const session = pickUsableSession(world, dice)
  if (session && world.context.supports('multi-session')) reconnectSession(world, session)
}

interface SessionTable {
  readonly session: string
  readonly database: AttachedDatabase
  readonly table: string
  /** The table's name, without the database if that is the session's default. */
  readonly name: string
}

function pickSessionTable(world: AttachPlanState, dice: Dice): SessionTable | undefined {
  const states = dice.chance(1, 2) ? ['open'] : ['idle', 'open']
  const session = pickUsableSession(world, dice, states) ?? pickUsableSession(world, dice)
  const database = pickAttachedDatabase(world, dice)
  if (!session || !database || database.tables.length === 0) return undefined
  const table = dice.pick(database.tables)
  const short = getSessionState(world, session).home === database.alias && dice.chance(2, 3)
  if (short) reach(world, 'unqualified-name')
  return { session, database, table, name: short ? table : `\${db:${database.alias}}.${table}` }
}

/** INSERT into an attached database. It fails if the database is read-only, or if the transaction has written to another one. */
export function insertRow(world: AttachPlanState, dice: Dice): void {
  const place = pickSessionTable(world, dice)
  if (!place) return
  const { session, database, name } = place
  const sql = `INSERT INTO ${name} VALUES (${freshNumber(world)}, 'row of ${session}')`
  const refusal = predictWriteError(world, session, database)
  markDatabaseInUse(world, session, database)
  addStatement(world, session, statement(sql, { expect: refusal }))
  if (refusal) markTransactionAborted(world, session)
  else recordWrittenDatabase(world, session, database.alias)
}

function predictWriteError(
  world: AttachPlanState,
  session: string,
  { alias, readOnly }: AttachedDatabase,
) {
  if (readOnly) {
    reach(world, 'write-read-only')
    return 'invalid-input'
  }
  const { wrote: before } = getSessionState(world, session)
  if (before === undefined || before === alias) return undefined
  reach(world, 'write-two-databases')
  return 'transaction'
}

function recordWrittenDatabase(world: AttachPlanState, session: string, where: string): void {
  if (transactionOf(world.script, session) === 'open') getSessionState(world, session).wrote = where
}

function markTransactionAborted(world: AttachPlanState, session: string): void {
  const { transactions } = world.script
  if (transactions.get(session) === 'open') transactions.set(session, 'aborted')
}

export function readRows(world: AttachPlanState, dice: Dice): void {
  const place = pickSessionTable(world, dice)
  if (!place) return
  const { session, database, name } = place
  reach(world, 'read')
  markDatabaseInUse(world, session, database)
  const whole = statement(`SELECT i, v FROM ${name} ORDER BY i`, { compare: ORDERED })
  const sql = `SELECT count(*) AS row_count, max(i) AS i_max FROM ${name}`
  addStatement(world, session, dice.chance(2, 3) ? whole : statement(sql, { compare: ONE_ROW }))
}

export function addCrossDatabaseStatement(world: AttachPlanState, dice: Dice): void {
  const [from, to] = [pickSessionTable(world, dice), pickSessionTable(world, dice)]
  if (!from || !to || from.database === to.database) return
  if (from.session !== to.session || transactionOf(world.script, to.session) !== 'idle') return
  reach(world, 'cross-database')
  if (dice.chance(1, 2) || to.database.readOnly) {
    const join = `SELECT count(*) AS pairs FROM ${from.name} x JOIN ${to.name} y ON x.i = y.i`
    addStatement(world, to.session, statement(join, { compare: ONE_ROW }))
    return
  }
  const rows = `SELECT i + ${freshNumber(world) * 1000}, v FROM ${from.name}`
  addStatement(world, to.session, statement(`INSERT INTO ${to.name} ${rows}`))
}

export function readDetached(world: AttachPlanState, dice: Dice): void {
  const session = pickUsableSession(world, dice)
  if (!session) return
  const gone = ['m0', 'm1', 'm2', 'm3'].find((alias) => !world.attached.has(alias))
  if (!gone) return
  reach(world, 'read-detached')
  const sql = `SELECT i FROM \${db:${gone}}.t1`
  addStatement(world, session, statement(sql, { expect: 'catalog' }))
}

export function createTable(world: AttachPlanState, dice: Dice): void {
  const session = pickUsableSession(world, dice)
  const database = pickAttachedDatabase(world, dice)
  if (!session || !database || database.readOnly) return
  reach(world, 'create-table')
  addTable(world, session, database.alias)
}

export function writeHome(world: AttachPlanState, dice: Dice): void {
  const session = pickUsableSession(world, dice, ['idle', 'open'])
  if (!session || getSessionState(world, session).home !== undefined) return
  const { wrote: before } = getSessionState(world, session)
  const refused = before !== undefined && before !== AT_HOME
  reach(world, refused ? 'write-two-databases' : 'write-home')
  const sql = `INSERT INTO home VALUES (${freshNumber(world)}, 'row of ${session}')`
  addStatement(world, session, statement(sql, { expect: refused ? 'transaction' : undefined }))
  if (refused) markTransactionAborted(world, session)
  else recordWrittenDatabase(world, session, AT_HOME)
}
