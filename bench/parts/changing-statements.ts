import type { StatementType } from '@duckdb/node-api'

/**
 * The grammar rules of each DuckDB statement type that changes data or schema. The other types
 * read, write files, change settings or extensions, or are internal to DuckDB.
 */
export const CHANGING: Partial<Readonly<Record<keyof typeof StatementType, readonly string[]>>> = {
  INSERT: ['InsertStatement'],
  UPDATE: ['UpdateStatement'],
  DELETE: ['DeleteStatement', 'TruncateStatement'],
  MERGE_INTO: ['MergeIntoStatement'],
  COPY: ['CopyTable', 'CopySelect'],
  COPY_DATABASE: ['CopyFromDatabase'],
  CREATE: ['CreateStatement'],
  ALTER: ['AlterStatement', 'CommentStatement'],
  DROP: ['DropStatement'],
  ATTACH: ['AttachStatement'],
  DETACH: ['DetachStatement'],
}

/** Rules that no workload can use, grouped by reason. */
export const NOT_EXECUTED: Readonly<Record<string, string>> = {
  'DuckDB refuses them, or takes them for lakes only':
    'OnConflictIndexTarget ConstraintName Persistent PartitionSortedOptions PartitionOptSortedOptions SortedOptPartitionOptions PartitionOptions SortedOptions SetPartitionedBy ResetPartitionedBy SetSortedBy ResetSortedBy SetOptions ResetOptions Oids NoneLiteral CascadeKeyAction SetNullKeyAction SetDefaultKeyAction SetSequenceOption AlterSchemaStmt CommentDatabase CommentSchema MaterializedViewEntry DropCollation CollationName',
  'they are for files on the server':
    'FreezeOption OidsOption ForceQuoteOption StarSymbol PartitionByOption',
  'secrets belong to the whole server, so no plan may change them':
    'CreateSecretStmt SecretName SecretStorageSpecifier DropSecret DropSecretStorage',
}
