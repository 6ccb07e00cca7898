import type { ErrorClass } from './error-class.js'

/**
 * How a statement is sent. `simple`: as one simple query. `extended`: by Parse/Bind/Execute without a name. `prepared`:
 * as a named prepared statement, which a session parses once for each text. `pipeline`: every statement of the text is
 * sent by Parse/Bind/Execute before the first answer is read. `copy`: inside of `COPY (...) TO STDOUT`. In process,
 * only `pipeline` differs from the others.
 */
export const DELIVERIES = ['simple', 'extended', 'prepared', 'pipeline', 'copy'] as const
export type Delivery = (typeof DELIVERIES)[number]

/** By default values are text, all rows come at once, and one Sync follows at the end. */
export interface WireForm {
  /** Not with `simple`. A `copy` reports no column types, so the reference's are assumed. */
  readonly results?: 'binary'
  /** Parameters in binary, where the type has a binary form. */
  readonly parameters?: 'binary'
  /** Rows for each Execute, at least 1, until all are read. Only with `extended` and `prepared`. */
  readonly fetchRows?: number
  /** The portal is abandoned after its first page; the answer has the rows of that page only. Needs `fetchRows`. */
  readonly abandon?: true
  /** `each`: every statement of a pipeline has its own Sync, so that an error does not skip the others. */
  readonly sync?: 'each'
  /** Only Parse and Describe: nothing is executed, and the answer has columns and no rows. */
  readonly describeOnly?: true
  /**
   * The letters of the protocol's messages, as a driver sends them: `PDHBE` is Parse, Describe, Flush, Bind, Execute.
   * Behind a Flush or a Sync it waits for the answers. Without a P the server must know the statement; where it does
   * not, the usual messages are sent. Outside of a transaction a Sync behind the Bind is sent as a Flush. Only with `extended` and `prepared`.
   */
  readonly messages?: string
  /** In place of `results`: the format of each column, 0 for text and 1 for binary. */
  readonly formats?: string
  /** Beside `parameters`: 1 for each that is sent in binary, and 0 for text, where a driver mixes them. */
  readonly bound?: string
  /** For each parameter 0 where the server has to find out its type, and 1 where the driver names it. */
  readonly declared?: string
  /** Until a cancel request, which is repeated until the answer comes, because servers may drop one. */
  readonly cancelAfterMs?: number
}

/** A parameter: a DuckDB type, and the value as text that DuckDB can cast to this type; null is NULL. */
export interface Parameter {
  readonly type: string
  readonly text: string | null
}

/**
 * How the cells of a column are compared. `exact`: canonical text. `bag`: the elements of a list or map, or the
 * characters of a text, in any order. `presence`: only whether the cell is NULL. `any`: not at all. `memberOf`: the
 * cell must be an element of the list in the column with this index, in the same row. `ulps`: floats may differ by this
 * many units in the last place. `absolute`: numbers may differ by this much. NaN, infinities and NULL are always
 * compared exactly.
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
  /** `ordered` by a total order, `bag` in any, `count`: only their number, `none`: only whether it succeeds. */
  readonly rows: 'ordered' | 'bag' | 'count' | 'none'
  readonly because: string
  readonly columns?: readonly ColumnRule[]
}

/** What follows `COPY ... FROM STDIN`: text, sent as UTF-8, or bytes in lower-case hexadecimal. */
export type CopyData = { readonly text: string } | { readonly hex: string }

/** A change of a text that keeps its meaning. `upper:c0` writes references to c0 as C0, and `quote:c0` adds or removes its quotes. */
export type Spelling =
  | 'lower-keywords'
  | `${'leading' | 'block' | 'line'}-comment`
  | `${'upper' | 'quote'}:${string}`

/** One SQL text with typed parameters. Targets replace its placeholders, such as `${schema:x}` (targets/binder.ts). */
export interface Statement {
  readonly sql: string
  /** The same in PostgreSQL's dialect, for profiles that ask for it. */
  readonly postgres?: string
  /** Applied to `sql` when the statement is sent, so that oracles and the reducer read the plain text. */
  readonly spelling?: readonly Spelling[]
  readonly params: readonly Parameter[]
  readonly delivery: Delivery
  readonly wire?: WireForm
  /** It writes a row that the step before has locked. Where writers wait for each other, it is sent ahead of it. */
  readonly waits?: true
  /** Steps with the same name send one statement in several ways. All answers must be equal. */
  readonly same?: string
  /** Only with `COPY ... FROM STDIN`. Without it no data is sent, and the statement copies no row. */
  readonly copyData?: CopyData
  /** The error class with which it must fail, or `ok`; undefined where the workload does not know. */
  readonly expect?: ErrorClass | 'ok'
  readonly compare?: Comparison
}

/** A statement that is sent as a simple query, unless `more` says otherwise. */
export function statement(sql: string, more: Partial<Omit<Statement, 'sql'>> = {}): Statement {
  return { sql, params: [], delivery: 'simple', ...more }
}
