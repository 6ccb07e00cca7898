import type { CopyData } from '../../../model/statement.js'

/** Without a `type` the server took it from the statement. `hex` is in PostgreSQL's binary format. */
export interface TracedParameter {
  /** DuckDB's name of the type. `text` can then be cast to it. */
  readonly type?: string
  readonly text?: string | null
  readonly hex?: string
  readonly oid?: number
}

export interface TracedForm {
  readonly delivery?: 'extended' | 'prepared'
  readonly params?: readonly TracedParameter[]
  readonly parameters?: 'binary'
  readonly results?: 'binary'
  /** The format of each column, 0 for text and 1 for binary, where they differ. */
  readonly formats?: string
  /** The same for parameters. */
  readonly bound?: string
  /** For each parameter 1 where the client has named its type, unless it has named all. */
  readonly declared?: string
  /**
   * The letters of the client's messages since the Execute before, up to its own. Only where they are not the usual
   * ones: a Sync, and then Parse, Bind, Describe and Execute.
   */
  readonly messages?: string
  readonly fetch_rows?: number
  /** The server refused the text before it was executed. */
  readonly describe_only?: true
}

/** A text that a client sent. `n` is its number, which later lines refer to. */
export interface StatementLine extends TracedForm {
  readonly kind: 'sql'
  readonly session: string
  readonly n: number
  readonly ts_us: number
  readonly sql: string
  /** Why it cannot be replayed, as the rest of a sentence that begins with the statement. */
  readonly left_out?: string
}

/** What became known of the text number `of` after its line was written. */
export type LaterLine =
  | {
      readonly kind: 'error'
      readonly session: string
      readonly of: number
      readonly sql: string
      readonly sqlstate: string
      /** Set if a client sent a cancel request: the milliseconds from the statement to the request. */
      readonly cancel_after_ms?: number
    }
  | ({ readonly kind: 'client'; readonly session: string; readonly of: number } & Later)

type Later =
  /** It was answered here, after other lines had been written. */
  | { readonly done: true }
  | { readonly copy: CopyData }
  /** The client read only the first page of its rows. */
  | { readonly abandoned: true }
  | { readonly left_out: string }

/** What a client did that is no SQL text. */
export interface ClientLine {
  readonly kind: 'client'
  readonly session: string
  readonly ts_us: number
  readonly startup?: Readonly<Record<string, string>>
  readonly closed?: string
}

/** A line that `goldeneye record` writes. Older versions read these lines, too, and ignore the fields they do not know. */
export type TraceLine = StatementLine | LaterLine | ClientLine
