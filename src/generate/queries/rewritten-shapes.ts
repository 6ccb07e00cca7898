import { pickSome } from '../swarm.js'
import { COUNTS } from './aggregates.js'
import { drawBlock } from './blocks.js'
import { drawPredicate, listPairs } from './conditions.js'
import { drawSome } from './constructs.js'
import {
  type Block,
  type Draft,
  drawOrder,
  listSql,
  type Relation,
  recordFeature,
  selectFrom,
} from './draft.js'
import { isExact } from './functions/types.js'
import { drawJoin } from './joins.js'
import { drawKey } from './operands.js'
import { addAlias, drawSource, LARGE_ROWS_MAX } from './relations.js'
import { drawFiltered, drawSelectOver } from './select.js'
import { combineBlocks } from './set-operations.js'
import { drawTwins } from './twins.js'

/** Query shapes that an optimizer rule looks for, and that independent choices rarely assemble. */

function nest(draft: Draft, block: Block): Relation {
  return addAlias(draft, `(${block.sql})`, block)
}

function addFilter(draft: Draft, from: Relation): Relation {
  return { ...from, sql: `${from.sql} WHERE ${drawPredicate(draft, from.columns, 1)}` }
}

/** Filter pushdown and column pruning, through whichever operators the block has. */
export function drawFilterAbove(draft: Draft, block: Block): Block {
  recordFeature(draft, 'filter-pushdown')
  return drawSelectOver(draft, addFilter(draft, nest(draft, block)), 0)
}

/** Reads a CTE twice with different filters, which DuckDB combines and pushes into it. */
export function drawRepeatedReads(draft: Draft, cte: Block): Block {
  const read = () => {
    const source = addAlias(draft, cte.sql, cte)
    const { columns, sql, rows } = draft.dice.chance(3, 4) ? addFilter(draft, source) : source
    return selectFrom(columns, sql, rows)
  }
  return combinePair(draft, [read(), read()])
}

/** Common subplan elimination. */
export function drawTwinSubplans(draft: Draft, depth: number): Block {
  recordFeature(draft, 'twin-subplans')
  return combinePair(
    draft,
    drawTwins(draft, (each) => drawBlock(each, depth - 1)),
  )
}

function combinePair(draft: Draft, [one, other]: readonly [Block, Block]): Block {
  const listTypes = ({ columns }: Block) => columns.map(({ type }) => type).join()
  if (listTypes(one) === listTypes(other) && draft.dice.chance(2, 3))
    return combineBlocks(draft, one, [other])
  const [left, right] = [nest(draft, one), nest(draft, other)]
  return drawSelectOver(draft, drawJoin(draft, { left, right, depth: 0 }) ?? left, 0)
}

/** A filter on a rank, which DuckDB turns into an aggregate. */
export function drawTopPerGroup(draft: Draft, depth: number): Block {
  const { dice } = draft
  const from = drawFiltered(draft, depth - 1)
  const exact = from.columns.filter(isExact)
  if (exact.length === 0) return drawSelectOver(draft, from, 0)
  recordFeature(draft, 'top-per-group')
  const partition = drawSome(exact, dice.pick([0, 1, 1, 2]), dice).map((column) =>
    drawKey(draft, column),
  )
  const keys = from.columns.filter(({ sql }) => from.keys?.includes(sql))
  const isUnique = keys.length > 0 && dice.chance(1, 2)
  const order = isUnique ? keys : [drawKey(draft, dice.pick(exact))]
  const by = partition.length > 0 ? `PARTITION BY ${listSql(partition).join(', ')} ` : ''
  const name = dice.chance(1, 6) ? dice.pick(['rank', 'dense_rank']) : 'row_number'
  const rank = {
    sql: `${name}() OVER (${by}${drawOrder(listSql(order), dice)})`,
    type: 'i64',
    hasEdges: false,
    values: COUNTS,
  }
  // Tied rows are interchangeable if only the window's keys are selected.
  const visible = isUnique ? from.columns : [...partition, ...order]
  const items = Array.from({ length: 1 + dice.below(4) }, () => dice.pick(visible))
  const test = dice.pick([
    '= 1',
    '= 1',
    '<= 1',
    '< 2',
    '<= 2',
    '<= 3',
    '< 3',
    '= 2',
    'BETWEEN 2 AND 3',
  ])
  if (dice.chance(1, 2))
    return selectFrom(
      dice.chance(1, 2) ? items : [...items, rank],
      `${from.sql} QUALIFY ${rank.sql} ${test}`,
      from.rows,
    )
  const ranked = nest(draft, selectFrom([...items, rank], from.sql, from.rows))
  return drawSelectOver(
    draft,
    { ...ranked, sql: `${ranked.sql} WHERE ${ranked.columns.at(-1)?.sql} ${test}` },
    0,
  )
}

/** A join with a deduplicated side, which DuckDB removes if it cannot change the result. */
export function drawLookupJoin(draft: Draft, depth: number): Block {
  const { dice } = draft
  const [left, source] = [drawSource(draft, depth - 1), drawFiltered(draft, 0)]
  const pairs = pickSome(dice, listPairs(left.columns, source.columns.filter(isExact)), 2)
  if (pairs.length === 0 || left.rows * source.rows > LARGE_ROWS_MAX)
    return drawSelectOver(draft, left, 0)
  recordFeature(draft, 'join-lookup')
  const keys = pairs.map(([, key]) => key)
  const list = listSql(keys).join(', ')
  const plain = selectFrom(keys, source.sql, source.rows + 1)
  const sql = dice.pick([
    plain.sql.replace('SELECT', 'SELECT DISTINCT'),
    `${plain.sql} GROUP BY ${dice.pick([list, list, `ROLLUP (${list})`])}`,
  ])
  const right = nest(draft, { ...plain, sql })
  const terms = pairs.map(
    ([one], at) =>
      `${one.sql} ${dice.pick(['=', '=', '=', '=', '>=', 'IS NOT DISTINCT FROM'])} ${right.columns[at]?.sql}`,
  )
  const join = dice.pick([
    `${left.sql} LEFT JOIN ${right.sql}`,
    `${right.sql} RIGHT JOIN ${left.sql}`,
    `${left.sql} ${dice.pick(['', 'FULL '])}JOIN ${right.sql}`,
  ])
  const columns = dice.chance(1, 4) ? [...left.columns, ...right.columns] : left.columns
  return drawSelectOver(
    draft,
    {
      sql: `${join} ON ${pickSome(dice, terms).join(' AND ')}`,
      columns,
      keys: undefined,
      rows: (left.rows + 1) * right.rows,
    },
    0,
  )
}
