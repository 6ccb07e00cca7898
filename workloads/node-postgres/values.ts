/** A column type that DuckDB and PostgreSQL share, with values that both accept. */
export interface SharedType {
  /** DuckDB's name, which is the type of a parameter. */
  readonly name: string
  /** The name in SQL, if PostgreSQL does not know DuckDB's. */
  readonly sql?: string
  readonly values: readonly string[]
}

/** Every type for which node-postgres has a parser or a serializer, and some that it returns as text. */
export const SHARED_TYPES: readonly SharedType[] = [
  { name: 'BOOLEAN', values: ['true', 'false'] },
  { name: 'SMALLINT', values: ['0', '-32768', '32767'] },
  { name: 'INTEGER', values: ['42', '-2147483648', '2147483647'] },
  { name: 'BIGINT', values: ['-1', '9007199254740993', '-9223372036854775808'] },
  { name: 'FLOAT', sql: 'REAL', values: ['1.5', '-0.1', '16777216', 'NaN', 'Infinity'] },
  {
    name: 'DOUBLE',
    sql: 'DOUBLE PRECISION',
    values: ['0.30000000000000004', '1e-7', '-1.5e+300', 'NaN', 'Infinity', '-Infinity'],
  },
  { name: 'DECIMAL(18,2)', values: ['0.00', '7.50', '-9999999999999999.99'] },
  { name: 'VARCHAR', values: ['', 'NULL', "O'Hara", 'a\\b "c"', '{1,2}', 'ä 東京 🦆', ' a\tb '] },
  { name: 'BLOB', sql: 'BYTEA', values: ['', 'duck', '\\x00\\xFF\\x80', '\\x5C'] },
  { name: 'UUID', values: ['a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11'] },
  { name: 'DATE', values: ['2024-02-29', '0001-01-01', '9999-12-31', 'infinity'] },
  { name: 'TIME', values: ['00:00:00', '12:34:56.5', '23:59:59.999999'] },
  {
    name: 'TIMESTAMP',
    values: [
      '2024-02-29 12:30:00',
      '1969-12-31 23:59:59.999999',
      '0001-01-01 00:00:00',
      'infinity',
    ],
  },
  {
    name: 'TIMESTAMPTZ',
    values: [
      '2024-02-29 12:30:00.5+00',
      '1999-12-31 23:59:59+00',
      '2024-02-29 12:34:56.000001+05:30',
    ],
  },
  {
    name: 'INTERVAL',
    values: ['00:00:00', '14 months 3 days 25:00:00', '-2 days', '00:00:01.000001'],
  },
  { name: 'JSON', values: ['{"a":[1,"é",null]}', '[1, 2.50]', '"text"', 'null'] },
]

export const TEXT_ARRAYS: readonly (readonly (string | null)[])[] = [
  [],
  ['duck', null, ''],
  ['a,b', '{c}', ' d ', '東京'],
]
