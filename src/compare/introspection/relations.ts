export interface DeclaredColumn {
  readonly name: string
  /** As written in the DDL, in lower case: `decimal(18,2)`. */
  readonly type: string
  readonly isNotNull: boolean
  /** The value of the default's literal, without quotes. */
  readonly defaultValue?: string
}

export interface ForeignKey {
  readonly columns: readonly string[]
  readonly parent: string
  readonly parentColumns: readonly string[]
}

export interface Index {
  readonly name: string
  readonly isUnique: boolean
  readonly columns: readonly string[]
}

/** A table or view, as the case's DDL declares it. */
export interface Relation {
  readonly kind: 'table' | 'view'
  readonly columns: readonly DeclaredColumn[]
  readonly primaryKey: readonly string[]
  readonly foreignKeys: readonly ForeignKey[]
  /** Only those from CREATE INDEX. */
  readonly indexes: readonly Index[]
  /** The table that a view reads. */
  readonly source?: string
}

/** The contents of the case's schema, by name. */
export type Relations = ReadonlyMap<string, Relation>

export const EMPTY_TABLE: Relation = {
  kind: 'table',
  columns: [],
  primaryKey: [],
  foreignKeys: [],
  indexes: [],
}

/** A second schema of the case. No query may list its contents, so they are not modeled. */
export const DECOY_SCHEMA = 'decoy'
