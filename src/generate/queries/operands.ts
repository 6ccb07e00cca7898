import type { Dice } from '../dice.js'
import { drawTest } from './conditions.js'
import { drawConversion, isNested } from './conversions.js'
import { buildSchemaScope, type Draft, type Relation, recordFeature, shouldUse } from './draft.js'
import { drawCallOn, drawLiteral, type Operand, wrapInTryKeepingType } from './expressions.js'
import { isComparable, isExact } from './functions/types.js'
import { canUseSubquery, drawScalarSubquery } from './subqueries.js'

/** The longest SQL of a computed column, which a query may repeat many times. */
const COMPUTED_LENGTH_MAX = 160

/** Draws a column of the same type, or a constant if there is none. */
export function drawPeer(
  { dice }: Draft,
  { type, values, hasEdges }: Operand,
  columns: readonly Operand[],
): Operand {
  const same = columns.filter((column) => column.type === type)
  if (same.length > 0) return dice.pick(same)
  return values?.length && dice.chance(5, 6)
    ? { sql: dice.pick(values), type, hasEdges }
    : drawLiteral(type, dice)
}

/** Draws a column or an expression over one. */
export function drawOperand(draft: Draft, columns: readonly Operand[]): Operand {
  const { dice } = draft
  const column = dice.pick(columns)
  if (dice.chance(1, 24)) return drawLiteral(column.type, dice)
  const derived = drawDerived(draft, column, columns)
  if (columns.includes(derived)) return derived
  const rejectsTry = columns.some((one) => one.rejectsTry && derived.sql.includes(one.sql))
  return {
    ...derived,
    rejectsTry,
    values: deriveValues(derived, column, columns) ?? derived.values,
  }
}

function drawDerived(draft: Draft, column: Operand, columns: readonly Operand[]): Operand {
  const { schema, dice } = draft
  if (shouldUse(draft, 'functions', 3))
    return wrapInTryKeepingType(drawCallOn(column, buildSchemaScope(schema, columns), dice))
  if (shouldUse(draft, 'conversion', 3) || dice.chance(1, isNested(column) ? 3 : 16)) {
    const converted = drawConversion(draft, column)
    return dice.chance(1, 4) ? drawConversion(draft, converted) : converted
  }
  return dice.chance(1, 5) ? drawVariation(draft, column, columns) : column
}

/** Applies an expression to its column's values, which gives constants that some rows match. */
function deriveValues(
  { sql }: Operand,
  column: Operand,
  columns: readonly Operand[],
): Operand['values'] {
  const [before = '', after, ...more] = sql.split(column.sql)
  if (after === undefined || more.length > 0 || /^\w/.test(after) || !/^\w+\./.test(column.sql))
    return undefined
  if (
    /^TRY\(|^CASE|^nullif/.test(sql) ||
    columns.some((one) => one !== column && sql.includes(one.sql))
  )
    return undefined
  return column.values?.map((value) => `${before}${value}${after}`)
}

/** Adds or removes NULLs, or does arithmetic. Keeps the type and cannot fail. */
export function drawVariation(draft: Draft, value: Operand, columns: readonly Operand[]): Operand {
  const { dice } = draft
  const { sql, type, hasEdges } = value
  if (/^(?:i32|i64|i128|f64)$/.test(type) && dice.chance(1, 2))
    return { ...value, sql: drawArithmetic(value, dice) }
  if (type.endsWith('[]') && !value.rejectsTry && dice.chance(1, 2))
    return drawLambda(draft, value, columns)
  // DuckDB has no CASE for fixed-size arrays.
  if (!isComparable(value) || /\[\d/.test(type)) return value
  const other = drawPeer(draft, value, dice.chance(1, 2) ? columns : [])
  const varied = dice.pick([
    `coalesce(${sql}, ${other.sql})`,
    `nullif(${sql}, ${other.sql})`,
    `CASE WHEN ${drawTest(draft, other, [value])} THEN ${sql} ELSE ${other.sql} END`,
    `CASE WHEN ${sql} IS NULL THEN ${other.sql} END`,
    ...(isExact(value) && type !== 'json'
      ? [`${dice.pick(['least', 'greatest'])}(${sql}, ${other.sql})`]
      : []),
  ])
  return { ...value, sql: varied, hasEdges: hasEdges || other.hasEdges }
}

function drawArithmetic({ sql, hasEdges }: Operand, dice: Dice): string {
  if (hasEdges) return `(${sql} ${dice.pick(['+ 0', '* 1', '// 1', '// 2', '// -2'])})`
  const [operator, constant] = [dice.pick(['+', '-', '*']), dice.pick([0, 1, 2, 3, -1, -2])]
  return dice.pick([
    `(${sql} ${operator} ${constant})`,
    `(${sql} ${operator} ${constant})`,
    `(${constant} ${operator} ${sql})`,
    `(${sql} ${dice.pick(['//', '%'])} ${constant || 2})`,
    dice.pick([`(- ${sql})`, `abs(${sql})`]),
  ])
}

/** Filters or maps a list with a lambda that can capture columns. */
function drawLambda(draft: Draft, list: Operand, columns: readonly Operand[]): Operand {
  const element = { sql: `e${list.type.length}`, type: list.type.slice(0, -2), hasEdges: true }
  const captured = columns.filter(({ rejectsTry }) => !rejectsTry)
  const [test, body] = [
    drawTest(draft, element, captured),
    drawVariation(draft, element, captured).sql,
  ]
  const sql = draft.dice.pick([
    `list_filter(${list.sql}, lambda ${element.sql}: ${test})`,
    `list_transform(${list.sql}, lambda ${element.sql}: ${body})`,
    `[${body} FOR ${element.sql} IN (${list.sql}) IF ${test}]`,
  ])
  return { sql, type: list.type, hasEdges: true }
}

/** Draws an expression that GROUP BY and ORDER BY do not read as a column position. */
export function drawKey(draft: Draft, column: Operand): Operand {
  const key = draft.dice.chance(1, 2) ? drawOperand(draft, [column]) : column
  // DuckDB 1.5.6 fails with an internal error on unused TRY keys.
  return isExact(key) && key.sql.includes(column.sql) && !key.sql.startsWith('TRY(') ? key : column
}

/** Sometimes lists an expression or a subquery among the columns, so that any clause can use it, and several can share it. */
export function addComputedColumn(draft: Draft, from: Relation, depth: number): Relation {
  if (!shouldUse(draft, 'computed-column', 2)) return from
  const computed = canUseSubquery(draft, from, depth)
    ? drawScalarSubquery(draft, from, 1)
    : drawKey(draft, draft.dice.pick(from.columns))
  if (computed.sql.length > COMPUTED_LENGTH_MAX || from.columns.includes(computed)) return from
  recordFeature(draft, 'computed-column')
  return { ...from, columns: [...from.columns, computed] }
}
