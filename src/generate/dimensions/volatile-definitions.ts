import { ANY_ORDER } from '../comparisons.js'
import { freshNumber } from '../plan-state.js'
import { printTable } from '../writes/names.js'
import { beginTransaction, finishTransaction } from '../writes/transactions.js'
import type { Action, Turn } from '../writes/world.js'
import { sendOptional } from './ordinary-writes.js'
import { drawVolatileCalls, replaceKeywords } from './volatile-calls.js'

/*
 * These actions put a volatile expression into the definition of a table. A server may reject the
 * definition or any later write, so each uses a side table that the rest of the case does not need.
 */

type SideTableWrite = (turn: Turn, table: string) => void

const SERIES = 'generate_series(1, 40) AS series(i)'

export const VOLATILE_DEFAULT = defineWithCalls('volatile-default', (turn, table, call) => {
  sendOptional(
    turn,
    `CREATE TABLE ${table} (k INTEGER, w VARCHAR DEFAULT 'now()', v VARCHAR DEFAULT (${call}))`,
  )
  useDefault(turn, table)
})

export const VOLATILE_DEFINITIONS: readonly Action[] = [
  VOLATILE_DEFAULT,
  defineWithCalls('volatile-set-default', (turn, table, call) => {
    deriveTable(turn, table, "CAST('plain' AS VARCHAR) AS v")
    sendOptional(turn, `ALTER TABLE ${table} ALTER COLUMN v SET DEFAULT ${call}`)
    useDefault(turn, table)
  }),
  defineWithCalls('volatile-add-column', (turn, table, call) => {
    deriveTable(turn, table)
    sendOptional(turn, `ALTER TABLE ${table} ADD COLUMN v VARCHAR DEFAULT (${call})`)
  }),
  defineWithCalls('volatile-change-type', (turn, table, call) => {
    deriveTable(turn, table, '0 AS v')
    sendOptional(
      turn,
      `ALTER TABLE ${table} ALTER COLUMN v TYPE VARCHAR USING ${replaceKeywords(call)}`,
    )
  }),
  defineWithCalls('volatile-create-as', (turn, table, call) =>
    deriveTable(turn, table, `${call} AS v`),
  ),
  defineSideTableAction('unordered-target', changeUnorderedRows),
  defineSequenceWrite('unordered-nextval', (turn, table) =>
    sendOptional(turn, `INSERT INTO ${table} (k) SELECT DISTINCT i FROM ${SERIES}`),
  ),
  defineSequenceWrite('nextval-in-failed-write', (turn, table) =>
    sendOptional(turn, `INSERT INTO ${table} (k) SELECT nullif(i, 40) FROM ${SERIES}`, {
      expect: 'constraint',
    }),
  ),
  defineSequenceWrite('nextval-rolled-back', (turn, table) => {
    beginTransaction(turn)
    sendOptional(turn, `INSERT INTO ${table} (k) VALUES (1)`)
    finishTransaction(turn, 'ROLLBACK')
  }),
  defineSequenceWrite('nextval-in-query', (turn, table) =>
    sendOptional(turn, `SELECT nextval('${table}_ids') > 0 AS advanced`),
  ),
  defineSequenceWrite('write-in-explain', (turn, table) =>
    sendOptional(turn, `EXPLAIN ANALYZE INSERT INTO ${table} (k) VALUES (1)`, {
      compare: { rows: 'none', because: 'a query plan has timings' },
    }),
  ),
]

function writeSideTable(turn: Turn, write: SideTableWrite): void {
  const table = `side${freshNumber(turn.world)}`
  write(turn, table)
  // Without DuckDB's catalog functions, this read is the only comparison of the table with the reference.
  if (!turn.world.context.supports('duckdb-catalog'))
    sendOptional(turn, `SELECT k FROM ${table}`, { compare: ANY_ORDER })
}

function defineSideTableAction(name: string, write: SideTableWrite): Action {
  return { name, kind: 'ddl', weight: 1, run: (turn) => writeSideTable(turn, write) }
}

/** Defines an action that runs on two tables, one with a clock and one with a random value. */
function defineWithCalls(
  name: string,
  write: (turn: Turn, table: string, call: string) => void,
): Action {
  const run = (turn: Turn): void => {
    for (const call of drawVolatileCalls(turn))
      writeSideTable(turn, (_, table) => write(turn, table, `CAST(${call} AS VARCHAR)`))
  }
  return { name, kind: 'ddl', weight: 1, run }
}

/**
 * Defines an action in which `advance` uses a sequence, mostly without looking like a successful
 * write. A replica that skips such a statement gives the next row a different number.
 */
function defineSequenceWrite(name: string, advance: SideTableWrite): Action {
  return defineSideTableAction(name, (turn, table) => {
    finishTransaction(turn, 'COMMIT')
    sendOptional(turn, `CREATE SEQUENCE ${table}_ids`)
    sendOptional(
      turn,
      `CREATE TABLE ${table} (k INTEGER NOT NULL, v BIGINT DEFAULT nextval('${table}_ids'))`,
    )
    advance(turn, table)
    sendOptional(turn, `INSERT INTO ${table} (k) VALUES (0)`)
  })
}

/** Creates a side table with one more row than the turn's table, so that it grows with the case. */
function deriveTable(turn: Turn, table: string, ...items: readonly string[]): void {
  const rows = `SELECT 0 AS k UNION ALL SELECT 1 FROM ${printTable(turn.table)}`
  sendOptional(
    turn,
    `CREATE TABLE ${table} AS SELECT ${['k', ...items].join(', ')} FROM (${rows}) AS source`,
  )
}

/** The statement that writes the value does not mention it. */
function useDefault(turn: Turn, table: string): void {
  const { world, dice } = turn
  if (world.context.supports('copy-from-stdin') && dice.chance(1, 4))
    sendOptional(turn, `COPY ${table} (k) FROM STDIN`, { copyData: { text: '12\n' } })
  else
    sendOptional(
      turn,
      `INSERT INTO ${table} ${dice.pick(['(k) VALUES (11), (12)', '(k) VALUES (12)', '(k, v) VALUES (12, DEFAULT)'])}`,
    )
  if (dice.chance(1, 4)) sendOptional(turn, `UPDATE ${table} SET v = DEFAULT WHERE k = 12`)
}

/** The rows differ only in the volatile column, so the other column does not show which were chosen. */
function changeUnorderedRows(turn: Turn, table: string): void {
  sendOptional(turn, `CREATE TABLE ${table} AS SELECT 0 AS k, i AS v FROM ${SERIES}`)
  const choose = (clause: string): string => `WHERE v IN (SELECT v FROM ${table} ${clause} LIMIT 3)`
  sendOptional(turn, `DELETE FROM ${table} ${choose('GROUP BY v')}`)
  sendOptional(turn, `DELETE FROM ${table} ${choose('ORDER BY random()')}`)
  sendOptional(turn, `UPDATE ${table} SET k = 1 ${choose('WHERE k = 0')}`)
}
