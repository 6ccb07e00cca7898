import type { CombinationLabel } from './combination.js'
import type { ErrorClass } from './error-class.js'
import type { ProtocolTest } from './protocol-test.js'

/**
 * The protocol modes in which a statement can be sent. In process, all but `pipeline` behave
 * the same.
 *
 * - `simple`: one simple query.
 * - `extended`: an unnamed Parse/Bind/Execute.
 * - `prepared`: a named prepared statement, parsed once per session and text.
 * - `pipeline`: Parse/Bind/Execute for every statement in the text, before any response is read.
 * - `copy`: wrapped in `COPY (...) TO STDOUT`.
 */
export const DELIVERIES = ['simple', 'extended', 'prepared', 'pipeline', 'copy'] as const
export type Delivery = (typeof DELIVERIES)[number]

/**
 * Protocol options for a statement. By default, values are text, all rows are fetched together, and
 * one Sync follows at the end.
 */
export interface WireForm {
  /**
   * Sends the statement through the real node-postgres client, and checks what it returns. Only with
   * `simple`, `extended` and `prepared`, and with no other option except `cancelAfterMs`.
   */
  readonly client?: 'node-postgres'
  /** Not available with `simple`. `copy` reports no column types, so the reference's types are assumed. */
  readonly results?: 'binary'
  /** Sends parameters in binary if their type has a binary format. */
  readonly parameters?: 'binary'
  /**
   * The row limit of each Execute, at least 1. Execute repeats until all rows are read. Only with
   * `extended` and `prepared`.
   */
  readonly fetchRows?: number
  /**
   * Abandons the portal after the first page, so the result has only that page's rows. Requires
   * `fetchRows`. With COPY FROM STDIN, it ends the data with CopyFail instead.
   */
  readonly abandon?: true
  /** `each`: every statement of a pipeline has its own Sync, so that an error does not skip the others. */
  readonly sync?: 'each'
  /** Sends only Parse and Describe. Nothing is executed, so the result has columns but no rows. */
  readonly describeOnly?: true
  /**
   * The exact message sequence of a driver, one letter per message: `PDHBE` is Parse, Describe,
   * Flush, Bind, Execute. Only with `extended` and `prepared`.
   *
   * The client waits for responses after each Flush or Sync. A sequence without P requires that
   * the statement is already prepared; otherwise the default sequence is sent. Outside a
   * transaction, a Sync after the Bind is sent as a Flush.
   */
  readonly messages?: string
  /** An alternative to `results`, with one digit per column: 0 for text, 1 for binary. */
  readonly formats?: string
  /**
   * Refines `parameters` for drivers that mix formats, with one digit per parameter: 0 for text, 1
   * for binary.
   */
  readonly bound?: string
  /** One digit per parameter: 0 if the server must infer its type, 1 if the driver declares it. */
  readonly declared?: string
  /**
   * The delay before a cancel request. The request is repeated until the statement returns, because
   * servers may drop one.
   */
  readonly cancelAfterMs?: number
  /** How long all connections of the case stay idle before a server gets the statement. */
  readonly idleMs?: number
  /**
   * With `copy`. `old` sends `COPY t TO STDOUT BINARY`, as clients did before PostgreSQL 9. `csv` asks
   * for CSV instead of the text format.
   */
  readonly syntax?: 'old' | 'csv'
}

/** A parameter: a DuckDB type, and the value as text that DuckDB can cast to this type; null is NULL. */
export interface Parameter {
  readonly type: string
  readonly text: string | null
}

/** The type of a parameter for which the client declared none, so that the server infers it. */
export const UNTYPED = 'UNKNOWN'

/**
 * How the cells of a column are compared. NaN, infinities and NULL are always compared exactly.
 *
 * - `exact`: by canonical text.
 * - `bag`: the elements of a list or map, or the characters of a string, in any order.
 * - `presence`: only whether the cell is NULL.
 * - `any`: not compared.
 * - `memberOf`: the cell must be an element of the list in this column of the same row.
 * - `ulps`: floats may differ by this many units in the last place.
 * - `absolute`: numbers may differ by this amount.
 */
export type CellRule =
  | 'exact'
  | 'bag'
  | 'presence'
  | 'any'
  | { readonly memberOf: number }
  | { readonly ulps: number }
  | { readonly absolute: number }

export interface ColumnRule {
  readonly index: number
  readonly rule: CellRule
}

/** How the rows of a statement are compared, and why they are not compared exactly. */
export interface Comparison {
  /**
   * `ordered`: in order. `bag`: in any order. `count`: only the row count. `none`: only whether the
   * statement succeeds.
   */
  readonly rows: 'ordered' | 'bag' | 'count' | 'none'
  readonly because: string
  readonly columns?: readonly ColumnRule[]
}

/** The data for `COPY ... FROM STDIN`: text, sent as UTF-8, or bytes in lowercase hexadecimal. */
export type CopyData = { readonly text: string } | { readonly hex: string }

/**
 * A rewrite of SQL text that preserves its meaning. `upper:c0` writes references to c0 as C0, and
 * `quote:c0` adds or removes its quotes.
 */
export type Spelling = (typeof SPELLINGS)[number] | `${'upper' | 'quote'}:${string}`

export const SPELLINGS = [
  'lower-keywords',
  'leading-comment',
  'leading-line-comment',
  'block-comment',
  'line-comment',
  'trailing-comment',
  'leading-whitespace',
  'trailing-whitespace',
  'final-semicolon',
  'synonyms',
  'optional-keywords',
  'function-beside',
  'catalog-alias',
] as const

/** The variations that a generated statement has (generate/variations/table.ts), so that triage can take them back. */
export interface VariationMarks {
  readonly names: readonly string[]
  /** The SQL that was left out before this statement. */
  readonly omitted?: string
}

/** A variation without which the case of a finding passes. */
export interface NeededVariation {
  readonly name: string
  /** Completes `only ...`. */
  readonly phrase: string
  /** The kinds of statement that had it. */
  readonly kinds: readonly string[]
}

/** One SQL text with typed parameters. Targets replace its placeholders, such as `${schema:x}` (targets/binder.ts). */
export interface Statement {
  readonly sql: string
  /** The same statement in PostgreSQL's dialect, for profiles that request it. */
  readonly postgres?: string
  /**
   * `postgres` is what the user wrote, and every server gets it with all `params`. `sql` is its
   * translation for standalone DuckDB, in which the untyped parameters are literals.
   */
  readonly isOriginal?: true
  /** Applied to `sql` when the statement is sent, so that oracles and the reducer read the plain text. */
  readonly spelling?: readonly Spelling[]
  readonly varied?: VariationMarks
  readonly params: readonly Parameter[]
  readonly delivery: Delivery
  readonly wire?: WireForm
  /**
   * The statement writes a row that the previous step's session has locked. On targets where
   * writers block each other, it is sent before that step.
   */
  readonly waits?: true
  /**
   * Groups steps that send the same statement in different protocol modes. All results in a group
   * must be equal.
   */
  readonly same?: string
  /** Only for `COPY ... FROM STDIN`. If absent, no data is sent and no rows are copied. */
  readonly copyData?: CopyData
  /** Runs on the subject before the statement, on a separate connection. */
  readonly protocolTest?: ProtocolTest
  /** A server may reject the statement, provided that it then has no effect. */
  readonly mayReject?: true
  /** `replay` added this query to read a loaded table. It is compared, but not counted as a statement. */
  readonly isSample?: true
  /** Which statement of the corpus file `Plan.source` this is. It is not stored in case files. */
  readonly sourceIndex?: number
  /** A mutation has changed a constant in the SQL, so its rows are no evidence for the file's statement. */
  readonly hasChangedLiteral?: true
  readonly combination?: CombinationLabel
  /** The expected error class, or `ok`. Undefined if the workload does not know. */
  readonly expect?: ErrorClass | 'ok'
  readonly compare?: Comparison
}

/** A statement that is sent as a simple query, unless `more` says otherwise. */
export function statement(sql: string, more: Partial<Omit<Statement, 'sql'>> = {}): Statement {
  return { sql, params: [], delivery: 'simple', ...more }
}
