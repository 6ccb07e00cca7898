import { pickAny } from '../swarm.js'
import { drawBlock } from './blocks.js'
import { NEVER_TRUE } from './conditions.js'
import { isNested } from './conversions.js'
import {
  type Block,
  canNest,
  type Draft,
  generateUniqueAlias,
  type Relation,
  recordFeature,
  shouldUse,
} from './draft.js'
import type { Operand } from './expressions.js'
import { isExact } from './functions/types.js'
import { drawJoin, drawLateralJoin } from './joins.js'
import { drawCount } from './limits.js'
import { drawPeer } from './operands.js'
import { OUTER_ROWS_MAX } from './subqueries.js'

export const SMALL_ROWS_MAX = 60
/** Larger relations get no windows or subqueries, which can take quadratic time. */
export const LARGE_ROWS_MAX = 8000
const JOIN_COUNTS = [0, 0, 0, 0, 0, 0, 0, 1, 1, 1, 1, 1, 1, 2, 3]

export function drawFrom(draft: Draft, depth: number): Relation {
  const first = drawInput(draft, depth)
  let left = addAlias(draft, first.sql, first)
  for (let joins = draft.dice.pick(JOIN_COUNTS); joins > 0 && canNest(draft, 1); joins -= 1) {
    if (depth > 0 && left.rows <= OUTER_ROWS_MAX && shouldUse(draft, 'lateral-join', 2)) {
      left = drawLateralJoin(draft, left, depth)
      continue
    }
    // Repeating a subquery gives the optimizer a common subplan. Window names must be unique.
    const isRepeated = shouldUse(draft, 'self-join', 3) && !first.sql.includes(' WINDOW ')
    const right = isRepeated ? addAlias(draft, first.sql, first) : drawRightSide(draft, depth)
    left = drawJoin(draft, { left, right, depth }) ?? left
  }
  return left
}

function drawRightSide(draft: Draft, depth: number): Relation {
  const left = drawSource(draft, depth)
  const join =
    shouldUse(draft, 'nested-join', 4) &&
    drawJoin(draft, { left, right: drawSource(draft, 0), depth: 0 })
  if (!join) return left
  recordFeature(draft, 'join-nested')
  return { ...join, sql: `(${join.sql})` }
}

export function drawSource(draft: Draft, depth: number): Relation {
  if (shouldUse(draft, 'values', 5)) return drawInlineSource(draft)
  const input = drawInput(draft, depth)
  return addAlias(draft, input.sql, input)
}

/** Draws a table, view, CTE or subquery, without an alias. */
function drawInput(draft: Draft, depth: number): Block {
  const { dice, schema, ctes, outer } = draft
  if (shouldUse(draft, 'empty', draft.used.aliases === 0 ? 30 : 12)) {
    recordFeature(draft, 'provably-empty')
    const input = drawInput(draft, depth)
    const clause = dice.chance(1, 4) ? 'LIMIT 0' : `WHERE ${dice.pick(NEVER_TRUE)}`
    return { ...input, sql: `(SELECT * FROM ${input.sql} AS e ${clause})` }
  }
  const isAffordable = ({ rows }: Block) => outer.length === 0 || rows <= OUTER_ROWS_MAX
  if (ctes.some(isAffordable) && dice.chance(2, 3)) return dice.pick(ctes.filter(isAffordable))
  if (canNest(draft, depth) && dice.chance(2, 5)) {
    recordFeature(draft, 'subquery-in-from')
    const block = drawBlock(draft, depth - 1)
    return { ...block, sql: `(${block.sql})` }
  }
  const tables = schema.views.length > 0 && dice.chance(1, 6) ? schema.views : schema.tables
  const inputs = tables.map((table) => ({ ...table, sql: table.name }))
  return dice.pick(inputs.some(isAffordable) ? inputs.filter(isAffordable) : inputs)
}

export function drawKeyedSource(draft: Draft): Relation {
  const keyed = draft.schema.tables.filter(({ keys }) => keys !== undefined)
  const table = draft.dice.pick(keyed)
  return addAlias(draft, table.name, table)
}

export function addAlias(
  draft: Draft,
  sql: string,
  {
    columns,
    keys,
    rows,
  }: Pick<Relation, 'keys' | 'rows'> & { readonly columns: readonly Operand[] },
): Relation {
  const alias = generateUniqueAlias(draft)
  return {
    sql: `${sql} AS ${alias}`,
    columns: qualifyColumns(columns, alias),
    keys: keys?.map((key) => `${alias}.${key}`),
    rows,
  }
}

const known = new WeakMap<readonly Operand[], Map<string, readonly Operand[]>>()

/**
 * Returns the columns as `alias.name`. Cached, because a plan reads each table dozens of times,
 * mostly under the same alias.
 */
function qualifyColumns(columns: readonly Operand[], alias: string): readonly Operand[] {
  const byAlias = known.getOrInsertComputed(columns, () => new Map<string, readonly Operand[]>())
  const named =
    byAlias.get(alias) ?? columns.map((column) => ({ ...column, sql: `${alias}.${column.sql}` }))
  byAlias.set(alias, named)
  return named
}

function drawInlineSource(draft: Draft): Relation {
  const { dice } = draft
  const alias = generateUniqueAlias(draft)
  const column = (type: string, hasEdges = false) => ({ sql: `${alias}.x`, type, hasEdges })
  const count = 1 + dice.below(5)
  if (dice.chance(1, 3)) {
    recordFeature(draft, 'table-function')
    const call = dice.pick(['range', 'generate_series'])
    const bounds = dice.pick([
      `${count}`,
      `${count}, 0, -1`,
      `-2, ${count}, 2`,
      `0, ${drawCount(draft, count, draft.outer)}`,
    ])
    const sql = `${call}(${bounds}) AS ${alias}(x)`
    return { sql, columns: [column('i64')], keys: [`${alias}.x`], rows: count + 1 }
  }
  const like: Operand =
    pickAny(dice, dice.pick(draft.schema.tables).columns.filter(isExact)) ?? column('i32')
  const { type } = like
  const drawn = Array.from({ length: count }, () =>
    drawPeer(draft, like, dice.chance(1, 4) ? draft.outer : []),
  )
  const columns = [
    column(
      type,
      drawn.some(({ hasEdges }) => hasEdges),
    ),
  ].map((one) => ({ ...one, values: like.values }))
  const values = drawn.map(({ sql }) => sql)
  if (!isNested(like) && dice.chance(1, 2)) {
    recordFeature(draft, 'unnest')
    const sql = `unnest([${values.join(', ')}]) AS ${alias}(x)`
    return { sql, columns, keys: undefined, rows: count }
  }
  recordFeature(draft, 'values-list')
  const sql = `(VALUES ${values.map((value) => `(${value})`).join(', ')}) AS ${alias}(x)`
  return { sql, columns, keys: undefined, rows: count }
}
