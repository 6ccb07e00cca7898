import { DuckDBInstance } from '@duckdb/node-api'
import { beforeAll, expect, test } from 'vitest'
import { addPostgresSyntax } from '../../../../src/sql/dialect-grammar.js'
import { significantTokens } from '../../../../src/sql/lexer.js'
import { listStatementRuleNames } from '../../../../src/sql/names/statement-facts.js'
import { readUsableGrammar } from '../../../../src/sql/peg/usable.js'
import { FunctionCatalog } from '../../../../src/targets/containment/functions.js'
import { getSharedStatementReader } from '../../../../src/targets/containment/reader.js'
import { checkSettingStatement } from '../../../../src/targets/containment/settings.js'
import { STATEMENT_KINDS } from '../../../../src/targets/containment/statement-kinds.js'
import { extractDuckDBGrammarText } from '../../../../src/targets/duckdb/grammar-text.js'

/*
 * Anything that a new DuckDB version adds fails a test here until someone classifies it. If it is harmless,
 * add it to an allowlist in src/targets/containment/. Otherwise add it to a list below.
 */

const REFUSED_SETTINGS =
  words(`__delta_only_variant_encoding_enabled access_mode allocator_background_threads
  allocator_bulk_deallocation_flush_threshold allocator_flush_threshold allow_community_extensions
  allow_extensions_metadata_mismatch allow_parser_override_extension allow_persistent_secrets allow_unredacted_secrets
  allow_unsigned_extensions allowed_configs allowed_directories allowed_paths arrow_large_buffer_size
  arrow_lossless_conversion arrow_output_list_view auto_checkpoint_skip_wal_threshold autoinstall_extension_repository
  autoinstall_known_extensions autoload_known_extensions block_allocator_memory catalog_error_max_schemas
  checkpoint_threshold current_transaction_invalidation_policy custom_extension_repository custom_user_agent
  debug_checkpoint_abort debug_checkpoint_scan_sleep_ms debug_checkpoint_sleep_ms
  debug_eviction_queue_sleep_micro_seconds debug_skip_checkpoint_on_commit debug_verify_blocks default_block_size
  default_secret_storage disable_database_invalidation disabled_compression_methods disabled_filesystems
  disabled_log_types disabled_optimizers duckdb_api enable_external_access enable_external_file_cache
  enable_fsst_vectors enable_http_logging enable_http_metadata_cache enable_logging enable_macro_dependencies
  enable_object_cache enable_optimistic_write enable_view_dependencies enabled_log_types experimental_metadata_reuse
  extension_directories extension_directory external_threads force_bitpacking_mode force_column_metadata_reuse
  force_compression force_mbedtls_unsafe force_variant_shredding geometry_minimum_shredding_size home_directory
  http_logging_output http_proxy http_proxy_password http_proxy_username immediate_transaction_mode
  index_scan_max_count index_scan_percentage lock_configuration log_query_path logging_level logging_mode
  logging_storage max_memory max_temp_directory_size max_vacuum_tasks memory_limit password pin_threads profile_output
  profiling_output scheduler_process_partial secret_directory storage_block_prefetch storage_compatibility_version
  temp_directory temp_file_encryption threads user username vacuum_rebuild_indexes validate_external_file_cache
  variant_minimum_shredding_size wal_autocheckpoint wal_autocheckpoint_entries warnings_as_errors worker_threads
  write_buffer_row_group_memory_limit zstd_min_string_length`)

/** Volatile functions, and table functions, for which DuckDB does not report side effects. */
const REFUSED_FUNCTIONS = words(`add_parquet_key arrow_scan arrow_scan_dumb checkpoint copy_database
  disable_checkpoint_on_shutdown disable_logging disable_object_cache disable_peg_parser enable_checkpoint_on_shutdown
  enable_logging enable_object_cache enable_peg_parser force_checkpoint import_database json_execute_serialized_sql
  query seq_scan truncate_duckdb_logs write_log`)

/** These leave permanent files on the machine, so they are never sent to any server. */
const REFUSED_KINDS = ['InstallStatement']

function words(text: string): readonly string[] {
  return text.split(/\s+/)
}

function isRefused(sql: string): boolean {
  return checkSettingStatement(significantTokens(sql)) !== undefined
}

const functions = new FunctionCatalog()
beforeAll(async () => functions.learnFrom(undefined, await getSharedStatementReader()))

async function column(sql: string): Promise<readonly string[]> {
  const instance = await DuckDBInstance.create()
  const rows = await (await instance.connect()).runAndReadAll(sql)
  instance.closeSync()
  return rows.getRows().map(([value]) => String(value))
}

test('every statement kind of the installed DuckDB is allowed or explicitly rejected', async () => {
  const grammar = readUsableGrammar(addPostgresSyntax((await extractDuckDBGrammarText()) ?? ''))
  const kinds = grammar ? listStatementRuleNames(grammar) : []
  expect(kinds).toEqual(
    expect.arrayContaining([
      'SelectStatement',
      'DiscardStatement',
      'CreateTableStmt',
      'DropTable',
      'AlterTableStmt',
    ]),
  )
  expect(kinds.filter((kind) => !(kind in STATEMENT_KINDS))).toEqual(REFUSED_KINDS)
})

test('every setting of the installed DuckDB is allowed or explicitly rejected', async () => {
  const names = await column('SELECT name FROM duckdb_settings() ORDER BY name')
  expect(names.filter((name) => isRefused(`SET SESSION ${name} = 1`))).toEqual(REFUSED_SETTINGS)
})

test('every function of the installed DuckDB is allowed or explicitly rejected', async () => {
  const names = await column(
    'SELECT DISTINCT lower(function_name) AS f FROM duckdb_functions() ORDER BY f',
  )
  const called = significantTokens("('ids')")
  const refused = names.filter((name) => functions.refusal(name, called) !== undefined)
  expect(refused).toEqual(REFUSED_FUNCTIONS)
})

/** Candidate values for the settings whose type is text. */
const TEXTS =
  words(`1.4 dictionary_expression separate synchronous nulls_first desc nocase all Asia/Tokyo japanese 2MB
  disable_single_arrow`)

/** Values to try instead of the current one. */
function otherValues(type: string, value: string | null): readonly string[] {
  if (type === 'BOOLEAN') return [String(value !== 'true')]
  return /INT|DOUBLE/.test(type)
    ? [String(Number(value ?? 0) + 1)]
    : TEXTS.map((text) => `'${text}'`)
}

test.each(['SET', 'SET SESSION'])(
  'never sends a %s that affects other sessions to a shared server',
  async (verb) => {
    const first = await (await DuckDBInstance.create()).connect()
    const settings = await first.runAndReadAll(
      'SELECT name, input_type, value FROM duckdb_settings()',
    )
    const missed: string[] = []
    for (const [name, type, value] of settings.getRows()) {
      if (isRefused(`${verb} ${name} = 1`)) continue
      const instance = await DuckDBInstance.create()
      const [one, another] = [await instance.connect(), await instance.connect()]
      const seen = async () =>
        String((await another.runAndReadAll(`SELECT current_setting('${name}')`)).getRows()[0]?.[0])
      const before = await seen()
      for (const other of otherValues(String(type), value === null ? null : String(value))) {
        // A setting rejects most of these values, and some settings can only be set at startup.
        await one.run(`${verb} ${name} = ${other}`).catch(() => undefined)
        if ((await seen()) !== before) missed.push(String(name))
      }
      instance.closeSync()
    }
    expect(settings.getRows().length).toBeGreaterThan(100)
    expect(missed).toEqual([])
  },
)
