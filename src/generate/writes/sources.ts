import { type Expression, sql } from 'kysely'
import { pickAny } from '../swarm.js'
import { selectBulkRows } from './bulk-rows.js'
import { joinClauses, joinNames, ref } from './compile.js'
import { drawCondition, eb, selectFrom } from './expressions.js'
import { printTable } from './names.js'
import { isComparable, listAlike, qualifyColumns, type Scope } from './scope.js'
import { buildTypedLiteral, drawPositions, drawRow, getValue, isInteger } from './values.js'
import {
  type Column,
  isInKey,
  listNames,
  listStored,
  listTables,
  type Turn,
  usesTrait,
} from './world.js'

/** A relation named `s` from which a write reads. */
interface Source {
  readonly relation: Expression<unknown>
  readonly columns: Scope
  /** The join column. Unless duplicates were allowed, it matches each target row at most once. */
  readonly key: string
  /** It has the target's stored columns, with the same names and in the same order. */
  readonly isAligned: boolean
}

export interface Join extends Source {
  readonly target: Column
  readonly on: Expression<unknown>
}

/** Undefined if the table has no column to join on. */
export function drawJoin(
  turn: Turn,
  { allowsDuplicates = false, isAligned = false } = {},
): Join | undefined {
  const { world, table, dice } = turn
  const columns = listStored(table).filter(isComparable)
  const keys = columns.filter((column) => isInKey(table, column))
  const target = pickAny(dice, keys.length > 0 && dice.chance(5, 6) ? keys : columns)
  if (!target) return undefined
  const source =
    (!isAligned && dice.chance(1, 2) && drawTableSource(turn, target, allowsDuplicates)) ||
    drawAlignedSource(turn, target)
  const equals =
    source.isAligned && !world.language.isShared && dice.chance(1, 6) ? 'IS NOT DISTINCT FROM' : '='
  const on = joinClauses(ref(`${turn.alias ?? table.name}.${target.name}`), equals, ref(source.key))
  return { ...source, target, on }
}

function drawTableSource(
  turn: Turn,
  target: Column,
  allowsDuplicates: boolean,
): Source | undefined {
  const { world, dice } = turn
  const other = dice.pick(listTables(turn))
  const alike = listAlike(other.columns, target)
  const unique = alike.find(({ isUnique, name }) => isUnique && !world.retyped.has(name))
  const key = (!allowsDuplicates && unique) || pickAny(dice, alike)
  if (!key) return undefined
  const common = { key: `s.${key.name}`, isAligned: false }
  if (unique || allowsDuplicates)
    return {
      ...common,
      relation: sql.raw(`${printTable(other)} AS s`),
      columns: qualifyColumns('s', other.columns),
    }
  const rest = other.columns.filter((column) => column !== key && isInteger(column))
  const query = selectFrom(other)
    .select([key.name, ...rest.map(({ name }) => eb.fn.max(name).as(name))])
    .$if(dice.chance(1, 3), (all) =>
      all.where(drawCondition(turn, qualifyColumns(other.name, other.columns))),
    )
    .groupBy(key.name)
  return {
    ...common,
    relation: sql`${maybeMoveToCte(turn, query)} AS s`,
    columns: qualifyColumns('s', [key, ...rest]),
  }
}

function drawAlignedSource(turn: Turn, target: Column): Source {
  const columns = listStored(turn.table)
  const drawValues = (position: number) => {
    const row = drawRow(turn, columns, position).with(
      columns.indexOf(target),
      getValue(turn, target, position),
    )
    return sql`(${sql.join(row.map((value) => buildTypedLiteral(turn, value)))})`
  }
  const rows =
    (!turn.world.language.isShared &&
      turn.dice.chance(1, 3) &&
      selectBulkRows(turn, columns, target)) ||
    sql`VALUES ${sql.join(drawPositions(turn.dice, 7).map(drawValues))}`
  const relation = sql`${maybeMoveToCte(turn, sql`(${rows})`)} AS s(${joinNames(listNames(columns))})`
  return {
    relation,
    columns: qualifyColumns('s', columns),
    key: `s.${target.name}`,
    isAligned: true,
  }
}

function maybeMoveToCte(turn: Turn, subquery: Expression<unknown>): Expression<unknown> {
  const { ctes, dice } = turn
  if (!ctes || !usesTrait(turn, 'write-with-cte')) return subquery
  const name = `cte${ctes.length}`
  ctes.push(
    joinClauses(name, dice.pick(['AS', 'AS MATERIALIZED', 'AS NOT MATERIALIZED']), subquery),
  )
  return ref(name)
}
