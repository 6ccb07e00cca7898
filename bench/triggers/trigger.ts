/** A row as DuckDB's text of each value, by column name. */
export type Row = Readonly<Record<string, string | null>>

export interface Column {
  readonly name: string
  /** As DuckDB prints it, such as `DECIMAL(18,3)`, `INTEGER[]` or `ENUM('a', 'b')`. */
  readonly type: string
  readonly default: string | null
  readonly isNullable: boolean
  readonly isGenerated: boolean
}

export interface Table {
  /** `temp` for a temporary table. */
  readonly database: string
  readonly schema: string
  readonly name: string
  /** DuckDB's CREATE TABLE statement for it. */
  readonly definition: string
  readonly columns: readonly Column[]
  /** Empty if it has none. */
  readonly primaryKey: readonly string[]
  /** The columns of each UNIQUE constraint. */
  readonly uniqueKeys: readonly (readonly string[])[]
  /** The CREATE INDEX statements. */
  readonly indexes: readonly string[]
  /** At most 5,000. */
  readonly rows: readonly Row[]
}

/** A statement that a server executed, with its effect. */
export interface Executed {
  /** As it was sent, with its comments. Each statement of a batch is separate. COPY FROM STDIN is an INSERT. */
  readonly sql: string
  /** Its tokens without comments, with one space between them, and unquoted words in upper case. */
  readonly words: string
  /** Its verb, such as `INSERT`, `ALTER` or `COMMIT`, also after WITH. */
  readonly kind: string
  readonly parameters: readonly (string | null)[]
  readonly session: number
  readonly node: string
  readonly isInBatch: boolean
  /** It is between BEGIN and the end of that transaction. */
  readonly isInTransaction: boolean
  readonly outcome: 'committed' | 'rolled-back' | 'failed'
  readonly error: string | undefined
  /** The number of rows that it reported as changed. */
  readonly rowCount: number
  /** The table that a write, DDL, CREATE INDEX or COMMENT names, as its session saw it. */
  readonly before: Table | undefined
  /** Follows RENAME TO. Undefined after a failure. */
  readonly after: Table | undefined
  /** The rows that only `after` has, and those that only `before` has. An UPDATE has both. */
  readonly added: readonly Row[]
  readonly removed: readonly Row[]
}

/** The statements before a statement, oldest first, with any outcome. */
export interface Past {
  readonly all: readonly Executed[]
  /** On the same table since its CREATE, also under earlier names. */
  readonly onTable: readonly Executed[]
  /** Since the BEGIN of its transaction. */
  readonly inTransaction: readonly Executed[]
  readonly inSession: readonly Executed[]
}

/** DuckDB statements. A prefix such as `2: ` selects a session, and `2: close` closes it. An array is a batch. */
export type Script = readonly (
  | string
  | readonly string[]
  | { readonly sql: string; readonly parameters: readonly (string | null)[] }
)[]

/** The condition under which a fixed bug of another project showed. */
export interface Trigger {
  /** The URL of the fix. */
  readonly source: string
  readonly summary: string
  /** Whether the bug shows at this statement. It is called for every statement, with any outcome. */
  readonly matches: (statement: Executed, past: Past) => boolean
  /** Has a statement that matches. */
  readonly witness: Script
  /** Is like the witness, but has no statement that matches. */
  readonly control: Script
}
