/** Functions that no generated query calls, with the reason. The patterns match names in lower case. */
const NOT_CALLED: readonly (readonly [names: RegExp, because: string])[] = [
  [
    /^(?:__internal_.*|sum_no_overflow|remap_struct|timetz_byte_comparable|is_histogram_other_bin)$/,
    'DuckDB calls it by itself',
  ],
  [/^(?:error|sleep_ms|pg_sleep|write_log)$/, 'it fails, waits or writes'],
  [/^(?:nextval|currval|getvariable|getenv)$/, 'it depends on the statements before it'],
  [
    /^(?:current_.*|in_search_path|version|user|session_user|get_block_size|inet_.*|has_.*|pg_.*)$/,
    'it tells about the session or the server',
  ],
  [
    /^(?:col_description|.*obj_description|map_to_pg_oid|format_(?:pg_)?type)$/,
    'it reads catalogs',
  ],
  [/^(?:get_current_.*|now|today|transaction_timestamp|txid_current|ago)$/, 'it reads the clock'],
  [/^(?:generate_subscripts|regexp_split_to_table)$/, 'it returns several rows'],
  [
    /^(?:parse_duckdb_log_message|variant_bytes_to_variant|variant_to_parquet_variant)$/,
    'it reads a format of the engine',
  ],
]

export function notCalledBecause(name: string): string | undefined {
  return NOT_CALLED.find(([names]) => names.test(name.toLowerCase()))?.[1]
}
