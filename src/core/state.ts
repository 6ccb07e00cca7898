import { isInternalError, type Outcome } from './outcome.js'

/** The prefix of the keys that stand for the contents of a table. */
export const ROWS_KEY = 'rows:'

/** The prefix of the keys that stand for what must hold in the varying columns of a table. No state that was read has them. */
export const VARYING_KEY = 'varying values:'

/** Returns the key of the table's rows for a key of its varying values, and any other key unchanged. */
export function toRowsKey(key: string): string {
  return key.replace(VARYING_KEY, ROWS_KEY)
}

/** Qualifies the key of an object that was read after `point` steps: `rows:before-step-5.${schema}.t`. */
export function qualifyKey(key: string, point: number): string {
  return key.replace(':', `:before-step-${point + 1}.`)
}

const POINT = /(?<=:)before-step-(\d+)\./

/** Undoes `qualifyKey`. The point is undefined for an object of the final state. */
export function parseKey(qualified: string): { readonly key: string; readonly point?: number } {
  const number = POINT.exec(qualified)?.[1]
  return { key: qualified.replace(POINT, ''), point: number ? Number(number) - 1 : undefined }
}

/** The unqualified name in an object's key, in lower case. */
export function getObjectName(key: string): string {
  return (key.split(/[.:]/).at(-1) ?? '').toLowerCase()
}

/** The rows of a table as text, so that a finding can show those that differ. */
export interface TableRows {
  readonly columns: readonly string[]
  readonly rows: readonly (readonly (string | null)[])[]
}

export interface StateContents {
  /**
   * A digest per object, keyed by `kind:name`. It covers the definition of a catalog entry, or the
   * rows of a table.
   */
  readonly objects: ReadonlyMap<string, string>
  /** The rows behind some of the digests, under the same keys. They show which columns differ. */
  readonly tables?: ReadonlyMap<string, TableRows>
  /**
   * For tables with too many or too long rows to read: one row that holds a checksum of each column. In the
   * further rows, each column is paired with the first column, with the second, and so on.
   */
  readonly columnSums?: ReadonlyMap<string, TableRows>
  /**
   * For the same tables, three rows: each column's smallest text, its largest, and NULL if it has one or
   * else the smallest again. They include the volatile columns.
   */
  readonly columnBounds?: ReadonlyMap<string, TableRows>
  /** The rows of the small tables that have volatile columns, including those columns. */
  readonly volatileTables?: ReadonlyMap<string, TableRows>
}

interface OfNode {
  readonly node: string
  /**
   * The state to compare with other nodes, if it cannot be compared with the reference: it includes
   * volatile columns, or it was read without DuckDB's catalog functions.
   */
  readonly replica?: StateContents
}

/** The canonical state of everything that a plan created, read on one node after all statements have ended. */
export interface StateReport extends OfNode, StateContents {
  readonly kind: 'state'
  /** Set by standalone DuckDB if an internal error kept it from reading the rows behind a digest. */
  readonly isPartial?: true
}

/** A node whose canonical state could not be read; the reason is one sentence. */
export interface StateUnavailable extends OfNode {
  readonly kind: 'unavailable'
  readonly reason: string
  readonly outcome?: Outcome
}

export type NodeState = StateReport | StateUnavailable

export function hasInternalError(state: NodeState): boolean {
  return state.kind === 'state' ? state.isPartial === true : isInternalError(state.outcome)
}

export interface StateOptions {
  /** Reads only the rows of the tables with these unqualified, lowercase names. */
  readonly tables?: readonly string[]
  /** The columns to omit from the canonical state (`Plan.volatileColumns`). */
  readonly volatileColumns?: readonly string[]
  /** The reference's state. A server sends the rows of the tables that differ from it, or of all small ones if it is `unknown`. */
  readonly expected?: readonly NodeState[] | 'unknown'
  /** The parts of the catalog to leave out, because the other side lacks them (`Profile.missingCatalog`). */
  readonly missingCatalog?: readonly string[]
  /** Compares only what DuckDB persists, because a node may have reloaded its database. */
  readonly isAfterFault?: boolean
  /** Waits for the nodes to agree only a little longer than they have needed so far. */
  readonly isLagWaitShort?: boolean
  /** The keys of the objects that differed after an earlier full wait in this case. They get only the short wait. */
  readonly differedEarlier?: ReadonlySet<string>
  /** Lets other cases run while this one waits for the nodes to agree. Resolves after `over`. */
  readonly waitAside?: (over: Promise<void>) => Promise<void>
  /** Reads the servers at these addresses instead of the case's nodes. With `mayLag`, they get time to agree as far as the profile allows. */
  readonly servers?: { readonly addresses: readonly string[]; readonly mayLag: boolean }
  readonly signal?: AbortSignal
}
