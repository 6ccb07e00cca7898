import type { CatalogColumn, CatalogTable, ValueType } from '../schema.js'

/** A value that the generator chooses: a column of one row, or a parameter. */
export interface Slot {
  readonly column?: CatalogColumn
  /** The type of a parameter is unknown until its context has been read. */
  valueType?: ValueType
  /** The parameter is also used as text, as in `$1 <> '' AND id = $1::uuid`. */
  isSentAsText?: boolean
}

/** One use of a table in a statement. Its slots are in the order of the table's columns. */
export interface PatternRow {
  readonly kind: 'row'
  readonly table: CatalogTable
  readonly slots: readonly Slot[]
  /** The statement writes this row itself, so only its parents must exist. */
  readonly writtenBy?: 'insert' | 'update'
}

/** The name of a filter's slot in its SQL. */
export const FILTERED = 'goldeneye_value'

/** A predicate on one slot, such as `lower(state) IN ('a', 'b')`. DuckDB finds its values when the corpus is loaded. */
export interface Filter {
  readonly kind: 'filter'
  readonly slot: Slot
  readonly sql: string
  /** The constant expressions that it compares with, as SQL. */
  readonly bounds: readonly string[]
  matches: readonly (string | null)[]
  /** The values that fail it, the nearest first. */
  misses: readonly (string | null)[]
}

export const NEGATED = { '=': '<>', '<>': '=', '<': '>=', '<=': '>', '>': '<=', '>=': '<' } as const

export type Operator = keyof typeof NEGATED

export interface Comparison {
  readonly kind: 'comparison'
  readonly left: Slot
  readonly operator: Operator
  readonly right: Slot
}

/** A slot that must have one of some values, such as a literal in an INSERT. */
interface Choice {
  readonly kind: 'choice'
  readonly slot: Slot
  readonly matches: readonly (string | null)[]
}

/** Several matches must have the same values in these slots, as for `HAVING count(*) > 5`. */
interface Group {
  readonly kind: 'group'
  readonly slots: readonly Slot[]
  readonly size: number
}

export type Requirement = PatternRow | Filter | Comparison | Choice | Group

export type Condition =
  Requirement | { readonly kind: 'all' | 'any'; readonly parts: readonly Condition[] }

/**
 * The rows and parameters with which a statement has an effect. It is a guess: both sides get the
 * same values, so a wrong one only makes the statement match nothing.
 */
export interface Pattern {
  readonly condition: Condition
  readonly parameters: readonly Slot[]
}

export function requireAll(parts: readonly Condition[]): Condition {
  return { kind: 'all', parts }
}

export function requireAny(parts: readonly Condition[]): Condition {
  return { kind: 'any', parts }
}

export const NO_CONDITION = requireAll([])

export function createRow(table: CatalogTable): PatternRow {
  const slots = table.columns.map((column) => ({ column, valueType: column }))
  return { kind: 'row', table, slots }
}

/** Flattens a condition. `choose` selects among alternatives, and keeps all of them by default. */
export function listRequirements(
  condition: Condition,
  choose: (parts: readonly Condition[]) => readonly Condition[] = (parts) => parts,
): readonly Requirement[] {
  if (!('parts' in condition)) return [condition]
  const { kind, parts } = condition
  const chosen = kind === 'any' && parts.length > 0 ? choose(parts) : parts
  return chosen.flatMap((part) => listRequirements(part, choose))
}
