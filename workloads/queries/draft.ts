import { type Dice, reach } from '../../src/building-blocks.js'
import { buildScope, type Named, type Scope } from './expressions.js'
import { isExact } from './functions/types.js'
import type { Construct } from './swarm.js'
import type { Column, World } from './world.js'

/** The context in which a query or subquery is generated. */
export interface Draft {
  readonly world: World
  readonly dice: Dice
  /** The visible CTEs. Their `sql` is their name. */
  readonly ctes: readonly Block[]
  /** The columns of enclosing queries, for correlation. */
  readonly outer: readonly Named[]
  /** Shared by the whole statement. */
  readonly used: { aliases: number }
}

/** Nesting stops at this many relations, which keeps statements readable and fast. */
const ALIASES_MAX = 6

export function createQueryDraft(world: World, dice: Dice): Draft {
  return { world, dice, ctes: [], outer: [], used: { aliases: 0 } }
}

/** Makes columns visible to a subquery. Decorrelation merges equal values, so they must be identical. */
export function exposeOuterColumns(draft: Draft, columns: readonly Named[]): Draft {
  return { ...draft, outer: [...draft.outer, ...columns.filter(isExact)] }
}

/** Returns an alias that is unique in the statement. */
export function generateUniqueAlias({ used }: Draft): string {
  used.aliases += 1
  return used.aliases === 1 ? 'a' : `a${used.aliases}`
}

export function canNest({ used }: Draft, depth: number): boolean {
  return depth > 0 && used.aliases < ALIASES_MAX
}

/** Decides whether to use a construct. If the case enables it, the probability is 1 / `odds`. */
export function shouldUse({ world, dice }: Draft, construct: Construct, odds = 1): boolean {
  return world.swarm.constructs.has(construct) && dice.chance(1, odds)
}

export function recordFeature({ world }: Draft, feature: string): void {
  reach(world, feature)
}

export function buildWorldScope({ swarm }: World, columns: readonly Named[]): Scope {
  return buildScope(columns, swarm.vocabulary)
}

export interface Relation {
  readonly sql: string
  /** Each column's `sql` is qualified with the alias, such as `a.i`. */
  readonly columns: readonly Named[]
  /** Columns that form a unique key, so that sorting by them gives a total order. */
  readonly keys: readonly string[] | undefined
  /** An estimated upper bound on the row count. */
  readonly rows: number
}

/** A query that returns a deterministic multiset of rows, so that it can be nested anywhere. */
export interface Block {
  readonly sql: string
  /** Each column's `sql` is its output name. */
  readonly columns: readonly Column[]
  readonly keys: readonly string[] | undefined
  readonly rows: number
  /** Whether the query ends with an ORDER BY under which only identical rows tie. */
  readonly isSorted?: boolean
}

/** Names select items x0, x1 and so on. */
export function aliasSelectItems(items: readonly Named[]): {
  list: string
  columns: readonly Column[]
} {
  return {
    list: items.map(({ sql }, at) => `${sql} AS x${at}`).join(', '),
    columns: items.map(({ type, hasEdges }, at) => ({ sql: `x${at}`, type, hasEdges })),
  }
}

const DIRECTIONS = ['', '', ' DESC', ' NULLS FIRST', ' DESC NULLS LAST', ' DESC NULLS FIRST']

export function drawOrder(terms: readonly string[], dice: Dice): string {
  return `ORDER BY ${terms.map((term) => `${term}${dice.pick(DIRECTIONS)}`).join(', ')}`
}
