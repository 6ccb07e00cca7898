import { sql } from 'kysely'
import { columnType } from '../columns/types.js'
import { builder } from '../kysely.js'
import { freshNumber, reach } from '../plan-state.js'
import { pickAny, pickSome } from '../swarm.js'
import { isComparable } from './expressions.js'
import { isInteger } from './values.js'
import {
  type Action,
  type Actor,
  type Column,
  listNames,
  listStored,
  sendDdl,
  setTable,
  type Turn,
} from './world.js'

export const INDEX_ACTIONS: readonly Action[] = [
  {
    name: 'index',
    kind: 'ddl',
    weight: 3,
    scansRows: true,
    needs: ['keys'],
    run: createOrDropIndex,
  },
]

export function canIndex({ world }: Actor, column: Column): boolean {
  return (
    isComparable(column) || (!world.language.isShared && columnType(column.type).exact === true)
  )
}

/**
 * Whether it is safe to build an index, validate a constraint or convert a column. While any client of a database has an
 * older transaction open, DuckDB still sees deleted rows here: the outcome changes, and 1.5 can abort
 * when that transaction ends. Only a scratch database has no other clients.
 */
export function canValidate({ world, table }: Turn): boolean {
  return world.isScratch || !world.deletedFrom.has(table.id)
}

export function createIndex(turn: Turn): void {
  const { world, table, dice } = turn
  const columns = pickSome(
    dice,
    listStored(table).filter((one) => canIndex(turn, one)),
    dice.pick([1, 2]),
  )
  const [first] = columns
  if (!first || !canValidate(turn)) return
  const name = `i${freshNumber(world)}`
  const isUnique = dice.chance(1, 3)
  const isComputed = !world.language.isShared && isInteger(first) && dice.chance(1, 5)
  reach(world, isUnique ? 'unique-index' : 'index')
  const empty = builder.schema.createIndex(name).on(table.name)
  const create = isComputed
    ? empty.expression(sql`(${sql.ref(first.name)} + 1)`)
    : empty.columns(listNames(columns))
  sendDdl(turn, isUnique ? create.unique() : create)
  const index = { name, columns: listNames(columns), isUnique: isUnique && !isComputed }
  setTable(turn, table.id, { ...table, indexes: [...table.indexes, index] })
}

function createOrDropIndex(turn: Turn): void {
  const { world, table, dice } = turn
  const index = dice.chance(1, 2) && pickAny(dice, table.indexes)
  if (!index) {
    createIndex(turn)
    return
  }
  reach(world, 'drop-index')
  sendDdl(turn, builder.schema.dropIndex(index.name).ifExists())
  setTable(turn, table.id, { ...table, indexes: table.indexes.filter((one) => one !== index) })
}
