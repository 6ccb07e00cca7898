import { expect, test } from 'vitest'
import { findPostgresFeature, readsPostgresCatalog } from '../../../src/compare/dialect.js'
import type { ErrorClass } from '../../../src/core/error-class.js'
import type { Failure } from '../../../src/core/outcome.js'

const failed = (errorClass: ErrorClass, message = 'no'): Failure => {
  return { kind: 'error', errorClass, message }
}
const NO_SETTING = failed(
  'catalog',
  'Catalog Error: unrecognized configuration parameter "lock_timeout"',
)

test.each<[string, Failure, string | undefined]>([
  ['SET SESSION lock_timeout = 0', NO_SETTING, 'the setting lock_timeout'],
  ["SET NAMES 'utf8'", failed('parser'), 'SET NAMES'],
  ['RESET ALL', failed('not-implemented'), 'RESET ALL'],
  ["SET threads = 'many'", failed('conversion'), undefined],
  ['DECLARE c CURSOR FOR SELECT 1', failed('parser'), 'DECLARE'],
  ['ROLLBACK TO SAVEPOINT s', failed('parser'), 'ROLLBACK TO'],
  ['ROLLBACK', failed('transaction'), undefined],
  ['SELEC 1', failed('parser'), undefined],
])('finds the PostgreSQL-only feature in: %s', (sql, refusal, expected) => {
  expect(findPostgresFeature(sql, refusal)).toBe(expected)
})

test.each<[string, ErrorClass, boolean]>([
  ["SELECT 't'::regclass", 'catalog', true],
  ['SHOW server_version', 'catalog', true],
  ['SHOW orders', 'catalog', false],
  ['SELECT * FROM orders', 'catalog', false],
  ['SELECT 1 / relpages FROM pg_class', 'conversion', false],
  ['INSERT INTO pg_notes VALUES (1)', 'catalog', false],
])('detects whether a query reads the PostgreSQL catalog: %s', (sql, errorClass, expected) => {
  expect(readsPostgresCatalog(sql, failed(errorClass))).toBe(expected)
})
