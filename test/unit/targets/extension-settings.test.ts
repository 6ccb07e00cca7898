import { expect, test } from 'vitest'
import { significantTokens } from '../../../src/sql/lexer.js'
import { checkSettingStatement } from '../../../src/targets/containment/settings.js'

test.each([
  ['SET duckdb.force_execution = true', true],
  ['SET LOCAL "duckdb.force_execution" TO on', true],
  ['SET duckdb.execution TO true', true],
  ['SET LOCAL "pg_lake.enable" TO on', false],
  ["SET duckdb.default_collation = 'nocase'", false],
  ['RESET cluster.read_only', false],
  ['SET duckdb.force_execution.other = true', false],
  ['SET app.tenant = 1', false],
  ['RESET duckdb.force_execution', true],
  ['SET GLOBAL duckdb.force_execution = true', false],
  ["SET duckdb.memory_limit = '1MB'", false],
  ['SET duckdb.threads = 1', false],
  ['SET threads = a.b', false],
])('whether the guard allows %s: %s', (sql, isAllowed) =>
  expect(checkSettingStatement(significantTokens(sql)) === undefined).toBe(isAllowed),
)

test.each([
  ['SET app.tenant = 1', true],
  ['SET duckdb.force_execution = true', true],
  ['SET duckdb.max_workers_per_postgres_scan = 1000', false],
])('whether the guard allows %s on PostgreSQL: %s', (sql, isAllowed) =>
  expect(checkSettingStatement(significantTokens(sql), true) === undefined).toBe(isAllowed),
)
