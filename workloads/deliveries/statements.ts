import {
  type Comparison,
  columnType,
  type Dice,
  drawValue,
  plainColumns,
  reach,
  type TrackedColumn,
} from '../../src/building-blocks.js'
import { ANY_ORDER, ONE_ROW, ORDERED, RETURNED } from '../plan-state.js'
import type { LogicalStatement, ValuePrinter } from './logical.js'
import { drawType, drawTypedKey, selectList } from './table.js'
import type { DeliveryPlanState } from './world.js'

function buildLogicalRead(
  text: (value: ValuePrinter) => string,
  compare: Comparison,
  hasValues = false,
): LogicalStatement {
  return { kind: 'read', text, compare, hasValues, expect: 'ok' }
}

export function drawLogicalRead(world: DeliveryPlanState, dice: Dice): LogicalStatement {
  const reads = [
    buildOrderedTableRead,
    buildSelectStarRead,
    buildUnorderedTableRead,
    drawKeyFilteredRead,
    drawValueEchoRead,
    drawValueEchoRead,
    drawNestedValueRead,
    buildAggregateRead,
    buildEmptyResultRead,
    buildMultiPageRead,
  ]
  return dice.pick(reads)(world, dice)
}

export function buildOrderedTableRead({ table }: DeliveryPlanState): LogicalStatement {
  return buildLogicalRead(
    () => `SELECT ${selectList(table)} FROM ${table.name} ORDER BY k`,
    ORDERED,
  )
}

export function buildSelectStarRead({ table }: DeliveryPlanState): LogicalStatement {
  return buildLogicalRead(() => `SELECT * FROM ${table.name} ORDER BY k`, ORDERED)
}

function buildUnorderedTableRead({ table }: DeliveryPlanState): LogicalStatement {
  return buildLogicalRead(() => `SELECT ${selectList(table)} FROM ${table.name}`, ANY_ORDER)
}

function drawKeyFilteredRead(world: DeliveryPlanState, dice: Dice): LogicalStatement {
  const { table, rowCount } = world
  reach(world, 'value-in-condition')
  const key = drawTypedKey(1 + dice.below(rowCount + 1), dice)
  const operator = dice.pick(['=', '<=', '>'])
  const text = `SELECT ${selectList(table)} FROM ${table.name} WHERE k ${operator} `
  return buildLogicalRead((value) => `${text}${value(key)} ORDER BY k`, ORDERED, true)
}

const ECHOED = 6

function drawValueEchoRead(world: DeliveryPlanState, dice: Dice): LogicalStatement {
  reach(world, 'echo')
  const values = Array.from({ length: ECHOED }, () => drawValue(drawType(world, dice), dice))
  const list = (value: ValuePrinter) => values.map((one, i) => `${value(one)} AS x${i}`).join(', ')
  return buildLogicalRead((value) => `SELECT ${list(value)}`, ONE_ROW, true)
}

function drawNestedValueRead(world: DeliveryPlanState, dice: Dice): LogicalStatement {
  const { table } = world
  reach(world, 'nested-expression')
  const items = plainColumns(table).map(({ name }) =>
    dice.pick([
      `[${name}, NULL] AS ${name}_list`,
      `{'v': ${name}, 'k': k} AS ${name}_struct`,
      `MAP {k: ${name}} AS ${name}_map`,
      `[[${name}]] AS ${name}_lists`,
    ]),
  )
  return buildLogicalRead(
    () => `SELECT ${['k', ...items].join(', ')} FROM ${table.name} ORDER BY k`,
    ORDERED,
  )
}

/**
 * Selects counts, and minima and sums for the types where they are exact. Sums have wider types
 * than their columns.
 */
function buildAggregateRead(world: DeliveryPlanState): LogicalStatement {
  const { table } = world
  reach(world, 'aggregate')
  const items = plainColumns(table).flatMap(({ name, type }) => {
    const { exact, summable } = columnType(type)
    return [
      `count(${name}) AS ${name}_count`,
      ...(exact ? [`min(${name}) AS ${name}_min`] : []),
      ...(summable ? [`sum(${name}) AS ${name}_sum`] : []),
    ]
  })
  return buildLogicalRead(
    () => `SELECT ${['sum(k) AS k_sum', ...items].join(', ')} FROM ${table.name}`,
    ONE_ROW,
  )
}

function buildEmptyResultRead(world: DeliveryPlanState): LogicalStatement {
  const { table } = world
  reach(world, 'no-rows')
  return buildLogicalRead(
    () => `SELECT ${selectList(table)} FROM ${table.name} WHERE k < 0 ORDER BY k`,
    ORDERED,
  )
}

const MANY_ROWS = 40

/** An ordered result that spans several pages for most fetch sizes. */
function buildMultiPageRead(world: DeliveryPlanState): LogicalStatement {
  reach(world, 'many-rows')
  const list = [
    'i',
    "i::VARCHAR || '€' AS s",
    '[i, NULL] AS l',
    '[i % 2 = 0, NULL, i > 9] AS bl',
    'CASE WHEN i % 3 = 0 THEN i::DOUBLE / 7 END AS d',
  ]
  const text = `SELECT ${list.join(', ')} FROM range(${MANY_ROWS}) AS r(i) ORDER BY i`
  return buildLogicalRead(() => text, { rows: 'ordered', because: 'ordered by a key' })
}

export function drawReadBatch(world: DeliveryPlanState, dice: Dice): LogicalStatement {
  const parts = Array.from({ length: 2 + dice.below(2) }, () => drawLogicalRead(world, dice))
  const text = (value: ValuePrinter) => parts.map((part) => part.text(value)).join('; ')
  return { kind: 'batch', text, expect: 'ok' }
}

/** An unused key. It stays unused because every write is rolled back. */
const NEW_KEY = 1_000

interface Writing {
  readonly feature: string
  readonly text: (value: ValuePrinter) => string
}

export function drawLogicalWrite(world: DeliveryPlanState, dice: Dice): LogicalStatement {
  const { feature, text } = dice.pick([drawInsert, drawUpdate, drawDelete])(world, dice)
  const returning = dice.chance(1, 2)
  reach(world, feature, ...(returning ? ['returning'] : []))
  const columns = ['k', ...plainColumns(world.table).map(({ name }) => name)].join(', ')
  return {
    kind: returning ? 'returning' : 'write',
    text: (value) => `${text(value)}${returning ? ` RETURNING ${columns}` : ''}`,
    hasValues: true,
    expect: 'ok',
    compare: returning ? RETURNED : undefined,
  }
}

function drawInsert({ table }: DeliveryPlanState, dice: Dice): Writing {
  const rows = [NEW_KEY, NEW_KEY + 1].map((key) => [
    drawTypedKey(key, dice),
    ...plainColumns(table).map(({ type }) => drawValue(columnType(type), dice)),
  ])
  const list = (value: ValuePrinter) =>
    rows.map((row) => `(${row.map(value).join(', ')})`).join(', ')
  return { feature: 'insert', text: (value) => `INSERT INTO ${table.name} VALUES ${list(value)}` }
}

/** DuckDB cannot update a nested value in place in a table with an index, so the key may change instead. */
function drawUpdate({ table, rowCount }: DeliveryPlanState, dice: Dice): Writing {
  const flat = plainColumns(table).filter(({ type }) => !columnType(type).nested)
  const bound = drawTypedKey(1 + dice.below(rowCount), dice)
  const shift = drawTypedKey(NEW_KEY, dice)
  const set = flat.length > 0 ? setColumn(dice.pick(flat), dice) : undefined
  const text = (value: ValuePrinter) =>
    set
      ? `UPDATE ${table.name} SET ${set(value)} WHERE k <= ${value(bound)}`
      : `UPDATE ${table.name} SET k = k + ${value(shift)} WHERE k = ${value(bound)}`
  return { feature: 'update', text }
}

function setColumn({ name, type }: TrackedColumn, dice: Dice): (value: ValuePrinter) => string {
  const drawn = drawValue(columnType(type), dice)
  return (value) => `${name} = ${value(drawn)}`
}

function drawDelete({ table, rowCount }: DeliveryPlanState, dice: Dice): Writing {
  const bound = drawTypedKey(1 + dice.below(rowCount), dice)
  const operator = dice.pick(['=', '>', '<>'])
  return {
    feature: 'delete',
    text: (value) => `DELETE FROM ${table.name} WHERE k ${operator} ${value(bound)}`,
  }
}
