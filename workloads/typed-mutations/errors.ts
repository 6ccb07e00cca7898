import {
  type Action,
  finishTransaction,
  readTable,
  type Statement,
  send,
  statement,
  type Turn,
} from '../../src/building-blocks.js'

const RUNTIME_ERRORS = [
  "SELECT 'x'::INTEGER AS x",
  "SELECT '2024-02-30'::DATE AS x",
  'SELECT 2147483647 + 1 AS x',
]

/** DuckDB keeps the transaction open after these. PostgreSQL aborts it. */
const COMPILE_ERRORS = [
  'SELECT no_such_column',
  'SELECT 1 AS one FROM no_such_table',
  'SELECT no_such_function(1) AS x',
]

const BAD_PARAMETERS = [
  { type: 'INTEGER', text: 'x' },
  { type: 'BIGINT', text: '1e' },
  { type: 'DATE', text: '2024-02-30' },
  { type: 'UUID', text: 'no-uuid' },
  { type: 'BOOLEAN', text: 'perhaps' },
]

export const ERRORS: readonly Action[] = [
  defineError(
    'runtime-error-in-transaction',
    RUNTIME_ERRORS.map((sql) => statement(sql)),
  ),
  defineError('compile-error-in-transaction', [
    ...COMPILE_ERRORS.map((sql) => statement(sql)),
    statement('SELEC 1', { expect: 'parser' }),
  ]),
  defineError(
    'bad-parameter-in-transaction',
    BAD_PARAMETERS.map((bad) =>
      statement(`SELECT $1::${bad.type} AS x`, { params: [bad], delivery: 'extended' }),
    ),
  ),
  {
    ...defineError('nested-begin', [statement('BEGIN', { expect: 'transaction' })]),
    weight: 1,
    needs: ['duckdb'],
  },
]

/**
 * Defines an action that sends a failing statement in an open transaction, ends the transaction,
 * and reads the table.
 */
function defineError(name: string, statements: readonly Statement[]): Action {
  const run = (turn: Turn): void => {
    const { world, session, dice } = turn
    const open = world.open.get(session)
    if (!open) return
    send(world.script, session, dice.pick(statements))
    if (dice.chance(1, 3)) readTable(turn)
    // After a COMMIT, the tables would depend on whether the subject aborts on this error.
    finishTransaction(turn, open.changes.size > 0 ? 'ROLLBACK' : undefined)
    if (open.changes.size === 0) readTable(turn)
  }
  return { name, kind: 'read', weight: 3, run }
}
