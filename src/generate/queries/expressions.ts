import type { Dice } from '../dice.js'
import {
  classifyLooseness,
  type Form,
  getSharedVocabulary,
  type Looseness,
  type Vocabulary,
} from './functions/forms.js'
import { UNORDERED, UNSAFE_IN_TRY } from './functions/notes.js'
import { CONSTANTS, formatCastLiteral, QUERY_TYPES, type QueryType } from './functions/types.js'

/** A typed operand, such as a column or a macro parameter. */
export interface Operand {
  readonly sql: string
  readonly type: string
  /** Whether it may hold boundary values, on which some functions fail. */
  readonly hasEdges: boolean
  /** It contains an aggregate, a window function or a subquery, which TRY does not accept. */
  readonly rejectsTry?: boolean
  /** Typed literals that occur in the column. Conditions prefer them, so that they select some rows. */
  readonly values?: readonly string[]
}

/** The columns and functions that an expression can use. */
export interface Scope {
  readonly byType: ReadonlyMap<string, readonly Operand[]>
  readonly vocabulary: Vocabulary
  readonly rejectsTry: boolean
}

export function buildScope(
  all: readonly Operand[],
  available: Vocabulary = getSharedVocabulary(),
): Scope {
  const byType = new Map<string, Operand[]>()
  for (const one of all) byType.getOrInsert(one.type, []).push(one)
  return { byType, vocabulary: available, rejectsTry: all.some((one) => one.rejectsTry) }
}

export interface Expression extends Operand {
  readonly isRisky?: boolean
  readonly isConstant?: boolean
}

export function drawTypedExpression(
  type: string,
  scope: Scope,
  depth: number,
  dice: Dice,
): Expression {
  const forms = depth > 0 ? scope.vocabulary.returning.get(type) : undefined
  if (!forms || dice.chance(1, 6)) return drawLeaf(type, scope, dice)
  const drawn = drawFormCall(pickOverload(dice.pick(forms), scope, dice), scope, depth - 1, dice)
  return canGuard(drawn, scope) ? drawn : drawLeaf(type, scope, dice)
}

/** Prefers an overload that can take a column, because calls on constants are folded away. */
export function pickOverload(forms: readonly Form[], { byType }: Scope, dice: Dice): Form {
  const fitting = forms.filter(({ holes }) => holes.some((hole) => byType.has(hole)))
  return dice.pick(fitting.length > 0 && dice.chance(7, 8) ? fitting : forms)
}

/** Draws a call of any function that accepts the column's type. */
export function drawCallOn(column: Operand, scope: Scope, dice: Dice): Expression {
  const forms = scope.vocabulary.accepting.get(column.type)
  if (!forms) return column
  const call = drawFormCall(dice.pick(dice.pick(forms)), scope, dice.pick([0, 0, 0, 1]), dice)
  return canGuard(call, scope) ? call : column
}

/**
 * Whether the expression needs no TRY or can be wrapped in one. TRY rejects aggregates, and DuckDB
 * 1.5.6 fails on TRY of some constants.
 */
function canGuard({ isRisky, isConstant }: Expression, { rejectsTry }: Scope): boolean {
  return !isRisky || !(isConstant || rejectsTry)
}

export function drawFormCall(form: Form, scope: Scope, depth: number, dice: Dice): Expression {
  const { texts, holes, returns = '-', fails, isWide, isDelicate, isFragile, givesEdges } = form
  let isRisky = fails === 'often'
  let hasEdges = fails !== 'never' || givesEdges === true
  let isConstant = true
  const drawn = holes.map((hole): string => {
    const constants = CONSTANTS[hole]
    if (constants) return dice.pick(constants)
    const innerDepth = depth > 0 && !isDelicate ? dice.below(depth + 1) : 0
    const argument = drawTypedExpression(hole, scope, innerDepth, dice)
    isRisky ||= argument.isRisky === true || (argument.hasEdges && fails === 'at-limits')
    hasEdges ||= argument.hasEdges
    isConstant &&= argument.isConstant === true
    return argument.sql
  })
  // Arguments are replaced after they are drawn, so the rest of the plan does not depend on these workarounds.
  const filled = holes.map((hole, at) => {
    const argument = drawn[at] ?? ''
    const isUnsafe = isFragile || (isRisky && UNSAFE_IN_TRY.test(argument))
    return (isUnsafe && !CONSTANTS[hole] ? getPlainArgument(hole, scope) : argument) + texts[at + 1]
  })
  let sql = (texts[0] ?? '') + filled.join('')
  if (isRisky && UNSAFE_IN_TRY.test(sql) && LITERALS.has(returns))
    sql = getPlainArgument(returns, scope)
  if (UNORDERED.test(form.name)) sql = `list_sort(${sql})`
  const narrow = isWide ? `(${sql})::DECIMAL(18,2)` : sql
  return {
    sql: narrow,
    type: returns,
    isRisky,
    isConstant,
    hasEdges: hasEdges && returns !== 'bool',
  }
}

function drawLeaf(type: string, scope: Scope, dice: Dice): Expression {
  const named = scope.byType.get(type)
  return named && !dice.chance(1, 8) ? dice.pick(named) : drawLiteral(type, dice)
}

/** Returns the first column of this type, or else a fixed constant. Uses no randomness. */
function getPlainArgument(type: string, scope: Scope): string {
  return scope.byType.get(type)?.[0]?.sql ?? LITERALS.get(type)?.usual[0]?.sql ?? 'NULL'
}

/** Draws a constant. One in eight is a boundary value, and one in 32 is NULL. */
export function drawLiteral(type: string, dice: Dice): Expression {
  const known = LITERALS.get(type)
  if (!known) return { sql: 'NULL', type, hasEdges: false, isConstant: true }
  const roll = dice.below(32)
  if (roll === 0) return known.none
  return dice.pick(roll < 5 && known.edges.length > 0 ? known.edges : known.usual)
}

interface Literals {
  readonly none: Expression
  readonly usual: readonly Expression[]
  readonly edges: readonly Expression[]
}

const LITERALS: ReadonlyMap<string, Literals> = new Map(
  [...QUERY_TYPES].map(([key, type]) => {
    const named = (hasEdges: boolean) => (value: string) => {
      return { sql: formatLiteral(type, value), type: key, hasEdges, isConstant: true }
    }
    const none = {
      sql: formatCastLiteral(type, 'NULL'),
      type: key,
      hasEdges: false,
      isConstant: true,
    }
    return [key, { none, usual: type.usual.map(named(false)), edges: type.edges.map(named(true)) }]
  }),
)

/** Formats a literal, and omits the cast if DuckDB infers the right type without it. */
export function formatLiteral(type: QueryType, value: string): string {
  const isPlain =
    type.key === 'i32' ? /^\d+$/.test(value) : type.key === 'bool' || type.key === 'text'
  return isPlain ? value : formatCastLiteral(type, value)
}

/** Returns the expression's SQL, wrapped in TRY if it may fail, so that failing rows give NULL. */
export function wrapInTry({ sql, isRisky }: Expression): string {
  return isRisky ? `TRY(${sql})` : sql
}

/** Like `wrapInTry`, but keeps the type information. */
export function wrapInTryKeepingType(expression: Expression): Operand {
  return { sql: wrapInTry(expression), type: expression.type, hasEdges: expression.hasEdges }
}

export function drawBooleanExpression(scope: Scope, depth: number, dice: Dice): string {
  return wrapInTry(drawTypedExpression('bool', scope, depth, dice))
}

/**
 * A select-list item that may call any function. `looseness` is set if its value cannot be compared
 * exactly.
 */
export interface Item {
  readonly sql: string
  readonly type: string | undefined
  readonly hasEdges: boolean
  readonly looseness: Looseness | undefined
}

/**
 * Draws a select-list item, picking uniformly among functions. Retries if the call is a constant
 * that may fail, because DuckDB 1.5.6 fails on TRY of some constants.
 */
export function drawItem(scope: Scope, depth: number, dice: Dice): Item {
  const { scalars, collations, syntax } = scope.vocabulary
  const forms = dice.pick(
    collations.length > 0 && dice.chance(1, 30) ? collations : dice.chance(1, 5) ? syntax : scalars,
  )
  const form = dice.pick(forms)
  const call = drawFormCall({ ...form, isWide: false }, scope, depth, dice)
  if (call.isRisky && call.isConstant) return drawItem(scope, depth, dice)
  const type = form.isWide ? undefined : form.returns
  return { sql: wrapInTry(call), type, hasEdges: call.hasEdges, looseness: classifyLooseness(form) }
}
