import {
  COUNTS,
  drawAggregateCall,
  drawCommonAggregate,
  drawFilter,
  isExactForm,
  maybeAddDistinct,
} from './aggregates.js'
import { RESULT_ROWS_MAX } from './blocks.js'
import { drawSome } from './constructs.js'
import {
  buildSchemaScope,
  type Draft,
  drawOrder,
  listSql,
  type Relation,
  recordFeature,
} from './draft.js'
import type { Operand } from './expressions.js'
import { isComparable, isExact } from './functions/types.js'
import { drawCount } from './limits.js'
import { drawKey, drawPeer } from './operands.js'
import { drawSeveral } from './twins.js'

/** Frame bounds in ascending order. */
const BOUNDS = [
  'UNBOUNDED PRECEDING',
  '3 PRECEDING',
  '1 PRECEDING',
  'CURRENT ROW',
  '1 FOLLOWING',
  '2 FOLLOWING',
  'UNBOUNDED FOLLOWING',
]
/** Functions that give tied rows the same value. */
const RANKS = /^(?:rank|dense_rank|rank_dense|percent_rank|cume_dist)$/

const REJECTS_EXCLUDE = /^(?:\w*rank\w*|cume_dist|row_number|ntile|lag|lead|fill)\(/
const NUMERIC = /^(?:i32|i64|dec)$/

export interface WindowCall extends Operand {
  /** Its entry in the WINDOW clause, if the window is named. */
  readonly definition?: string
}

interface Call extends Operand {
  readonly readsFrame: boolean
}

interface Window {
  readonly columns: readonly Operand[]
  readonly rows: number
  readonly partition: readonly Operand[]
  readonly order: readonly Operand[]
  /**
   * Whether the order has no ties, or only ties between interchangeable rows. If so,
   * position-dependent functions and ROWS frames are safe.
   */
  readonly isTotal: boolean
}

/** Draws window functions that are deterministic for each row. Some share their partition and order. */
export function drawWindows(draft: Draft, from: Relation): readonly WindowCall[] {
  const shared = draft.dice.chance(1, 2) ? drawWindow(draft, from) : undefined
  return drawSeveral(draft, draft.dice.pick([1, 1, 2, 3]), (each) =>
    drawOver(each, shared ?? drawWindow(each, from)),
  )
}

function drawWindow(draft: Draft, { columns, keys, rows }: Relation): Window {
  const { dice } = draft
  const some = () =>
    drawSome(columns.filter(isComparable), dice.pick([0, 0, 1, 1, 1, 2]), dice).map((column) =>
      drawKey(draft, column),
    )
  const isTotal = keys !== undefined && dice.chance(1, 2)
  recordFeature(draft, isTotal ? 'window-total' : 'window-peers')
  const tieBreakers = isTotal ? columns.filter(({ sql }) => keys.includes(sql)) : []
  return { columns, rows, partition: some(), order: [...some(), ...tieBreakers], isTotal }
}

/** Draws a window with ties. The result is a deterministic multiset if the query reads no other columns. */
export function drawTiedWindow(draft: Draft, { columns, rows }: Relation): WindowCall {
  recordFeature(draft, 'window-equal-ties')
  const split = draft.dice.below(columns.length + 1)
  // Without a partition and an order, DuckDB streams the window.
  const operands =
    columns.length > 0 ? columns : [{ sql: '2::INTEGER', type: 'i32', hasEdges: false }]
  return drawOver(draft, {
    columns: operands,
    rows,
    partition: columns.slice(0, split),
    order: columns.slice(split),
    isTotal: true,
  })
}

function drawOver(draft: Draft, window: Window): WindowCall {
  const { dice } = draft
  const { partition, order } = window
  const call = { ...drawCall(draft, window), rejectsTry: true }
  const clauses = [
    partition.length > 0 && `PARTITION BY ${partition.map(({ sql }) => sql).join(', ')}`,
    order.length > 0 &&
      drawOrder(
        order.map(({ sql }) => sql),
        dice,
      ),
  ]
  const frame = dice.chance(call.readsFrame ? 3 : 1, 6) && drawFrame(draft, window, call)
  const specification = [...clauses, frame].filter(Boolean).join(' ')
  if (!dice.chance(1, 5)) return { ...call, sql: `${call.sql} OVER (${specification})` }
  recordFeature(draft, 'window-named')
  draft.used.windows += 1
  const name = `w${draft.used.windows}`
  if (frame && dice.chance(1, 3))
    return {
      ...call,
      sql: `${call.sql} OVER (${name} ${frame})`,
      definition: `${name} AS (${clauses.filter(Boolean).join(' ')})`,
    }
  return { ...call, sql: `${call.sql} OVER ${name}`, definition: `${name} AS (${specification})` }
}

function isOrderedByOne({ order }: Window, types: RegExp): boolean {
  return order.length === 1 && order.every(({ type, hasEdges }) => types.test(type) && !hasEdges)
}

function drawFrame(draft: Draft, window: Window, call: Call): string {
  const { dice } = draft
  const unit = dice.pick([
    'RANGE',
    ...(window.order.length > 0 ? ['GROUPS'] : []),
    ...(window.isTotal ? ['ROWS', 'ROWS', 'ROWS'] : []),
  ])
  if (dice.chance(1, 4)) return `${unit} BETWEEN UNBOUNDED PRECEDING AND CURRENT ROW`
  // Varied offsets can put the end before the start, where DuckDB 1.5.6 fails to sort the frame.
  const isSorted = call.sql.includes('ORDER BY')
  const inDays = unit === 'RANGE' && isOrderedByOne(window, /^(?:date|ts|tstz)$/)
  // A rank within the frame is only defined if the frame contains the current row.
  const needsCurrentRow = isSorted && REJECTS_EXCLUDE.test(call.sql)
  const hasOffsets =
    !needsCurrentRow &&
    (unit !== 'RANGE' || inDays || isOrderedByOne(window, NUMERIC)) &&
    dice.chance(2, 3)
  const drawOffset = (count: string) =>
    inDays
      ? `INTERVAL ${30 * Number(count)} DAY`
      : isSorted
        ? count
        : drawCount(draft, dice.pick([0, 1, 1, 1, 1, 20]) * Number(count), window.columns)
  const bounds = hasOffsets
    ? BOUNDS.map((bound) => bound.replace(/^\d/, drawOffset))
    : BOUNDS.filter((bound) => !/^\d/.test(bound))
  const start = dice.below(bounds.length - 1)
  const end = dice.pick(bounds.slice(Math.max(1, start)))
  const extent =
    end === 'CURRENT ROW' && dice.chance(1, 3)
      ? bounds[start]
      : `BETWEEN ${bounds[start]} AND ${end}`
  const exclude =
    !REJECTS_EXCLUDE.test(call.sql) && dice.chance(1, 4)
      ? ` EXCLUDE ${dice.pick(['CURRENT ROW', 'GROUP', 'TIES', 'NO OTHERS'])}`
      : ''
  return `${unit} ${extent}${exclude}`
}

function drawCall(draft: Draft, window: Window): Call {
  const { schema, dice } = draft
  const { columns, isTotal } = window
  if (isTotal && dice.chance(1, 4)) return drawNavigation(draft, columns)
  if (columns.some(isExact) && window.rows <= RESULT_ROWS_MAX && dice.chance(1, 8))
    return drawReorderedCall(draft, window)
  if (dice.chance(1, 2)) {
    const call = drawCommonAggregate(draft, window)
    // With OVER, first and last are not aggregates, and accept neither DISTINCT nor FILTER.
    const sql = call.sql.replace(/^(?:first|last)\(/, 'arbitrary(')
    return { ...call, sql: `${sql}${drawFilter(draft, columns)}`, readsFrame: true }
  }
  if (isTotal && dice.chance(1, 4))
    return { sql: 'row_number()', type: 'i64', hasEdges: false, values: COUNTS, readsFrame: false }
  const { windows, aggregates } = schema.swarm.vocabulary
  const isAggregate = dice.chance(1, 3)
  const form = dice.pick(dice.pick(isAggregate ? aggregates : windows))
  const { name, returns: type } = form
  const isDetermined = isAggregate ? isExactForm(form) : isTotal || RANKS.test(name)
  const fits = isDetermined && !form.isWide && (name !== 'fill' || isOrderedByOne(window, NUMERIC))
  const sql = fits ? drawAggregateCall(draft, form, buildSchemaScope(schema, columns)) : undefined
  if (!sql || !type) return drawCall(draft, window)
  const call = isAggregate
    ? `${maybeAddDistinct(sql, form, dice)}${drawFilter(draft, columns)}`
    : sql
  return { sql: call, type, hasEdges: true, readsFrame: isAggregate || name.endsWith('_value') }
}

/** Draws a function that reads a column of another row. */
function drawNavigation(draft: Draft, columns: readonly Operand[]): Call {
  const { dice } = draft
  const value = dice.pick(columns)
  const shift = dice.pick([
    '',
    `, ${dice.below(4) - 1}`,
    `, ${drawCount(draft, 2, columns)}, ${drawPeer(draft, value, columns).sql}`,
  ])
  const [name, rest] = dice.pick([
    ['lag', shift],
    ['lead', shift],
    ['first_value', ''],
    ['last_value', ''],
    ['nth_value', `, ${drawCount(draft, 1 + dice.below(3), columns)}`],
  ])
  const nulls = dice.pick(['', '', ' IGNORE NULLS', ' IGNORE NULLS', ' RESPECT NULLS'])
  if (nulls.includes('IGNORE')) recordFeature(draft, 'window-ignore-nulls')
  const sql = `${name}(${value.sql}${rest}${nulls})`
  return {
    sql,
    type: value.type,
    values: value.values,
    hasEdges: true,
    readsFrame: name.endsWith('_value'),
  }
}

/** Draws a function that sorts its frame by an ORDER BY of its own. */
function drawReorderedCall({ dice }: Draft, { columns, order, isTotal }: Window): Call {
  const exact = columns.filter(isExact)
  const value = dice.pick(exact)
  const by = drawOrder(
    listSql([...drawSome(exact, dice.below(2), dice), value, ...(isTotal ? order : [])]),
    dice,
  )
  const nulls = dice.chance(1, 5) ? ' IGNORE NULLS' : ''
  const [sql, type] = dice.pick<readonly [string, string]>([
    [`${dice.pick(['first_value', 'last_value'])}(${value.sql} ${by}${nulls})`, value.type],
    [`nth_value(${value.sql}, 2 ${by}${nulls})`, value.type],
    [`${isTotal ? dice.pick(['lag', 'lead']) : 'first_value'}(${value.sql} ${by})`, value.type],
    [`${isTotal ? dice.pick(['rank', 'row_number']) : 'rank'}(${by})`, 'i64'],
    [`${dice.pick(['percent_rank', 'cume_dist'])}(${by})`, 'f64'],
  ])
  return { sql, type, hasEdges: true, readsFrame: true }
}
