import { DuckDBInstance } from '@duckdb/node-api'
import { expect, test } from 'vitest'
import {
  buildCatalogCreationSql,
  buildInitialCatalog,
  buildMigratedCatalog,
  buildV01CreationSql,
} from '../../../../workloads/ducklake-metadata/catalog/creation.js'
import { MIGRATIONS } from '../../../../workloads/ducklake-metadata/catalog/migration.js'
import { listTableSpecs } from '../../../../workloads/ducklake-metadata/catalog/tables.js'
import { buildCommit } from '../../../../workloads/ducklake-metadata/commit.js'
import { migrate } from '../../../../workloads/ducklake-metadata/operations/migrate.js'

const COLUMNS = `SELECT table_name, column_name, data_type FROM duckdb_columns()
  WHERE schema_name = '{M}' ORDER BY table_name, column_index`

/** The columns of every table in an order that positional INSERTs rely on, and the rows of some. */
async function lakeOf(texts: readonly string[]) {
  const instance = await DuckDBInstance.create(':memory:')
  const connection = await instance.connect()
  const read = async (sql: string) =>
    (await connection.runAndReadAll(sql.replaceAll('{M}', 'lake'))).getRowsJson()
  try {
    await connection.run('CREATE SCHEMA lake')
    for (const text of texts) await connection.run(text.replaceAll('{M}', 'lake'))
    const columns = await read(COLUMNS)
    const version = await read("SELECT value FROM {M}.ducklake_metadata WHERE key = 'version'")
    const schema = await read("SELECT COLUMNS('schema_name|^path$') FROM {M}.ducklake_schema")
    return { columns, version, schema }
  } finally {
    connection.closeSync()
    instance.closeSync()
  }
}

test('a migrated 1.0 lake has the same tables and column order as a new 1.1 lake', async () => {
  const born = buildInitialCatalog()
  const pick = { target: 0, value: 0, flag: false }
  const migration = migrate(born, pick)
  if (!migration) throw new Error('a lake of 1.0 can be migrated')
  const { statements, after } = buildCommit(migration, born, 1)
  const created = await lakeOf([buildCatalogCreationSql({ spec: '1.1', encrypted: false })])
  const migrated = await lakeOf([buildCatalogCreationSql(), ...statements.map(({ sql }) => sql)])
  expect(migrated.columns).toEqual(created.columns)
  expect(migrated.version).toEqual([['1.1']])
  expect([...after.tables.keys()]).toEqual(listTableSpecs('1.1').map(([table]) => table))
  expect(migrate(after, pick)).toBeUndefined()
})

test('a migrated 0.1 lake has the same tables and column order as a new lake', async () => {
  const born = await lakeOf([buildCatalogCreationSql()])
  const old = await lakeOf([buildV01CreationSql()])
  const migrated = await lakeOf([
    buildV01CreationSql(),
    'BEGIN TRANSACTION',
    ...MIGRATIONS,
    'COMMIT',
  ])
  expect(old.version).toEqual([['0.1']])
  expect(old.columns).not.toEqual(born.columns)
  expect(migrated.columns).toEqual(born.columns)
  expect(migrated.version).toEqual([['1.0']])
  expect(migrated.schema).toEqual([['main', '']])
  expect([...buildMigratedCatalog().tables.keys()]).toEqual([
    ...buildInitialCatalog().tables.keys(),
  ])
})
