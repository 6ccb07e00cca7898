import type { Dice } from '../dice.js'
import type { Construct, QuerySwarm } from './constructs.js'
import { buildScope, type Operand, type Scope } from './expressions.js'
import type { Form } from './functions/forms.js'
import { isExact } from './functions/types.js'

/** A table, a view or a file scan. */
export interface QueryTable {
  /** The SQL that follows FROM. */
  readonly name: string
  readonly isFile?: boolean
  /** Each column's `sql` is its name. */
  readonly columns: readonly Operand[]
  /** The names of the columns that form a unique key, or undefined if there is no key. */
  readonly keys: readonly string[] | undefined
  /** An estimated upper bound on the row count. */
  readonly rows: number
}

/** The objects that queries can read, and the SQL that they can use. */
export interface QuerySchema {
  readonly swarm: QuerySwarm
  readonly tables: readonly QueryTable[]
  readonly views: readonly QueryTable[]
  /** Macro signatures, in the same format as function overloads. */
  readonly macros: readonly Form[]
}

/** The context in which a query or subquery is generated. */
export interface Draft {
  readonly schema: QuerySchema
  readonly dice: Dice
  /** Collects the features that the statement covers. */
  readonly features: Set<string>
  /** A construct that this statement prefers, even if the case does not enable it. */
  readonly focus?: Construct
  /** The visible CTEs. Their `sql` is their name. */
  readonly ctes: readonly Block[]
  /** The columns of enclosing queries, for correlation. */
  readonly outer: readonly Operand[]
  /** Shared by the whole statement. */
  readonly used: { aliases: number; windows: number }
}

/** Nesting stops at this many relations, which keeps statements readable and fast. */
const ALIASES_MAX = 6

export function createQueryDraft(
  schema: QuerySchema,
  dice: Dice,
  features = new Set<string>(),
): Draft {
  return { schema, dice, features, ctes: [], outer: [], used: { aliases: 0, windows: 0 } }
}

/** Makes columns visible to a subquery. Decorrelation merges equal values, so they must be identical. */
export function exposeOuterColumns(draft: Draft, columns: readonly Operand[]): Draft {
  return {
    ...draft,
    outer: [...draft.outer, ...columns.filter((one) => isExact(one) && !one.rejectsTry)],
  }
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
export function shouldUse({ schema, dice, focus }: Draft, construct: Construct, odds = 1): boolean {
  if (construct === focus) return dice.chance(3, Math.max(3, odds))
  return schema.swarm.constructs.has(construct) && dice.chance(1, odds)
}

export function recordFeature({ features }: Draft, feature: string): void {
  features.add(feature)
}

export function buildSchemaScope({ swarm }: QuerySchema, columns: readonly Operand[]): Scope {
  return buildScope(columns, swarm.vocabulary)
}

export interface Relation {
  readonly sql: string
  /** Each column's `sql` is qualified with the alias, such as `a.i`. */
  readonly columns: readonly Operand[]
  /** Columns that form a unique key, so that sorting by them gives a total order. */
  readonly keys: readonly string[] | undefined
  /** An estimated upper bound on the row count. */
  readonly rows: number
}

/** A query that returns a deterministic multiset of rows, so that it can be nested anywhere. */
export interface Block {
  readonly sql: string
  /** Each column's `sql` is its output name. */
  readonly columns: readonly Operand[]
  readonly keys: readonly string[] | undefined
  readonly rows: number
  /** Whether the query ends with an ORDER BY under which only identical rows tie. */
  readonly isSorted?: boolean
}

/** Names select items x0, x1 and so on. */
export function aliasSelectItems(items: readonly Operand[]): {
  list: string
  columns: readonly Operand[]
} {
  return {
    list: items.map(({ sql }, at) => `${sql} AS x${at}`).join(', '),
    columns: items.map(({ type, hasEdges, values }, at) => ({
      sql: `x${at}`,
      type,
      hasEdges,
      values,
    })),
  }
}

const DIRECTIONS = [
  '',
  '',
  ' ASC',
  ' DESC',
  ' DESC',
  ' NULLS FIRST',
  ' DESC NULLS LAST',
  ' DESC NULLS FIRST',
]

export function drawOrder(terms: readonly string[], dice: Dice): string {
  return `ORDER BY ${terms.map((term) => `${term}${dice.pick(DIRECTIONS)}`).join(', ')}`
}

export function selectFrom(items: readonly Operand[], from: string, rows: number): Block {
  const { list, columns } = aliasSelectItems(items)
  return { sql: `SELECT ${list} FROM ${from}`, columns, keys: undefined, rows }
}

export function listSql(operands: readonly { readonly sql: string }[]): readonly string[] {
  return operands.map(({ sql }) => sql)
}
