import { sql } from 'kysely'
import { builder } from '../kysely.js'
import { pickAny } from '../swarm.js'
import {
  drawAssignments,
  drawCondition,
  drawFilter,
  isComparable,
  joinNames,
  sendWrite,
} from './expressions.js'
import { drawJoin } from './sources.js'
import { drawNonNull } from './values.js'
import { type Action, isInKey, isParent, listStored, sendDdl, type Turn } from './world.js'

export const UPDATES: readonly Action[] = [
  { name: 'update', kind: 'change', weight: 12, run: addUpdateStatement },
  { name: 'update-from', kind: 'change', weight: 3, run: updateFrom },
  { name: 'update-tuple', kind: 'change', weight: 1, run: updateTuple },
  { name: 'key-update', kind: 'change', weight: 2, run: moveKey },
  { name: 'delete', kind: 'change', weight: 8, run: addDeleteStatement },
  { name: 'delete-using', kind: 'change', weight: 4, run: removeUsing },
  { name: 'truncate', kind: 'change', weight: 1, run: addTruncateStatement },
]

function addUpdateStatement(turn: Turn): void {
  const assignments = drawAssignments(turn)
  if (!assignments) return
  const query = builder.updateTable(turn.table.name).set(assignments)
  sendWrite(turn, turn.dice.chance(1, 3) ? query : query.where(drawFilter(turn)))
}

function updateFrom(turn: Turn): void {
  const join = drawJoin(turn)
  const assignments = join && drawAssignments(turn, join.columns)
  if (!join || !assignments) return
  const query = builder
    .updateTable(turn.table.name)
    .set(assignments)
    .from(join.relation)
    .where(join.on)
  sendWrite(turn, turn.dice.chance(1, 2) ? query : query.where(drawCondition(turn, join.columns)))
}

function updateTuple(turn: Turn): void {
  const assignments = drawAssignments(turn) ?? {}
  const names = Object.keys(assignments)
  if (names.length < 2) return
  const set = sql`(${joinNames(names)}) = (${sql.join(Object.values(assignments))})`
  sendWrite(turn, sql`UPDATE ${sql.table(turn.table.name)} SET ${set} WHERE ${drawFilter(turn)}`)
}

function moveKey(turn: Turn): void {
  const { table, dice } = turn
  const column = pickAny(
    dice,
    listStored(table).filter((one) => isComparable(one) && isInKey(table, one)),
  )
  if (!column) return
  const value = () => sql.val(drawNonNull(turn, column))
  sendWrite(
    turn,
    builder.updateTable(table.name).set(column.name, value()).where(column.name, '=', value()),
  )
}

function addDeleteStatement(turn: Turn): void {
  const query = builder.deleteFrom(turn.table.name)
  const isAll = turn.dice.chance(1, 8)
  sendWrite(turn, isAll ? query : query.where(drawFilter(turn)))
  if (isAll) resetKeyCounter(turn)
}

function removeUsing(turn: Turn): void {
  const join = drawJoin(turn)
  if (!join) return
  const query = builder.deleteFrom(turn.table.name).using(join.relation).where(join.on)
  sendWrite(turn, query.where(drawCondition(turn, join.columns)))
}

function addTruncateStatement(turn: Turn): void {
  const { world, table } = turn
  // In PostgreSQL, TRUNCATE waits for readers and ignores their snapshots.
  if (world.language.isShared && (world.open.size > 0 || isParent(turn))) return
  sendDdl(turn, sql`TRUNCATE ${sql.table(table.name)}`)
  resetKeyCounter(turn)
}

function resetKeyCounter({ world, table }: Turn): void {
  world.nextKeys.delete(table.id)
}
