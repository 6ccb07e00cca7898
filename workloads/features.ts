/**
 * The features that each workload's plans cover. `npm run features` regenerates the list, and a
 * test fails if one is missing.
 */
const REACHED = `
types as-parameters in-lists in-rows type-array type-bigint type-bignum type-bit type-blob
  type-boolean type-date type-decimal type-double type-enum type-float type-geometry type-hugeint
  type-integer type-interval type-json type-list type-map type-nested-list type-smallint type-struct
  type-time type-time-ns type-timestamp type-timestamp-ms type-timestamp-ns type-timestamp-s
  type-timestamptz type-timetz type-tinyint type-ubigint type-uhugeint type-uinteger type-union
  type-usmallint type-utinyint type-uuid type-varchar type-variant
ducklake-metadata add-column add-data-files add-field attach-existing attach-hidden attach-new
  attached-catalog batch-fails-at-the-end change-type cleanup-by-time cleanup-files column-checks
  comment-column comment-table comment-view comment-view-column commit-batch commit-extended
  commit-split compaction-candidates conflict-before-commit count-from-metadata count-inlined
  create-catalog create-macro create-nested-schema create-schema create-table create-table-as
  create-table-macro create-view delete-conflict-check drop-column drop-field drop-macro
  drop-not-null drop-schema drop-table drop-view encrypted-lake expire-by-time expire-files
  expire-snapshots expire-table failed-then-commit failed-then-rollback file-stats flush-inlined
  flush-inlined-deletes follower-session four-sessions hole-alter-after-insert
  hole-compaction-and-delete hole-delete-and-compaction inlined-changes inlined-delete
  inlined-delete-table-created inlined-deletes-absent inlined-deletes-probed inlined-deletes-read
  inlined-file-delete inlined-insert inlined-nested inlined-scan inlined-some-columns
  inlined-table-deletions inlined-table-on-old-table insert-files-again insert-files-first
  insert-option insert-partitioned list-snapshots load-catalog load-old-catalog load-settings
  loser-gives-up loser-retries map-partition-column merge-adjacent merge-apart merge-files
  migrated-from-0.1 migrated-from-0.3 migrated-from-1.0 name-mappings now-committed now-in-batch
  option-of-all option-of-schema option-of-table orphaned-files overloaded-macro parameters
  partial-delete paths plan-delete prune-by-partition pushed-down-filter race race-joined-late
  race-lost-again race-lost-at-commit race-lost-at-insert race-lost-at-statement race-of-2 race-of-3
  race-of-4 race-won-by-another race-won-by-first read-between-batch-and-commit read-in-transaction
  read-snapshot reader-holds-snapshot rename-column rename-field rename-table rename-view
  replace-delete-file replace-macro replace-table replace-view reset-partition reset-sort
  retry-query rewrite-files rollback rollback-after-failed-commit scan-files scan-files-pruned
  schema-version set-default set-not-null set-partition set-sort spec-1.1 superseded-dropped
  table-deletions table-info table-insertions table-stats three-sessions time-travel-time
  time-travel-version top-n-files transaction-lives-after-probe truncate update-option update-rows
  upkeep-reads whole-file-delete writer-waited
ducklake-client add-column alter-default alter-struct-field alter-type attach attach-again
  attach-inlining attach-read-only checked-writes checkpoint cleanup comment commit commit-message
  concurrent-writers conflict count create-table create-table-as default-value default-values delete
  delete-using drop-column drop-not-null drop-object drop-table duplicate-rows expire filter flush
  generated-query history-in-transaction initial-option insert insert-by-name insert-select
  literal-without-cast macro many-columns merge merge-adjacent merge-by-source merge-shorthand
  modelled-reads not-null order-by partition read read-as-text rename-column rename-object
  rename-table rewrite rollback rows-from-union schema set-not-null set-option snapshots sort
  table-changes table-macro table-replaced time-travel time-travel-by-time truncate update
  update-from update-tuple upkeep-rolled-back use-object view write-many write-with-cte
attach-storm aggregate attach attach-file attach-read-only checkpoint commit concurrent-writers
  copy-database create-table create-table-as delete delete-using described-table detach drop-index
  drop-table filter generated-query index insert insert-select key-update list-databases merge
  null-order overlapping-transactions parquet-round-trip read reconnect reopen rollback schema
  search-path storage truncate update update-from upsert use use-home wal-replay write-many
typed-mutations add-column add-primary-key aggregate alter-default alter-struct-field alter-type
  attach attach-file attach-read-only batch check checked-writes checkpoint comment commit
  concurrent-writers copy-database copy-in copy-in-binary copy-in-csv copy-in-text create-table
  create-table-as default-expression default-value default-values delete delete-using
  descending-index described-table detach dollar-quotes drop-column drop-index drop-not-null
  drop-object drop-table duplicate-rows execute-again explained-write expression-index
  failing-statement filter foreign-key generated-column generated-query index insert insert-by-name
  insert-select integrity-checks key-update list-databases literal-without-cast macro many-columns
  merge merge-by-source merge-shorthand named-constraint not-null null-order
  overlapping-transactions parameter parquet-round-trip prepare-in-sql read reconnect rename-column
  rename-object rename-table reopen repeated-write returning rollback rows-from-union schema
  scratch-database search-path sequence session-setting session-variable set-not-null storage
  table-macro table-replaced temporary-object temporary-table truncate type-array type-bigint
  type-bignum type-bit type-blob type-boolean type-date type-decimal type-double type-enum
  type-float type-geometry type-hugeint type-integer type-interval type-json type-list type-map
  type-nested-list type-smallint type-struct type-time type-time-ns type-timestamp type-timestamp-ms
  type-timestamp-ns type-timestamp-s type-timestamptz type-timetz type-tinyint type-ubigint
  type-uhugeint type-uinteger type-union type-usmallint type-utinyint type-uuid type-varchar
  type-variant unique update update-from update-tuple upsert use use-home use-object user-type view
  volatile-column volatile-write wal-replay write-many write-with-cte
node-postgres array-parameters arrays batch boundary-values delete error-in-transaction insert
  named-twice parameters transaction update
deliveries aggregate all-binary another-node another-session-named batch-pipeline
  batch-pipeline-binary batch-pipeline-each batch-simple binary-parameters copy ddl-add-column
  ddl-create-again ddl-drop-column ddl-index delete described echo extended extended-binary
  fails-binder fails-catalog fails-constraint fails-conversion fails-inside-transaction
  fails-out-of-range fails-parser insert inside-transaction many-rows merge named named-after-ddl
  named-binary named-parameters named-twice nested-expression no-rows parameters pipeline
  pipeline-binary pipeline-each portal-1 portal-2 portal-abandoned portal-all portal-binary
  reconnected returning simple truncate type-array type-bigint type-bignum type-bit type-blob
  type-boolean type-date type-decimal type-double type-enum type-float type-geometry type-hugeint
  type-integer type-interval type-json type-list type-map type-nested-list type-smallint type-struct
  type-time type-time-ns type-timestamp type-timestamp-ms type-timestamp-ns type-timestamp-s
  type-timestamptz type-timetz type-tinyint type-ubigint type-uhugeint type-uinteger type-union
  type-usmallint type-utinyint type-uuid type-varchar type-variant update value-in-condition
protocol-states abandoned-portal abandoned-portal-in-transaction cancel-idle
  cancel-idle-in-transaction cancel-in-transaction cancel-running compile-error-in-transaction
  connection-ends-in-transaction described-in-transaction described-nextval described-write empty
  empty-between empty-in-transaction failed-commit failed-rollback named-after-change
  named-after-error named-after-write named-in-two-sessions named-other-parameters named-too-early
  pages-in-transaction pipeline-error-each pipeline-error-one-sync pipeline-transaction
  pipeline-transaction-fails pipeline-writes-each refused-in-failed-transaction
  second-statement-fails second-statement-fails-in-transaction skip-until-sync
drivers Django DuckDB HikariCP SQLAlchemy asyncpg cancel copy error insert long-names lookup
  node-postgres pages pgjdbc pgx pool postgres.js psycopg savepoint temporary-tables tokio-postgres
  transaction
queries aggregate aggregate-any aggregate-chosen aggregate-ordered-with-ties aggregate-unordered
  altered-table any-write checkpoint column-functions columns-by-pattern columns-in-call
  computed-column correlation cte cte-recursive delete describe distinct distinct-on-any
  distinct-on-ordered empty-table except explain explain-analyze failure filter filter-pushdown
  functions group-by grouping-sets index insert-select intersect join-anti join-asof join-cross
  join-full join-join join-lateral join-left join-lookup join-natural join-nested join-positional
  join-right join-semi join-using large-table limit-cuts-ties limit-in-subquery limit-total
  limit-without-order macro operator-settings order-total order-with-ties parameters
  parquet-round-trip parquet-scan pivot prepared-again provably-empty reopen rowid sample scan
  scratch-database star-exclude star-rename star-replace subquery subquery-as-value subquery-in-from
  summarize table-function top-per-group twin-subplans uncommitted-changes union unnest unpivot
  unusual-names update values-list view wal-replay whole-table window-equal-ties window-ignore-nulls
  window-named window-peers window-qualify window-total window-with-ties
large-results cells-1-mib cells-64-kib copy extended extended-binary extended-pages
  extended-pages-binary pipeline pipeline-binary prepared prepared-binary prepared-pages
  prepared-pages-binary rows-100 rows-1000 rows-10000 rows-1024 rows-2048 rows-4096 rows-65536
  simple wide-row
failover cut-connections
rare-statements commit concurrent-writers copy-in copy-in-binary copy-in-csv copy-in-text create-table delete
  delete-using drop-object execute-again explained-write failing-statement insert insert-select
  key-update macro merge merge-shorthand overlapping-transactions prepare-in-sql repeated-write
  rollback schema sequence session-setting session-variable table-macro temporary-object truncate
  update update-from upsert use-object user-type view write-many
large-writes listed
attach-storm-concurrent burst ramp reconnect-all sawtooth
tenants attached catalog databases prepare rows setting statement temp variable
introspection add-column alter-default alter-type create-table create-view default-value drop-column
  drop-index drop-not-null drop-table drop-view foreign-key former-name index literal-without-cast
  not-null pgjdbc-getcolumns pgjdbc-getimportedkeys pgjdbc-getindexinfo pgjdbc-getprimarykeys
  pgjdbc-gettables psql-d psql-dt rename-column rename-table set-not-null sqlalchemy-get-columns
  sqlalchemy-get-foreign-keys sqlalchemy-get-indexes sqlalchemy-get-pk-constraint
  sqlalchemy-get-table-names sqlalchemy-get-view-names
replication commit copy-in copy-in-binary copy-in-csv copy-in-text create-table delete delete-using
  execute-again explained-write failing-statement insert insert-select key-update merge
  overlapping-transactions prepare-in-sql repeated-write rollback session-setting session-variable
  temporary-table truncate update update-from upsert volatile-column volatile-write write-many
`

export function listWorkloadFeatures(workload: string): readonly string[] {
  const lines = REACHED.split(/\n(?=\S)/).map((line) => line.trim().split(/\s+/))
  return lines.find(([name]) => name === workload)?.slice(1) ?? []
}
