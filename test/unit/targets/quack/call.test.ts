import { expect, test } from 'vitest'
import type { Outcome } from '../../../../src/core/outcome.js'
import { buildQuackCall, unwrapQuackOutcome } from '../../../../src/targets/quack/call.js'

test("a statement cannot escape the call's quoting", () => {
  expect(buildQuackCall('c', "SELECT '${schema}'")).toBe(
    "FROM quack_query_by_name('c', $quack$SELECT '${schema}'$quack$)",
  )
  expect(buildQuackCall('c', 'SELECT $quack$x$quack$')).toMatch(
    /, \$quackk\$SELECT .*\$quackk\$\)$/,
  )
  expect(buildQuackCall('c', 'SELECT 1 AS $quack')).toMatch(/, \$quackk\$SELECT .*\$quackk\$\)$/)
})

const table = (name: string, ...rows: string[]): Outcome => ({
  kind: 'rows',
  columns: [{ name, type: { kind: 'duckdb', name: 'BIGINT' } }],
  rows: rows.map((cell) => [cell]),
  tag: 'SELECT',
})
const failed = (message: string): Outcome => ({ kind: 'error', errorClass: 'other', message })

test.each([
  ['INSERT INTO t VALUES (1)', table('Count', '1'), { kind: 'done', affected: 1 }],
  ['CREATE TABLE t (i INTEGER)', table('Count'), { kind: 'done', affected: undefined }],
  ['BEGIN', table('Success'), { kind: 'done', affected: undefined }],
  ['SELECT 1 AS "Count"', table('Count', '1'), { kind: 'rows', rows: [['1']] }],
  ['INSERT INTO t VALUES (1) RETURNING i', table('i', '1'), { kind: 'rows', rows: [['1']] }],
])("recovers the server's outcome for %s", (sql, answer, expected) => {
  expect(unwrapQuackOutcome(sql, answer)).toMatchObject(expected)
})

test.each([
  [
    'Invalid Input Error: no such table\n\nLINE 1: FROM t\n\nLINE 1: FROM quack_query_by_name(...\n   ^',
    { kind: 'error', errorClass: 'other', message: 'no such table\n\nLINE 1: FROM t' },
  ],
  [
    'Invalid Input Error: a vector is not flat\n\nStack Trace:\n\nlibduckdb.so(+0x1)',
    { kind: 'error', errorClass: 'internal', message: 'INTERNAL Error: a vector is not flat' },
  ],
  [
    'IO Error: Failed to send message: IO Error: Could not connect',
    { kind: 'unknown', reason: 'connection-lost' },
  ],
])("recovers the server's error from the client's", (message, expected) => {
  expect(unwrapQuackOutcome('FROM t', failed(message))).toMatchObject(expected)
})
