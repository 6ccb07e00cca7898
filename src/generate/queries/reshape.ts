import { drawLink, drawPredicate } from './conditions.js'
import {
  type Block,
  buildSchemaScope,
  type Draft,
  generateUniqueAlias,
  recordFeature,
  selectFrom,
} from './draft.js'
import {
  drawLiteral,
  drawTypedExpression,
  type Operand,
  wrapInTryKeepingType,
} from './expressions.js'
import { isExact } from './functions/types.js'
import { drawPeer } from './operands.js'
import { drawSource, SMALL_ROWS_MAX } from './relations.js'
import { drawFiltered } from './select.js'
import { canUseSubquery, drawSubqueryTest } from './subqueries.js'

function buildNamedColumn(sql: string, type: string, hasEdges = false): Operand {
  return { sql, type, hasEdges }
}

function drawExact({ dice }: Draft, columns: readonly Operand[]): Operand {
  const exact = columns.filter(isExact)
  return exact.length > 0 ? dice.pick(exact) : drawLiteral('i32', dice)
}

export function drawUnnest(draft: Draft, depth: number): Block {
  const { schema, dice } = draft
  recordFeature(draft, 'unnest')
  const from = drawFiltered(draft, depth)
  const lists = Array.from({ length: 1 + dice.below(2) }, () => {
    const column = dice.pick(from.columns)
    if (column.type.endsWith('[]'))
      return buildNamedColumn(`unnest(${column.sql})`, column.type.slice(0, -2), true)
    const type = dice.pick(['i32', 'i32', 'text', 'date', 'i64', 'i32[]'])
    const list = wrapInTryKeepingType(
      drawTypedExpression(`${type}[]`, buildSchemaScope(schema, from.columns), 1, dice),
    )
    return buildNamedColumn(`unnest(${list.sql})`, type, true)
  })
  return selectFrom([dice.pick(from.columns), ...lists], from.sql, from.rows * 4)
}

export function drawPivot(draft: Draft, depth: number): Block {
  const { dice } = draft
  recordFeature(draft, 'pivot')
  // DuckDB rejects PIVOT in a correlated subquery.
  const from = drawFiltered({ ...draft, outer: [] }, depth)
  const pick = () => drawExact(draft, from.columns)
  const [by, on, value] = [pick(), pick(), pick()]
  const source = `(SELECT ${by.sql} AS g, (${on.sql})::VARCHAR AS p, ${value.sql} AS v FROM ${from.sql})`
  const call = dice.pick([
    buildNamedColumn('count(*)', 'i64'),
    buildNamedColumn('count(v)', 'i64'),
    { ...value, sql: 'max(v)' },
  ])
  const values = `p IN ('1' AS p1, ${dice.pick(["'2'", "'a'", "'true'", 'NULL'])} AS p2)`
  const pivot = dice.chance(1, 2)
    ? `(PIVOT ${source} ON ${values} USING ${call.sql} GROUP BY g)`
    : `${source} PIVOT (${call.sql} FOR ${values} GROUP BY g)`
  const items = [
    { ...by, sql: 'g' },
    { ...call, sql: 'p1' },
    { ...call, sql: 'p2' },
  ]
  return { ...selectFrom(items, pivot, from.rows), keys: ['x0'] }
}

export function drawUnpivot(draft: Draft, depth: number): Block {
  const { dice } = draft
  recordFeature(draft, 'unpivot')
  const from = drawFiltered(draft, depth)
  const [kept, first] = [dice.pick(from.columns), drawExact(draft, from.columns)]
  const second = drawPeer(draft, first, from.columns)
  const source = `(SELECT ${kept.sql} AS g, ${first.sql} AS p, ${second.sql} AS q FROM ${from.sql})`
  const unpivot = dice.chance(1, 2)
    ? `${source} UNPIVOT${dice.pick(['', ' INCLUDE NULLS', ' EXCLUDE NULLS'])} (v FOR n IN (p, q))`
    : `(UNPIVOT ${source} ON p, q INTO NAME n VALUE v)`
  const items = [
    { ...kept, sql: 'g' },
    buildNamedColumn('n', 'text'),
    buildNamedColumn('v', first.type, true),
  ]
  return selectFrom(items, unpivot, from.rows * 2)
}

/** Draws a recursive CTE. A counter bounds its depth, and a step with a join removes duplicates. */
export function drawRecursion(enclosing: Draft, depth: number): Block {
  const draft = excludeAsOfJoins(enclosing)
  const { schema, dice } = draft
  recordFeature(draft, 'cte-recursive')
  const name = `r${generateUniqueAlias(draft)}`
  const from = drawFiltered(draft, depth - 1)
  const start = drawExact(draft, from.columns)
  const [counter, value] = [
    buildNamedColumn(`${name}.n`, 'i32'),
    buildNamedColumn(`${name}.v`, start.type, true),
  ]
  const other = drawSource(draft, depth - 1)
  const hasJoin = other.rows <= SMALL_ROWS_MAX && dice.chance(2, 3)
  const join = hasJoin
    ? ` ${dice.pick(['JOIN', 'LEFT JOIN'])} ${other.sql} ON ${drawLink(draft, [counter, value], other.columns)}`
    : ''
  const next = drawPeer(draft, value, hasJoin ? [value, ...other.columns] : [value])
  const levels = 2 + dice.below(3)
  const isKeyed =
    schema.swarm.sql?.syntax.has('recursive-key-aggregate') &&
    from.rows <= SMALL_ROWS_MAX &&
    dice.chance(1, 3)
  const key = isKeyed ? ` USING KEY (v, ${dice.pick(['min', 'max'])}(n))` : ''
  const union = hasJoin || dice.chance(1, 3) ? 'UNION' : 'UNION ALL'
  const previous = { sql: name, columns: [counter, value], keys: undefined, rows: from.rows }
  const test =
    canUseSubquery(draft, previous, depth) && dice.chance(1, 2)
      ? ` AND ${drawSubqueryTest(draft, previous, 1)}`
      : ''
  const step = `SELECT ${hasJoin && dice.chance(1, 4) ? 'DISTINCT ' : ''}${counter.sql} + 1, ${next.sql} FROM ${name}${join} WHERE ${counter.sql} < ${levels}${test}`
  const body = `SELECT 1, ${start.sql} FROM ${from.sql} ${union} ${step}`
  const where = dice.chance(1, 3) ? ` WHERE ${drawPredicate(draft, [counter, value])}` : ''
  const block = selectFrom(
    [counter, value],
    `${name}${where}`,
    (from.rows + (hasJoin ? other.rows : 0)) * levels,
  )
  return {
    ...block,
    sql: `WITH RECURSIVE ${name}(n, v)${key} AS${dice.pick(['', '', ' MATERIALIZED'])} (${body}) ${block.sql}`,
  }
}

/** DuckDB 1.5.6 corrupts its heap when it rejects an ASOF join in a recursive CTE. Views and CTEs can contain one. */
function excludeAsOfJoins(draft: Draft): Draft {
  const { swarm } = draft.schema
  const constructs = new Set(swarm.constructs)
  if (!constructs.delete('asof-join')) return draft
  return {
    ...draft,
    ctes: [],
    schema: { ...draft.schema, views: [], swarm: { ...swarm, constructs } },
  }
}
