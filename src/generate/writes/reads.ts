import { type OrderByItemBuilder, sql } from 'kysely'
import { statement } from '../../model/statement.js'
import { NUL_TEXT } from '../columns/texts.js'
import { columnType } from '../columns/types.js'
import { ANY_ORDER, ONE_ROW, ORDERED } from '../comparisons.js'
import { reach } from '../plan-state.js'
import { send } from '../script.js'
import { pickAny, pickSome } from '../swarm.js'
import { asParameter } from '../writer.js'
import { drawFilter, eb, selectFrom } from './expressions.js'
import { canIndex } from './indexes.js'
import { drawPositions, getValue } from './values.js'
import { type Action, listNames, sendQuery, type Turn } from './world.js'

export const TABLE_READS: readonly Action[] = [
  { name: 'filter', kind: 'read', weight: 2, run: readFiltered },
  { name: 'index-lookup', kind: 'read', weight: 2, run: readByIndex },
  { name: 'null-order', kind: 'read', weight: 2, run: readSorted },
  { name: 'aggregate', kind: 'read', weight: 2, run: readAggregates },
  { name: 'group-by', kind: 'read', weight: 1, run: readGroups },
  { name: 'echo', kind: 'read', weight: 1, run: addParameterEchoQuery },
]

const SORTED_ROWS_MAX = 40

function selectColumns({ table }: Turn) {
  return selectFrom(table.name).select(listNames(table.columns))
}

export function readTable(turn: Turn): void {
  if (turn.world.style.traits.has('write-many')) readAggregates(turn)
  else sendQuery(turn, selectColumns(turn), { compare: ANY_ORDER })
}

function readFiltered(turn: Turn): void {
  sendQuery(turn, selectColumns(turn).where(drawFilter(turn)), { compare: ANY_ORDER })
}

export function readByIndex(turn: Turn): void {
  const { table, dice } = turn
  const indexed = [...table.keys, ...table.indexes.map(({ columns }) => columns)].flat()
  const column = pickAny(
    dice,
    table.columns.filter((one) => indexed.includes(one.name) && canIndex(turn, one)),
  )
  if (!column) return
  const values = drawPositions(dice, 6).map((position) => sql.val(getValue(turn, column, position)))
  const condition =
    values.length === 1 ? eb(column.name, '=', values[0]) : eb(column.name, 'in', values)
  sendQuery(turn, selectColumns(turn).where(condition), { compare: ANY_ORDER })
}

/** Sorts by every selected column, so tied rows are equal. */
function readSorted(turn: Turn): void {
  const { world, table, dice } = turn
  const { isShared, isSortable } = world.language
  const sortable = table.columns.filter(
    ({ type, isSmall }) => isSortable(type) && (isSmall || columnType(type).exact),
  )
  const names = listNames(pickSome(dice, sortable, 3))
  if (names.length === 0) return
  const drawOrder = (by: OrderByItemBuilder) => {
    if (dice.chance(1, 2)) return by
    return isShared ? by.desc().nullsLast() : by.desc()
  }
  const query = names.reduce(
    (sorted, name) => sorted.orderBy(name, drawOrder),
    selectFrom(table.name).select(names),
  )
  sendQuery(turn, query.limit(sql.lit(SORTED_ROWS_MAX)), { compare: ORDERED })
}

function readAggregates(turn: Turn): void {
  const { world, table } = turn
  const items = table.columns.flatMap(({ name, type, isSmall }, index) => {
    const canSum = columnType(type).summable && (isSmall || !world.style.traits.has('write-many'))
    const functions = [
      'count',
      ...(world.language.hasExtremes(type) ? ['min', 'max'] : []),
      ...(canSum ? ['sum'] : []),
    ]
    return functions.map((one) => eb.fn(one, [name]).as(`${one}_${index}`))
  })
  const query = selectFrom(table.name).select([eb.fn.countAll().as('row_count'), ...items])
  sendQuery(turn, query, { compare: ONE_ROW })
}

function readGroups(turn: Turn): void {
  const { table, dice } = turn
  const column = pickAny(
    dice,
    table.columns.filter(({ type }) => columnType(type).exact),
  )
  if (!column) return
  const query = selectFrom(table.name).select([column.name, eb.fn.countAll().as('row_count')])
  sendQuery(turn, query.groupBy(column.name), { compare: ANY_ORDER })
}

/** Selects a boundary value that is sent as a parameter. */
function addParameterEchoQuery({ world, session, dice }: Turn): void {
  const { isShared, types, cast } = world.language
  const type = dice.pick(types)
  const hasNul = !isShared && dice.chance(1, 3)
  reach(world, hasNul ? 'nul-byte' : type.feature)
  const value = asParameter(hasNul ? NUL_TEXT : { type: type.name, text: dice.pick(type.edges) })
  const more = { params: [value.parameter], delivery: 'extended', compare: ONE_ROW } as const
  send(world.script, session, statement(`SELECT ${cast(value.sql('$1'))} AS x`, more))
}
