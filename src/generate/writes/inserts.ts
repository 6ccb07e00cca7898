import { type OnConflictBuilder, sql } from 'kysely'
import type { TypedText } from '../columns/scalar.js'
import { type AnySchema, builder } from '../kysely.js'
import { reach } from '../plan-state.js'
import { pickAny, shuffle } from '../swarm.js'
import {
  drawAssignments,
  drawCondition,
  drawScalar,
  qualifyColumns,
  sendWrite,
} from './expressions.js'
import { readTable } from './reads.js'
import { drawJoin, selectManyRows } from './sources.js'
import {
  CHECK_LIMIT,
  DOMAIN_SIZE,
  drawCell,
  drawNewRow,
  drawPositions,
  drawRow,
  getValue,
} from './values.js'
import {
  type Action,
  type Column,
  isInKey,
  listKeys,
  listNames,
  listStored,
  sendQuery,
  type Turn,
} from './world.js'

export const INSERTS: readonly Action[] = [
  { name: 'insert', kind: 'insert', weight: 12, run: insertValues },
  { name: 'insert-select', kind: 'insert', weight: 3, run: insertSelect },
  { name: 'insert-by-name', kind: 'insert', weight: 1, needs: ['duckdb'], run: insertByName },
  {
    name: 'insert-or-ignore',
    kind: 'insert',
    weight: 2,
    needs: ['keys', 'duckdb'],
    run: defineUpsertAction((insert) => insert.orIgnore()),
  },
  {
    name: 'insert-or-replace',
    kind: 'change',
    weight: 4,
    needs: ['keys', 'duckdb'],
    run: defineUpsertAction((insert, { table }) =>
      listKeys(table).length === 1 ? insert.orReplace() : undefined,
    ),
  },
  {
    name: 'on-conflict-nothing',
    kind: 'insert',
    weight: 4,
    needs: ['keys'],
    run: defineUpsertAction(addOnConflictDoNothing),
  },
  {
    name: 'on-conflict-update',
    kind: 'change',
    weight: 9,
    needs: ['keys'],
    run: defineUpsertAction(addOnConflictDoUpdate),
  },
]

const ROWS_MAX = 4

type Rows = readonly (readonly (TypedText | 'default')[])[]
type Insert = ReturnType<typeof buildInsert>

function buildInsert({ table }: Turn, columns: readonly Column[], rows: Rows) {
  const toEntry = (cell: Rows[number][number], index: number) => [
    columns[index]?.name,
    cell === 'default' ? sql`DEFAULT` : sql.val(cell),
  ]
  return builder
    .insertInto(table.name)
    .values(rows.map((row) => Object.fromEntries(row.map(toEntry))))
}

/** Gives a new table its first rows. */
export function fillTable(turn: Turn): void {
  const columns = listStored(turn.table)
  const length = drawFirstRowCount(turn)
  const rows = Array.from({ length }, () => drawNewRow(turn, columns))
  if (length > 0) sendQuery(turn, buildInsert(turn, columns, rows))
  insertMany(turn)
}

function drawFirstRowCount({ world, dice }: Turn): number {
  if (world.style.isSparse) return 1 + dice.below(2)
  // A parent table needs the whole domain, or most writes to its children fail.
  const isFull = world.style.traits.has('foreign-key') || dice.chance(2, 3)
  return isFull ? DOMAIN_SIZE : dice.below(DOMAIN_SIZE)
}

function insertMany(turn: Turn): boolean {
  const { world, table, dice } = turn
  const query = world.style.traits.has('write-many') && dice.chance(2, 3) && selectManyRows(turn)
  if (query) sendQuery(turn, builder.insertInto(table.name).expression(query))
  return Boolean(query)
}

/** All stored columns, or some in random order. */
function drawColumns({ table, dice }: Turn): readonly Column[] {
  const stored = listStored(table)
  if (dice.chance(2, 3)) return stored
  return shuffle(dice, stored).filter(
    (column, index) =>
      index === 0 || column.isRequired || isInKey(table, column) || dice.chance(1, 2),
  )
}

/** Rows for a plain INSERT or COPY: new rows, a row whose key may be taken, or new rows around an invalid one. */
export function drawRows(turn: Turn, columns: readonly Column[]): TypedText[][] {
  const { world, table, dice } = turn
  if (dice.chance(1, 4)) return [columns.map((column) => drawCell(turn, column))]
  const rows = Array.from({ length: 1 + dice.below(ROWS_MAX) }, () => drawNewRow(turn, columns))
  if (listKeys(table).length === 0 && dice.chance(1, 2)) {
    reach(world, 'duplicate-rows')
    rows.push(dice.pick(rows))
  }
  const flaw =
    dice.chance(1, 4) &&
    pickAny(
      dice,
      columns.flatMap((column, index) =>
        listViolations(turn, column).map((value) => ({ index, value })),
      ),
    )
  if (!flaw) return rows
  reach(world, 'invalid-row')
  return rows.toSpliced(1, 0, drawNewRow(turn, columns).with(flaw.index, flaw.value))
}

function listViolations(turn: Turn, column: Column): readonly TypedText[] {
  return [
    ...(column.isRequired ? [{ type: column.type, text: null }] : []),
    ...(isInKey(turn.table, column) ? [getValue(turn, column, 0)] : []),
    ...(column.usedBy ? [getValue(turn, column, CHECK_LIMIT)] : []),
  ]
}

function insertValues(turn: Turn): void {
  const { table, dice } = turn
  if (dice.chance(1, 20)) {
    sendWrite(turn, builder.insertInto(table.name).defaultValues())
    return
  }
  const columns = drawColumns(turn)
  const mayDefault = columns.map((column) => !isInKey(table, column) && dice.chance(1, 4))
  const rows = drawRows(turn, columns).map((row) =>
    row.map((cell, index) => (mayDefault[index] && dice.chance(1, 2) ? 'default' : cell)),
  )
  sendWrite(turn, buildInsert(turn, columns, rows))
}

/** Sorted by a unique column, because the order decides which of two conflicting rows is kept. */
function drawSelect(turn: Turn, columns: readonly Column[]) {
  const join = drawJoin(turn)
  if (!join) return undefined
  const key = sql.ref(join.key)
  const drawItem = (column: Column) =>
    column === join.target ? key : drawScalar(turn, column, join.columns)
  return builder
    .selectFrom(join.relation)
    .select(columns.map((column) => sql`${drawItem(column)}`.as(column.name)))
    .where(key, 'is not', null)
    .$if(turn.dice.chance(1, 2), (query) => query.where(drawCondition(turn, join.columns)))
    .orderBy(key)
}

function buildInsertSelect(turn: Turn): Insert | undefined {
  const columns = drawColumns(turn)
  const query = drawSelect(turn, columns)
  return query && builder.insertInto(turn.table.name).columns(listNames(columns)).expression(query)
}

function insertSelect(turn: Turn): void {
  const insert = !insertMany(turn) && buildInsertSelect(turn)
  if (insert) sendWrite(turn, insert)
}

function insertByName(turn: Turn): void {
  const { table, dice } = turn
  const query = drawSelect(turn, shuffle(dice, drawColumns(turn)))
  if (!query) return
  const insert = builder.insertInto(table.name).expression(sql`BY NAME ${query}`)
  const isUpsert = listKeys(table).length > 0 && dice.chance(2, 3)
  sendWrite(turn, isUpsert ? addOnConflictDoNothing(insert, turn) : insert)
}

/** Falls back to a plain INSERT if the table does not have the keys that the clause needs. */
function defineUpsertAction(
  addClause: (insert: Insert, turn: Turn) => Insert | undefined,
): Action['run'] {
  return (turn) => {
    const isFree = !turn.world.language.isShared && turn.dice.chance(1, 2)
    const insert = listKeys(turn.table).length > 0 && addClause(buildColliding(turn, isFree), turn)
    if (insert) sendWrite(turn, insert)
    else insertValues(turn)
    // The row count does not show which of two colliding rows was kept.
    if (insert && isFree) readTable(turn)
  }
}

/** With `isFree`, rows may be invalid or collide with each other, which PostgreSQL treats differently. */
function buildColliding(turn: Turn, isFree: boolean): Insert {
  const { dice } = turn
  const selected = isFree && dice.chance(1, 2) && buildInsertSelect(turn)
  if (selected) return selected
  const columns = drawColumns(turn)
  const rows = drawPositions(dice, ROWS_MAX + 1).map((position) =>
    isFree ? columns.map((column) => drawCell(turn, column)) : drawRow(turn, columns, position),
  )
  return buildInsert(turn, columns, rows)
}

function addTarget(conflict: OnConflictBuilder<AnySchema, string>, { table, dice }: Turn) {
  return conflict.columns(shuffle(dice, dice.pick(listKeys(table))))
}

function addOnConflictDoNothing(insert: Insert, turn: Turn): Insert {
  return insert.onConflict((conflict) =>
    (turn.dice.chance(1, 3) ? addTarget(conflict, turn) : conflict).doNothing(),
  )
}

function addOnConflictDoUpdate(insert: Insert, turn: Turn): Insert | undefined {
  const { world, table, dice } = turn
  const excluded = qualifyColumns('excluded', listStored(table))
  const assignments = drawAssignments(turn, excluded)
  if (!assignments) return undefined
  const isImplied = !world.language.isShared && listKeys(table).length === 1 && dice.chance(1, 4)
  return insert.onConflict((conflict) => {
    const update = (isImplied ? conflict : addTarget(conflict, turn)).doUpdateSet(assignments)
    const scope = [...excluded, ...qualifyColumns(table.name, listStored(table))]
    return dice.chance(1, 2) ? update.where(drawCondition(turn, scope)) : update
  })
}
