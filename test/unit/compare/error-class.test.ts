import { expect, test } from 'vitest'
import { isSameErrorClass } from '../../../src/compare/error-class.js'
import type { ErrorClass } from '../../../src/core/error-class.js'
import type { Failure } from '../../../src/core/outcome.js'
import { classifyDuckDBError } from '../../../src/sql/duckdb-error.js'

const duckdb = (errorClass: ErrorClass): Failure => ({ kind: 'error', errorClass, message: '' })
const pg = (sqlstate: string, message = ''): Failure => ({
  kind: 'error',
  errorClass: classifyDuckDBError(message),
  sqlstate,
  message,
})

test.each([
  ['parser', '42601', true],
  ['binder', '42703', true],
  ['catalog', '42P01', true],
  ['catalog', '3F000', true],
  ['conversion', '22P02', true],
  ['out-of-range', '22003', true],
  ['constraint', '23505', true],
  ['transaction', '25P02', true],
  ['transaction', '40001', true],
  ['interrupt', '57014', true],
  ['constraint', '42601', false],
  ['conversion', '23505', false],
  ['catalog', '22P02', false],
  ['transaction', '42P01', false],
] as const)('%s and SQLSTATE %s are the same class: %s', (name, sqlstate, same) => {
  expect(isSameErrorClass(duckdb(name), pg(sqlstate))).toBe(same)
})

test('a generic SQLSTATE is classified by the message prefix, or not at all', () => {
  expect(isSameErrorClass(duckdb('binder'), pg('XX000', 'Binder Error: no such column'))).toBe(true)
  expect(isSameErrorClass(duckdb('parser'), pg('XX000', 'Binder Error: no such column'))).toBe(
    false,
  )
  expect(isSameErrorClass(duckdb('binder'), pg('XX000', 'something broke'))).toBeUndefined()
})

test.each([
  ['transaction', 'Failed to commit: PRIMARY KEY or UNIQUE constraint violation', '23505', true],
  ['transaction', 'write-write conflict on key: "1"', '23505', true],
  ['constraint', 'Duplicate key "k: 1" violates primary key constraint', '40001', true],
  ['transaction', 'Cannot create index with outstanding updates', '23505', false],
  ['transaction', 'Current transaction is aborted (please ROLLBACK)', '23502', false],
  ['constraint', 'NOT NULL constraint failed: t.v', '40001', false],
] as const)('the %s error "%s" matches SQLSTATE %s: %s', (name, message, sqlstate, same) => {
  expect(isSameErrorClass({ ...duckdb(name), message }, pg(sqlstate))).toBe(same)
})
