import { type MergeResult, sql, type WheneableMergeQueryBuilder } from 'kysely'
import { type AnySchema, builder } from '../kysely.js'
import { reach } from '../plan-state.js'
import {
  drawAssignments,
  drawCondition,
  drawScalar,
  qualifyColumns,
  sendWrite,
} from './expressions.js'
import { drawJoin, type Join } from './sources.js'
import { type Action, type Column, isInKey, listKeys, listStored, type Turn } from './world.js'

export const MERGES: readonly Action[] = [
  { name: 'merge', kind: 'change', weight: 10, run: addMergeStatement },
  { name: 'merge-shorthand', kind: 'change', weight: 2, needs: ['duckdb'], run: mergeShorthand },
]

type Merge = WheneableMergeQueryBuilder<AnySchema, string, string, MergeResult>

function addMergeStatement(turn: Turn): void {
  const { world, table, dice } = turn
  const { isShared } = world.language
  const join = drawJoin(turn)
  // In PostgreSQL, the order of the rows decides whether one branch frees a key for another.
  if (!join || (isShared && listKeys(table).some((key) => !key.includes(join.target.name)))) return
  let query = builder.mergeInto(table.name).using(join.relation, (on) => on.on(join.on)) as Merge
  const matchedCount = dice.pick([0, 1, 1, 2, 2, 3])
  const scope = [...join.columns, ...qualifyColumns(table.name, table.columns)]
  for (let left = matchedCount; left > 0; left -= 1) {
    const isLast = left === 1 && dice.chance(1, 3)
    const branch = isLast ? query.whenMatched() : query.whenMatchedAnd(drawCondition(turn, scope))
    const assignments = dice.chance(3, 5) && drawAssignments(turn, join.columns)
    if (assignments) query = branch.thenUpdateSet(assignments)
    else query = dice.chance(3, 4) ? branch.thenDelete() : branch.thenDoNothing()
  }
  if (matchedCount === 0 || dice.chance(2, 3)) query = addInsert(turn, query, join)
  // PostgreSQL 15 has neither BY SOURCE nor RETURNING.
  if (isShared || dice.chance(3, 4)) sendWrite(turn, query, !isShared)
  else sendWithBySource(turn, query)
}

function addInsert(turn: Turn, query: Merge, join: Join): Merge {
  const { table, dice } = turn
  const drawValue = (column: Column) => {
    if (column === join.target) return sql.ref(join.key)
    return join.isAligned ? sql.ref(`s.${column.name}`) : drawScalar(turn, column, join.columns)
  }
  const columns = listStored(table).filter(
    (one) => one === join.target || one.isRequired || isInKey(table, one) || dice.chance(2, 3),
  )
  const branch = dice.chance(1, 3)
    ? query.whenNotMatchedAnd(drawCondition(turn, join.columns))
    : query.whenNotMatched()
  return branch.thenInsertValues(
    Object.fromEntries(columns.map((one) => [one.name, drawValue(one)])),
  )
}

function sendWithBySource(turn: Turn, query: Merge): void {
  const { world, table, dice } = turn
  reach(world, 'merge-by-source')
  const scope = qualifyColumns(table.name, table.columns)
  const branch = query.whenNotMatchedBySourceAnd(drawCondition(turn, scope))
  const assignments = dice.chance(1, 2) && drawAssignments(turn, scope)
  // RETURNING shows uninitialized memory for such an update: https://github.com/duckdb/duckdb/issues/24666
  if (assignments) sendWrite(turn, branch.thenUpdateSet(assignments), false)
  else sendWrite(turn, branch.thenDelete())
}

const MATCHED = [
  'UPDATE',
  'UPDATE SET *',
  'UPDATE BY NAME',
  'UPDATE BY POSITION',
  'DELETE',
  'ERROR',
]
const NOT_MATCHED = [
  'INSERT',
  'INSERT *',
  'INSERT BY NAME',
  'INSERT BY POSITION',
  'INSERT DEFAULT VALUES',
]

/** DuckDB's forms without column lists, which kysely does not have. */
function mergeShorthand(turn: Turn): void {
  const { table, dice } = turn
  const join = drawJoin(turn)
  if (!join?.isAligned) return
  const on = dice.chance(1, 2) ? sql`ON ${join.on}` : sql`USING (${sql.ref(join.target.name)})`
  const branches = `WHEN MATCHED THEN ${dice.pick(MATCHED)} WHEN NOT MATCHED${dice.pick(['', ' BY TARGET'])} THEN ${dice.pick(NOT_MATCHED)}`
  sendWrite(
    turn,
    sql`MERGE INTO ${sql.table(table.name)} USING ${join.relation} ${on} ${sql.raw(branches)}`,
  )
}
