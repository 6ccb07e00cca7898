import { drawOperand, drawPredicate, drawWhere } from './conditions.js'
import { drawSome } from './constructs.js'
import {
  aliasSelectItems,
  type Block,
  buildSchemaScope,
  type Draft,
  drawOrder,
  type Relation,
  recordFeature,
  shouldUse,
} from './draft.js'
import { drawTypedExpression, type Operand, wrapInTryKeepingType } from './expressions.js'
import { isExact } from './functions/types.js'
import { drawGrouping } from './grouping.js'
import { drawFrom } from './relations.js'
import { canUseSubquery, drawScalarSubquery, drawSubqueryTest } from './subqueries.js'
import { drawTiedWindow, drawWindow, type WindowCall } from './window-calls.js'

/**
 * A SELECT under construction. `sql` holds everything after the FROM keyword, and `columns` the
 * operands available to later clauses.
 */
interface Select extends Relation {
  readonly items: readonly Operand[]
}

/** Draws a SELECT whose clauses are chosen independently of each other. */
export function drawSelect(draft: Draft, depth: number): Block {
  const from = drawFiltered(draft, depth)
  if (shouldUse(draft, 'window', 8) && from.columns.some(isExact))
    return finishSelectBlock(draft, selectTiedWindow(draft, from))
  const hasWindows = shouldUse(draft, 'window', 3)
  const isGrouped = shouldUse(draft, 'group', 3) || shouldUse(draft, 'grouping-sets', 4)
  const select = isGrouped ? selectGroups(draft, from, hasWindows) : selectRows(draft, from, depth)
  if (!hasWindows) return finishSelectBlock(draft, select)
  const windows = Array.from({ length: draft.dice.pick([1, 1, 2, 3]) }, () =>
    drawWindow(draft, select),
  )
  return finishSelectBlock(draft, addWindows(draft, select, windows))
}

/** Draws a SELECT with the same column types as `like`. */
export function drawProjection(draft: Draft, depth: number, like: readonly Operand[]): Block {
  const { schema, dice } = draft
  const from = drawFiltered(draft, depth)
  const scope = buildSchemaScope(schema, from.columns)
  const { list, columns } = aliasSelectItems(
    like.map(({ type }) =>
      wrapInTryKeepingType(
        drawTypedExpression(type, scope, shouldUse(draft, 'functions', 3) ? 1 : 0, dice),
      ),
    ),
  )
  return { sql: `SELECT ${list} FROM ${from.sql}`, columns, keys: undefined, rows: from.rows }
}

export function drawFiltered(draft: Draft, depth: number): Relation {
  const from = drawFrom(draft, depth)
  return { ...from, sql: `${from.sql}${drawWhere(draft, from, depth)}` }
}

function selectRows(draft: Draft, from: Relation, depth: number): Select {
  const { dice } = draft
  const keys = dice.chance(1, 3) ? from.columns.filter(({ sql }) => from.keys?.includes(sql)) : []
  const visible = dice.chance(1, 4) ? [...from.columns, ...draft.outer] : from.columns
  const bool = (sql: string): Operand => ({ sql: `(${sql})`, type: 'bool', hasEdges: false })
  const values = Array.from({ length: 1 + dice.below(3) }, () => {
    if (canUseSubquery(draft, from, depth) && dice.chance(1, 4))
      return dice.chance(1, 2)
        ? drawScalarSubquery(draft, from, depth)
        : bool(drawSubqueryTest(draft, from, depth))
    return dice.chance(1, 8) ? bool(drawPredicate(draft, visible)) : drawOperand(draft, visible)
  })
  return { ...from, items: [...keys, ...values] }
}

function selectGroups(draft: Draft, from: Relation, hasWindows: boolean): Select {
  const hidesKeys = draft.dice.chance(1, 4)
  const allowsAll = !hasWindows && !hidesKeys
  const { items, clause, keys, rows } = drawGrouping(draft, from, { isExact: true, allowsAll })
  const columns = items.flatMap(({ sql, type, hasEdges }) =>
    type ? [{ sql, type, hasEdges, rejectsTry: true }] : [],
  )
  return {
    sql: `${from.sql}${clause}`,
    columns,
    items: hidesKeys ? columns.slice(-1) : columns,
    keys: keys?.flatMap((at) => items[at]?.sql ?? []),
    rows,
  }
}

/** Selects only the window's sort keys, so that tied rows are interchangeable. */
function selectTiedWindow(draft: Draft, from: Relation): Select {
  const columns = drawSome(from.columns.filter(isExact), 1 + draft.dice.below(2), draft.dice)
  const select = { ...from, columns, items: columns, keys: undefined }
  return addWindows(draft, select, [drawTiedWindow(draft, columns)])
}

function addWindows(draft: Draft, select: Select, windows: readonly WindowCall[]): Select {
  const { dice } = draft
  const named = windows.flatMap(({ definition }) => definition ?? [])
  const sql = named.length > 0 ? `${select.sql} WINDOW ${named.join(', ')}` : select.sql
  const items = [...select.items, ...windows]
  if (!dice.chance(1, 3)) return { ...select, sql, items }
  recordFeature(draft, 'window-qualify')
  const window = dice.pick(windows)
  const condition =
    window.type === 'i64' && dice.chance(2, 3)
      ? `${window.sql} ${dice.pick(['=', '<=', '<', '>'])} ${1 + dice.below(3)}`
      : drawPredicate(draft, [window])
  // DuckDB needs a window function in the query, and the condition may be a constant.
  const isHidden = condition.includes(window.sql) && dice.chance(1, 2)
  return { ...select, sql: `${sql} QUALIFY ${condition}`, items: isHidden ? select.items : items }
}

/** Builds the SELECT, adding DISTINCT, ORDER BY and LIMIT only if the result stays deterministic. */
function finishSelectBlock(draft: Draft, select: Select): Block {
  const { dice } = draft
  const { items, rows } = select
  const { list, columns } = aliasSelectItems(items)
  const names = columns.map(({ sql }) => sql)
  const isComparable = items.every(isExact)
  const isDistinct = isComparable && shouldUse(draft, 'distinct', 3)
  const on = isDistinct && dice.chance(1, 3) ? dice.pick(names) : undefined
  if (isDistinct) recordFeature(draft, on ? 'distinct-on-ordered' : 'distinct')
  const prefix = isDistinct ? `DISTINCT ${on ? `ON (${on}) ` : ''}` : ''
  const sql = `SELECT ${prefix}${list} FROM ${select.sql}`
  const block = { sql, columns, rows, keys: isDistinct ? names : findOutputKeys(select) }
  const isCut = shouldUse(draft, 'limit', 3)
  if (!isCut && !on) return block
  const shuffled = drawSome(columns.filter(isExact), names.length, dice).map(({ sql }) => sql)
  const sourceKeys = isDistinct ? [] : (select.keys ?? [])
  const usesKeys = sourceKeys.length > 0 && (!isComparable || dice.chance(1, 2))
  if (!usesKeys && !isComparable) return block
  const terms = usesKeys ? [...shuffled.slice(0, dice.below(2)), ...sourceKeys] : shuffled
  return {
    ...block,
    sql: `${sql} ${drawOrder(terms, dice)}${isCut ? drawLimit(draft) : ''}`,
    rows: isCut ? Math.min(rows, LIMIT_MAX) : rows,
    isSorted: true,
  }
}

function findOutputKeys({ keys, items }: Select): readonly string[] | undefined {
  const positions = keys?.map((key) => items.findIndex(({ sql }) => sql === key))
  return positions?.includes(-1) ? undefined : positions?.map((at) => `x${at}`)
}

const LIMIT_MAX = 12

export function drawLimit(draft: Draft): string {
  const { dice } = draft
  recordFeature(draft, 'limit-in-subquery')
  const count = shouldUse(draft, 'empty', 8) ? 0 : dice.pick([1, 1, 2, 3, 5, LIMIT_MAX])
  return ` LIMIT ${count}${dice.chance(1, 3) ? ` OFFSET ${dice.below(4)}` : ''}`
}
