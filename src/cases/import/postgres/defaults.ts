import type { Node } from 'libpg-query'
import { findClosingBracket } from '../../../sql/brackets.js'
import { callsUserFunction } from './constraints.js'
import type { Context } from './context.js'
import type { Column } from './definitions.js'
import { rewriteLiteral } from './expressions.js'
import { extractNameParts } from './names.js'
import { printNextvalCall, resolveSequenceName, type Sequence } from './sequences.js'
import { findNodes, type Range, type Source, unwrapNode } from './source.js'
import { isMissingFunction, RANDOM_FUNCTIONS } from './unsupported.js'

/** The location of a DEFAULT clause. The range covers the whole clause. */
interface DefaultPlace extends Range {
  readonly expression: Node | undefined
  /** The column's type; empty if it is not known. */
  readonly type: string
  /** The sequence from which random values are derived. */
  readonly sequence: Sequence
}

const CLOCKS: readonly (readonly [name: RegExp, type: string, literal: string])[] = [
  [
    /^(?:now|(?:current|get_current|transaction|statement|clock)_timestamp)$/,
    'TIMESTAMPTZ',
    "'2000-01-01 00:00:00+00'",
  ],
  [/^localtimestamp$/, 'TIMESTAMP', "'2000-01-01 00:00:00'"],
  [/^(?:current_date|today)$/, 'DATE', "'2000-01-01'"],
  [/^current_time$/, 'TIMETZ', "'00:00:00+00'"],
  [/^localtime$/, 'TIME', "'00:00:00'"],
  [/^timeofday$/, 'TEXT', "'2000-01-01 00:00:00+00'"],
]

/**
 * Makes a DEFAULT clause deterministic, so that both sides store the same rows. Omitting the clause would not do:
 * inserts rely on it for NOT NULL columns and keys.
 */
export function makeDefaultDeterministic(
  source: Source,
  place: DefaultPlace,
  context: Context,
): Pick<Column, 'default' | 'sequence'> {
  const { expression, type, sequence } = place
  const value = { from: source.find(/^DEFAULT$/, place.from) + 1, to: place.to }
  const calls = findCalls(source, expression, context)
  if (
    calls.some(
      ({ name, isUnknown }) => isUnknown && !RANDOM_FUNCTIONS.test(name) && !findClock(name),
    )
  ) {
    context.note('defaults that DuckDB cannot evaluate are omitted')
    source.replace(place, '')
    return {}
  }
  const needsSequence =
    !context.origin.keepsVolatile && replaceVolatileCalls(source, place, context)
  const text = unwrapNode('A_Const', expression)?.sval?.sval
  const list =
    text && rewriteLiteral(text, { isList: type.endsWith(']'), isBytes: false, hasZone: false })
  if (list) source.replace(value, `${list.text}::${type}`)
  return {
    default: source.written(value),
    ...(needsSequence && { sequence }),
  }
}

/** Replaces the clock and random defaults of a statement and nothing else. Returns the sequences to create first. */
export function replaceVolatileDefaults(source: Source, context: Context): readonly Sequence[] {
  const { relation } =
    unwrapNode('CreateStmt', source.tree) ?? unwrapNode('AlterTableStmt', source.tree) ?? {}
  if (!relation || context.origin.keepsVolatile) return []
  const defaults = [
    ...findNodes('ColumnDef', source.tree).map(({ colname, constraints, typeName }) => ({
      name: colname,
      type: extractNameParts(typeName?.names).at(-1) ?? '',
      expression: findNodes('Constraint', constraints).find(
        ({ contype }) => contype === 'CONSTR_DEFAULT',
      )?.raw_expr,
    })),
    ...findNodes('AlterTableCmd', source.tree)
      .filter(({ subtype }) => subtype === 'AT_ColumnDefault')
      .map(({ name, def }) => ({ name, type: '', expression: def })),
  ]
  return defaults.flatMap(({ name = '', ...column }) => {
    const sequence = { name: resolveSequenceName(relation, name), options: '' }
    return replaceVolatileCalls(source, { ...column, sequence }, context) ? sequence : []
  })
}

/** Returns whether the expression now uses the sequence. */
function replaceVolatileCalls(
  source: Source,
  { expression = {} as Node, type, sequence }: Omit<DefaultPlace, keyof Range>,
  context: Context,
): boolean {
  const calls = findCalls(source, expression, context)
  const isOneCall =
    calls.length === 1 && ('FuncCall' in expression || 'SQLValueFunction' in expression)
  for (const { name, from, to } of calls) {
    const [, clockType, literal] = findClock(name) ?? []
    if (literal) {
      // DuckDB adds a column with a bare literal in one step, and any other with an UPDATE.
      const isBare =
        isOneCall && source.word(from - 1) === 'DEFAULT' && /^(?:timestamp|date)/i.test(type)
      source.replace({ from, to }, isBare ? literal : `${clockType} ${literal}`)
      context.note('clock defaults are fixed at 2000-01-01')
    } else if (RANDOM_FUNCTIONS.test(name)) {
      const next = printNextvalCall(sequence)
      source.replace(
        { from, to },
        name === 'random'
          ? `((${next} * 618033 % 1000003)::float8 / 1000003)`
          : `(md5(${next}::text)::uuid)`,
      )
      context.note('random defaults are derived from a sequence')
    }
  }
  return calls.some(({ name }) => RANDOM_FUNCTIONS.test(name))
}

function findClock(name: string): (typeof CLOCKS)[number] | undefined {
  return CLOCKS.find(([pattern]) => pattern.test(name))
}

interface Call extends Range {
  readonly name: string
  /** Whether the sides may lack the function or evaluate it differently. */
  readonly isUnknown: boolean
}

function findCalls(
  source: Source,
  expression: Node | undefined,
  context: Context,
): readonly Call[] {
  const rangeAt = (location: number | undefined): Range => {
    const from = source.at(location)
    const end = source.nameEnd(from)
    return { from, to: source.word(end) === '(' ? findClosingBracket(source.tokens, end) + 1 : end }
  }
  return [
    ...findNodes('FuncCall', expression).map(({ funcname, location }) => ({
      ...rangeAt(location),
      name: extractNameParts(funcname).at(-1) ?? '',
      isUnknown: callsUserFunction({ funcname }) || isMissingFunction(funcname, context),
    })),
    ...findNodes('SQLValueFunction', expression).map(({ location }) => ({
      ...rangeAt(location),
      name: source.word(source.at(location)).toLowerCase(),
      isUnknown: true,
    })),
  ]
}
