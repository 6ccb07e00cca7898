/**
 * Classifies the DuckDB functions whose value depends on more than their arguments, based on
 * `duckdb_functions()` in 1.5.6.
 */

/** Aggregates that return a list, map or text whose elements are in input order. */
export const GATHERING: ReadonlySet<string> = new Set([
  ...['list', 'array_agg', 'string_agg', 'group_concat', 'listagg', 'histogram', 'histogram_exact'],
  ...['json_group_array', 'json_group_object'],
])

/** Aggregates that pick one of several qualifying rows. They return NULL only if all values are NULL. */
export const CHOOSING: ReadonlySet<string> = new Set([
  ...['any_value', 'arg_min', 'arg_max', 'argmin', 'argmax', 'min_by', 'max_by', 'mode'],
])

/** Aggregates that return the value of any row, which may be NULL. */
export const CHOOSING_ANY: ReadonlySet<string> = new Set([
  ...['first', 'last', 'arbitrary', 'arg_min_null', 'arg_max_null', 'arg_min_nulls_last'],
  ...['arg_max_nulls_last'],
])

/**
 * Approximate aggregates, which depend on hashes, samples and the order in which partial results
 * are merged.
 */
export const ESTIMATING: ReadonlySet<string> = new Set([
  ...['approx_count_distinct', 'approx_quantile', 'approx_top_k', 'reservoir_quantile'],
])

/** Functions whose result does not depend on the order of their list argument. */
export const ORDER_INSENSITIVE: ReadonlySet<string> = new Set([
  ...['len', 'length', 'array_length', 'list_sort', 'array_sort', 'list_reverse_sort'],
  ...['array_reverse_sort', 'list_max', 'list_min', 'list_unique', 'array_unique', 'list_count'],
  ...['list_contains', 'array_contains', 'list_has', 'cardinality'],
])

/**
 * Window functions that number rows or read a single row. Their value is arbitrary among rows with
 * equal sort keys.
 */
export const POSITIONAL: ReadonlySet<string> = new Set([
  ...['row_number', 'ntile', 'lag', 'lead', 'first_value', 'last_value', 'nth_value'],
])

/**
 * Tolerances in ULPs. The order of additions affects the last bits of a float sum, and these bounds
 * are well above that error.
 */
export const FLOAT_ULPS: ReadonlyMap<string, number> = new Map([
  ...assignUlpBound(16, ['fsum', 'kahan_sum', 'sumkahan', 'favg', 'entropy']),
  ...assignUlpBound(256, ['sum', 'avg', 'mean']),
  ...assignUlpBound(2 ** 14, ['product', 'geometric_mean', 'geomean']),
  ...assignUlpBound(2 ** 22, [
    'var_pop',
    'var_samp',
    'variance',
    'stddev',
    'stddev_pop',
    'stddev_samp',
  ]),
  ...assignUlpBound(2 ** 22, ['sem', 'regr_avgx', 'regr_avgy', 'regr_sxx', 'regr_syy']),
  ...assignUlpBound(2 ** 32, ['corr', 'covar_pop', 'covar_samp', 'regr_slope', 'regr_intercept']),
  ...assignUlpBound(2 ** 32, ['regr_r2', 'regr_sxy']),
])

/**
 * These subtract large powers, so their rounding error is unbounded. Only whether they are NULL can
 * be compared.
 */
export const FLOAT_UNBOUNDED: ReadonlySet<string> = new Set([
  'skewness',
  'kurtosis',
  'kurtosis_pop',
])

function assignUlpBound(
  ulps: number,
  names: readonly string[],
): readonly (readonly [string, number])[] {
  return names.map((name) => [name, ulps] as const)
}

/** Functions that return a random value. */
export const RANDOM: readonly string[] = ['random', 'uuid', 'gen_random_uuid', 'uuidv4', 'uuidv7']

/** Functions that read the clock. */
export const CLOCKS: readonly string[] = [
  ...['now', 'today', 'transaction_timestamp', 'get_current_timestamp', 'get_current_time'],
  ...['current_localtime', 'current_localtimestamp'],
]

/**
 * Functions that return a different value on each call. They count as volatile whatever
 * `duckdb_functions()` says.
 */
export const VOLATILE: readonly string[] = [
  ...RANDOM,
  ...['setseed', 'current_query_id'],
  ...[
    'current_connection_id',
    'current_transaction_id',
    'pg_backend_pid',
    'current_query',
    'stats',
  ],
]

/**
 * Functions that are constant within a statement but may differ between statements or sides,
 * whatever `duckdb_functions()` says.
 */
export const WITHIN_QUERY: readonly string[] = [
  ...CLOCKS,
  ...['txid_current', 'version', 'current_database', 'current_schemas'],
]

/** Clock functions that are written without parentheses. They are also constant within a statement. */
export const CLOCK_WORDS: ReadonlySet<string> = new Set([
  ...['current_date', 'current_time', 'current_timestamp', 'localtime', 'localtimestamp'],
])

/**
 * Functions that `duckdb_functions()` calls unstable but that are deterministic here, because steps
 * are totally ordered and schemas have the same name on both sides.
 */
export const DETERMINED_HERE: ReadonlySet<string> = new Set([
  ...['nextval', 'currval', 'current_schema', 'in_search_path', 'error', 'sleep_ms', 'write_log'],
])
