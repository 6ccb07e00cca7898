import type { EngineParameter, Login } from './engine.js'

/** What the clients of all nodes do. Every node executes the entries of the lab's log in their order. */
export type Entry =
  | Execute
  | Describe
  | Abort
  /** Ends all sessions whose names begin with this. */
  | { readonly kind: 'close'; readonly sessions: string }

/** One statement. now() and uuid() are already replaced by values. */
export interface Execute {
  readonly kind: 'execute'
  readonly session: string
  readonly login: Login
  readonly sql: string
  readonly parameters: readonly EngineParameter[]
  /** What it leaves in its session: a setting, or something that only a connection can hold, such as a temporary table. */
  readonly leaves?: 'setting' | 'temporary'
  /** How often it is executed where a mutant is on; else once. */
  readonly times?: 0 | 2
}

/** A Parse in a transaction. DuckDB takes its snapshot of a database when it first binds a statement to it, so every node must do so at the same place. */
export interface Describe extends Pick<Execute, 'session' | 'login' | 'sql'> {
  readonly kind: 'describe'
  /** The declared type of each parameter, or an empty text where it has none. */
  readonly types: readonly string[]
}

/** A statement of a transaction was interrupted at the node of its client, so no node goes on with it. */
export interface Abort {
  readonly kind: 'abort'
  readonly session: string
  /** The place of the statement in the log. */
  readonly index: number
  /** Whether the transaction is rolled back at once: each node has locked others of the rows that it changed. */
  readonly undoes: boolean
}
