import { anySession, type Dice, type ErrorClass, reach } from '../../src/building-blocks.js'
import type { PlanState } from '../plan-state.js'
import { addStatement, drawProtocolMode, generateInsertSql, readWholeTable } from './world.js'

interface FailingStatement {
  readonly sql: string
  readonly expect: ErrorClass
}

/** Errors during planning or execution, which abort a transaction. */
const ABORTING: readonly FailingStatement[] = [
  { sql: "SELECT CASE WHEN k >= 0 THEN 'x' END::INTEGER AS x FROM t", expect: 'conversion' },
  { sql: 'SELECT 32767::SMALLINT + (k * 0 + 1)::SMALLINT AS x FROM t', expect: 'out-of-range' },
  { sql: 'INSERT INTO t (k) VALUES (0)', expect: 'constraint' },
  { sql: 'INSERT INTO t (k) VALUES (0) RETURNING v', expect: 'constraint' },
]

/** Errors that DuckDB finds before it runs the statement. The transaction stays usable. */
const COMPILING: readonly FailingStatement[] = [
  { sql: 'SELECT no_such_column AS x FROM t', expect: 'binder' },
  { sql: 'SELECT 1 AS one FROM no_such_table', expect: 'catalog' },
  { sql: 'SELECT no_such_function(k) AS x FROM t', expect: 'catalog' },
]

const UNREADABLE: readonly FailingStatement[] = [{ sql: 'SELEC 1', expect: 'parser' }]

function drawAbortingStatement(dice: Dice): FailingStatement {
  return dice.pick(ABORTING)
}

function drawCompileErrorStatement(dice: Dice): FailingStatement {
  return dice.pick(COMPILING)
}

/** Draws any error except a parser error, which would also reject the other statements in the same text. */
function anyFailing(dice: Dice): FailingStatement {
  return dice.pick([...ABORTING, ...COMPILING])
}

function drawUnparsableStatement(dice: Dice): FailingStatement {
  return dice.pick(UNREADABLE)
}

/**
 * An aborted transaction rejects every statement, in every protocol mode. COMMIT ends it like
 * ROLLBACK, without an error.
 */
export function addAbortedTransaction(world: PlanState, dice: Dice): void {
  const session = anySession(world, dice)
  addStatement(world, session, 'BEGIN', { ...drawProtocolMode(world, dice), expect: 'ok' })
  addStatement(world, session, generateInsertSql(world), {
    ...drawProtocolMode(world, dice),
    expect: 'ok',
  })
  const { sql, expect } = drawAbortingStatement(dice)
  addStatement(world, session, sql, { ...drawProtocolMode(world, dice), expect })
  for (let refused = dice.below(3); refused > 0; refused -= 1) {
    reach(world, 'refused-in-failed-transaction')
    const what = dice.pick([
      'SELECT 1 AS one',
      generateInsertSql(world),
      'SELECT k FROM t ORDER BY k',
    ])
    addStatement(world, session, what, { ...drawProtocolMode(world, dice), expect: 'transaction' })
  }
  const ending = dice.pick(['COMMIT', 'ROLLBACK'])
  reach(world, `failed-${ending.toLowerCase()}`)
  addStatement(world, session, ending, drawProtocolMode(world, dice))
  readWholeTable(world, anySession(world, dice))
}

/**
 * A compile error inside a transaction. The endpoint may or may not abort the transaction, but must
 * then behave consistently.
 */
export function addCompileErrorInTransaction(world: PlanState, dice: Dice): void {
  const session = anySession(world, dice)
  reach(world, 'compile-error-in-transaction')
  addStatement(world, session, 'BEGIN', { expect: 'ok' })
  addStatement(world, session, generateInsertSql(world), {
    ...drawProtocolMode(world, dice),
    expect: 'ok',
  })
  const { sql, expect } = drawCompileErrorStatement(dice)
  addStatement(world, session, sql, { ...drawProtocolMode(world, dice), expect })
  addStatement(world, session, generateInsertSql(world), drawProtocolMode(world, dice))
  addStatement(world, session, dice.pick(['COMMIT', 'ROLLBACK']), drawProtocolMode(world, dice))
  readWholeTable(world, anySession(world, dice))
}

/** Closes the connection in the middle of a transaction. None of its changes may persist. */
export function addDisconnectInTransaction(world: PlanState, dice: Dice): void {
  if (!world.context.supports('multi-session')) return
  const session = anySession(world, dice)
  reach(world, 'connection-ends-in-transaction')
  addStatement(world, session, 'BEGIN', { expect: 'ok' })
  addStatement(world, session, generateInsertSql(world), {
    ...drawProtocolMode(world, dice),
    expect: 'ok',
  })
  world.script.steps.push({ kind: 'close', session }, { kind: 'open', session })
  readWholeTable(world, session)
}

const EACH = { delivery: 'pipeline', wire: { sync: 'each' } } as const
const ONE = { delivery: 'pipeline' } as const

/** With one Sync at the end, the server skips what follows the error; with one after each statement it does not. */
export function addReadsAroundError(world: PlanState, dice: Dice): void {
  const each = dice.chance(1, 2)
  reach(world, each ? 'pipeline-error-each' : 'pipeline-error-one-sync')
  const { sql, expect } = dice.chance(1, 4) ? drawUnparsableStatement(dice) : anyFailing(dice)
  const reads = [
    'SELECT 1 AS one',
    'SELECT k, v FROM t WHERE k = 0',
    'SELECT 2 AS two, NULL::DATE AS no',
  ]
  const session = anySession(world, dice)
  const text = [reads[0], reads[1], sql, reads[2]].join('; ')
  addStatement(world, session, text, { ...(each ? EACH : ONE), expect })
  addStatement(world, session, 'SELECT 3 AS three')
}

/** An error between two writes in a transaction. A write that was skipped must not be in the table afterwards. */
export function addWritesAroundError(world: PlanState, dice: Dice): void {
  const each = dice.chance(1, 2)
  reach(world, each ? 'pipeline-writes-each' : 'skip-until-sync')
  const { sql, expect } = anyFailing(dice)
  const session = anySession(world, dice)
  addStatement(world, session, 'BEGIN', { expect: 'ok' })
  addStatement(world, session, `${generateInsertSql(world)}; ${sql}; ${generateInsertSql(world)}`, {
    ...(each ? EACH : ONE),
    expect,
  })
  addStatement(world, session, dice.pick(['COMMIT', 'ROLLBACK']))
  readWholeTable(world, anySession(world, dice))
}

/** A whole transaction in one pipeline. If it has an error and one Sync, its COMMIT is skipped and the transaction stays open. */
export function addPipelinedTransaction(world: PlanState, dice: Dice): void {
  const session = anySession(world, dice)
  const how = dice.pick([ONE, EACH, { delivery: 'simple' } as const])
  if (dice.chance(1, 2)) {
    reach(world, 'pipeline-transaction')
    addStatement(
      world,
      session,
      `BEGIN; ${generateInsertSql(world)}; ${generateInsertSql(world)}; COMMIT`,
      {
        ...how,
        expect: 'ok',
      },
    )
    readWholeTable(world, anySession(world, dice))
    return
  }
  reach(world, 'pipeline-transaction-fails')
  const { sql, expect } = drawAbortingStatement(dice)
  addStatement(world, session, `BEGIN; ${generateInsertSql(world)}; ${sql}; COMMIT`, {
    ...how,
    expect,
  })
  addStatement(world, session, 'SELECT 1 AS one')
  if (how !== EACH) addStatement(world, session, 'ROLLBACK')
  readWholeTable(world, session)
}

/**
 * Sends a batch with a failing statement. The statements before it return results, unless the text
 * does not parse.
 */
export function addBatchWithFailure(world: PlanState, dice: Dice): void {
  const session = anySession(world, dice)
  const { sql, expect } = dice.chance(1, 4) ? drawUnparsableStatement(dice) : anyFailing(dice)
  if (dice.chance(1, 2)) {
    reach(world, 'second-statement-fails')
    addStatement(world, session, `SELECT 1 AS one; ${sql}; SELECT 2 AS two`, { expect })
    return
  }
  reach(world, 'second-statement-fails-in-transaction')
  addStatement(world, session, 'BEGIN', { expect: 'ok' })
  addStatement(world, session, `${generateInsertSql(world)}; ${sql}; ${generateInsertSql(world)}`, {
    expect,
  })
  addStatement(world, session, dice.pick(['COMMIT', 'ROLLBACK']))
  readWholeTable(world, anySession(world, dice))
}
