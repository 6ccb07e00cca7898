import { pickSome } from '../swarm.js'
import { drawLink, drawPredicate, drawWhere } from './conditions.js'
import { drawSome } from './constructs.js'
import {
  aliasSelectItems,
  type Block,
  buildSchemaScope,
  type Draft,
  drawOrder,
  listSql,
  type Relation,
  recordFeature,
  selectFrom,
  shouldUse,
} from './draft.js'
import { drawTypedExpression, type Operand, wrapInTryKeepingType } from './expressions.js'
import { isComparable, isExact } from './functions/types.js'
import { drawGrouping } from './grouping.js'
import { drawFullOrder, drawLimit } from './limits.js'
import { addComputedColumn, drawKey, drawOperand, drawPeer } from './operands.js'
import { drawFrom, LARGE_ROWS_MAX } from './relations.js'
import {
  canUseSubquery,
  drawLatePredicate,
  drawScalarSubquery,
  drawSubqueryTest,
} from './subqueries.js'
import { drawSeveral } from './twins.js'
import { drawTiedWindow, drawWindows, type WindowCall } from './window-calls.js'

/**
 * A SELECT under construction. `sql` holds everything after the FROM keyword, and `columns` the
 * operands available to later clauses.
 */
interface Select extends Relation {
  readonly items: readonly Operand[]
}

const ITEMS_MAX = 6

export function drawSelect(draft: Draft, depth: number): Block {
  return drawSelectOver(draft, drawFiltered(draft, depth), depth)
}

/** Draws the select list and the clauses after WHERE, independently of each other. */
export function drawSelectOver(draft: Draft, source: Relation, depth: number): Block {
  const from = addComputedColumn(draft, source, depth)
  const allowsWindows = from.rows <= LARGE_ROWS_MAX
  if (allowsWindows && shouldUse(draft, 'window', 8))
    return finishSelectBlock(draft, selectTiedWindow(draft, from))
  const hasWindows = allowsWindows && shouldUse(draft, 'window', 3)
  const isGrouped = shouldUse(draft, 'group', 3) || shouldUse(draft, 'grouping-sets', 5)
  const select = isGrouped ? selectGroups(draft, from, hasWindows) : selectRows(draft, from, depth)
  return finishSelectBlock(
    draft,
    hasWindows ? addWindows(draft, select, drawWindows(draft, select)) : select,
  )
}

/** Draws a SELECT with the same column types as `like`. */
export function drawProjection(draft: Draft, depth: number, like: readonly Operand[]): Block {
  const { schema, dice } = draft
  const from = drawFiltered(draft, depth)
  const items = like.map((column) =>
    shouldUse(draft, 'functions', 4)
      ? wrapInTryKeepingType(
          drawTypedExpression(column.type, buildSchemaScope(schema, from.columns), 1, dice),
        )
      : drawPeer(draft, column, dice.chance(1, 8) ? draft.outer : from.columns),
  )
  return selectFrom(items, from.sql, from.rows)
}

export function drawFiltered(draft: Draft, depth: number): Relation {
  const from = drawFrom(draft, depth)
  return { ...from, sql: `${from.sql}${drawWhere(draft, from, depth)}` }
}

function selectRows(draft: Draft, from: Relation, depth: number): Select {
  const { dice } = draft
  if (dice.chance(1, 6)) return { ...from, items: drawSome(from.columns, ITEMS_MAX, dice) }
  const keys = dice.chance(1, 3) ? from.columns.filter(({ sql }) => from.keys?.includes(sql)) : []
  const values = drawSeveral(draft, 1 + dice.below(3), (each) => drawSelectItem(each, from, depth))
  return { ...from, items: [...keys, ...values] }
}

function drawSelectItem(draft: Draft, from: Relation, depth: number): Operand {
  const { dice } = draft
  const bool = (sql: string): Operand => ({ sql: `(${sql})`, type: 'bool', hasEdges: false })
  if (canUseSubquery(draft, from, depth) && dice.chance(1, 3))
    return dice.chance(1, 2)
      ? drawScalarSubquery(draft, from, depth)
      : bool(drawSubqueryTest(draft, from, depth))
  const visible = dice.chance(1, 4) ? [...from.columns, ...draft.outer] : from.columns
  if (dice.chance(1, 16)) return bool(drawLink(draft, visible, from.columns))
  return dice.chance(1, 8) ? bool(drawPredicate(draft, visible)) : drawOperand(draft, visible)
}

function selectGroups(draft: Draft, from: Relation, hasWindows: boolean): Select {
  const hidesKeys = draft.dice.chance(1, 4)
  const allowsAll = !hasWindows && !hidesKeys
  const { items, clause, keys, rows } = drawGrouping(draft, from, { isExact: true, allowsAll })
  const columns = items.flatMap(({ type, ...item }) =>
    type ? [{ ...item, type, rejectsTry: true }] : [],
  )
  return {
    sql: `${from.sql}${clause}`,
    columns,
    items: hidesKeys
      ? [
          ...pickSome(draft.dice, columns),
          ...(draft.dice.chance(1, 2) ? [drawOperand(draft, columns)] : []),
        ]
      : columns,
    keys: keys?.flatMap((at) => items[at]?.sql ?? []),
    rows,
  }
}

/** Selects only the window's sort keys, so that tied rows are interchangeable. */
function selectTiedWindow(draft: Draft, from: Relation): Select {
  const columns = drawSome(
    from.columns.filter(isExact),
    draft.dice.pick([0, 1, 1, 1, 2, 2, 3]),
    draft.dice,
  )
  const select = { ...from, columns, items: columns, keys: undefined }
  return addWindows(draft, select, [drawTiedWindow(draft, select)])
}

function addWindows(draft: Draft, select: Select, windows: readonly WindowCall[]): Select {
  const { dice } = draft
  const named = windows.flatMap(({ definition }) => definition ?? [])
  const sql = named.length > 0 ? `${select.sql} WINDOW ${named.join(', ')}` : select.sql
  const items = [...select.items, ...windows]
  if (!dice.chance(1, 4)) return { ...select, sql, items }
  recordFeature(draft, 'window-qualify')
  const window = dice.pick(windows)
  const condition =
    window.type === 'i64' && dice.chance(2, 3)
      ? `${window.sql} ${dice.pick(['=', '<=', '<', '>'])} ${1 + dice.below(3)}`
      : drawLatePredicate(draft, [window])
  // DuckDB needs a window function in the query, and the condition may be a constant.
  const isHidden = select.items.length > 0 && condition.includes(window.sql) && dice.chance(1, 2)
  return { ...select, sql: `${sql} QUALIFY ${condition}`, items: isHidden ? select.items : items }
}

/** Builds the SELECT, adding DISTINCT, ORDER BY and LIMIT only if the result stays deterministic. */
function finishSelectBlock(draft: Draft, select: Select): Block {
  const { dice } = draft
  const { items, rows } = select
  const { list, columns } = aliasSelectItems(items)
  const isDistinct = items.every(isExact) && shouldUse(draft, 'distinct', 4)
  const isCut = shouldUse(draft, 'limit', 3)
  const order = isDistinct ? drawFullOrder(columns, dice) : drawTotalOrder(draft, select, columns)
  const on =
    !isDistinct && order && shouldUse(draft, 'distinct', 6)
      ? drawDistinctKeys(draft, select, columns)
      : []
  if (isDistinct) recordFeature(draft, 'distinct')
  const prefix = on.length > 0 ? `DISTINCT ON (${on.join(', ')}) ` : isDistinct ? 'DISTINCT ' : ''
  const sql = `SELECT ${prefix}${list} FROM ${select.sql}`
  const block = { sql, columns, rows, keys: isDistinct ? listSql(columns) : findOutputKeys(select) }
  if (!order || !(isCut || on.length > 0 || dice.chance(1, 10))) return block
  const limit = isCut ? drawLimit(draft, rows) : { sql: '', rows }
  return { ...block, sql: `${sql} ${order}${limit.sql}`, rows: limit.rows, isSorted: true }
}

/** Draws the targets of DISTINCT ON: output columns, or expressions over the input. */
function drawDistinctKeys(
  draft: Draft,
  select: Select,
  outputs: readonly Operand[],
): readonly string[] {
  const { dice } = draft
  recordFeature(draft, 'distinct-on-ordered')
  if (dice.chance(1, 2)) return listSql(pickSome(dice, outputs.filter(isExact), 2))
  return pickSome(dice, select.columns.filter(isExact), 2).map(
    (column) => drawKey(draft, column).sql,
  )
}

/** Draws an ORDER BY under which only identical rows tie, if there is one. */
export function drawTotalOrder(
  draft: Draft,
  { columns, keys = [] }: Relation,
  outputs: readonly Operand[],
): string | undefined {
  const { dice } = draft
  const usesOutputs = outputs.every(isExact) && (keys.length === 0 || dice.chance(1, 2))
  if (!usesOutputs && keys.length === 0) return undefined
  if (usesOutputs && dice.chance(2, 3)) return drawFullOrder(outputs, dice)
  const first = drawSome(columns.filter(isComparable), dice.pick([0, 1, 1, 2]), dice).map(
    (column) => drawKey(draft, column),
  )
  return drawOrder([...listSql(first), ...(usesOutputs ? listSql(outputs) : keys)], dice)
}

function findOutputKeys({ keys, items }: Select): readonly string[] | undefined {
  const positions = keys?.map((key) => items.findIndex(({ sql }) => sql === key))
  return positions?.includes(-1) ? undefined : positions?.map((at) => `x${at}`)
}
