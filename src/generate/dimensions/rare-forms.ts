import { type Statement, statement } from '../../core/statement.js'
import { inlineParametersAsLiterals } from '../../sql/parameters.js'
import { ANY_ORDER, ORDERED } from '../comparisons.js'
import { freshNumber } from '../plan-state.js'
import { send } from '../script.js'
import { pickAny, pickSome } from '../swarm.js'
import { literal } from '../writer.js'
import { printTable } from '../writes/names.js'
import { readFiltered, readTable } from '../writes/reads.js'
import { isComparable } from '../writes/scope.js'
import { finishTransaction } from '../writes/transactions.js'
import { drawNonNull, isInteger } from '../writes/values.js'
import { type Action, isInKey, listNames, listStored, type Turn } from '../writes/world.js'
import type { Dimension } from './dimension.js'
import { captureStatement, sendOrdinaryWrite } from './ordinary-writes.js'

/** Statements that applications seldom send, and that a server therefore often routes or rewrites wrongly. */
export const RARE_FORMS: Dimension = {
  name: 'rare-forms',
  percent: 10,
  needs: ['duckdb'],
  moveCount: 3,
  actions: [
    defineForm('prepare-in-sql', 'change', prepareInSql),
    defineForm('prepare-other-types', 'read', executeWithOtherTypes),
    defineForm('explained-changes', 'change', explainWrite),
    defineForm('update-row', 'change', updateWithRow),
    defineForm('variables', 'read', filterByVariable),
    defineForm('described-table', 'read', describeTable),
    defineForm('copy-out-old-syntax', 'read', copyOutInOldSyntax),
    defineForm('copy-options', 'ddl', copyInWithOptions),
    defineForm('database-copied', 'ddl', copyDatabase),
  ],
}

function defineForm(name: string, kind: Action['kind'], run: Action['run']): Action {
  return { name, kind, weight: 1, run }
}

function sendText({ world, session }: Turn, text: string, more: Partial<Statement> = {}): void {
  send(world.script, session, statement(text, more))
}

/** Turns an ordinary statement into PREPARE and EXECUTE, with positional or named arguments. */
function prepareInSql(turn: Turn): void {
  const { world, session, dice } = turn
  // DuckDB 1.5 cannot parse PREPARE with MERGE.
  const write = (): void =>
    sendOrdinaryWrite(turn, ['insert', 'update', 'delete', 'on-conflict-update'])
  const inner = captureStatement(turn, dice.pick([write, readFiltered]))
  if (!inner) return
  const name = `p${freshNumber(world)}`
  const isNamed = dice.chance(1, 3)
  const values = inner.params.map(
    (value, at) => `${isNamed ? `a${at + 1} := ` : ''}${literal(value, true)}`,
  )
  const execute = `EXECUTE ${name}${values.length > 0 ? `(${values.join(', ')})` : ''}`
  sendText(
    turn,
    `PREPARE ${name} AS ${isNamed ? inner.sql.replaceAll(/\$(?=\d+::)/g, '$$a') : inner.sql}`,
  )
  sendText(turn, execute, inner.compare && { compare: inner.compare })
  // If the transaction has failed, DuckDB accepts DEALLOCATE, but a server may reject it as PostgreSQL does.
  if (world.open.has(session)) return
  sendText(turn, `DEALLOCATE ${dice.pick(['', 'PREPARE '])}${name}`)
  // The same text could reuse the protocol's prepared statement, which now crashes DuckDB 1.5.6.
  sendText(turn, `EXECUTE ${name}(0 + 0)`, { expect: 'binder' })
}

function executeWithOtherTypes(turn: Turn): void {
  const name = `p${freshNumber(turn.world)}`
  sendText(turn, `PREPARE ${name} AS SELECT $1 AS x, typeof($1) AS t`)
  const values = pickSome(turn.dice, turn.table.columns.filter(isComparable), 2).map((column) =>
    literal(drawNonNull(turn, column), true),
  )
  for (const value of [...values, "'one'"])
    sendText(turn, `EXECUTE ${name}(${value})`, { compare: ORDERED })
}

/** EXPLAIN must not run the write, and EXPLAIN ANALYZE must. */
function explainWrite(turn: Turn): void {
  for (const verb of ['EXPLAIN', 'EXPLAIN ANALYZE']) {
    const write = captureStatement(turn, sendOrdinaryWrite)
    if (!write) continue
    sendText(turn, `${verb} ${inlineParametersAsLiterals(write)}`)
    readTable(turn)
  }
}

function updateWithRow(turn: Turn): void {
  const { table, dice } = turn
  const settable = listStored(table).filter(
    (column) => isInteger(column) && !isInKey(table, column),
  )
  const names = listNames(pickSome(dice, settable, 2))
  if (names.length === 0) return
  const values = names.toReversed().map((name) => `u.${name} + 1`)
  sendText(
    turn,
    `UPDATE ${printTable(table)} AS u SET (${names.join(', ')}) = ROW(${values.join(', ')})`,
  )
}

function filterByVariable(turn: Turn): void {
  const { world, table, dice } = turn
  const column = pickAny(dice, table.columns.filter(isInteger))?.name
  if (!column) return
  const [name, from] = [`value${freshNumber(world)}`, `FROM ${printTable(table)}`]
  const read = (text: string): void => sendText(turn, text, { compare: ORDERED })
  sendText(turn, `SET VARIABLE ${name} = (SELECT [min(${column}), max(${column})] ${from})`)
  read(`SELECT count(*) AS row_count ${from} WHERE ${column} IN getvariable('${name}')`)
  sendText(turn, `RESET VARIABLE ${name}`)
  read(`SELECT getvariable('${name}') AS x`)
}

function describeTable(turn: Turn): void {
  const { table, dice } = turn
  const name = printTable(table)
  const numbers = listNames(table.columns.filter(isInteger)).join(', ')
  const queries = [
    `DESCRIBE ${name}`,
    `SHOW ${name}`,
    `SELECT column_name, "null" FROM (DESCRIBE ${name}) ORDER BY ALL`,
    ...(numbers
      ? [
          `SELECT column_name, column_type, min, max, count FROM (SUMMARIZE SELECT ${numbers} FROM ${name})`,
        ]
      : []),
  ]
  for (const query of pickSome(dice, queries, 2)) sendText(turn, query, { compare: ORDERED })
}

function copyOutInOldSyntax(turn: Turn): void {
  const { world, table } = turn
  // COPY does not describe its columns, and servers send a TINYINT in different widths.
  const columns = listStored(table).filter((one) => isComparable(one) && one.type !== 'TINYINT')
  if (!world.context.supports('copy-binary') || world.style.bulkRowCounts || columns.length === 0)
    return
  const list = columns.length === table.columns.length ? '*' : listNames(columns).join(', ')
  const wire = { results: 'binary', syntax: 'old' } as const
  sendText(turn, `SELECT ${list} FROM ${printTable(table)}`, {
    delivery: 'copy',
    wire,
    compare: ANY_ORDER,
  })
}

function copyInWithOptions(turn: Turn): void {
  if (!turn.world.context.supports('copy-from-stdin')) return
  const name = `side${freshNumber(turn.world)}`
  const options =
    "DELIMITER AS ';' NULL AS 'none' CSV HEADER QUOTE AS '''' ESCAPE AS '!' FORCE NOT NULL c"
  sendText(
    turn,
    `CREATE TABLE ${name} (a INTEGER, b VARCHAR, c VARCHAR COLLATE NOCASE) ON COMMIT PRESERVE ROWS`,
  )
  sendText(turn, `COPY ${name} FROM STDIN ${options}`, {
    copyData: { text: "a;b;c\n1;none;none\n2;'x;!'y';z\n" },
  })
  sendText(turn, `SELECT a, b, c, c = 'Z' AS is_z FROM ${name}`, { compare: ANY_ORDER })
}

function copyDatabase(turn: Turn): void {
  const { world, table } = turn
  const columns = listNames(table.columns.filter(isComparable)).join(', ')
  if (
    world.isScratch ||
    world.style.bulkRowCounts ||
    !columns ||
    !world.context.supports('attach-memory')
  )
    return
  finishTransaction(turn, 'COMMIT')
  const [source, copy] = ['source', 'copy'].map((name) => `\${db:${name}${freshNumber(world)}}`)
  const statements = [
    `ATTACH DATABASE ':memory:' AS ${source}`,
    `CREATE TABLE ${source}.t AS SELECT ${columns} FROM ${printTable(table)} WITH DATA`,
    `ATTACH ':memory:' AS ${copy}`,
    `COPY FROM DATABASE ${source} TO ${copy} (SCHEMA)`,
    `COPY FROM DATABASE ${source} TO ${copy} (DATA)`,
    `DETACH DATABASE IF EXISTS ${source}`,
  ]
  for (const text of statements) sendText(turn, text)
  sendText(turn, `SELECT * FROM ${copy}.t`, { compare: ANY_ORDER })
}
