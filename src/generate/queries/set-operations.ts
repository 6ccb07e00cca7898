import { pickSome, shuffle } from '../swarm.js'
import { drawBlock } from './blocks.js'
import { type Block, type Draft, listSql, recordFeature, shouldUse } from './draft.js'
import { isExact } from './functions/types.js'
import { drawFullOrder, drawLimit } from './limits.js'
import { drawProjection, drawSelect } from './select.js'
/** Draws a chain of two or three queries, which may mix operators. */
export function drawSetOperation(draft: Draft, depth: number): Block {
  const { dice } = draft
  const first = depth > 0 ? drawBlock(draft, depth - 1) : drawSelect(draft, 0)
  const others = Array.from({ length: dice.pick([1, 1, 1, 2]) }, () =>
    drawProjection(draft, depth - 1, first.columns),
  )
  return combineBlocks(draft, first, others)
}

/** Joins queries that have the same column types with set operators. */
export function combineBlocks(draft: Draft, first: Block, others: readonly Block[]): Block {
  const { dice } = draft
  const arms = shuffle(dice, [first, ...others])
  const allowsDistinct = first.columns.every(isExact)
  const operators = others.map(() => drawOperator(draft, allowsDistinct))
  const parts = arms.map((arm, at) => {
    const operator = operators[at - 1]
    const sql =
      arm.isSorted || /^WITH|UNION|EXCEPT|INTERSECT/.test(arm.sql) ? `(${arm.sql})` : arm.sql
    if (!operator) return sql
    if (!operator.startsWith('UNION') || at < others.length || !dice.chance(1, 4))
      return `${operator} ${sql}`
    // The columns come in another order, and the missing ones are NULL.
    return `${operator} BY NAME SELECT ${listSql(pickSome(dice, arm.columns)).join(', ')} FROM (${arm.sql})`
  })
  const columns = first.columns.map((column, at) => ({
    ...column,
    hasEdges: arms.some((arm) => arm.columns[at]?.hasEdges),
  }))
  const keys = operators.some((operator) => operator.endsWith('ALL')) ? undefined : listSql(columns)
  const block = {
    sql: parts.join(' '),
    columns,
    keys,
    rows: arms.reduce((sum, { rows }) => sum + rows, 0),
  }
  if (!allowsDistinct || !shouldUse(draft, 'limit', 4)) return block
  const { sql, rows } = drawLimit(draft, block.rows)
  // DuckDB rejects a subquery in the LIMIT of a set operation.
  if (sql.includes('SELECT')) return block
  return {
    ...block,
    sql: `${block.sql} ${drawFullOrder(columns, dice)}${sql}`,
    rows,
    isSorted: true,
  }
}

function drawOperator(draft: Draft, allowsDistinct: boolean): string {
  const { dice } = draft
  const operator = allowsDistinct
    ? dice.pick(['UNION', 'UNION', 'UNION', 'EXCEPT', 'EXCEPT', 'INTERSECT'])
    : 'UNION'
  recordFeature(draft, operator.toLowerCase())
  // DuckDB 1.5.6 fails with a fatal error if an ASOF join reads EXCEPT ALL, even through a view.
  const allowsAll = operator === 'UNION' || !draft.schema.swarm.constructs.has('asof-join')
  return !allowsDistinct || (dice.chance(1, 2) && allowsAll) ? `${operator} ALL` : operator
}
