import { types } from 'pg'
import { expect, test } from 'vitest'
import {
  columnReader,
  recoverIntendedValue,
} from '../../../../src/values/postgres/column-reader.js'
import { createMisreadCheck } from '../../../../src/values/postgres/misread-text.js'
import { parseDuckType } from '../../../../src/values/types/duck-type.js'

const NUMERIC_8_2 = ((8 << 16) | 2) + 4

const column = (oid: number, modifier = -1) => ({ kind: 'pg', oid, modifier }) as const

/** node-postgres's parser for an OID. Its type declarations omit the array OIDs, hence the cast. */
const nodePostgres = (oid: number) => types.getTypeParser(oid as 1114, 'text')

/** What PostgreSQL itself writes. */
test.each([
  ['BOOLEAN', 16, ['t', 'f']],
  ['INTEGER', 23, ['0', '-42']],
  ['DOUBLE', 701, ['1', '-0', '1.5', '1e+20', '1e-07', 'NaN', 'Infinity', '-Infinity']],
  ['UUID', 2950, ['a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11']],
  ['DATE', 1082, ['2026-07-10', '0044-03-15 BC', '12026-07-10', 'infinity', '-infinity']],
  ['TIME', 1083, ['12:30:45', '12:30:45.5', '24:00:00']],
  ['TIME WITH TIME ZONE', 1266, ['12:30:45+00', '12:30:45.5-02:30', '12:30:45+01:02:03']],
  ['TIMESTAMP', 1114, ['2026-07-10 01:02:03', '0044-03-15 01:02:03.5 BC', 'infinity']],
  [
    'TIMESTAMP WITH TIME ZONE',
    1184,
    ['2026-07-10 01:02:03+00', '0044-03-15 01:02:03+05:30 BC', '-infinity'],
  ],
  [
    'INTERVAL',
    1186,
    ['1 year 2 mons -3 days +04:05:06.789', '00:00:00', '1 mon', '-1 days', '100:00:00'],
  ],
  ['HUGEINT', 1700, ['0', '-170141183460469231731687303715884105728']],
  ['INTEGER[]', 1007, ['{}', '{1,NULL,3}', '[0:1]={1,2}']],
  ['INTEGER[][]', 1007, ['{{1},{2}}']],
  ['TIMESTAMP[]', 1115, ['{"2026-07-10 01:02:03",NULL}']],
  ['VARCHAR[]', 1009, ['{"null",a," b"}']],
  ['VARCHAR', 25, ['anything', '[1, 2]', '']],
])('accepts %s as PostgreSQL writes it', (name, oid, texts) => {
  const type = parseDuckType(name)
  const read = columnReader(type, column(oid))
  expect(texts.filter((text) => read(text)?.startsWith('not '))).toEqual([])
})

/** The last element is what node-postgres reads, or undefined if a different client misreads the text. */
test.each([
  ['BOOLEAN', 16, 'true', 'psycopg without its C extension reads False', undefined],
  ['DOUBLE', 701, 'inf', 'node-postgres reads NaN', Number.NaN],
  ['DATE', 1082, '0044-03-15 (BC)', 'node-postgres reads null', null],
  ['TIMESTAMP', 1114, '2026-07-10T01:02:03', 'node-postgres reads null', null],
  ['TIMESTAMP', 1114, 'inf', 'node-postgres reads null', null],
  [
    'TIMESTAMP_NS',
    1114,
    '2026-07-10 01:02:03.123456789',
    'psycopg without its C extension cannot read it',
    undefined,
  ],
  ['TIMESTAMP WITH TIME ZONE', 1184, '2026-07-10T01:02:03Z', 'node-postgres reads null', null],
  [
    'TIMESTAMP WITH TIME ZONE',
    1184,
    '2026-07-10 01:02:03Z',
    'psycopg without its C extension cannot read it',
    undefined,
  ],
  [
    'TIME WITH TIME ZONE',
    1266,
    '12:30:45Z',
    'psycopg without its C extension cannot read it',
    undefined,
  ],
  ['INTEGER[]', 1007, '[1, 2]', 'node-postgres reads an empty list', []],
  [
    'INTEGER[]',
    1007,
    '{1,null}',
    'psycopg without its C extension cannot read it',
    [1, Number.NaN],
  ],
  ['DOUBLE[]', 1022, '{1,inf}', 'node-postgres reads NaN', [1, Number.NaN]],
  ['STRUCT(a INTEGER)', 114, "{'a': 1}", 'JSON.parse refuses it', undefined],
] as const)('%s with OID %i and text %s: %s', (name, oid, text, reads, parsed) => {
  expect(createMisreadCheck(parseDuckType(name), column(oid))?.(text)).toBe(reads)
  if (parsed !== undefined) expect(nodePostgres(oid)(text)).toEqual(parsed)
})

test('node-postgres drops the days of an INTERVAL that contains the word "month"', () => {
  const reads = createMisreadCheck(parseDuckType('INTERVAL'), column(1186))
  expect(reads?.('1 month 2 days')).toBe('node-postgres reads {"months":1}')
  expect({ ...nodePostgres(1186)('1 month 2 days') }).toEqual({ months: 1 })
  expect(reads?.('14 months')).toBeUndefined()
})

test('a DECIMAL must have all the digits of its declared scale', () => {
  const type = parseDuckType('DECIMAL(8,2)')
  const read = columnReader(type, column(1700, NUMERIC_8_2))
  expect(read('1.50')).toBe('1.50')
  const misread = read('1.5') ?? ''
  expect(misread).toBe(
    "not DECIMAL(8,2) (node-postgres reads '1.5', and PostgreSQL sends 2 digits after the point): 1.5",
  )
  expect(recoverIntendedValue(misread, type)).toBe('1.50')
  expect(columnReader(type, column(1700))('1.5')).toBe('1.50')
})

test('a DECIMAL may omit the zero before its point, but not its digits', () => {
  const check = createMisreadCheck(parseDuckType('DECIMAL(8,2)'), column(1700, NUMERIC_8_2))
  expect(['.01', '-.01'].map((text) => check?.(text))).toEqual([undefined, undefined])
  for (const text of ['.1', '.', '-']) expect(check?.(text)).toBeDefined()
})
