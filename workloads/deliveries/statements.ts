import {
  type Comparison,
  columnType,
  createWriteGenerator,
  type Dice,
  drawValue,
  printSql,
  reach,
  statementKind,
} from '../../src/building-blocks.js'
import { ANY_ORDER, ONE_ROW, ORDERED } from '../plan-state.js'
import { drawType, drawTypedKey, listPlainColumns, selectList } from './columns.js'
import type { LogicalStatement, ValuePrinter } from './logical.js'
import { type DeliveryPlanState, KEY_MAX } from './world.js'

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
  const { table } = world
  reach(world, 'value-in-condition')
  const key = drawTypedKey(1 + dice.below(KEY_MAX + 1), dice)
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
  const items = listPlainColumns(table).map(({ name }) =>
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
  const items = listPlainColumns(table).flatMap(({ name, type }) => {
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

/** Any form of write. It may violate the key, and must then fail in every mode. */
export function drawLogicalWrite(
  world: DeliveryPlanState,
  dice: Dice,
): LogicalStatement | undefined {
  const { table, context } = world
  const keys = Array.from({ length: 2 * KEY_MAX }, (_, key) => String(key))
  const columns = table.columns.map((one) =>
    one.name === 'k' ? { ...one, isRequired: true, allowed: keys } : one,
  )
  const write = createWriteGenerator(
    [{ name: table.name, columns, keys: [['k']] }],
    context,
    dice,
  ).draw()
  if (!write) return undefined
  const { sql, compare } = write
  const text = (value: ValuePrinter) => printSql(sql, value)
  reach(world, statementKind(text(() => '')).toLowerCase(), ...(compare ? ['returning'] : []))
  return {
    kind: compare ? 'returning' : 'write',
    text,
    hasValues: text(() => '') !== text(() => '0'),
    compare,
  }
}
