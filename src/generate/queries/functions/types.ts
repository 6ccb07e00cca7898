/** A column type. Its short key keeps the function table readable: `date_diff part,ts,ts~>i64`. */
export interface QueryType {
  readonly key: string
  readonly sql: string
  /** Values that functions and operators accept without overflow, as SQL that needs a cast to the type. */
  readonly usual: readonly string[]
  /** Limits of the range and other values at which functions may fail. */
  readonly edges: readonly string[]
  /**
   * Whether equal values are identical. If not, as with `0.0 = -0.0`, GROUP BY, DISTINCT and min()
   * may return either value.
   */
  readonly isExact: boolean
}

const EXACT = true
const INEXACT = false

const TYPES: readonly (readonly [
  key: string,
  sql: string,
  isExact: boolean,
  usual: readonly string[],
  edges?: readonly string[],
])[] = [
  ['bool', 'BOOLEAN', EXACT, ['true', 'false']],
  ['i8', 'TINYINT', EXACT, ['0', '1', '2', '-3', '7', '10'], ['-128', '127']],
  ['i16', 'SMALLINT', EXACT, ['0', '1', '2', '-3', '7', '12'], ['-32768', '32767']],
  [
    'i32',
    'INTEGER',
    EXACT,
    ['0', '1', '2', '-3', '7', '12', '1', '2'],
    ['-2147483648', '2147483647'],
  ],
  [
    'i64',
    'BIGINT',
    EXACT,
    ['0', '1', '-2', '5', '40', '1000'],
    ['-9223372036854775808', '9223372036854775807', '9007199254740993'],
  ],
  [
    'i128',
    'HUGEINT',
    EXACT,
    ['0', '1', '-2', '5', '100000'],
    ['-170141183460469231731687303715884105728', '170141183460469231731687303715884105727'],
  ],
  ['u8', 'UTINYINT', EXACT, ['0', '1', '3', '9'], ['255']],
  ['u16', 'USMALLINT', EXACT, ['0', '1', '3', '11'], ['65535']],
  ['u32', 'UINTEGER', EXACT, ['0', '1', '3', '30'], ['4294967295']],
  ['u64', 'UBIGINT', EXACT, ['0', '1', '3', '30'], ['18446744073709551615']],
  ['u128', 'UHUGEINT', EXACT, ['0', '1', '3', '30'], ['340282366920938463463374607431768211455']],
  ['bignum', 'BIGNUM', EXACT, ['0', '1', '-7', '123456'], [`1${'0'.repeat(45)}`]],
  ['f32', 'FLOAT', INEXACT, ['0.5', '1.0', '2.25', '-0.75', '10.0'], ["'nan'", "'inf'", '0.0']],
  [
    'f64',
    'DOUBLE',
    INEXACT,
    ['0.5', '0.1', '0.2', '1.0', '-0.75', '3.3333333333333335', '12.5'],
    ["'nan'", "'inf'", "'-inf'", "'-0.0'", '0.0', '1e300', '5e-324'],
  ],
  ['dec', 'DECIMAL(18,2)', EXACT, ['0.00', '1.50', '-2.25', '19.99'], ['9999999999999999.99']],
  [
    'dec4',
    'DECIMAL(4,1)',
    EXACT,
    ['0.0', '1.0', '1.5', '-2.5', '2.0', '19.9'],
    ['999.9', '-999.9'],
  ],
  [
    'dec38',
    'DECIMAL(38,10)',
    EXACT,
    ['0', '1', '1.5', '-2.25', '1.0000000001', '19.995'],
    ['9'.repeat(28)],
  ],
  [
    'nocase',
    'VARCHAR COLLATE NOCASE',
    INEXACT,
    ["'a'", "'A'", "'b'", "'B'", "'duck'", "'Duck'", "'DUCK'"],
  ],
  [
    'text',
    'VARCHAR',
    EXACT,
    [
      "''",
      "'a'",
      "'A'",
      "'b'",
      "'duck'",
      "'a b'",
      "'10'",
      "'ä'",
      "'e\u0301'",
      "'🦆'",
      "'x,y'",
      "'ab'",
      "'ducklings'",
      "'ducklings swim'",
      "'ducklings swim in a row'",
      "'Ducklings swim in a pond'",
    ],
    ["'日本'", "'%_'", "' '", "'NULL'", "'it''s'"],
  ],
  ['blob', 'BLOB', EXACT, ["''", "'a'", "'ab'", "'duck'"], ["'\\xFF\\x00'"]],
  ['bit', 'BIT', EXACT, ["'10101'", "'01100'", "'11111'"], ["'0'"]],
  [
    'uuid',
    'UUID',
    EXACT,
    ["'00000000-0000-0000-0000-000000000000'", "'0192e2c8-2f3a-7c4d-8e5f-0123456789ab'"],
    ["'ffffffff-ffff-ffff-ffff-ffffffffffff'"],
  ],
  [
    'json',
    'JSON',
    EXACT,
    [`'{"a": [1, 2]}'`, `'{"a": null, "b": "x"}'`, "'[1, 2.5]'", "'7'"],
    ["'null'", `'""'`],
  ],
  [
    'date',
    'DATE',
    EXACT,
    ["'2024-02-29'", "'2023-12-31'", "'1969-12-31'", "'2000-01-01'"],
    ["'0001-01-01'", "'9999-12-31'", "'infinity'"],
  ],
  ['time', 'TIME', EXACT, ["'12:34:56'", "'00:00:00'", "'23:59:59.999999'"], ["'24:00:00'"]],
  ['timens', 'TIME_NS', EXACT, ["'12:34:56.000000001'", "'00:00:00'"]],
  ['timetz', 'TIME WITH TIME ZONE', INEXACT, ["'12:34:56+00'", "'01:02:03.5+05:30'"]],
  [
    'ts',
    'TIMESTAMP',
    EXACT,
    [
      "'2024-02-29 12:34:56.000001'",
      "'2023-12-31 23:59:59'",
      "'1970-01-01 00:00:00'",
      "'1969-07-20 20:17:40'",
      "'2024-02-29 00:00:00'",
      "'2000-01-01 00:00:00.5'",
    ],
    ["'0001-01-01 00:00:00'", "'infinity'", "'-infinity'"],
  ],
  ['tss', 'TIMESTAMP_S', EXACT, ["'2024-02-29 12:34:56'", "'1970-01-01 00:00:00'"]],
  ['tsms', 'TIMESTAMP_MS', EXACT, ["'2024-02-29 12:34:56.001'", "'1970-01-01 00:00:00'"]],
  ['tsns', 'TIMESTAMP_NS', EXACT, ["'2024-02-29 12:34:56.000000001'", "'1970-01-01 00:00:00'"]],
  [
    'tstz',
    'TIMESTAMP WITH TIME ZONE',
    EXACT,
    ["'2024-02-29 12:34:56+00'", "'2024-03-31 01:30:00+00'", "'1970-01-01 00:00:00+00'"],
    ["'infinity'"],
  ],
  [
    'interval',
    'INTERVAL',
    INEXACT,
    ["'1 day'", "'2 hours'", "'1 month'", "'3 days 04:05:06'"],
    ["'-5 months 3 days'", "'0 days'"],
  ],
  ['enum', "ENUM('sad', 'ok', 'happy')", EXACT, ["'sad'", "'ok'", "'happy'"]],
  ['variant', 'VARIANT', INEXACT, ["{'a': 42}", '42', "'x'"]],
  ['geometry', 'GEOMETRY', INEXACT, ["'POINT (1 2)'", "'LINESTRING (0 0, 1 1)'"]],
  ['i32[]', 'INTEGER[]', EXACT, ['[1, 2, 3]', '[3, 1, 2]', '[1]', '[7, 7]'], ['[]', '[NULL, 1]']],
  ['i64[]', 'BIGINT[]', EXACT, ['[1, 2]', '[2, 1, 3]', '[5]'], ['[]', '[NULL]']],
  ['f64[]', 'DOUBLE[]', INEXACT, ['[1.5, 2.5]', '[0.5, -1.0]'], ['[]', '[NULL, 0.1]']],
  ['bool[]', 'BOOLEAN[]', EXACT, ['[true, false]', '[false, true, true]'], ['[NULL]']],
  ['date[]', 'DATE[]', EXACT, ["['2024-02-29', '2023-12-31']", "['2000-01-01']"], ['[NULL]']],
  [
    'text[]',
    'VARCHAR[]',
    EXACT,
    ["['a', 'b']", "['b', 'a', 'a']", "['duck']"],
    ['[]', "['', NULL]"],
  ],
  ['i32[][]', 'INTEGER[][]', EXACT, ['[[1, 2], [3]]', '[[1], []]'], ['[NULL]', '[]']],
  ['f64[3]', 'DOUBLE[3]', INEXACT, ['[1.0, 2.0, 3.0]', '[0.5, -1.0, 2.0]', '[NULL, 1.0, 0.0]']],
  ['f32[3]', 'FLOAT[3]', INEXACT, ['[1.0, 2.0, 3.0]', '[0.5, -1.0, 2.0]', '[NULL, 1.0, 0.0]']],
  [
    'map',
    'MAP(VARCHAR, INTEGER)',
    INEXACT,
    ["MAP {'a': 1, 'b': 2}", "MAP {'b': 2, 'a': 1}", "MAP {'c': 3}"],
    ['MAP {}', "MAP {'a': NULL}"],
  ],
  [
    'struct',
    'STRUCT(a INTEGER, b VARCHAR)',
    EXACT,
    ["{'a': 1, 'b': 'x'}", "{'a': 2, 'b': 'y'}"],
    ["{'a': NULL, 'b': ''}"],
  ],
  [
    'deep',
    'STRUCT(s STRUCT(a INTEGER, b VARCHAR), l INTEGER[])',
    EXACT,
    [
      "{'s': {'a': 1, 'b': 'x'}, 'l': [1]}",
      "{'s': {'a': 1, 'b': 'x'}, 'l': NULL}",
      "{'s': {'a': 2, 'b': NULL}, 'l': []}",
      "{'s': {'a': NULL, 'b': '10'}, 'l': [2, NULL]}",
      "{'s': NULL, 'l': [7, 7]}",
      "{'s': NULL, 'l': NULL}",
    ],
  ],
  [
    'struct[]',
    'STRUCT(a INTEGER, b VARCHAR)[]',
    EXACT,
    [
      "[{'a': 1, 'b': 'x'}]",
      "[{'a': 1, 'b': 'x'}, {'a': 2, 'b': 'y'}]",
      "[{'a': NULL, 'b': 'a'}]",
      "[NULL, {'a': 2, 'b': NULL}]",
      '[NULL]',
      '[]',
    ],
  ],
  ['union', 'UNION(num INTEGER, str VARCHAR)', INEXACT, ['5', "'abc'", '7']],
]

/**
 * Formats a value with a cast to its type. Numbers are quoted, because `-128::TINYINT` would cast
 * 128 before negating it.
 */
export function formatCastLiteral({ sql }: QueryType, value: string): string {
  const cast = /^-?\d/.test(value) ? `'${value}'::${sql}` : `${value}::${sql}`
  return sql.includes('COLLATE') ? `(${cast})` : cast
}

export const QUERY_TYPES: ReadonlyMap<string, QueryType> = new Map(
  TYPES.map(([key, sql, isExact, usual, edges = []]) => [key, { key, sql, isExact, usual, edges }]),
)

/**
 * Arguments that are always constants. DuckDB requires that for most of them. For the others, a
 * large value could build a string or list that exhausts memory.
 */
export const CONSTANTS: Readonly<Record<string, readonly string[]>> = {
  part: ["'year'", "'month'", "'day'", "'quarter'", "'week'", "'decade'", "'century'"],
  intervalpart: ["'year'", "'month'", "'day'", "'hour'"],
  clockpart: ["'hour'", "'minute'", "'second'", "'millisecond'", "'microsecond'"],
  parts: ["['year', 'month']", "['day', 'doy']"],
  bucket: ["INTERVAL '15 minutes'", 'INTERVAL 1 MONTH', 'INTERVAL 2 DAY'],
  datefmt: ["'%Y-%m-%d'", "'%d.%m.%y %H:%M:%S.%f'", "'%A %j'", "'%-d %b %I %p'"],
  datetext: ["'2024-02-29'", "'1999-12-31'"],
  isofmt: ["'%Y-%m-%d'"],
  isofmts: ["['%d.%m.%Y', '%Y-%m-%d']"],
  regex: ["'[a-z]+'", "'a|b'", "'^.'", "'(\\w)(\\w)?'", "'\\s'", "'[^a-z]'", "'.*k$'", "''"],
  groups: ["'(\\w)(\\w)'"],
  regexopt: ["'i'", "'s'", "'c'"],
  regexall: ["'g'", "'gi'"],
  insert: ["'<\\0>'", "'-'", "''"],
  like: ["'a%'", "'%c%'", "'_'", "'%'", "'_u__'", "'A%'", "''"],
  likeesc: ["'%!%%'", "'a!_%'", "'%'"],
  esc: ["'!'"],
  similar: ["'(a|b)'", "'d.*'", "'[a-z]+'"],
  glob: ["'a*'", "'?'", "'[a-d]*'"],
  path: ["'$.a'", "'$.a[0]'", "'a'", "'$[1]'", "'$'"],
  paths: ["['$.a', '$.b']"],
  shape: [`'{"a": "VARCHAR"}'`, `'"JSON"'`],
  strictshape: [`'"JSON"'`],
  listagg: ["'min'", "'max'", "'first'", "'last'"],
  zone: ["'UTC'", "'Asia/Kolkata'", "'America/New_York'", "'Europe/Berlin'"],
  small: ['0', '1', '2', '3'],
  pos: ['1', '2', '3', '-1'],
  len: ['0', '1', '4', '9'],
  base: ['2', '7', '16', '36'],
  zeroone: ['0', '1'],
  step: ['1', '2', '3'],
  count: ['1', '3', '5'],
  frac: ['0', '0.25', '0.5', '0.9', '1'],
  fracs: ['[0.25, 0.5]', '[0, 1]'],
  order: ["'ASC'", "'DESC'"],
  nulls: ["'NULLS FIRST'", "'NULLS LAST'"],
  sep: ["','", "' '", "'-'", "''"],
  chars: ["'a'", "' '", "'ab'"],
  fmt: ["'{}'", "'<{}>'"],
  fmt2: ["'{}-{}'", "'{1} {0}'"],
  printf: ["'%s'", "'[%5s]'"],
  printint: ["'%d'", "'%05d'"],
  pathtext: ["'a/b/c.csv'", "'/x/y'", "'name'"],
  pathsep: ["'both_slash'", "'forward_slash'"],
  sizetext: ["'1 KiB'", "'25MB'", "'7 bytes'"],
  hextext: ["'C3A4'", "'616263'", "'00'"],
  bintext: ["'0110'", "'1'"],
  base64text: ["'YWJj'", "''"],
  urltext: ["'a%20b'", "'%C3%A4'"],
  sortkeys: ["'DESC NULLS LAST'", "'ASC NULLS FIRST'"],
  bitrange: ['0, 12'],
  query: ["'SELECT 42 AS a'", "'SELECT a FROM t WHERE b > 1'"],
  plainquery: ["'SELECT 42 AS a'"],
  intmap: ['lambda x: x + 1', 'lambda x: x % 2 = 0', 'lambda x, i: x * i', 'lambda x: [x]'],
  textmap: ['lambda x: upper(x)', "lambda x: x || '!'", 'lambda x, i: x || i'],
  intfilter: ['lambda x: x > 1', 'lambda x: x IS NOT NULL', 'lambda x, i: i > 1'],
  textfilter: ["lambda x: x > 'a'", 'lambda x: length(x) = 1'],
  intfold: ['lambda x, y: x + y', 'lambda x, y: greatest(x, y)', 'lambda x, y, i: x + i'],
  textfold: ['lambda x, y: x || y'],
  width: ['5', '12'],
  collation: ["'de'", "'sv'", "'noaccent'"],
  crs: ["'EPSG:4326'"],
}

export function isExact({ type }: { readonly type: string }): boolean {
  return QUERY_TYPES.get(type)?.isExact === true
}

/** Two VARIANTs can only be compared if they hold values of one type. */
export function isComparable({ type }: { readonly type: string }): boolean {
  return !/variant/i.test(type)
}
