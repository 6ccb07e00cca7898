import { type Statement, statement } from '../../../src/building-blocks.js'

// A server that translates PostgreSQL's SQL rewrites calls by their names, and may know only
// PostgreSQL's overloads. test/postgres/overloads.ts compares this table with both catalogs.

const castTo = (types: string, text: string) => types.split(' ').map((type) => `'${text}'::${type}`)

const INTEGERS = castTo('SMALLINT INTEGER BIGINT', '-117')
const FRACTIONS = castTo('REAL DOUBLE DECIMAL(9,3)', '-12.625')
const NUMBERS = [...INTEGERS, ...FRACTIONS]
const OWN_SIGNED = castTo('TINYINT HUGEINT', '-117')
const OWN_INTEGERS = [
  ...OWN_SIGNED,
  ...castTo('UTINYINT USMALLINT UINTEGER UBIGINT UHUGEINT', '117'),
]
const TEXT = "'Häh, a banana '"
const BLOB = "'duck'::BLOB"
const BITS = "'1011001'::BIT"
const LIST = '[5, 6, NULL]'
const DATE = "DATE '2024-03-03'"
const TIMESTAMP = "TIMESTAMP '2024-03-03 10:20:30.5'"
const TIMESTAMPTZ = "TIMESTAMPTZ '2024-03-03 10:20:30.5+00'"
const TIMETZ = "'10:20:30.5+02'::TIMETZ"
const INTERVAL = "INTERVAL '14 months 3 days 04:05:06'"
const MOMENTS = [DATE, TIMESTAMP, INTERVAL]
const TIMES = ["TIME '10:20:30.5'", TIMETZ]
const TIME_NS = "'10:20:30.5'::TIME_NS"
const UUID = "'018e03d4-5a00-7000-8000-000000000000'::UUID"
const ENUM = "NULL::ENUM('sad', 'ok')"
const DOCUMENTS = [`'{"a": [1, 2], "b": ["x"]}'`, `'{"a": [1, 2], "b": ["x"]}'::JSON`]
const ARRAYS = ["'[[1], 2]'", "'[[1], 2]'::JSON"]
const CIVIL_TIME = '2024, 2, 29, 10, 20, 30.5'

/** The calls of one query. They have one function, because a call that fails hides the others. */
type Calls = readonly string[]

/** Returns a query for each of the names, which calls it with each list of arguments. */
function call(names: string, ...lists: readonly string[]): readonly Calls[] {
  return names.split(' ').map((name) => lists.map((list) => `${name}(${list})`))
}

/** Like `call`, for results of a type that some servers cannot send. */
function callForText(names: string, ...lists: readonly string[]): readonly Calls[] {
  return call(names, ...lists).map((calls) => calls.map((one) => `CAST(${one} AS VARCHAR)`))
}

/** Returns one query. The last digits of these functions depend on the C library. */
function callRounded(names: string, ...lists: readonly string[]): readonly Calls[] {
  return [call(names, ...lists).flatMap((calls) => calls.map((one) => `round(${one}, 9)`))]
}

const append = (lists: readonly string[], last: string) => lists.map((list) => `${list}, ${last}`)
const prepend = (first: string, lists: readonly string[]) =>
  lists.map((list) => `${first}, ${list}`)
const withDigits = (values: readonly string[]) => [...values, ...append(values, '-1')]
const withDivisor = (values: readonly string[]) =>
  values.map((value) => `${value}, ${value.replace(/'.*'/, "'5'")}`)

const QUERIES: readonly Calls[] = [
  // Numbers
  ...call('abs sign', ...NUMBERS),
  ...callForText('abs sign', ...OWN_INTEGERS),
  ...call('ceil ceiling floor', ...FRACTIONS),
  ...call('round trunc', ...withDigits(NUMBERS), ...append(FRACTIONS, '2')),
  ...callForText('round', ...withDigits(OWN_SIGNED)),
  ...callForText('trunc', ...withDigits(OWN_INTEGERS)),
  ...call('mod', ...withDivisor(NUMBERS)),
  ...callForText('mod', ...withDivisor(OWN_INTEGERS)),
  ...callForText('gcd lcm', ...withDivisor(castTo('BIGINT HUGEINT', '-15'))),
  ...callForText('factorial', '21'),
  ...callRounded('sin cos tan cot asin acos atan sinh cosh tanh asinh atanh', '0.5'),
  ...callRounded('acosh sqrt cbrt exp ln log10 degrees radians gamma lgamma', '2.5'),
  ...callRounded('atan2 pow power', '2.5, -3'),
  ...callRounded('log', '50', '2, 50'),
  ...callRounded('pi', ''),
  // Text, bytes and bits
  ...call('ascii lower upper reverse', TEXT),
  ...call('chr', '228'),
  ...call('length char_length character_length', TEXT, BITS, LIST),
  ...call('bit_length', TEXT, BITS),
  ...call('octet_length', BLOB, BITS),
  ...call('bit_count', ...INTEGERS, ...OWN_SIGNED, BITS),
  ...call('get_bit', `${BITS}, 2`),
  ...callForText('set_bit', `${BITS}, 1, 1`),
  ...call('concat', `${TEXT}, NULL, 1.50, true`),
  ...call('concat_ws', `'-', ${TEXT}, NULL, 1`),
  ...call('format', "'{} %s {:03d}', 'a', 7"),
  ...call('left right', `${TEXT}, 3`, `${TEXT}, -3`),
  ...call('lpad rpad', `${TEXT}, 17, 'xy'`, `${TEXT}, 2, 'x'`),
  ...call('ltrim rtrim', "'  a  '", "'xyaxy', 'yx'"),
  ...call('substr substring', `${TEXT}, 3`, `${TEXT}, -3`, `${TEXT}, 0, 3`),
  ...call('position', `'an' IN ${TEXT}`),
  ...call('strpos starts_with', `${TEXT}, 'Hä'`),
  ...call('replace translate', `${TEXT}, 'an', 'o'`),
  ...call('split_part', `${TEXT}, 'a', 2`, `${TEXT}, 'a', -2`),
  ...call('like_escape', "'a%c', 'a$%c', '$'"),
  ...call('regexp_matches', `${TEXT}, 'NA'`, `${TEXT}, 'NA', 'i'`),
  ...call('regexp_replace', `${TEXT}, '(a)n', '\\1'`, `${TEXT}, 'A', 'o', 'gi'`),
  ...call('regexp_split_to_table', `${TEXT}, 'a.'`),
  ...callForText('regexp_split_to_array', `${TEXT}, 'a.'`, `${TEXT}, 'A.', 'i'`),
  ...callForText('string_to_array', `${TEXT}, 'a'`),
  ...callForText('repeat', `${TEXT}, 2`, `${BLOB}, 2`, `${LIST}, 2`),
  ...call('md5 sha256', TEXT, BLOB),
  ...callForText('encode', TEXT),
  ...call('decode', BLOB),
  ...call('decode', `${BLOB}, 'replace'`),
  ...call('to_hex', TEXT, BLOB, ...castTo('BIGINT UBIGINT HUGEINT UHUGEINT BIGNUM', '117')),
  // Dates and times
  ...call('date_part', ...prepend("'minute'", [...MOMENTS, ...TIMES, TIME_NS])),
  ...callForText(
    'date_part',
    ...prepend("['year', 'month']", [...MOMENTS, TIMESTAMPTZ]),
    ...prepend("['hour', 'minute']", [...TIMES, TIME_NS]),
  ),
  ...call('date_part date_trunc', `'month', ${TIMESTAMPTZ}`),
  ...call('date_trunc', ...prepend("'month'", MOMENTS)),
  ...call('date_add', `${DATE}, ${INTERVAL}`),
  ...call(
    'age',
    `${TIMESTAMP}, TIMESTAMP '2021-01-31'`,
    `${TIMESTAMPTZ}, TIMESTAMPTZ '2021-01-31'`,
  ),
  [TIMESTAMP, TIMESTAMPTZ].map((since) => `age(${since}) > INTERVAL '1 day'`),
  ...call('isfinite', DATE, TIMESTAMP, TIMESTAMPTZ, ...castTo('REAL DOUBLE', 'inf')),
  ...call('make_date', '2024, 2, 29'),
  ...call('make_date', '19000', "{'year': 2024::BIGINT, 'month': 2::BIGINT, 'day': 29::BIGINT}"),
  ...call('make_time', '10, 20, 30.5'),
  ...call('make_timestamp', CIVIL_TIME, '1700000000000000'),
  ...call('make_timestamptz', CIVIL_TIME, `${CIVIL_TIME}, 'Asia/Tokyo'`, '1700000000000000'),
  ...call('to_timestamp', '1700000000.5'),
  ...call('timezone', TIMESTAMP, TIMESTAMPTZ, `INTERVAL '3 hours', ${TIMETZ}`),
  ...call('timezone', ...prepend("'UTC'", [TIMESTAMP, TIMESTAMPTZ, TIMETZ])),
  ...call('uuid_extract_version uuid_extract_timestamp', UUID),
  // Lists, maps, enums and JSON
  ...call('array_length', LIST, '[[1, 2, 3]], 1'),
  ...call('array_position', `${LIST}, 6`),
  ...call('array_to_string', `${LIST}, '-'`),
  ...call('generate_subscripts', `${LIST}, 1`),
  ...call('cardinality', "MAP {'a': 1}"),
  ...callForText('array_append', `${LIST}, 7`),
  ...callForText('array_prepend', `7, ${LIST}`),
  ...callForText('array_cat', `${LIST}, [7]`, `${LIST}, NULL, [7]`),
  ...callForText('array_reverse', LIST),
  ...callForText('array_sort', LIST, `${LIST}, 'DESC'`, `${LIST}, 'DESC', 'NULLS FIRST'`),
  ...callForText('generate_series', '3', '2, 4', "5::BIGINT, 1::BIGINT, '-2'::BIGINT"),
  ...[TIMESTAMP, TIMESTAMPTZ].flatMap((end) =>
    callForText('generate_series', `${end.replace('03-03', '03-01')}, ${end}, INTERVAL '1 day'`),
  ),
  ...callForText('enum_first enum_last enum_range', ENUM),
  ...callForText('to_json array_to_json', LIST),
  ...callForText('row_to_json', "{'a': 1, 'b': 'x'}"),
  ...callForText('json_object', "'a', 1, 'b', NULL"),
  ...call('json_array_length', ...ARRAYS, ...append(DOCUMENTS, "'$.a'")),
  ...callForText('json_array_length', ...append(DOCUMENTS, "['$.a', '$.b']")),
  ...callForText(
    'json_extract_path json_extract_path_text',
    ...["'b'", "['a', 'b']"].flatMap((path) => append(DOCUMENTS, path)),
    ...append(ARRAYS, '1::BIGINT'),
  ),
]

/** A series goes up or down, with a step toward its end or away from it. */
function listSeries(low: string, high: string, step: string): readonly string[] {
  const ends = [`${low}, ${high}`, `${high}, ${low}`]
  return [...append(ends, step), ...append(ends, `-${step}`)]
}

const SERIES = [
  ...['3', '2, 4', '4, 2', ...listSeries('1::BIGINT', '6::BIGINT', '2::BIGINT')],
  ...[TIMESTAMP, TIMESTAMPTZ].flatMap((end) =>
    listSeries(end.replace('03-03', '03-01'), end, "INTERVAL '1 day'"),
  ),
]

/** The calls in FROM. */
const SOURCES = [
  ...SERIES.map((list) => `generate_series(${list})`),
  ...[LIST, 'NULL::INTEGER[]'].map((list) => `unnest(${list})`),
  ...[...DOCUMENTS, ...append(DOCUMENTS, "'$.a'")].map((list) => `json_each(${list})`),
]

/** A cluster may reject these, because they are queries that change something. They need the sequence `q`. */
export const STATEFUL_QUERIES = ["nextval('q')", "currval('q')", 'setseed(0.5) IS NULL'].map(
  (one) => statement(`SELECT ${one} AS v`, { mayReject: true }),
)

/** Calls each overload of the scalar and table functions that PostgreSQL has too, if both sides know its functions. */
export function listOverloadQueries(isKnown: (call: string) => boolean): readonly Statement[] {
  return [
    ...QUERIES.map((calls) => calls.filter(isKnown))
      .filter(({ length }) => length > 0)
      .map((calls) => `SELECT ${calls.map((one, at) => `${one} AS v${at}`).join(', ')}`),
    ...SOURCES.filter(isKnown).map((one) => `SELECT v FROM ${one} AS source(v)`),
  ].map((sql) => statement(sql))
}
