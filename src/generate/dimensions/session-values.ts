import { freshNumber } from '../plan-state.js'
import type { Need } from '../writes/traits.js'
import { finishTransaction } from '../writes/transactions.js'
import type { Action, Turn } from '../writes/world.js'
import type { Dimension } from './dimension.js'
import { findOtherTurn, printInsertOf, sendOptional } from './ordinary-writes.js'

/** A session setting, its usual value, another value, and an expression that depends on it. */
type Setting = readonly [name: string, usual: string, other: string, expression: string]

export const SESSION_SETTINGS: readonly Setting[] = [
  ['integer_division', 'false', 'true', '7 / 2'],
  [
    'SESSION default_order',
    "'ASC'",
    "'DESC'",
    '(SELECT x FROM (VALUES (1), (2)) AS pair(x) ORDER BY x LIMIT 1)',
  ],
  [
    'SESSION default_null_order',
    "'NULLS_LAST'",
    "'NULLS_FIRST'",
    '(SELECT x FROM (VALUES (1), (NULL)) AS pair(x) ORDER BY x LIMIT 1)',
  ],
  ['SESSION default_collation', "''", "'nocase'", "'a' = 'A'"],
]

/** Writes whose values depend on the state of their session. A replica has to apply each with that state. */
export const SESSION_VALUES: Dimension = {
  name: 'session-values',
  percent: 5,
  column: 'payload',
  actions: [
    defineSessionWrite('session-setting', writeWithSetting, ['duckdb']),
    defineSessionWrite('session-variable', writeVariable, ['duckdb']),
    defineSessionWrite('session-temporary-table', writeFromTemporaryTable),
    defineSessionWrite('session-prepare', writePrepared),
    defineSessionWrite('session-default-database', writeInOtherDatabase, ['duckdb']),
  ],
}

/**
 * Defines an action of two sessions: a replica that applies both on one connection mixes up their state.
 * Neither is in a transaction, where an error would prevent a setting from being restored.
 */
export function defineSessionWrite(
  name: string,
  write: (turn: Turn, other: Turn) => void,
  needs: readonly Need[] = [],
): Action {
  const run = (turn: Turn): void => {
    const other = findOtherTurn(turn)
    if (!other) return
    finishTransaction(turn, 'COMMIT')
    write(turn, other)
  }
  return { name, kind: 'insert', weight: 1, needs, run }
}

function insertValue(turn: Turn, expression: string): void {
  sendOptional(turn, printInsertOf(turn, 'payload', expression))
}

function writeWithSetting(turn: Turn, other: Turn): void {
  const [name, usual, changed, expression] = turn.dice.pick(SESSION_SETTINGS)
  sendOptional(turn, `SET ${name} = ${changed}`)
  for (const writer of [turn, other]) insertValue(writer, expression)
  sendOptional(turn, `SET ${name} = ${usual}`)
}

function writeVariable(turn: Turn, other: Turn): void {
  const name = `value${freshNumber(turn.world)}`
  const read = `getvariable('${name}')`
  sendOptional(turn, `SET VARIABLE ${name} = 'first'`)
  for (const writer of [turn, other]) insertValue(writer, read)
  sendOptional(other, `SET VARIABLE ${name} = 'second'`)
  insertValue(turn, read)
  sendOptional(turn, `RESET VARIABLE ${name}`)
  insertValue(turn, read)
}

function writeFromTemporaryTable(turn: Turn, other: Turn): void {
  const name = `own${freshNumber(turn.world)}`
  for (const [at, one] of [turn, other].entries())
    sendOptional(one, `CREATE TEMPORARY TABLE ${name} AS SELECT ${at} AS x`)
  insertValue(turn, `(SELECT x FROM ${name})`)
}

function writePrepared(turn: Turn, other: Turn): void {
  const name = `p${freshNumber(turn.world)}`
  for (const one of [turn, other])
    sendOptional(one, `PREPARE ${name} AS ${printInsertOf(one, 'payload', `'${one.session}'`)}`)
  sendOptional(turn, `EXECUTE ${name}`)
}

function writeInOtherDatabase(turn: Turn): void {
  const { world, session, dice } = turn
  if (world.isScratch || !world.context.supports('attach-memory')) return
  const name = `other${freshNumber(world)}`
  // The guard sends the table's name unqualified, because it is unique to the run.
  const [database, table] = [`\${db:${name}}`, `\${schema:${name}_rows}`]
  const statements = [
    `ATTACH ':memory:' AS ${database}`,
    `CREATE TABLE ${database}.main.${table} (k INTEGER)`,
    dice.pick([`USE ${database}`, `SET search_path = '${database}.main'`]),
    `INSERT INTO ${table} VALUES (1), (2)`,
    `ALTER TABLE ${table} ADD COLUMN w VARCHAR`,
    `CREATE INDEX ${name}_index ON ${table} (k)`,
    `DELETE FROM ${table} WHERE k = 1`,
  ]
  for (const text of statements) sendOptional(turn, text)
  // The new connection is back in the case's schema.
  world.script.steps.push({ kind: 'close', session }, { kind: 'open', session })
}
