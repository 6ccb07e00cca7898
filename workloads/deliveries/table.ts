import {
  COLUMN_TYPES,
  columnType,
  type Dice,
  drawPresent,
  drawValue,
  filterSharedTypes,
  freshNumber,
  literal,
  plainColumns,
  reach,
  type ScalarType,
  statement,
  type TrackedColumn,
  type TrackedTable,
  type TypedText,
  withColumn,
  withoutColumn,
} from '../../src/building-blocks.js'
import { addStatement, type DeliveryPlanState, HOME } from './world.js'

const COLUMNS_MIN = 3
const COLUMNS_MAX = 6
const ROWS_MIN = 4
const ROWS_MAX = 9

export function createInitialTable(world: DeliveryPlanState, dice: Dice): DeliveryPlanState {
  const count = COLUMNS_MIN + dice.below(COLUMNS_MAX - COLUMNS_MIN + 1)
  const plain = Array.from({ length: count }, () => drawColumn(world, dice))
  const key: TrackedColumn = { name: 'k', type: 'INTEGER', role: 'key' }
  createTable(world, { name: 't', columns: [key, ...plain] })
  fillTable(world, dice)
  return world
}

/** Types that clients send in every format. Half of all draws pick one of these. */
const COMMON = [
  ...['VARCHAR', 'VARCHAR', 'BIGINT', 'INTEGER', 'SMALLINT', 'DOUBLE', 'FLOAT', 'BOOLEAN'],
  ...['DECIMAL(18,2)', 'DECIMAL(38,10)', 'TIMESTAMP', 'TIMESTAMP WITH TIME ZONE', 'DATE', 'TIME'],
  ...['INTERVAL', 'UUID', 'BLOB', 'JSON', 'INTEGER[]', 'VARCHAR[]', 'BOOLEAN[]'],
]

export function drawType(world: DeliveryPlanState, dice: Dice): ScalarType {
  const type = dice.chance(1, 2)
    ? columnType(dice.pick(COMMON))
    : dice.pick(filterSharedTypes(COLUMN_TYPES, world.context))
  reach(world, type.feature)
  return type
}

function drawColumn(world: DeliveryPlanState, dice: Dice): TrackedColumn {
  const type = drawType(world, dice)
  return { name: `c${freshNumber(world)}`, type: type.name, role: 'plain' }
}

function createTable(world: DeliveryPlanState, table: TrackedTable): void {
  const columns = table.columns.map(
    ({ name, type, role }) => `${name} ${type}${role === 'key' ? ' PRIMARY KEY' : ''}`,
  )
  addStatement(
    world,
    statement(`CREATE TABLE ${table.name} (${columns.join(', ')})`, { expect: 'ok' }),
  )
  world.table = table
  world.rowCount = 0
}

function fillTable(world: DeliveryPlanState, dice: Dice): void {
  const count = ROWS_MIN + dice.below(ROWS_MAX - ROWS_MIN + 1)
  const rows = Array.from({ length: count }, (_, index) => {
    const values = plainColumns(world.table).map((column) =>
      drawColumnValueSql(column, index, dice),
    )
    return `(${[index + 1, ...values].join(', ')})`
  })
  const text = `INSERT INTO ${world.table.name} VALUES ${rows.join(', ')}`
  addStatement(world, statement(text, { expect: 'ok' }), HOME)
  world.rowCount = count
}

function drawColumnValueSql({ type }: TrackedColumn, rowIndex: number, dice: Dice): string {
  if (rowIndex === 0) return 'NULL'
  const expressions = BY_EXPRESSION[type]
  if (expressions && dice.chance(1, 2)) return dice.pick(expressions)
  return literal(drawValue(columnType(type), dice))
}

/** Expressions for values that cannot be produced by casting a string. */
const BY_EXPRESSION: Readonly<Record<string, readonly string[]>> = {
  VARIANT: [
    '42::VARIANT',
    '1.50::DECIMAL(9,2)::VARIANT',
    '[1, NULL, 3]::VARIANT',
    "{'a': 1, 'b': [true, NULL]}::VARIANT",
    "DATE '2024-02-29'::VARIANT",
    'true::VARIANT',
  ],
  'UNION(num INTEGER, str VARCHAR)': [
    'union_value(num := 7)::UNION(num INTEGER, str VARCHAR)',
    "union_value(str := '7')::UNION(num INTEGER, str VARCHAR)",
    'union_value(num := NULL)::UNION(num INTEGER, str VARCHAR)',
  ],
}

export function selectList({ columns }: TrackedTable): string {
  return columns.flatMap(({ name, type }) => [name, ...buildTypeTagColumns(name, type)]).join(', ')
}

function buildTypeTagColumns(name: string, type: string): readonly string[] {
  if (type.startsWith('UNION')) return [`union_tag(${name}) AS ${name}_tag`]
  return type === 'VARIANT' ? [`variant_typeof(${name}) AS ${name}_type`] : []
}

const KEY_TYPES = ['INTEGER', 'INTEGER', 'BIGINT', 'BIGINT', 'SMALLINT', 'DECIMAL(18,2)', 'DOUBLE']

export function drawTypedKey(key: number, dice: Dice): TypedText {
  return { type: dice.pick(KEY_TYPES), text: String(key) }
}

/** Runs DDL on the table, which may change the columns of a statement that is already prepared. */
export function addRandomTableDdl(world: DeliveryPlanState, dice: Dice): void {
  dice.pick([addColumn, dropColumn, recreateTable, addIndex])(world, dice)
}

function addColumn(world: DeliveryPlanState, dice: Dice): void {
  reach(world, 'ddl-add-column')
  const column = drawColumn(world, dice)
  const fallback = literal(drawPresent(columnType(column.type), dice))
  const text = `ALTER TABLE ${world.table.name} ADD COLUMN ${column.name} ${column.type}`
  addStatement(world, statement(`${text} DEFAULT ${fallback}`, { expect: 'ok' }))
  world.table = withColumn(world.table, column)
}

function dropColumn(world: DeliveryPlanState, dice: Dice): void {
  const plain = plainColumns(world.table)
  if (plain.length < 2) {
    addColumn(world, dice)
    return
  }
  reach(world, 'ddl-drop-column')
  const { name } = dice.pick(plain)
  addStatement(
    world,
    statement(`ALTER TABLE ${world.table.name} DROP COLUMN ${name}`, { expect: 'ok' }),
  )
  world.table = withoutColumn(world.table, name)
}

function recreateTable(world: DeliveryPlanState, dice: Dice): void {
  reach(world, 'ddl-create-again')
  const [key] = world.table.columns
  addStatement(world, statement(`DROP TABLE ${world.table.name}`, { expect: 'ok' }))
  const columns = [...(key ? [key] : []), drawColumn(world, dice), drawColumn(world, dice)]
  createTable(world, { ...world.table, columns })
  fillTable(world, dice)
}

function addIndex(world: DeliveryPlanState, dice: Dice): void {
  const flat = plainColumns(world.table).filter(({ type }) => columnType(type).exact)
  const column = flat.length > 0 ? dice.pick(flat).name : 'k'
  reach(world, 'ddl-create-index')
  const { name } = world.table
  const index = `${name}_${column}_${world.script.steps.length}`
  addStatement(world, statement(`CREATE INDEX ${index} ON ${name} (${column})`))
}
