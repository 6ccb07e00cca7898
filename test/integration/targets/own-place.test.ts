import { DuckDBInstance } from '@duckdb/node-api'
import { expect, onTestFinished, test } from 'vitest'
import type { Outcome } from '../../../src/core/outcome.js'
import { verifySchemaIsolation } from '../../../src/targets/postgres-protocol/cleanup/schema-isolation.js'
import {
  findDefaultCatalogs,
  verifyCatalogs,
} from '../../../src/targets/postgres-protocol/default-catalog.js'

/** A DuckDB that acts as an endpoint. `instead` can replace the statements that it runs. */
async function endpoint(instead: (sql: string) => string = (sql) => sql) {
  const instance = await DuckDBInstance.create(':memory:')
  const connection = await instance.connect()
  onTestFinished(() => {
    connection.closeSync()
    instance.closeSync()
  })
  const query = async (sql: string): Promise<Outcome> => {
    try {
      const rows = (await connection.runAndReadAll(instead(sql))).getRows()
      return { kind: 'rows', columns: [], rows: rows.map((row) => row.map(String)) }
    } catch (error) {
      return { kind: 'error', errorClass: 'catalog', message: (error as Error).message }
    }
  }
  const countLeft = async (): Promise<Outcome> =>
    query(
      "SELECT count(*) FROM duckdb_tables() UNION ALL SELECT count(*) FROM duckdb_schemas() WHERE schema_name LIKE 'golden%'",
    )
  return { query, countLeft }
}

const NOTHING_LEFT = { rows: [['0'], ['0']] }

test('accepts a well-behaved endpoint and leaves nothing behind', async () => {
  const { query, countLeft } = await endpoint()
  await verifySchemaIsolation('goldeneye_1', 'db:1', query)
  expect(await countLeft()).toMatchObject(NOTHING_LEFT)
})

test('rejects an endpoint that acknowledges CREATE SCHEMA but ignores it', async () => {
  const { query, countLeft } = await endpoint((sql) =>
    sql.startsWith('CREATE SCHEMA') ? 'SELECT 1' : sql,
  )
  await expect(verifySchemaIsolation('goldeneye_1', 'db:1', query)).rejects.toThrow(
    'Cannot isolate cases in their own schemas on db:1',
  )
  expect(await countLeft()).toMatchObject(NOTHING_LEFT)
})

test('rejects an endpoint that puts a table in the wrong schema, and drops the table', async () => {
  const { query, countLeft } = await endpoint((sql) =>
    sql.startsWith('CREATE TABLE') ? sql.replace('"goldeneye_1".', '') : sql,
  )
  await expect(verifySchemaIsolation('goldeneye_1', 'db:1', query)).rejects.toThrow(
    'ended up in main',
  )
  expect(await countLeft()).toMatchObject(NOTHING_LEFT)
})

test('rejects a database whose tables are streamed to consumers', async () => {
  const { query } = await endpoint()
  const verify = async () => verifyCatalogs('db:1', await findDefaultCatalogs(query))
  await verify()
  await query("ATTACH ':memory:' AS sales__stream")
  await query('USE sales__stream')
  await expect(verify()).rejects.toThrow('sales__stream')
})
