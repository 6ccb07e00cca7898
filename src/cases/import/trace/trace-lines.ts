import type { CopyData } from '../../../core/statement.js'

/**
 * A bound parameter. Without `type`, the server inferred the type. `hex` is in PostgreSQL's binary
 * format.
 */
export interface TracedParameter {
  /** The DuckDB type to which `text` can be cast. */
  readonly type?: string
  readonly text?: string | null
  readonly hex?: string
  readonly oid?: number
}

interface TracedForm {
  readonly delivery?: 'extended' | 'prepared'
  readonly params?: readonly TracedParameter[]
  readonly parameters?: 'binary'
  readonly results?: 'binary'
  /** One digit per result column, 0 for text and 1 for binary. Set only if the formats are mixed. */
  readonly formats?: string
  /** Like `formats`, for parameters. */
  readonly bound?: string
  /** One digit per parameter, 1 if the client declared its type. Omitted if it declared all. */
  readonly declared?: string
  /**
   * The type letters of the client's messages from the previous Execute up to this one. Omitted for
   * the usual sequence: Sync, Parse, Bind, Describe, Execute.
   */
  readonly messages?: string
  readonly fetch_rows?: number
  /** The server rejected the statement before it was executed. */
  readonly describe_only?: true
}

/** SQL that a client sent. Later lines refer to it by its number `n`. */
export interface StatementLine extends TracedForm {
  readonly kind: 'sql'
  readonly session: string
  readonly n: number
  readonly ts_us: number
  readonly sql: string
  /** Why it cannot be replayed, as a phrase that continues "The statement ...". */
  readonly left_out?: string
}

/** Information about statement number `of` that arrived after its line was written. */
type FollowUpLine =
  | {
      readonly kind: 'error'
      readonly session: string
      readonly of: number
      readonly sql: string
      readonly sqlstate: string
      /** Set if a client sent a cancel request: the milliseconds from the statement to the request. */
      readonly cancel_after_ms?: number
    }
  | ({ readonly kind: 'client'; readonly session: string; readonly of: number } & FollowUp)

type FollowUp =
  /** The response arrived at this point, after other lines had been written. */
  | { readonly done: true }
  | { readonly copy: CopyData }
  /** The client read only the first page of its rows. */
  | { readonly abandoned: true }
  | { readonly left_out: string }

/** A client event other than SQL: connecting or disconnecting. */
export interface ClientLine {
  readonly kind: 'client'
  readonly session: string
  readonly ts_us: number
  readonly startup?: Readonly<Record<string, string>>
  readonly closed?: string
}

/** A line that `goldeneye record` writes. Older versions read these lines, too, and ignore the fields they do not know. */
export type TraceLine = StatementLine | FollowUpLine | ClientLine
