import { appendAll } from '../../../core/long-lists.js'
import { createLookupTable } from '../../../core/word-table.js'

export type LoopVariables = ReadonlyMap<string, string>

const COMPARISON = /^\s*([^<>=\s](?:[^<>=]*[^<>=\s])?)\s*(<>|>=|>|<=|<|=)\s*(\S(?:.*\S)?)\s*$/

/** `=` and `<>` compare text; the other operators compare integers. */
const COMPARE = createLookupTable<(current: string | undefined, value: string) => boolean>({
  '=': (current, value) => current === value,
  '<>': (current, value) => current !== value,
  '<': (current, value) => Number(current) < Number(value),
  '<=': (current, value) => Number(current) <= Number(value),
  '>': (current, value) => Number(current) > Number(value),
  '>=': (current, value) => Number(current) >= Number(value),
})

/**
 * Evaluates `threadid>=1&&threadid<=10`. All parts must hold, or any for `skipif`. Returns
 * undefined for an engine name and null if malformed.
 */
export function evaluateComparison(
  text: string,
  variables: LoopVariables,
  isSkip: boolean,
): boolean | null | undefined {
  if (!/[=<>]/.test(text)) return undefined
  const held = text.split('&&').map((part) => {
    const [, name = '', operator = '', value = ''] = COMPARISON.exec(part) ?? []
    // The text is in lower case, so the variable is looked up regardless of case.
    const current = [...variables].find(([key]) => key.toLowerCase() === name)?.[1]
    return COMPARE[operator]?.(current, value)
  })
  if (held.includes(undefined)) return null
  return isSkip ? held.includes(true) : !held.includes(false)
}

const SIGNED = ['tinyint', 'smallint', 'integer', 'bigint', 'hugeint']
const UNSIGNED = ['utinyint', 'usmallint', 'uinteger', 'ubigint', 'uhugeint']
const INTEGRAL = [...SIGNED, ...UNSIGNED]
const NUMERIC = [...INTEGRAL, 'float', 'double']

/** The lists that `foreach` can name, in the order in which DuckDB's runner uses them. */
const COLLECTIONS = createLookupTable<readonly string[]>({
  '<signed>': SIGNED,
  '<unsigned>': UNSIGNED,
  '<integral>': INTEGRAL,
  '<numeric>': NUMERIC,
  '<alltypes>': [...NUMERIC, 'bool', 'interval', 'varchar'],
  '<compression>': [
    ...['none', 'uncompressed', 'rle', 'bitpacking', 'dictionary', 'fsst', 'dict_fsst'],
    ...['alp', 'alprd'],
  ],
  // The columns of DuckDB's table function `test_all_types()`.
  '<all_types_columns>': [
    ...['bool', 'tinyint', 'smallint', 'int', 'bigint', 'hugeint', 'uhugeint', 'utinyint'],
    ...['usmallint', 'uint', 'ubigint', 'date', 'time', 'timestamp', 'timestamp_s'],
    ...['timestamp_ms', 'timestamp_ns', 'time_tz', 'timestamp_tz', 'float', 'double', 'dec_4_1'],
    ...['dec_9_4', 'dec_18_6', 'dec38_10', 'uuid', 'interval', 'varchar', 'blob', 'bit'],
    ...['small_enum', 'medium_enum', 'large_enum', 'int_array', 'double_array', 'date_array'],
    ...['timestamp_array', 'timestamptz_array', 'varchar_array', 'nested_int_array', 'struct'],
    ...['struct_of_arrays', 'array_of_structs', 'map', 'union', 'fixed_int_array'],
    ...['fixed_varchar_array', 'fixed_nested_int_array', 'fixed_nested_varchar_array'],
    ...['fixed_struct_array', 'struct_of_fixed_array', 'fixed_array_of_int_list'],
    'list_of_fixed_int_array',
  ],
})

/** Expands the values of a `foreach`: a list name becomes its members, and `!word` removes a word. */
export function expandForeachValues(words: readonly string[]): readonly string[] {
  const all: string[] = []
  for (const word of words) {
    const collection = COLLECTIONS[word.toLowerCase()]
    const excepted = word.startsWith('!') ? all.indexOf(word.slice(1)) : -1
    if (collection) appendAll(all, collection)
    else if (excepted >= 0) all.splice(excepted, 1)
    else all.push(word)
  }
  return all
}
