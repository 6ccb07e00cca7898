import { sql } from 'kysely'
import { pickAny } from '../swarm.js'
import { type Clause, joinClauses, ref } from './compile.js'
import { drawCondition, drawFilter } from './expressions.js'
import { printTable, printTarget } from './names.js'
import { isComparable, qualifyTarget } from './scope.js'
import { drawJoin, type Join } from './sources.js'
import { drawNonNull } from './values.js'
import { type Action, isInKey, isParent, listStored, sendDdl, type Turn } from './world.js'
import { drawSet, sendWrite } from './write-clauses.js'

export const UPDATES: readonly Action[] = [
  { name: 'update', kind: 'change', weight: 12, run: addUpdateStatement },
  { name: 'update-from', kind: 'change', weight: 3, run: updateFrom },
  { name: 'key-update', kind: 'change', weight: 2, needs: ['keys'], run: moveKey },
  { name: 'delete', kind: 'change', weight: 8, run: addDeleteStatement },
  { name: 'delete-using', kind: 'change', weight: 4, run: removeUsing },
  { name: 'truncate', kind: 'change', weight: 1, run: addTruncateStatement },
]

function addUpdateStatement(turn: Turn): void {
  const set = drawSet(turn)
  if (set)
    sendWrite(turn, [
      'UPDATE',
      printTarget(turn),
      set,
      turn.dice.chance(3, 4) && sql`WHERE ${drawFilter(turn)}`,
    ])
}

function updateFrom(turn: Turn): void {
  const join = drawJoin(turn)
  const set = join && drawSet(turn, join.columns)
  if (join && set)
    sendWrite(turn, ['UPDATE', printTarget(turn), set, 'FROM', drawJoinClauses(turn, join)])
}

function drawJoinClauses(turn: Turn, { relation, on, columns }: Join): Clause {
  const scope = turn.dice.chance(1, 2) ? columns : [...columns, ...qualifyTarget(turn)]
  return joinClauses(
    relation,
    'WHERE',
    on,
    turn.dice.chance(2, 3) && sql`AND ${drawCondition(turn, scope)}`,
  )
}

function moveKey(turn: Turn): void {
  const { table, dice } = turn
  const column = pickAny(
    dice,
    listStored(table).filter((one) => isComparable(one) && isInKey(table, one)),
  )
  if (!column) return
  const equation = () => sql`${ref(column.name)} = ${drawNonNull(turn, column)}`
  sendWrite(turn, ['UPDATE', printTarget(turn), 'SET', equation(), 'WHERE', equation()])
}

function addDeleteStatement(turn: Turn): void {
  const isAll = turn.dice.chance(1, 10)
  sendWrite(turn, ['DELETE FROM', printTarget(turn), !isAll && sql`WHERE ${drawFilter(turn)}`])
  recordDelete(turn, isAll)
  // Later inserts then reuse deleted keys.
  if (isAll || turn.dice.chance(1, 6)) resetKeyCounter(turn)
}

function removeUsing(turn: Turn): void {
  const allowsDuplicates = !turn.world.style.traits.has('write-many') && turn.dice.chance(1, 2)
  const join = drawJoin(turn, { allowsDuplicates })
  if (!join) return
  sendWrite(turn, ['DELETE FROM', printTarget(turn), 'USING', drawJoinClauses(turn, join)])
  recordDelete(turn, false)
}

function addTruncateStatement(turn: Turn): void {
  const { world, table } = turn
  // In PostgreSQL, TRUNCATE waits for readers and ignores their snapshots.
  if (world.language.isShared && (world.open.size > 0 || isParent(turn))) return
  sendDdl(turn, joinClauses('TRUNCATE', turn.dice.chance(1, 3) && 'TABLE', printTable(table)))
  recordDelete(turn, true)
  resetKeyCounter(turn)
}

/** A filter deletes about a third of the rows. */
function recordDelete({ world, table }: Turn, isAll: boolean): void {
  world.fullness.set(table.id, isAll ? 0 : ((world.fullness.get(table.id) ?? 1) * 2) / 3)
  if (isAll) world.bulkRanges.delete(table.id)
}

function resetKeyCounter({ world, table }: Turn): void {
  world.nextKeys.delete(table.id)
}
