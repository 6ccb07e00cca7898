import { identifierName, quoteString } from '../../../sql/identifiers.js'
import { VOLATILE_COLUMN } from '../../combinations/combination.js'
import { ONE_ROW } from '../../comparisons.js'
import { pickAny, pickWeighted } from '../../swarm.js'
import { asParameter } from '../../writer.js'
import type { Operation, Turn, Write } from '../operation.js'
import { convert, drawFilter, typed } from '../pools/expressions.js'
import { drawVolatileCall } from '../pools/volatile.js'
import { type Part, printSql, q, type Value } from '../sql.js'
import { CREATE_TABLE_AS } from './tables.js'
import { WRITES } from './writes.js'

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

const TIME_ZONE: Setting = [
  'TimeZone',
  "'UTC'",
  "'Asia/Kathmandu'",
  "TIMESTAMPTZ '2024-01-01 00:00:00+00'::VARCHAR",
]

/** A server may refuse these, if they then have no effect. */
const OPTIONAL = { mayReject: true } as const

export const SESSION_OPERATIONS: readonly Operation[] = [
  { name: 'session-setting', kind: 'change', weight: 2, needs: ['plain'], run: writeWithSetting },
  { name: 'session-variable', kind: 'read', weight: 2, needs: ['plain'], run: setVariable },
  { name: 'prepare-in-sql', kind: 'change', weight: 2, needs: ['plain'], run: prepareWrite },
  { name: 'execute-again', kind: 'change', weight: 2, needs: ['plain'], run: executeAgain },
  { name: 'explained-write', kind: 'change', weight: 1, needs: ['plain'], run: explainChange },
  { name: 'repeated-write', kind: 'change', weight: 2, run: repeatWrite },
  { name: 'volatile-write', kind: 'change', weight: 2, run: writeVolatileValue },
  { name: 'failing-statement', kind: 'read', weight: 3, run: sendFailingStatement },
]

/** The setting is restored, because the queries of the oracles share the session. An error would prevent that in a transaction. */
function writeWithSetting(turn: Turn): void {
  const { dice, table, send, episode, session } = turn
  const [name, usual, other, expression] = dice.pick([...SESSION_SETTINGS, TIME_ZONE])
  const column = dice.pick(table.columns)
  const value = convert(`(${expression})::VARCHAR`, column.type)
  if (!value || episode.open.has(session) || !send(`SET ${name} = ${other}`, OPTIONAL)) return
  send(q`UPDATE ${table.name} SET ${column.name} = ${value} WHERE ${drawFilter(turn)}`, OPTIONAL)
  send(`SET ${name} = ${usual}`, OPTIONAL)
}

/** Other sessions then read it too, and get NULL. */
function setVariable(turn: Turn): void {
  const { dice, table, values, objects } = turn
  const known = pickAny(
    dice,
    objects.filter(({ kind }) => kind === 'VARIABLE'),
  )
  const { name = turn.names.drawNew(), type = dice.pick(table.columns).type } = known ?? {}
  const call = (): Part => `getvariable(${quoteString(identifierName(name))})::${type}`
  if (known && dice.chance(1, 4)) turn.send(`RESET VARIABLE ${name}`, OPTIONAL)
  else if (turn.send(q`SET VARIABLE ${name} = ${typed(values.draw(type))}`, OPTIONAL))
    turn.remember({ kind: 'VARIABLE', name, type, call })
}

function drawPlainWrite(turn: Turn): Part {
  const fits = ({ needs = [], name }: Write): boolean =>
    needs.every(turn.language.has) && name !== 'truncate'
  const drawn = pickWeighted(turn.dice, WRITES.filter(fits)).draw(turn)
  return !drawn?.compare && drawn?.sql
}

function prepareWrite(turn: Turn): void {
  const write = drawPlainWrite(turn)
  const values: Value[] = []
  const toParameter = (value: Value): string => {
    const { parameter, sql } = asParameter(value)
    return sql(`$${values.push(parameter)}`)
  }
  const name = turn.names.drawNew()
  if (!write || !turn.send(`PREPARE ${name} AS ${printSql(write, toParameter)}`, OPTIONAL)) return
  const call = (): Part => q`EXECUTE ${name}${values.length > 0 && q`(${values})`}`
  turn.send(call(), OPTIONAL)
  turn.remember({ kind: `PREPARED ${turn.session}`, name, type: '', call })
}

/** Its table may have changed since. */
function executeAgain({ objects, dice, session, send, episode }: Turn): void {
  const prepared = pickAny(
    dice,
    objects.filter(({ kind }) => kind === `PREPARED ${session}`),
  )
  if (!prepared) return
  // In a failed transaction, only DuckDB accepts DEALLOCATE.
  if (episode.open.has(session) || dice.chance(2, 3))
    send(
      prepared.call?.(() => undefined),
      OPTIONAL,
    )
  else if (send(`DEALLOCATE ${prepared.name}`, OPTIONAL)) {
    episode.objects = objects.filter((one) => one !== prepared)
    // The same text could reuse the protocol's prepared statement, which then crashes DuckDB 1.5.6.
    send(`EXECUTE ${prepared.name}(0 + 0)`, { mayFail: true })
  }
}

/** Sends the session's last write again, or an earlier one, whose table may have changed since. */
function repeatWrite({ episode, session, dice, language, objects }: Turn): void {
  const earlier = episode.script.steps.flatMap((step) =>
    step.kind === 'statement' && step.session === session ? step.statement : [],
  )
  const write = language.isShared || dice.chance(1, 2) ? earlier.at(-1) : pickAny(dice, earlier)
  // It could draw from a sequence, or return a volatile column.
  const isSafe = !write?.compare && !objects.some(({ kind }) => kind === 'SEQUENCE')
  if (write && isSafe && /^(?:INSERT|UPDATE|DELETE)\b(?!.* SELECT )/s.test(write.sql))
    episode.send(session, write)
}

/** EXPLAIN must not run the statement, and EXPLAIN ANALYZE must. */
function explainChange(turn: Turn): void {
  const { dice } = turn
  const verb = dice.pick(['EXPLAIN', 'EXPLAIN ANALYZE', 'EXPLAIN ANALYZE'])
  const send: Turn['send'] = (sql) => !!sql && turn.send(q`${verb} ${sql}`, OPTIONAL)
  if (dice.chance(1, 2)) send(drawPlainWrite(turn))
  else CREATE_TABLE_AS.run({ ...turn, send })
}

/** Every later INSERT that the walk draws leaves the column to its default. */
function writeVolatileValue(turn: Turn): void {
  const { table, dice, send } = turn
  const call = drawVolatileCall(turn)
  if (!table.isVolatile) return
  // An ALTER takes an exclusive lock in PostgreSQL.
  if (dice.chance(1, 2) && turn.episode.open.size === 0)
    send(`ALTER TABLE ${table.name} ALTER ${VOLATILE_COLUMN} SET DEFAULT ${call}`, OPTIONAL)
  else
    send(
      q`UPDATE ${table.name} SET ${VOLATILE_COLUMN} = ${call} WHERE ${drawFilter(turn)}`,
      OPTIONAL,
    )
}

/** DuckDB 1.5 keeps a transaction open after the errors that it finds before execution. */
function sendFailingStatement(turn: Turn): void {
  const { dice, table, values, types, language, names } = turn
  const more = { mayFail: true, compare: ONE_ROW }
  if (language.isShared) {
    turn.send('SELECT 2147483647 + 1 AS x', { ...more, failsEverywhere: true })
    return
  }
  const text = typed(values.draw('VARCHAR', false))
  const statements = [
    () => q`SELECT CAST(${text} AS ${types.draw().type}) AS x`,
    () => `SELECT min(${names.drawNew()}) IS NULL AS x FROM ${table.name}`,
    () => `DROP VIEW ${table.name}`,
    () => `ALTER TABLE ${table.name} DROP COLUMN ${names.drawNew()}`,
    () => turn.send('SELEC 1', { mayFail: true, expect: 'parser' }) && undefined,
    () => turn.episode.open.has(turn.session) && 'BEGIN',
  ]
  const sql = dice.pick(statements)()
  if (sql) turn.send(sql, more)
}
