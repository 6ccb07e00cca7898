import type { Dice } from '../dice.js'

/** A value as the text that DuckDB casts to its type; null is NULL. */
export interface TypedText {
  readonly type: string
  readonly text: string | null
}

export interface ScalarType {
  /** The type as written in CREATE TABLE. */
  readonly name: string
  /** The feature that a plan with such a column covers. */
  readonly feature: string
  /** Boundary values, and values that are often handled wrongly. */
  readonly edges: readonly string[]
  readonly ordinary: (dice: Dice) => string
  /** `text`: DuckDB and PostgreSQL spell the type differently, so a parameter is sent as VARCHAR and cast. */
  readonly parameter: 'typed' | 'text'
  /** Whether its values can be written without quotes, as numbers and booleans can. */
  readonly bare?: boolean
  /** Whether equal values always have the same text, which makes GROUP BY, min and max deterministic. */
  readonly exact?: boolean
  /** Whether sum() is exact and cannot overflow within a few hundred rows. */
  readonly summable?: boolean
  /** Whether it contains other types. With an index, an UPDATE of it deletes the row and inserts it again. */
  readonly nested?: boolean
}

/** Draws a value. One in six is NULL, and the rest are split evenly between boundary and ordinary values. */
export function drawValue(type: ScalarType, dice: Dice): TypedText {
  return dice.chance(1, 6) ? { type: type.name, text: null } : drawPresent(type, dice)
}

export function drawPresent(type: ScalarType, dice: Dice): TypedText {
  return { type: type.name, text: dice.chance(1, 2) ? dice.pick(type.edges) : type.ordinary(dice) }
}

/**
 * Defines a column type. By default, its parameters are sent with their own type, and equal values
 * have the same text.
 */
export function scalar(
  name: string,
  edges: readonly string[],
  ordinary: ScalarType['ordinary'],
  more: Partial<ScalarType> = {},
): ScalarType {
  const plain = name.replace(/\(.*/, '').replace(' WITH TIME ZONE', 'tz').replace('_', '-')
  const feature = `type-${plain.toLowerCase()}`
  return { name, feature, edges, ordinary, parameter: 'typed', exact: true, ...more }
}
