import { type AliasedExpression, type Expression, type SqlBool, sql } from 'kysely'
import { builder } from '../kysely.js'
import { reach } from '../plan-state.js'
import { pickAny } from '../swarm.js'
import {
  drawCondition,
  eb,
  isComparable,
  joinNames,
  listAlike,
  qualifyColumns,
  type Scope,
  selectFrom,
} from './expressions.js'
import {
  buildTypedLiteral,
  DOMAIN_SIZE,
  drawCell,
  drawPositions,
  drawRow,
  getValue,
  isInteger,
} from './values.js'
import { type Column, isInKey, listNames, listStored, listTables, type Turn } from './world.js'

/** A relation named `s` from which a write reads. */
export interface Source {
  readonly relation: AliasedExpression<Record<string, unknown>, string>
  readonly columns: Scope
  /** Has no duplicates except NULL, so a join on it matches each target row at most once. */
  readonly key: string
  /** It has the target's stored columns, with the same names and in the same order. */
  readonly isAligned: boolean
}

export interface Join extends Source {
  readonly target: Column
  readonly on: Expression<SqlBool>
}

/** Undefined if the table has no column to join on. */
export function drawJoin(turn: Turn): Join | undefined {
  const { table, dice } = turn
  const columns = listStored(table).filter(isComparable)
  const keys = columns.filter((column) => isInKey(table, column))
  const target = pickAny(dice, keys.length > 0 && dice.chance(5, 6) ? keys : columns)
  if (!target) return undefined
  const source =
    (dice.chance(1, 2) && drawTableSource(turn, target)) || drawValuesSource(turn, target)
  const on = eb(sql.ref(`${table.name}.${target.name}`), '=', sql.ref(source.key))
  return { ...source, target, on }
}

function drawTableSource(turn: Turn, target: Column): Source | undefined {
  const { dice } = turn
  const other = dice.pick(listTables(turn))
  const alike = listAlike(other.columns, target)
  const key = alike.find(({ isUnique }) => isUnique) ?? pickAny(dice, alike)
  if (!key) return undefined
  const common = { key: `s.${key.name}`, isAligned: false }
  if (key.isUnique) {
    const relation = sql.table(other.name).$castTo<Record<string, unknown>>().as('s')
    return { ...common, relation, columns: qualifyColumns('s', other.columns) }
  }
  const rest = other.columns.filter((column) => column !== key && isInteger(column))
  const relation = selectFrom(other.name)
    .select([key.name, ...rest.map(({ name }) => eb.fn.max(name).as(name))])
    .$if(dice.chance(1, 3), (query) =>
      query.where(drawCondition(turn, qualifyColumns(other.name, other.columns))),
    )
    .groupBy(key.name)
    .as('s')
  return { ...common, relation, columns: qualifyColumns('s', [key, ...rest]) }
}

function drawValuesSource(turn: Turn, target: Column): Source {
  const columns = listStored(turn.table)
  const rows = drawPositions(turn.dice, 7).map((position) => {
    const row = drawRow(turn, columns, position).with(
      columns.indexOf(target),
      getValue(turn, target, position),
    )
    return sql`(${sql.join(row.map((value) => buildTypedLiteral(turn, value)))})`
  })
  const values = sql<Record<string, unknown>>`(VALUES ${sql.join(rows)})`
  const relation = values.as<string>(sql`s(${joinNames(listNames(columns))})`)
  return {
    relation,
    columns: qualifyColumns('s', columns),
    key: `s.${target.name}`,
    isAligned: true,
  }
}

/** Row counts around DuckDB's vector size. */
const MANY_ROWS = [300, 2047, 2049, 4100]
const FIRST_BULK_KEY = 100

/**
 * Builds a query that generates many rows with distinct keys. Returns undefined if a key column is
 * neither a small-domain integer nor a VARCHAR.
 */
export function selectManyRows(turn: Turn) {
  const { world, table, dice } = turn
  const columns = listStored(table)
  const canCount = (column: Column) => isInteger(column) || column.type === 'VARCHAR'
  if (columns.some((column) => isInKey(table, column) && !canCount(column))) return undefined
  reach(world, 'write-many')
  const drawItem = (column: Column) => {
    if (isInKey(table, column)) return sql`i::${sql.raw(column.type)}`
    if (!isInteger(column)) return buildTypedLiteral(turn, drawCell(turn, column))
    const cycle = sql`i % ${sql.lit(DOMAIN_SIZE)}`
    return column.isRequired || dice.chance(1, 2) ? cycle : sql`nullif(${cycle}, 0)`
  }
  const first = FIRST_BULK_KEY + dice.below(3) * Math.max(...MANY_ROWS)
  const [from, to] = [first, first + dice.pick(MANY_ROWS) - 1].map((n) => sql.lit(n))
  return builder
    .selectFrom(sql`generate_series(${from}, ${to})`.as<'r'>(sql`r(i)`))
    .select(columns.map((column) => drawItem(column).as(column.name)))
}
