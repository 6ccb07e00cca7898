import { DuckDBInstance } from '@duckdb/node-api'
import { expect, onTestFinished, test } from 'vitest'
import { describeStatement } from '../../../src/targets/duckdb/describe.js'

test.each([
  ['SELECT $1 AS a, 0 AS b', ['a VARCHAR', 'b INTEGER']],
  ['SELECT 0 AS b WHERE $1 COLLATE NOCASE', ['b INTEGER']],
  ['INSERT INTO t VALUES ($1)', undefined],
  ['UPDATE t SET i = i + $1', undefined],
])('describes the columns of %s with an untyped parameter', async (sql, expected) => {
  const instance = await DuckDBInstance.create()
  const connection = await instance.connect()
  onTestFinished(() => {
    connection.closeSync()
    instance.closeSync()
  })
  await connection.run('CREATE TABLE t (i INTEGER)')
  const { columns } = await describeStatement(connection, sql, [undefined])
  expect(columns?.map(({ name, type }) => `${name} ${type}`)).toEqual(expected)
})
