import { expect, test } from 'vitest'
import { parseDuckType } from '../../../../../src/values/types/duck-type.js'
import {
  convertTextToDialect,
  formatPostgresArray,
  formatTypedLiteral,
  type ProbeValue,
} from '../../../../../workloads/smoke/values/literal.js'

test.each<[string, ProbeValue, string, string | undefined]>([
  ['INTEGER', '42', "CAST('42' AS INTEGER)", "CAST('42' AS INTEGER)"],
  ['DOUBLE', null, 'CAST(NULL AS DOUBLE)', 'CAST(NULL AS DOUBLE PRECISION)'],
  ['BLOB', 'a\\xFF', "CAST('a\\xFF' AS BLOB)", "CAST('\\x61ff' AS BYTEA)"],
  [
    'TIMESTAMP',
    '0044-03-15 (BC) 01:02:03',
    "CAST('0044-03-15 (BC) 01:02:03' AS TIMESTAMP)",
    "CAST('0044-03-15 01:02:03 BC' AS TIMESTAMP)",
  ],
  ['VARCHAR', 'a\0b', "CAST(('a' || chr(0) || 'b') AS VARCHAR)", undefined],
  [
    'BIT[]',
    ['1', null],
    "CAST(ARRAY[CAST('1' AS BIT), CAST(NULL AS BIT)] AS BIT[])",
    "CAST(ARRAY[CAST('1' AS BIT VARYING), CAST(NULL AS BIT VARYING)] AS BIT VARYING[])",
  ],
  [
    'STRUCT(INTEGER, VARCHAR)',
    null,
    'CASE WHEN false THEN row(CAST(NULL AS INTEGER), CAST(NULL AS VARCHAR)) END',
    undefined,
  ],
])('%s %j', (name, value, duckdb, postgres) => {
  const type = parseDuckType(name)
  expect(formatTypedLiteral(value, type, 'duckdb')).toBe(duckdb)
  if (postgres !== undefined) expect(formatTypedLiteral(value, type, 'postgres')).toBe(postgres)
})

test('formats arrays and dates as PostgreSQL text', () => {
  const items = ['a"b', null, 'NULL', 'back\\slash']
  expect(formatPostgresArray(items, parseDuckType('VARCHAR'))).toBe(
    '{"a\\"b",NULL,"NULL","back\\\\slash"}',
  )
  expect(convertTextToDialect('0044-03-15 (BC)', parseDuckType('DATE'), 'postgres')).toBe(
    '0044-03-15 BC',
  )
})
