import { normalizeIdentifier } from '../../sql/identifiers.js'
import type { Token } from '../../sql/lexer.js'
import { wordOf } from '../../sql/lexer.js'
import { readExtensionSetting, readSetting } from '../../sql/setting.js'
import { parseStringLiteral } from '../../sql/string-value.js'

/** DuckDB settings that SET changes only for the session. */
const DUCKDB = `calendar timezone schema search_path
  asof_loop_join_threshold binary_as_string custom_profiling_settings debug_asof_iejoin
  debug_force_external debug_force_no_cross_product
  deprecated_using_key_syntax disable_parquet_prefetching disable_timestamptz_casts
  dynamic_or_filter_threshold enable_caching_operators enable_geoparquet_conversion enable_profiling
  enable_progress_bar enable_progress_bar_print errors_as_json explain_output file_search_path
  ieee_floating_point_ops ignore_unknown_crs integer_division lambda_syntax late_materialization_max_rows
  max_expression_depth merge_join_threshold nested_loop_join_threshold order_by_non_integer_literal
  ordered_aggregate_threshold parquet_metadata_cache partitioned_write_flush_threshold
  partitioned_write_max_open_files perfect_ht_threshold pivot_filter_threshold pivot_limit prefer_range_joins
  prefetch_all_parquet_files preserve_identifier_case profiling_coverage profiling_mode progress_bar_time
  scalar_subquery_error_on_multiple_rows streaming_buffer_size`

/** DuckDB settings that a plain SET changes globally, and SET SESSION only for the session. */
const NEEDS_SESSION_SCOPE = new Set(
  `default_collation default_null_order default_order null_order old_implicit_casting preserve_insertion_order
  produce_arrow_string_view write_buffer_row_group_count arrow_output_version debug_verify_vector debug_window_mode
  debug_physical_table_scan_execution_strategy`.split(/\s+/),
)

/** Settings that PostgreSQL clients commonly set. In PostgreSQL, SET only ever affects the session. */
const POSTGRES = `application_name array_nulls bytea_output check_function_bodies client_encoding client_min_messages
  constraint_exclusion cursor_tuple_fraction datestyle default_table_access_method default_tablespace
  default_text_search_config default_toast_compression default_transaction_deferrable default_transaction_isolation
  default_transaction_read_only effective_cache_size enable_bitmapscan enable_hashagg enable_hashjoin enable_indexonlyscan
  enable_indexscan enable_material enable_memoize enable_mergejoin enable_nestloop enable_parallel_append
  enable_parallel_hash enable_partition_pruning enable_partitionwise_aggregate enable_partitionwise_join enable_seqscan
  enable_sort escape_string_warning extra_float_digits from_collapse_limit geqo hash_mem_multiplier
  idle_in_transaction_session_timeout idle_session_timeout intervalstyle jit join_collapse_limit lc_monetary lc_numeric
  lc_time lock_timeout maintenance_work_mem max_parallel_workers_per_gather plan_cache_mode quote_all_identifiers
  random_page_cost row_security seq_page_cost standard_conforming_strings statement_timeout synchronous_commit
  transaction_deferrable transaction_isolation transaction_read_only transaction_timeout transform_null_equals work_mem
  xmlbinary xmloption`

const SESSION_SETTINGS = new Set(`${DUCKDB} ${POSTGRES}`.split(/\s+/))
const POSTGRES_SETTINGS = new Set(POSTGRES.split(/\s+/))

/** Whether a name in SET or SHOW exists only in PostgreSQL. */
export function isPostgresOnlySetting(name: string): boolean {
  return (
    POSTGRES_SETTINGS.has(name) ||
    /^(?:server_|lc_|is_superuser$|role$|session_authorization$|integer_datetimes$)|\./.test(name)
  )
}

/**
 * Safe values of the settings that affect where a string literal ends. With other values, the
 * server and the guard would parse a statement differently.
 */
const SAFE_LEXER_VALUES: Readonly<Record<string, RegExp>> = {
  standard_conforming_strings: /^(?:on|true|yes|1|default)$/i,
  client_encoding: /^(?:utf-?8|unicode|default)$/i,
}

/**
 * Settings of extensions that change only how the session's own queries run. An extension can do
 * anything when a setting changes, so a session scope alone does not make one safe.
 */
const EXTENSION_SETTINGS = new Set(
  `duckdb.force_execution duckdb.execution duckdb.convert_unsupported_numeric_to_double duckdb.log_pg_explain
  goldeneye_lab.reads hnsw.ef_search hnsw.iterative_scan ivfflat.probes ivfflat.iterative_scan
  pg_trgm.similarity_threshold pg_trgm.word_similarity_threshold
  pg_trgm.strict_word_similarity_threshold plpgsql.check_asserts plpgsql.variable_conflict`.split(
    /\s+/,
  ),
)

/** By convention, no extension has these prefixes. PostgreSQL only stores such a value in the session. */
const APPLICATION_VARIABLE = /^(?:app|myapp|request)\./

/**
 * Returns why a SET, RESET or `PRAGMA x = 1` is unsafe, or undefined if it is safe and only affects
 * the session.
 */
export function checkSettingStatement(
  statement: readonly Token[],
  isPostgres = false,
): string | undefined {
  if (wordOf(statement[1]) === 'VARIABLE' || wordOf(statement[2]) === 'ZONE') return undefined
  const dotted = readExtensionSetting(statement)
  if (dotted) {
    const isSafe =
      EXTENSION_SETTINGS.has(dotted) || (isPostgres && APPLICATION_VARIABLE.test(dotted))
    return isSafe ? undefined : `setting ${dotted} may affect other sessions`
  }
  const { scope, name: token } = readSetting(statement)
  const name = normalizeIdentifier(token?.text)
  const isSessionOnly = SESSION_SETTINGS.has(name) || (scope && NEEDS_SESSION_SCOPE.has(name))
  if (scope === 'GLOBAL' || !isSessionOnly) return `it sets ${name} for all sessions`
  const value = statement.at(-1)
  const written = value?.kind === 'string' ? parseStringLiteral(value.text) : (value?.text ?? '')
  const isReset = /^reset$/i.test(statement[0]?.text ?? '')
  return isReset || (SAFE_LEXER_VALUES[name]?.test(written) ?? true)
    ? undefined
    : `with ${name} = ${written} the server parses string literals differently from goldeneye`
}
