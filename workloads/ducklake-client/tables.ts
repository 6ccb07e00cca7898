import { freshNumber } from '../../src/building-blocks.js'
import {
  drawBoundaryType,
  drawDefault,
  drawNestedType,
  drawSmallType,
  type LakeColumn,
  type LakeType,
  printType,
} from './column-types.js'
import { drawKeyFilter } from './filters.js'
import { selectManyRows } from './rows.js'
import {
  type Actions,
  emitStatement,
  LAKE,
  type LakeTable,
  listTables,
  qualifyTableName,
  replaceTable,
  shouldUseFeature,
  type Turn,
} from './state.js'

/** Names are few, so that dropped and renamed objects are followed by others of the same name. */
const TABLE_NAMES = ['t1', 't2', 't3', 't4']
const COLUMN_NAMES = ['c1', 'c2', 'c3', 'c4', 'c5', 'c6']

type Author = Omit<Turn, 'table'>

export const TABLE_DDL: Actions = {
  'create-table': (turn) => createTable(turn),
  'create-table-as': (turn) => {
    const table = drawTable(turn)
    if (!table) return
    const isCopy = turn.dice.chance(1, 2)
    const copy = `SELECT * FROM ${qualifyTableName(turn.table)} WHERE ${drawKeyFilter(turn.dice)}`
    emitStatement(
      turn,
      `CREATE TABLE ${qualifyTableName(table)} AS ${isCopy ? copy : selectManyRows({ ...turn, table })}`,
    )
    replaceTable(turn, undefined, isCopy ? { ...table, columns: turn.table.columns } : table)
  },
  'replace-table': (turn) => {
    const name = qualifyTableName(turn.table)
    emitStatement(
      turn,
      `CREATE OR REPLACE TABLE ${name} AS SELECT * FROM ${name} WHERE ${drawKeyFilter(turn.dice)}`,
    )
    replaceTable(turn, turn.table, { ...turn.table, id: freshNumber(turn.state) })
  },
  'drop-table': (turn) => {
    emitStatement(turn, `DROP TABLE ${qualifyTableName(turn.table)}`)
    replaceTable(turn, turn.table)
  },
  'rename-table': (turn) => {
    const name = findFreeName(TABLE_NAMES, listTables(turn))
    if (!name) return
    emitStatement(turn, `ALTER TABLE ${qualifyTableName(turn.table)} RENAME TO ${name}`)
    replaceTable(turn, turn.table, { ...turn.table, name })
  },
}

export const OTHER_DDL: Actions = {
  'create-schema': (turn) => {
    if (turn.state.transactions.size > 0) return
    const name = `s${freshNumber(turn.state)}`
    emitStatement(turn, `CREATE SCHEMA ${LAKE}.${name}`)
    turn.state.schemas.push(name)
    createTable(turn)
  },
  'create-view': (turn) => {
    const name = `${LAKE}.main.v${turn.dice.below(2)}`
    const query = `SELECT k, count(*) AS row_count FROM ${qualifyTableName(turn.table)} GROUP BY k`
    emitStatement(turn, `CREATE OR REPLACE VIEW ${name} AS ${query}`)
    emitStatement(turn, `SELECT * FROM ${name}`)
  },
  'create-macro': (turn) => {
    const name = `${LAKE}.main.m${freshNumber(turn.state)}`
    emitStatement(turn, `CREATE MACRO ${name}(x, y := ${turn.dice.below(9)}) AS x + y`)
    emitStatement(turn, `SELECT ${name}(1) AS one, ${name}(1, y := 2) AS two`)
  },
  comment: (turn) => {
    const { table, dice } = turn
    const text = dice.chance(1, 4) ? 'NULL' : `'it''s "comment" ${freshNumber(turn.state)}, ü'`
    const column = `COLUMN ${qualifyTableName(table)}.${dice.pick(table.columns).name}`
    emitStatement(
      turn,
      `COMMENT ON ${dice.pick([`TABLE ${qualifyTableName(table)}`, column])} IS ${text}`,
    )
  },
}

export function createTable(turn: Author): void {
  const table = drawTable(turn)
  if (!table) return
  const columns = table.columns.map((column) => ({
    ...column,
    isRequired: shouldUseFeature(turn, 'not-null'),
  }))
  emitStatement(
    turn,
    `CREATE TABLE ${qualifyTableName(table)} (${columns.map((column) => defineColumn(column, turn)).join(', ')})`,
  )
  replaceTable(turn, undefined, { ...table, columns })
}

function drawTable(turn: Author): LakeTable | undefined {
  const { state, dice } = turn
  const name = findFreeName(TABLE_NAMES, listTables(turn))
  const columns: LakeColumn[] = []
  for (let left = dice.pick([0, 1, 1, 2, 3]); left > 0; left -= 1)
    columns.push({ name: drawColumnName(columns, turn), type: drawType(turn) })
  columns.splice(dice.pick([0, 0, 1]), 0, { name: 'k', type: { kind: 'small', name: 'INTEGER' } })
  return name
    ? { id: freshNumber(state), schema: dice.pick(state.schemas), name, columns }
    : undefined
}

export function drawType(turn: Author): LakeType {
  if (shouldUseFeature(turn, 'nested-types')) return drawNestedType(turn.dice)
  return shouldUseFeature(turn, 'boundary-values')
    ? drawBoundaryType(turn.dice)
    : drawSmallType(turn.dice)
}

export function drawColumnName(taken: readonly LakeColumn[], turn: Author): string {
  if (shouldUseFeature(turn, 'quoted-names')) return `"c ${freshNumber(turn.state)}'s"`
  return findFreeName(COLUMN_NAMES, taken) ?? `d${freshNumber(turn.state)}`
}

export function defineColumn({ name, type, isRequired }: LakeColumn, turn: Author): string {
  const value = shouldUseFeature(turn, 'defaults') && drawDefault(type, turn.dice)
  return `${name} ${printType(type)}${value ? ` DEFAULT ${value}` : ''}${isRequired ? ' NOT NULL' : ''}`
}

export function findFreeName(
  names: readonly string[],
  taken: readonly { readonly name: string }[],
): string | undefined {
  return names.find((name) => taken.every((other) => other.name !== name))
}
