import { DuckDBInstance } from '@duckdb/node-api'
import { expect, onTestFinished, test } from 'vitest'
import type { Outcome } from '../../../src/model/outcome.js'
import { verifyOwnPlace } from '../../../src/targets/postgres-protocol/cleanup/own-place.js'
import {
  findDefaultCatalogs,
  verifyCatalogs,
} from '../../../src/targets/postgres-protocol/default-catalog.js'

/** A DuckDB that is asked as an endpoint is, and does something else with some statements. */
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

test('an endpoint that does what it says has a place for a case, and nothing is left of the look', async () => {
  const { query, countLeft } = await endpoint()
  await verifyOwnPlace('goldeneye_1', 'db:1', query)
  expect(await countLeft()).toMatchObject(NOTHING_LEFT)
})

test('an endpoint that acknowledges CREATE SCHEMA and does nothing is not tested', async () => {
  const { query, countLeft } = await endpoint((sql) =>
    sql.startsWith('CREATE SCHEMA') ? 'SELECT 1' : sql,
  )
  await expect(verifyOwnPlace('goldeneye_1', 'db:1', query)).rejects.toThrow(
    'On db:1 a case has no place of its own',
  )
  expect(await countLeft()).toMatchObject(NOTHING_LEFT)
})

test('an endpoint that forgets the schema of a table is not tested, and the table is gone again', async () => {
  const { query, countLeft } = await endpoint((sql) =>
    sql.startsWith('CREATE TABLE') ? sql.replace('"goldeneye_1".', '') : sql,
  )
  await expect(verifyOwnPlace('goldeneye_1', 'db:1', query)).rejects.toThrow('into main')
  expect(await countLeft()).toMatchObject(NOTHING_LEFT)
})

test('nothing is made in a database whose tables feed something', async () => {
  const { query } = await endpoint()
  const verify = async () => verifyCatalogs('db:1', await findDefaultCatalogs(query))
  await verify()
  await query("ATTACH ':memory:' AS sales__stream")
  await query('USE sales__stream')
  await expect(verify()).rejects.toThrow('sales__stream')
})
