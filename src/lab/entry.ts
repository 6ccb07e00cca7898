import type { EngineParameter, Login } from './engine.js'

/** Whether a mutant has changed how often the entry is executed. */
export function isAltered(entry: Entry): boolean {
  return 'times' in entry
}

/** A client action in the lab's replicated log. Every node executes the entries in order. */
export type Entry =
  | Execute
  | Describe
  | Abort
  /** Closes all sessions whose ids start with `sessions`. */
  | { readonly kind: 'close'; readonly sessions: string }

/** One statement. now() and uuid() are already replaced by values. */
export interface Execute {
  readonly kind: 'execute'
  readonly session: string
  readonly login: Login
  readonly sql: string
  readonly parameters: readonly EngineParameter[]
  /**
   * The session state that the statement creates: a setting, or a connection-local object such as a
   * temporary table.
   */
  readonly leaves?: 'setting' | 'temporary'
  /** Set by a mutant to skip or duplicate the statement. The default is to execute it once. */
  readonly times?: 0 | 2
}

/**
 * A Parse in a transaction. DuckDB takes its snapshot of a database when it first binds a statement
 * to it, so every node must bind at the same log position.
 */
export interface Describe extends Pick<Execute, 'session' | 'login' | 'sql'> {
  readonly kind: 'describe'
  /** The declared type of each parameter, or an empty string if it has none. */
  readonly types: readonly string[]
}

/**
 * A statement in a transaction was interrupted on its client's node, so all other nodes must abort
 * it, too.
 */
export interface Abort {
  readonly kind: 'abort'
  readonly session: string
  /** The statement's log index. */
  readonly index: number
  /**
   * Whether to roll back immediately. This is needed for writes, because each node may have locked
   * a different subset of the rows.
   */
  readonly undoes: boolean
}
