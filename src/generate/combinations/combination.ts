import type { Step } from '../../core/plan.js'
import type { Capability } from '../../core/profile.js'
import { type Statement, statement } from '../../core/statement.js'

/** The sessions of a listed case. `peer` is on another node if several accept writes. */
export type ListSession = 'a' | 'b' | 'peer'

/**
 * One step of a combination. A statement goes to session `a`, and plain SQL is expected to succeed.
 * A `#` at the end of a name, as in `t#`, makes the name unique to the combination.
 */
export type Line = string | Statement | Step

/** What a combination sends. */
export interface CombinationScript {
  readonly lines: readonly Line[]
  readonly shared?: SharedRows
}

/** A combination's first rows in a table that it shares. Sharing saves two statements for each combination. */
export interface SharedRows {
  readonly table: SharedTable
  /** Each row as it is written after VALUES. */
  readonly rows: readonly string[]
}

export interface SharedTable {
  /** It contains `t_` and lowercase words, by which reports find the table's statements. */
  readonly name: string
  readonly create: readonly string[]
  /** The columns that the first rows fill. */
  readonly columns: string
  /** The query that ends the case. It must return the column `k`, which shows who owns a row. */
  readonly read: string
  /** A further query that returns `k` and the volatile column, for a server whose final state cannot be read. */
  readonly readVolatile?: Statement
}

/** What any entry of a table may declare. */
export interface Entry {
  readonly needs?: readonly Capability[]
  /** Applications use it all the time, so the basics cross it with more entries. */
  readonly isCommon?: true
}

export type Named<T> = T & { readonly name: string }

export interface Combination {
  /** One entry of each table. Their names form the combination's name. */
  readonly parts: readonly Named<Entry>[]
  readonly isBasic?: boolean
  /** It could harm other clients of the server's database, so it runs in one that its case attaches. */
  readonly needsScratch?: boolean
  /**
   * Returns undefined if the entries do not fit together. In a shared table, the combination may use
   * the `KEYS_PER_COMBINATION` values of `k` from `firstKey`.
   */
  readonly write: (firstKey: number) => CombinationScript | undefined
}

export const KEYS_PER_COMBINATION = 100

/** The column for values that the reference cannot predict. Only the nodes must have the same values. */
export const VOLATILE_COLUMN = 'vol'

/** The text that long values repeat. Its length is prime, so that it fits no buffer evenly. */
export const FILLER = 'goldeneye_0123456789_abcdefgh'

/** The combinations of some tables. */
export interface Family {
  readonly name: string
  readonly combinations: readonly Combination[]
  /** Another family makes sure that the basics have each entry of these tables. */
  readonly repeatsEntries?: true
  /** It completes the inventory: its basics come after the others, and a suite has all its combinations. */
  readonly isInventory?: true
  /** Lowers the size of its cases, if its combinations are expensive. */
  readonly perCaseMax?: number
}

export function listEntries<T extends object>(table: Readonly<Record<string, T>>): Named<T>[] {
  return Object.entries(table).map(([name, entry]) => ({ ...entry, name }))
}

/** Returns every way to take one entry from each list. The last list varies fastest. */
export function cross<T extends readonly unknown[]>(
  ...lists: { readonly [At in keyof T]: readonly T[At][] }
): T[] {
  return lists.reduce<unknown[][]>(
    (heads, list) => heads.flatMap((head) => list.map((entry) => [...head, entry])),
    [[]],
  ) as unknown as T[]
}

/** Names an entry as the second of a pair. */
export function nameAsNext<T extends Named<Entry>>(entry: T): T {
  return { ...entry, name: `then ${entry.name}` }
}

export function toStatement(line: string | Statement): Statement {
  return typeof line === 'string' ? statement(line, { expect: 'ok' }) : line
}

export function toStep(line: Line, session: ListSession = 'a'): Step {
  if (typeof line !== 'string' && 'kind' in line) return line
  return { kind: 'statement', session, statement: toStatement(line) }
}

export function sendIn(session: ListSession, ...lines: readonly Line[]): readonly Step[] {
  return lines.map((line) => toStep(line, session))
}

export function reconnect(session: ListSession): readonly Step[] {
  return [
    { kind: 'close', session },
    { kind: 'open', session },
  ]
}
