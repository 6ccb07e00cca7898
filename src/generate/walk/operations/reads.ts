import { isInteger } from '../../columns/types.js'
import { ANY_ORDER, ONE_ROW, ORDERED } from '../../comparisons.js'
import { createQueryGenerator } from '../../queries/given-tables.js'
import { pickSome } from '../../swarm.js'
import { literal } from '../../writer.js'
import type { Operation, Turn } from '../operation.js'
import { drawFilter } from '../pools/expressions.js'
import { isExact } from '../pools/types.js'
import { listNames, MANY_ROWS, selectAll, type Table } from '../scene.js'
import { q } from '../sql.js'

export const READS: readonly Operation[] = [
  { name: 'read', kind: 'read', weight: 3, run: readTable },
  { name: 'filter', kind: 'read', weight: 3, run: readFiltered },
  { name: 'null-order', kind: 'read', weight: 1, run: readSorted },
  { name: 'aggregate', kind: 'read', weight: 1, run: readAggregates },
  {
    name: 'described-table',
    kind: 'read',
    weight: 1,
    needs: ['plain'],
    run: ({ send, dice, table }) =>
      send(`${dice.pick(['DESCRIBE', 'SHOW'])} ${table.name}`, { compare: ORDERED }),
  },
  {
    name: 'generated-query',
    kind: 'read',
    weight: 2,
    needs: ['duckdb-types'],
    run: (turn) => {
      const query = drawGeneratedQuery(turn, turn.tables)
      if (query) turn.send(query.sql, query)
    },
  },
]

export function readTable(turn: Turn): void {
  if (turn.table.countRows() >= MANY_ROWS) readAggregates(turn)
  else turn.send(q`SELECT ${selectAll(turn)} FROM ${turn.table.name}`, { compare: ANY_ORDER })
}

function readFiltered(turn: Turn): void {
  const list = listNames(pickSome(turn.dice, turn.table.columns))
  turn.send(q`SELECT ${list} FROM ${turn.table.name} WHERE ${drawFilter(turn)}`, {
    compare: ANY_ORDER,
  })
}

/** Sorts by every selected column, so tied rows are equal. A collation could tie different texts. */
function readSorted({ table, dice, send }: Turn): void {
  const sortable = table.columns.filter(({ type }) => isExact(type) && type !== 'VARCHAR')
  const names = listNames(pickSome(dice, sortable, 3))
  const order = names.map((name) => `${name}${dice.pick(['', ' DESC NULLS LAST', ' NULLS FIRST'])}`)
  if (names.length > 0)
    send(q`SELECT ${names} FROM ${table.name} ORDER BY ${order} LIMIT 20`, { compare: ORDERED })
}

function readAggregates({ table, send }: Turn): void {
  const items = table.columns.flatMap(({ name, type }, at) =>
    ['count', ...(isInteger(type) ? ['min', 'max'] : [])].map(
      (one) => `${one}(${name}) AS ${one}_${at}`,
    ),
  )
  send(q`SELECT count(*) AS row_count, ${items} FROM ${table.name}`, { compare: ONE_ROW })
}

/** A query of the query generator. That must know each collation, which DESCRIBE omits. */
export function drawGeneratedQuery(
  { dice, context }: Turn,
  tables: readonly Table[],
  printSource = ({ name }: Table): string => name,
): ReturnType<ReturnType<typeof createQueryGenerator>> | undefined {
  const given = tables
    .filter(
      (one) => !one.isVolatile && !/COLLATE/i.test(one.definition) && one.countRows() < MANY_ROWS,
    )
    .map((table) => ({
      name: printSource(table),
      rows: MANY_ROWS,
      columns: table.columns.map(({ name, type, texts }) => {
        const values = texts()
          .slice(0, 3)
          .map((text) => literal({ type, text }, true))
        return { name, type, ...(values.length > 0 && { values }) }
      }),
    }))
  return given.length > 0 ? createQueryGenerator(context, dice)(given, dice) : undefined
}
