import { DuckDBInstance } from '@duckdb/node-api'
import { expect, onTestFinished, test } from 'vitest'
import { UnreadAnswer } from '../../../../src/targets/duckdb/node-api-fixes.js'
import { readResult, readResultRows } from '../../../../src/targets/duckdb/read-result.js'

async function run(sql: string) {
  const instance = await DuckDBInstance.create()
  const connection = await instance.connect()
  onTestFinished(() => {
    connection.closeSync()
    instance.closeSync()
  })
  return connection.run(sql)
}

test.each([
  ["row(1, 'x')", "row(1, 'y')"],
  ['row(row(1), NULL::INTEGER)', 'row(row(NULL::INTEGER), 1)'],
  ['row(NULL::INTEGER)', 'CASE WHEN false THEN row(1) END'],
  ['[row(1, 2)]', '[row(2, 1)]'],
])('reads the unnamed structs %s and %s as different values', async (one, other) => {
  const outcome = readResult(await run(`SELECT ${one}, ${one}, ${other}`))
  const [first, again, second] = outcome.kind === 'rows' ? (outcome.rows[0] ?? []) : []
  expect(first).toEqual(expect.any(String))
  expect(again).toBe(first)
  expect(second).not.toBe(first)
})

test('a value that cannot be read is not an error of DuckDB', async () => {
  const result = await run('SELECT 1')
  const fail = () => {
    throw new TypeError('not a function')
  }
  const columns = [{ name: '1', type: 'INTEGER' }]
  expect(() => readResultRows(result, columns, fail)).toThrow(UnreadAnswer)
})
