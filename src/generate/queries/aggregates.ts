import type { CellRule } from '../../core/statement.js'
import type { Dice } from '../dice.js'
import { pickAny } from '../swarm.js'
import { drawPredicate } from './conditions.js'
import { drawSome } from './constructs.js'
import {
  buildSchemaScope,
  type Draft,
  drawOrder,
  listSql,
  type Relation,
  shouldUse,
} from './draft.js'
import {
  drawTypedExpression,
  type Operand,
  pickOverload,
  type Scope,
  wrapInTry,
} from './expressions.js'
import type { Form } from './functions/forms.js'
import { AGGREGATING } from './functions/notes.js'
import { CONSTANTS, isExact, QUERY_TYPES } from './functions/types.js'
import { drawKey, drawOperand } from './operands.js'

/** How deterministic an aggregate is when the row order is unspecified. */
type Determinism = 'exact' | 'by-order' | 'sum-of-floats' | 'ratio-of-floats' | 'estimate'

const ORDER_DEPENDENT =
  /^(?:any_value|arbitrary|first|last|list|array_agg|string_agg|group_concat|listagg|arg_?(?:min|max).*|(?:min|max)_by)$/
const FLOAT_SUMS =
  /^(?:favg|fsum|kahan_sum|sumkahan|var_.*|variance|stddev.*|sem|covar_.*|product|entropy|geomean|geometric_mean|w.*avg|regr_(?:avg|s).*)$/
const RATIOS = /^(?:corr|regr_(?:slope|intercept|r2)|skewness|kurtosis.*)$/
const ESTIMATES = /^(?:approx_.*|reservoir_quantile|mode)$/
/** Macros built on string_agg. They depend on row order but do not accept ORDER BY. */
const UNSORTED = /^json_group_.*$/

/** The summed values are below 100, so rounding errors stay far below this tolerance. */
const TOLERANCE: CellRule = { absolute: 0.000_001 }

/** A window builds a list, or sorts its frame, once for every row. */
const LIST_ROWS_MAX = 40
const ORDERED_ROWS_MAX = 300
/** Likely values of a count or a rank. */
export const COUNTS = ['1::BIGINT', '2::BIGINT', '3::BIGINT']

function classifyDeterminism({ name, holes }: Form): Determinism {
  if (ESTIMATES.test(name) || UNSORTED.test(name)) return 'estimate'
  if (RATIOS.test(name)) return 'ratio-of-floats'
  if (FLOAT_SUMS.test(name)) return 'sum-of-floats'
  if (ORDER_DEPENDENT.test(name)) return 'by-order'
  const isInexact = holes.some((hole) => QUERY_TYPES.get(hole)?.isExact === false)
  return isInexact ? 'sum-of-floats' : 'exact'
}

export interface Aggregate {
  readonly sql: string
  readonly type: string | undefined
  readonly hasEdges: boolean
  /** The comparison rule, if the values cannot be compared exactly. */
  readonly rule?: CellRule | undefined
}

/** Draws an aggregate over a relation. With `needsExact`, draws only deterministic aggregates. */
export function drawAggregate(draft: Draft, from: Relation, needsExact: boolean): Aggregate {
  const { schema, dice } = draft
  const scope = buildSchemaScope(schema, from.columns)
  for (;;) {
    if (dice.chance(needsExact ? 4 : 1, 6)) {
      const common =
        (dice.chance(1, 12) && drawOrderedSetAggregate(draft, from.columns)) ||
        drawCommonAggregate(draft, from)
      return { ...common, sql: `${common.sql}${drawFilter(draft, from.columns)}` }
    }
    const form = pickOverload(dice.pick(scope.vocabulary.aggregates), scope, dice)
    if (needsExact && (form.isWide || !form.returns)) continue
    const determinism = classifyDeterminism(form)
    const needsOrder = determinism === 'by-order'
    if (needsExact && determinism !== 'exact' && !(needsOrder && from.keys)) continue
    const call = drawAggregateCall(draft, form, scope)
    if (call === undefined) continue
    const isOrdered = needsOrder && from.keys !== undefined
    const order = isOrdered && from.keys?.length ? ` ${drawOrder(from.keys, dice)}` : ''
    const rule = isOrdered ? undefined : chooseCellRule(determinism)
    const sql = order ? `${call.slice(0, -1)}${order})` : maybeAddDistinct(call, form, dice)
    const filter = drawFilter(draft, from.columns)
    const type = form.isWide ? undefined : form.returns
    return { sql: `${sql}${isPlainCall(form) ? filter : ''}`, type, hasEdges: true, rule }
  }
}

export function maybeAddDistinct(call: string, form: Form, dice: Dice): string {
  return isExactForm(form) && form.holes.length > 0 && dice.chance(1, 5)
    ? call.replace('(', '(DISTINCT ')
    : call
}

/** Draws one of the aggregates that optimizers have special rules for, with any of DISTINCT and ORDER BY. */
export function drawCommonAggregate(
  draft: Draft,
  { columns, rows }: Pick<Relation, 'columns' | 'rows'>,
): Operand {
  const { dice } = draft
  const column = dice.pick(columns)
  const isOrdered = isExact(column) && rows <= ORDERED_ROWS_MAX && dice.chance(1, 3)
  const value = isOrdered ? drawKey(draft, column) : drawOperand(draft, columns)
  const { type, hasEdges, values } = value
  const distinct = dice.chance(1, 4) ? 'DISTINCT ' : ''
  // Sorting by the value last makes tied rows interchangeable.
  const keys = [...drawSome(columns.filter(isExact), distinct ? 0 : dice.below(3), dice), value]
  const order = isOrdered ? ` ${drawOrder(listSql(keys), dice)}` : ''
  const call = (name: string, returns: string, more = ''): Operand => ({
    sql: `${name}(${distinct}${value.sql}${more}${order})`,
    type: returns,
    hasEdges: hasEdges || returns.endsWith('[]'),
  })
  const choose = (...names: readonly string[]) => ({ ...call(dice.pick(names), type), values })
  const calls = [
    { ...call('count', 'i64'), values: COUNTS },
    isOrdered
      ? choose('first', 'last', 'any_value')
      : { sql: 'count(*)', type: 'i64', hasEdges: false, values: COUNTS },
  ]
  const hasList = isExact(value) && QUERY_TYPES.has(`${type}[]`)
  const list =
    isOrdered && rows <= LIST_ROWS_MAX
      ? [
          ...(hasList ? [call('list', `${type}[]`)] : []),
          ...(type === 'text' ? [call('string_agg', 'text', ", '|'")] : []),
        ]
      : []
  const extremes = isExact(value) ? [choose('min'), choose('max')] : []
  const sums = /^[iu](?:8|16|32|64)$/.test(type) && type !== 'u64' ? [call('sum', 'i128')] : []
  if (hasList && dice.chance(1, 16)) return call(dice.pick(['min', 'max']), `${type}[]`, ', 2')
  return dice.pick([...calls, ...list, ...list, ...extremes, ...sums, ...sums])
}

function drawOrderedSetAggregate(
  { dice }: Draft,
  columns: readonly Operand[],
): Operand | undefined {
  const value = pickAny(dice, columns.filter(isExact))
  return (
    value && {
      ...value,
      sql: `percentile_disc(${dice.pick([0, 0.25, 0.5, 1])}) WITHIN GROUP (${drawOrder([value.sql], dice)})`,
    }
  )
}

export function drawFilter(draft: Draft, columns: readonly Operand[]): string {
  return draft.dice.chance(1, 6) ? ` FILTER (WHERE ${drawPredicate(draft, columns, 0)})` : ''
}

/** Whether the call accepts FILTER and OVER. Macros that wrap an aggregate do not. */
function isPlainCall({ name }: Form): boolean {
  return !AGGREGATING.test(name)
}

function chooseCellRule(determinism: Determinism): CellRule | undefined {
  if (determinism === 'exact') return undefined
  if (determinism === 'sum-of-floats') return TOLERANCE
  return determinism === 'by-order' ? 'any' : 'presence'
}

/**
 * Draws a call's arguments, or returns undefined if none fit. TRY cannot wrap an aggregate, so one
 * that fails on boundary values only gets columns without them.
 */
export function drawAggregateCall(draft: Draft, form: Form, scope: Scope): string | undefined {
  const { dice } = draft
  const { texts, holes, fails } = form
  let sql = texts[0] ?? ''
  for (const [at, hole] of holes.entries()) {
    const constants = CONSTANTS[hole]
    if (constants) sql += dice.pick(constants)
    else if (fails === 'never' && hole !== 'f64') {
      const argument = drawTypedExpression(
        hole,
        scope,
        shouldUse(draft, 'functions') ? dice.below(3) : 0,
        dice,
      )
      // DuckDB 1.5.6 fails with an internal error for some constants in an aggregate with ORDER BY.
      if (argument.isConstant && ORDER_DEPENDENT.test(form.name)) return undefined
      sql += wrapInTry(argument)
    } else {
      const plain = scope.byType.get(hole)?.filter(({ hasEdges }) => !hasEdges) ?? []
      if (plain.length === 0) return undefined
      sql += dice.pick(plain).sql
    }
    sql += texts[at + 1]
  }
  return sql
}

/**
 * Whether an aggregate is safe as a window function: its result depends on neither row order nor
 * floating-point summation order.
 */
export function isExactForm(form: Form): boolean {
  return isPlainCall(form) && classifyDeterminism(form) === 'exact'
}
