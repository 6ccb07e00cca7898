import { statement } from '../../core/statement.js'
import { ANY_ORDER } from '../comparisons.js'
import { freshNumber, reach } from '../plan-state.js'
import { send } from '../script.js'
import { pickSome, pickWeighted } from '../swarm.js'
import { ALTERS } from '../writes/alters.js'
import { tryAction } from '../writes/moves.js'
import { printTable } from '../writes/names.js'
import { hasOpaqueColumn } from '../writes/opaque-columns.js'
import { readFiltered, readTable } from '../writes/reads.js'
import { isAvailable } from '../writes/style.js'
import { TABLE_ACTIONS } from '../writes/tables.js'
import { finishTransaction } from '../writes/transactions.js'
import type { Turn } from '../writes/world.js'
import type { Dimension } from './dimension.js'
import {
  captureStatement,
  findOtherTurn,
  sendOptional,
  sendOrdinaryWrite,
} from './ordinary-writes.js'

export const SESSION_CHANGES: Dimension = {
  name: 'session-changes',
  percent: 15,
  actions: [
    { name: 'reconnect', kind: 'read', weight: 1, run: reconnect },
    { name: 'statement-reused', kind: 'change', weight: 2, run: reuseAfterChange },
  ],
}

/** A statement that gives a session some state, and one that shows whether the session has it. */
type SessionState = (name: string) => readonly [create: string, read: string]

const SHARED_STATES: readonly SessionState[] = [
  (name) => [`CREATE TEMPORARY TABLE ${name} AS SELECT 1 AS x`, `SELECT x FROM ${name}`],
]

const DUCKDB_STATES: readonly SessionState[] = [
  ...SHARED_STATES,
  (name) => [`SET VARIABLE ${name} = 'leaked'`, `SELECT getvariable('${name}') IS NULL AS x`],
  (name) => [`PREPARE ${name} AS SELECT 1 AS x`, `EXECUTE ${name}`],
  (name) => [`CREATE TEMPORARY MACRO ${name}() AS 1`, `SELECT ${name}() AS x`],
]

/** A server that pools its DuckDB connections must reset them for the next client. */
function reconnect(turn: Turn): void {
  const { world, session, dice } = turn
  const { script, language, context } = world
  if (!context.supports('multi-session')) return
  finishTransaction(turn)
  const states = pickSome(dice, language.isShared ? SHARED_STATES : DUCKDB_STATES, 2).map((state) =>
    state(`own${freshNumber(world)}`),
  )
  for (const [create] of states) sendOptional(turn, create)
  const abandoned = !world.isScratch && dice.chance(1, 2) ? [abandonWrite(turn)] : []
  script.steps.push({ kind: 'close', session }, { kind: 'open', session })
  for (const [, read] of states) sendOptional(turn, read, { compare: ANY_ORDER })
  for (const read of abandoned) send(script, session, statement(read, { compare: ANY_ORDER }))
  readTable(turn)
}

/**
 * Leaves a write uncommitted, and returns a query for it. It gets its own table, because a server may
 * roll it back late, and later writes or checkpoints must not depend on when.
 */
function abandonWrite({ world, session }: Turn): string {
  const name = `abandoned${freshNumber(world)}`
  reach(world, 'abandoned-transaction')
  for (const text of [
    `CREATE TABLE ${name} (x INTEGER)`,
    'BEGIN',
    `INSERT INTO ${name} VALUES (1)`,
  ])
    send(world.script, session, text)
  return `SELECT x FROM ${name}`
}

/** Sends a statement before and after another session changes its table, which must invalidate any cached plan or result. */
function reuseAfterChange(turn: Turn): void {
  const { world, session, dice } = turn
  const { language, style } = world
  const other = !world.open.has(session) && findOtherTurn(turn)
  const drawn =
    other && captureStatement(turn, dice.pick([sendOrdinaryWrite, readEveryColumn, readFiltered]))
  if (!other || !drawn) return
  const reused = dice.chance(3, 4) ? { ...drawn, delivery: 'prepared' as const } : drawn
  send(world.script, session, reused)
  // PostgreSQL and DuckDB differ in which schema changes a prepared statement survives.
  if (language.isShared || style.bulkRowCounts || dice.chance(1, 3)) sendOrdinaryWrite(other)
  else {
    // The statement may have deleted rows, which some DDL has to know.
    world.deletedFrom.add(turn.table.id)
    const changes = [...ALTERS, ...TABLE_ACTIONS].filter((one) => isAvailable(language, one))
    tryAction(other, pickWeighted(dice, changes))
  }
  send(world.script, session, reused)
}

function readEveryColumn(turn: Turn): void {
  const { world, session, table } = turn
  if (world.language.isShared || hasOpaqueColumn(table) || world.style.traits.has('write-many'))
    readTable(turn)
  else
    send(
      world.script,
      session,
      statement(`SELECT * FROM ${printTable(table)}`, { compare: ANY_ORDER }),
    )
}
