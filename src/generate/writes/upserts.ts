import { sql } from 'kysely'
import { pickSome, shuffle } from '../swarm.js'
import { type Clause, joinClauses, joinNames } from './compile.js'
import { drawCondition } from './expressions.js'
import { drawColumns, drawSelectBody, drawValuesBody, insertValues } from './inserts.js'
import { printTarget } from './names.js'
import { readTable } from './reads.js'
import { qualifyColumns, qualifyTarget, type Scope } from './scope.js'
import { DOMAIN_SIZE, drawCell, drawPositions, drawRow, getValue } from './values.js'
import {
  type Action,
  type Column,
  isInKey,
  listKeys,
  listNames,
  listStored,
  type Table,
  type Turn,
} from './world.js'
import { drawSet, sendWrite } from './write-clauses.js'
export const UPSERTS: readonly Action[] = [
  {
    name: 'insert-or-ignore',
    kind: 'insert',
    weight: 2,
    trait: 'primary-key',
    needs: ['keys', 'duckdb'],
    run: (turn) => sendUpsert(turn, 'INSERT OR IGNORE'),
  },
  {
    name: 'insert-or-replace',
    kind: 'change',
    weight: 4,
    trait: 'primary-key',
    needs: ['keys', 'duckdb'],
    run: insertOrReplace,
  },
  {
    name: 'on-conflict-nothing',
    kind: 'insert',
    weight: 4,
    trait: 'primary-key',
    needs: ['keys'],
    run: (turn) => sendUpsert(turn, 'INSERT', drawDoNothing),
  },
  {
    name: 'on-conflict-update',
    kind: 'change',
    weight: 9,
    trait: 'primary-key',
    needs: ['keys'],
    run: (turn) => sendUpsert(turn, 'INSERT', drawDoUpdate),
  },
]

const ROWS_MAX = 5

function hasOneKey({ keys, indexes }: Table): boolean {
  return keys.length + indexes.filter(({ isUnique }) => isUnique).length === 1
}

function insertOrReplace(turn: Turn): void {
  // With several keys, DuckDB rejects OR REPLACE.
  if (!hasOneKey(turn.table) && turn.dice.chance(11, 12)) sendUpsert(turn, 'INSERT', drawDoUpdate)
  else sendUpsert(turn, 'INSERT OR REPLACE')
}

/** Falls back to a plain INSERT if the table has no key. */
function sendUpsert(
  turn: Turn,
  verb: string,
  drawClause?: (turn: Turn, readable: Scope) => Clause,
): void {
  if (listKeys(turn.table).length === 0) {
    insertValues(turn)
    return
  }
  const isFree = !turn.world.language.isShared && turn.dice.chance(1, 2)
  const columns = drawColumns(turn)
  // After BY NAME, DuckDB's `excluded` has only the given columns.
  const readable = isFree ? columns : listStored(turn.table)
  sendWrite(turn, [
    `${verb} INTO ${printTarget(turn)}`,
    drawColliding(turn, columns, isFree),
    drawClause?.({ ...turn, allowsSubquery: false }, readable),
  ])
  // The row count does not show which of two colliding rows was kept.
  if (isFree) readTable(turn)
}

/** With `isFree`, rows may be invalid or collide with each other, which PostgreSQL treats differently. */
function drawColliding(turn: Turn, chosen: Scope, isFree: boolean): Clause {
  const { world, dice } = turn
  if (isFree && dice.chance(1, 16)) return 'DEFAULT VALUES'
  const selected = isFree && dice.chance(2, 5) && drawSelectBody(turn, chosen)
  if (selected) return selected
  // The table model needs a full read after such rows, which a large table does not get.
  const collides = isFree && !world.style.traits.has('write-many')
  const columns = collides && dice.chance(1, 8) ? pickSome(dice, listStored(turn.table)) : chosen
  // Rows that all conflict with the table never get to conflict with each other.
  const isFresh = collides && dice.chance(1, 2)
  const firstFresh = DOMAIN_SIZE + 3 * dice.below(30)
  const drawValue = (column: Column) =>
    isFresh && isInKey(turn.table, column)
      ? getValue(turn, column, firstFresh + dice.below(3))
      : drawCell(turn, column)
  const rows = drawPositions(dice, ROWS_MAX).map((position) =>
    collides ? columns.map(drawValue) : drawRow(turn, columns, position),
  )
  if (!world.language.isShared) return drawValuesBody(turn, columns, rows)
  return sql`(${joinNames(listNames(columns))}) VALUES ${sql.join(rows.map((row) => sql`(${sql.join(row)})`))}`
}

function drawConflictTarget({ table, dice }: Turn): Clause {
  return sql`(${joinNames(shuffle(dice, dice.pick(listKeys(table))))})`
}

function drawDoNothing(turn: Turn): Clause {
  const { world, table, dice } = turn
  // Adding a key may have failed. Without any, only PostgreSQL accepts the clause without a target.
  const needsTarget = world.language.isShared && !table.columns.some(({ isUnique }) => isUnique)
  return joinClauses(
    'ON CONFLICT',
    (needsTarget || dice.chance(1, 3)) && drawConflictTarget(turn),
    'DO NOTHING',
  )
}

function drawDoUpdate(turn: Turn, readable: Scope): Clause {
  const { world, table, dice } = turn
  const excluded = qualifyColumns('excluded', readable)
  const set = drawSet(turn, excluded)
  if (!set) return drawDoNothing(turn)
  const isImplied = !world.language.isShared && hasOneKey(table) && dice.chance(1, 4)
  const where =
    dice.chance(1, 2) && sql`WHERE ${drawCondition(turn, [...excluded, ...qualifyTarget(turn)])}`
  return joinClauses('ON CONFLICT', !isImplied && drawConflictTarget(turn), 'DO UPDATE', set, where)
}
