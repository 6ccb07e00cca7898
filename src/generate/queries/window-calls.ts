import type { Dice } from '../dice.js'
import { drawAggregateCall, drawCommonAggregate, drawFilter, isExactForm } from './aggregates.js'
import { drawPeer } from './conditions.js'
import { drawSome } from './constructs.js'
import {
  buildSchemaScope,
  type Draft,
  drawOrder,
  generateUniqueAlias,
  type Relation,
  recordFeature,
} from './draft.js'
import type { Operand } from './expressions.js'
import { isExact } from './functions/types.js'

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

export interface WindowCall extends Operand {
  /** Its entry in the WINDOW clause, if the window is named. */
  readonly definition?: string
}

interface Call extends Operand {
  readonly readsFrame: boolean
}

interface Window {
  readonly columns: readonly Operand[]
  readonly partition: readonly Operand[]
  readonly order: readonly Operand[]
  /**
   * Whether the order has no ties, or only ties between interchangeable rows. If so,
   * position-dependent functions and ROWS frames are safe.
   */
  readonly isTotal: boolean
}

/** Draws a window function that is deterministic for each row. */
export function drawWindow(draft: Draft, { columns, keys }: Relation): WindowCall {
  const { dice } = draft
  const some = () => drawSome(columns.filter(isExact), dice.pick([0, 0, 1, 1, 2]), dice)
  const isTotal = keys !== undefined && dice.chance(2, 3)
  recordFeature(draft, isTotal ? 'window-total' : 'window-peers')
  const tieBreakers = isTotal ? columns.filter(({ sql }) => keys.includes(sql)) : []
  return drawOver(draft, {
    columns,
    partition: some(),
    order: [...some(), ...tieBreakers],
    isTotal,
  })
}

/** Draws a window with ties. The result is a deterministic multiset if the query reads no other columns. */
export function drawTiedWindow(draft: Draft, columns: readonly Operand[]): WindowCall {
  recordFeature(draft, 'window-equal-ties')
  const split = draft.dice.below(columns.length + 1)
  return drawOver(draft, {
    columns,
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
    dice.chance(call.readsFrame ? 4 : 1, 6) && drawFrame(window, call.readsFrame, dice),
  ]
  const specification = clauses.filter(Boolean).join(' ')
  if (!dice.chance(1, 5)) return { ...call, sql: `${call.sql} OVER (${specification})` }
  recordFeature(draft, 'window-named')
  const name = `w${generateUniqueAlias(draft)}`
  return { ...call, sql: `${call.sql} OVER ${name}`, definition: `${name} AS (${specification})` }
}

function hasNumericOrder({ order }: Window): boolean {
  return (
    order.length === 1 &&
    order.every(({ type, hasEdges }) => /^(?:i32|i64|dec)$/.test(type) && !hasEdges)
  )
}

function drawFrame(window: Window, allowsExclude: boolean, dice: Dice): string {
  const unit = dice.pick([
    'RANGE',
    ...(window.order.length > 0 ? ['GROUPS'] : []),
    ...(window.isTotal ? ['ROWS', 'ROWS', 'ROWS'] : []),
  ])
  const hasOffsets = (unit !== 'RANGE' || hasNumericOrder(window)) && dice.chance(2, 3)
  const bounds = hasOffsets ? BOUNDS : BOUNDS.filter((bound) => !/^\d/.test(bound))
  const start = dice.below(bounds.length - 1)
  const end = dice.pick(bounds.slice(Math.max(1, start)))
  const extent =
    end === 'CURRENT ROW' && dice.chance(1, 3)
      ? bounds[start]
      : `BETWEEN ${bounds[start]} AND ${end}`
  const exclude =
    allowsExclude && dice.chance(1, 4)
      ? ` EXCLUDE ${dice.pick(['CURRENT ROW', 'GROUP', 'TIES'])}`
      : ''
  return `${unit} ${extent}${exclude}`
}

function drawCall(draft: Draft, window: Window): Call {
  const { schema, dice } = draft
  const { columns, isTotal } = window
  if (isTotal && dice.chance(1, 4)) return drawNavigation(draft, columns)
  if (dice.chance(2, 5)) {
    const call = drawCommonAggregate(draft, columns)
    return { ...call, sql: `${call.sql}${drawFilter(draft, columns)}`, readsFrame: true }
  }
  if (isTotal && dice.chance(1, 4))
    return { sql: 'row_number()', type: 'i64', hasEdges: false, readsFrame: false }
  const { windows, aggregates } = schema.swarm.vocabulary
  const isAggregate = dice.chance(1, 3)
  const form = dice.pick(dice.pick(isAggregate ? aggregates : windows))
  const { name, returns: type } = form
  const isDetermined = isAggregate ? isExactForm(form) : isTotal || RANKS.test(name)
  const fits = isDetermined && !form.isWide && (name !== 'fill' || hasNumericOrder(window))
  const sql = fits ? drawAggregateCall(draft, form, buildSchemaScope(schema, columns)) : undefined
  if (!sql || !type) return drawCall(draft, window)
  return { sql, type, hasEdges: true, readsFrame: isAggregate || name.endsWith('_value') }
}

/** Draws a function that reads a column of another row. */
function drawNavigation(draft: Draft, columns: readonly Operand[]): Call {
  const { dice } = draft
  const value = dice.pick(columns)
  const shift = dice.pick([
    '',
    `, ${dice.below(4) - 1}`,
    `, 2, ${drawPeer(draft, value, columns).sql}`,
  ])
  const [name, rest] = dice.pick([
    ['lag', shift],
    ['lead', shift],
    ['first_value', ''],
    ['last_value', ''],
    ['nth_value', `, ${1 + dice.below(3)}`],
  ])
  const nulls = dice.pick(['', ' IGNORE NULLS'])
  if (nulls) recordFeature(draft, 'window-ignore-nulls')
  const sql = `${name}(${value.sql}${rest}${nulls})`
  return { sql, type: value.type, hasEdges: true, readsFrame: name.endsWith('_value') }
}
