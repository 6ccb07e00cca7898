import type { CellRule } from '../../model/statement.js'
import { drawOperand, drawPredicate } from './conditions.js'
import { buildSchemaScope, type Draft, drawOrder, type Relation, shouldUse } from './draft.js'
import {
  drawTypedExpression,
  type Operand,
  pickOverload,
  type Scope,
  wrapInTry,
} from './expressions.js'
import type { Form } from './functions/forms.js'
import { AGGREGATING } from './functions/notes.js'
import { CONSTANTS, QUERY_TYPES } from './functions/types.js'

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

/**
 * list() is only drawn if no table has more rows than this, because a window builds one such list
 * for every row.
 */
const LIST_ROWS_MAX = 20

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

/** Draws an aggregate over a relation. With `isExact`, draws only deterministic aggregates. */
export function drawAggregate(draft: Draft, from: Relation, isExact: boolean): Aggregate {
  const { schema, dice } = draft
  const scope = buildSchemaScope(schema, from.columns)
  for (;;) {
    if (dice.chance(isExact ? 3 : 1, 6)) {
      const common = drawCommonAggregate(draft, from.columns)
      return { ...common, sql: `${common.sql}${drawFilter(draft, from.columns)}` }
    }
    const form = pickOverload(dice.pick(scope.vocabulary.aggregates), scope, dice)
    if (isExact && (form.isWide || !form.returns)) continue
    const determinism = classifyDeterminism(form)
    const needsOrder = determinism === 'by-order'
    if (isExact && determinism !== 'exact' && !(needsOrder && from.keys)) continue
    const call = drawAggregateCall(draft, form, scope)
    if (call === undefined) continue
    const isOrdered = needsOrder && from.keys !== undefined
    const order = isOrdered && from.keys?.length ? ` ${drawOrder(from.keys, dice)}` : ''
    const rule = isOrdered ? undefined : chooseCellRule(determinism)
    const sql = order ? `${call.slice(0, -1)}${order})` : call
    const filter = drawFilter(draft, from.columns)
    const type = form.isWide ? undefined : form.returns
    return { sql: `${sql}${isPlainCall(form) ? filter : ''}`, type, hasEdges: true, rule }
  }
}

/** Draws one of the aggregates that optimizers have special rules for. */
export function drawCommonAggregate(draft: Draft, columns: readonly Operand[]): Operand {
  const { dice } = draft
  const value = drawOperand(draft, columns)
  const argument = `${dice.chance(1, 4) ? 'DISTINCT ' : ''}${value.sql}`
  const call = (sql: string, type: string): Operand => ({ sql, type, hasEdges: value.hasEdges })
  const calls = [call('count(*)', 'i64'), call(`count(${argument})`, 'i64')]
  if (QUERY_TYPES.get(value.type)?.isExact) {
    calls.push(call(`min(${argument})`, value.type), call(`max(${argument})`, value.type))
    if (
      QUERY_TYPES.has(`${value.type}[]`) &&
      columns.includes(value) &&
      draft.schema.tables.every(({ rows }) => rows <= LIST_ROWS_MAX)
    )
      calls.push({
        sql: `list(${argument} ${drawOrder([value.sql], dice)})`,
        type: `${value.type}[]`,
        hasEdges: true,
      })
  }
  if (/^i(?:8|16|32|64)$/.test(value.type)) {
    const sum = call(`sum(${argument})`, 'i128')
    calls.push(sum, sum)
  }
  return dice.pick(calls)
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
