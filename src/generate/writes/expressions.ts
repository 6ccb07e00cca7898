import { type Expression, expressionBuilder, type SqlBool, sql } from 'kysely'
import { columnType } from '../columns/types.js'
import { RETURNED } from '../comparisons.js'
import { type AnySchema, builder } from '../kysely.js'
import { reach } from '../plan-state.js'
import { pickAny, pickSome } from '../swarm.js'
import type { Query } from './compile.js'
import { buildTypedLiteral, drawCell, drawNonNull, isInteger } from './values.js'
import {
  type Column,
  isInKey,
  listNames,
  listStored,
  listTables,
  sendQuery,
  type Turn,
} from './world.js'

export const eb = expressionBuilder<AnySchema, string>()

/** The columns that an expression may read, with their names qualified as needed. */
export type Scope = readonly Column[]

export function qualifyColumns(relation: string, columns: Scope): Scope {
  return columns.map((column) => ({ ...column, name: `${relation}.${column.name}` }))
}

/** Whether the column can be compared, joined and indexed, and often has equal values. */
export function isComparable({ isSmall, type }: Column): boolean {
  return isSmall && !columnType(type).nested
}

export function listAlike(scope: Scope, { type, isSmall, values }: Column): Scope {
  return scope.filter(
    (other) => other.type === type && other.isSmall === isSmall && other.values === values,
  )
}

/** A condition without subqueries that never fails. */
export function drawCondition(turn: Turn, scope: Scope): Expression<SqlBool> {
  const { dice } = turn
  if (!dice.chance(1, 5)) return drawComparison(turn, scope)
  const parts = [drawComparison(turn, scope), drawComparison(turn, scope)]
  return dice.pick([eb.or(parts), eb.and(parts), eb.not(eb.and(parts))])
}

function drawComparison(turn: Turn, scope: Scope): Expression<SqlBool> {
  const { dice } = turn
  const column = pickAny(dice, scope.filter(isComparable))
  if (!column || dice.chance(1, 6))
    return eb(sql.ref(dice.pick(scope).name), dice.pick(['is', 'is', 'is not'] as const), null)
  const left = sql.ref(column.name)
  const value = () => sql.val(drawNonNull(turn, column))
  const order = () => eb(left, dice.pick(['<', '<=', '>', '>=', '<>'] as const), value())
  return dice.pick<() => Expression<SqlBool>>([
    order,
    order,
    () => eb(left, '=', value()),
    () => eb(left, dice.pick(['in', 'in', 'not in'] as const), [value(), value()]),
    () => eb(left, 'is distinct from', sql.ref(dice.pick(listAlike(scope, column)).name)),
  ])()
}

/** A WHERE condition on the turn's table, which may read any table in a subquery. */
export function drawFilter(turn: Turn): Expression<SqlBool> {
  const { table, dice } = turn
  const column = pickAny(dice, table.columns.filter(isComparable))
  const inner = column && drawSubquery(turn, column)
  if (!inner) return drawCondition(turn, table.columns)
  const outer = sql.ref(`${table.name}.${column.name}`)
  const query = inner.from.select(inner.name)
  if (dice.chance(1, 2)) return eb(outer, dice.pick(['in', 'not in'] as const), query)
  return eb.exists(query.where(sql.ref(inner.name), dice.pick(['=', '<'] as const), outer))
}

function drawSubquery(turn: Turn, column: Column) {
  const { world, dice } = turn
  if (!world.style.traits.has('subquery') || dice.chance(1, 2)) return undefined
  const other = dice.pick(listTables(turn))
  const scope = qualifyColumns('q', other.columns)
  const found = pickAny(dice, listAlike(scope, column))
  if (!found) return undefined
  reach(world, 'subquery')
  const from = selectFrom(`${other.name} as q`).where(drawCondition(turn, scope))
  return { from, name: found.name }
}

export function selectFrom(table: string) {
  return builder.selectFrom(table)
}

/** A value of the column's type. It never fails, but may violate a constraint. */
export function drawScalar(turn: Turn, column: Column, scope: Scope): Expression<unknown> {
  const { dice } = turn
  const other = pickAny(dice, listAlike(scope, column))
  const constant = buildTypedLiteral(turn, drawCell(turn, column))
  if (!other) return constant
  const ref = sql.ref(other.name)
  if (!column.isSmall || dice.chance(1, 2)) return ref
  if (isInteger(column) && dice.chance(1, 2))
    return eb(ref, dice.pick(['+', '-', '%'] as const), sql.lit(1 + dice.below(3)))
  if (dice.chance(1, 2)) return eb.fn('coalesce', [ref, constant])
  return eb.case().when(drawCondition(turn, scope)).then(ref).else(constant).end()
}

export type Assignments = Record<string, Expression<unknown>>

/** A SET list that may read `source`. Undefined if no column can be set. */
export function drawAssignments(turn: Turn, source: Scope = []): Assignments | undefined {
  const { world, table, dice } = turn
  // PostgreSQL checks keys after each row, so the outcome would depend on the order of the rows.
  const setsKeys = !world.language.isShared && dice.chance(1, 3)
  const settable = listStored(table).filter((column) => setsKeys || !isInKey(table, column))
  const first = dice.chance(1, 2) ? pickSome(dice, settable.filter(isInteger), 1) : []
  const columns = [...new Set([...first, ...pickSome(dice, settable, 2)])]
  if (columns.length === 0) return undefined
  if (columns.some((column) => isInKey(table, column))) reach(world, 'key-update')
  return Object.fromEntries(columns.map((one) => [one.name, drawAssigned(turn, one, source)]))
}

function drawAssigned(turn: Turn, column: Column, source: Scope): Expression<unknown> {
  const { table, dice } = turn
  const isJoined = source.length > 0
  if (isJoined && dice.chance(2, 3)) return drawScalar(turn, column, source)
  if (isInteger(column) && dice.chance(1, 2)) {
    const own = sql.ref(isJoined ? `${table.name}.${column.name}` : column.name)
    return eb(own, '+', sql.lit(1 + dice.below(2)))
  }
  if (dice.chance(1, 5)) return sql`DEFAULT`
  const inner = isInteger(column) && !isJoined ? drawSubquery(turn, column) : undefined
  if (inner) return inner.from.select(eb.fn.max(inner.name).as('m'))
  if (dice.chance(2, 3)) return sql.val(drawCell(turn, column))
  return drawScalar(
    turn,
    column,
    isJoined ? qualifyColumns(table.name, table.columns) : table.columns,
  )
}

/** Sends a write, in some cases with RETURNING. The clause is appended as text because some writes are `sql` templates. */
export function sendWrite(turn: Turn, write: Query, canReturn = true): void {
  const { world, table, dice } = turn
  const { traits } = world.style
  const isEnabled =
    world.language.hasReturning && traits.has('returning') && !traits.has('write-many')
  if (!canReturn || !isEnabled || dice.chance(1, 2)) {
    sendQuery(turn, write)
    return
  }
  reach(world, 'returning')
  const columns = dice.chance(1, 2) ? table.columns : pickSome(dice, table.columns)
  const names = listNames(world.language.isShared ? qualifyColumns(table.name, columns) : columns)
  sendQuery(turn, sql`${write} RETURNING ${joinNames(names)}`, { compare: RETURNED })
}

export function joinNames(names: readonly string[]): Expression<unknown> {
  return sql.join(names.map((name) => sql.ref(name)))
}
