import type { Outcome, Row } from '../../core/outcome.js'
import type { Token } from '../../sql/lexer.js'
import { getUnqualifiedName } from '../../sql/names/object-names.js'
import type { StatementReader } from '../../sql/names/statement-facts.js'
import { evaluateInDuckDB } from '../duckdb/evaluate.js'
import { readShapedRows, TEXT_CELL } from '../result-shape.js'

/**
 * Functions that count as volatile (in DuckDB, all table functions do) but change at most their own
 * session.
 */
const HARMLESS = new Set(
  `random random_normal setseed uuid uuidv4 uuidv7 gen_random_uuid clock_timestamp timeofday error sleep_ms pg_sleep
  pg_sleep_for pg_sleep_until current_query current_query_id current_connection_id current_transaction_id stats lastval
  array_sample array_shuffle pg_is_in_recovery pg_advisory_unlock_all pg_relation_size pg_table_size pg_indexes_size
  pg_total_relation_size pg_database_size
  unnest range generate_series repeat repeat_row glob sniff_csv json_each json_tree histogram histogram_values summary
  test_all_types test_vector_types sql_auto_complete check_peg_parser pg_timezone_names icu_calendar_names which_secret
  show show_databases show_tables show_tables_expanded table_info storage_info metadata_info database_list database_size
  collations functions version platform user_agent extension_versions all_profiling_output`.split(
    /\s+/,
  ),
)

/**
 * Functions that DuckDB's parser knows but its catalog omits, plus the nonexistent one that
 * workloads call on purpose.
 */
const UNCATALOGED = new Set(
  'if ifnull percentile_cont percentile_disc bucket no_such_function'.split(' '),
)

/** Read-only functions of PostgreSQL that clients' catalog queries call. DuckDB lacks them, but a server may emulate them. */
const INTROSPECTION = new Set(
  `_pg_expandarray array_upper json_build_object pg_get_indexdef pg_get_serial_sequence pg_get_statisticsobjdef_columns
  pg_get_triggerdef pg_get_userbyid pg_partition_ancestors pg_relation_is_publishable pg_backend_pid to_regclass`.split(
    /\s+/,
  ),
)

/** DuckDB's table functions that read its catalog or files. */
const READS = /^(?:duckdb|pragma|read|parquet)_\w+$/

/** DuckDB pragmas that toggle a session setting, such as `PRAGMA enable_profiling`. */
const SWITCHES =
  /^(?:(?:en|dis)able_(?:optimizer|profil(?:e|ing)|(?:print_)?progress_bar|verif\w+)|verify_\w+)$/

/**
 * Functions whose first argument names an object of the case. Excludes ducklake_add_data_files,
 * because a lake deletes the files that it owns.
 */
const TAKES_OBJECT_NAME = /^(?:nextval|setval|currval|query_table|ducklake_(?!add_data_files$)\w+)$/

function isListed(name: string): boolean {
  return (
    [READS, SWITCHES].some((names) => names.test(name)) ||
    HARMLESS.has(name) ||
    INTROSPECTION.has(name) ||
    UNCATALOGED.has(name)
  )
}

/** Whether the first argument is just a string literal with a name: `('ids')`, `('ids'::regclass, 5)`. */
function hasLiteralNameArgument(behind: readonly Token[]): boolean {
  const [open, name, next, type, end] = behind
  const close = next?.text === '::' && type?.kind === 'word' ? end : next
  return open?.text === '(' && name?.kind === 'string' && /^[),]$/.test(close?.text ?? '')
}

/** The functions that are safe to call on a shared server. Both sides of a run use the same catalog. */
export class FunctionCatalog {
  private readonly harmless = new Set<string>()
  private readonly harmful = new Set<string>()

  /** Loads the functions of the bundled DuckDB and, if given, of the server. */
  async learnFrom(server: AskCatalog | undefined, reader: StatementReader): Promise<void> {
    this.learnDuckDB((await queryRows(evaluateInDuckDB, DUCKDB_FUNCTIONS_SQL)) ?? [], reader)
    const rows = server && (await queryRows(server, DUCKDB_FUNCTIONS_SQL))
    if (rows) this.learnDuckDB(rows, reader)
    else if (server)
      for (const [name, volatility] of readShapedRows(
        await server(POSTGRES_FUNCTIONS_SQL),
        POSTGRES_FUNCTION,
      ) ?? [])
        this.learn(name, volatility !== 'v')
  }

  private learnDuckDB(rows: readonly Row[], reader: StatementReader): void {
    for (const [name, effects, type, internal] of rows)
      if (isTrue(internal))
        this.learn(name, !isTrue(effects) && !/^(?:table|pragma)/.test(type ?? ''))
    // A user's macro in the schema main is visible from every schema, and may call anything.
    for (const [name, , , internal, macro] of rows)
      if (name && macro && !isTrue(internal) && !this.isHarmless(macro, reader))
        this.harmful.add(name.toLowerCase())
  }

  /** If two catalogs disagree, the function counts as harmful. */
  private learn(name: string | null | undefined, isHarmless: boolean): void {
    const known = (name ?? '').toLowerCase()
    ;(isHarmless || isListed(known) ? this.harmless : this.harmful).add(known)
  }

  /** Whether a macro's definition calls only harmless functions. */
  private isHarmless(macro: string, reader: StatementReader): boolean {
    const isQuery = /^(?:select|from|with|values)\b/i.test(macro)
    const { tokens, facts } = reader.read(isQuery ? macro : `SELECT ${macro}`)
    const called = facts?.names.filter(({ kind }) => kind === 'function')
    // Passing no argument tokens rejects functions such as nextval, which here would name a user's sequence.
    return called?.every((name) => !this.refusal(getUnqualifiedName(name, tokens), [])) ?? false
  }

  isHarmful(called: string): boolean {
    return this.harmful.has(called)
  }

  /**
   * Returns why a function must not be called, if it must not. `following`: the tokens after its
   * name. `isOwn`: the case created it.
   */
  refusal(called: string, following: readonly Token[], isOwn = false): string | undefined {
    if (TAKES_OBJECT_NAME.test(called))
      return hasLiteralNameArgument(following)
        ? undefined
        : `the object name passed to ${called} is only known at run time`
    if (this.harmful.has(called)) return `${called} may change state outside the case`
    const isKnown = isOwn || isListed(called) || this.harmless.has(called)
    return isKnown ? undefined : `the side effects of the function ${called} are unknown`
  }
}

type AskCatalog = (sql: string) => Promise<Outcome>

const DUCKDB_FUNCTIONS_SQL = `SELECT DISTINCT function_name, has_side_effects, function_type, internal, macro_definition
FROM duckdb_functions() WHERE internal OR schema_name = 'main'`
/** 11 is the OID of pg_catalog. A case cannot reach functions in other schemas. */
const POSTGRES_FUNCTIONS_SQL =
  'SELECT DISTINCT proname, provolatile FROM pg_catalog.pg_proc WHERE pronamespace = 11'
const POSTGRES_FUNCTION = [TEXT_CELL, /^[isv]$/]

async function queryRows(ask: AskCatalog, sql: string): Promise<readonly Row[] | undefined> {
  const outcome = await ask(sql)
  return outcome.kind === 'rows' ? outcome.rows : undefined
}

function isTrue(value: string | null | undefined): boolean {
  return value === 'true' || value === 't'
}
