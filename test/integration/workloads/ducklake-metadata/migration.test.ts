import { DuckDBInstance } from '@duckdb/node-api'
import { expect, test } from 'vitest'
import { getMetadataRows } from '../../../../workloads/ducklake-metadata/catalog/catalog.js'
import { printChange } from '../../../../workloads/ducklake-metadata/catalog/change.js'
import {
  buildCatalogCreationSql,
  buildInitialCatalog,
  buildMigratedCatalog,
  buildV01CreationSql,
} from '../../../../workloads/ducklake-metadata/catalog/creation.js'
import { MIGRATIONS } from '../../../../workloads/ducklake-metadata/catalog/migration.js'
import { listTableSpecs } from '../../../../workloads/ducklake-metadata/catalog/tables.js'
import { buildCommit } from '../../../../workloads/ducklake-metadata/commit.js'
import type { OperationMaker } from '../../../../workloads/ducklake-metadata/operation.js'
import { NEWEST } from '../../../../workloads/ducklake-metadata/operation.js'
import { widenColumn } from '../../../../workloads/ducklake-metadata/operations/alter.js'
import {
  createSchema,
  createTable,
} from '../../../../workloads/ducklake-metadata/operations/create.js'
import { insertFiles } from '../../../../workloads/ducklake-metadata/operations/data.js'
import { dropSchema } from '../../../../workloads/ducklake-metadata/operations/drop.js'
import { migrate } from '../../../../workloads/ducklake-metadata/operations/migrate.js'
import { readChanges } from '../../../../workloads/ducklake-writers/changes-made.js'

const COLUMNS = `SELECT table_name, column_name, data_type FROM duckdb_columns()
  WHERE schema_name = '{M}' ORDER BY table_name, column_index`

/** The columns of every table in an order that positional INSERTs rely on, and the rows of some. */
async function lakeOf(texts: readonly string[], query = 'SELECT 1') {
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
    return { columns, version, schema, rows: await read(query) }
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

/** Commits each operation in its own transaction. Returns the SQL and the model's catalog. */
function commitAll(operations: readonly (readonly [OperationMaker, target?: number])[]) {
  let catalog = buildInitialCatalog()
  const texts = [buildCatalogCreationSql()]
  for (const [at, [make, target = NEWEST]] of operations.entries()) {
    const operation = make(catalog, { target, value: 0, flag: true })
    if (!operation) throw new Error(`operation ${at} has no target`)
    const { statements, after } = buildCommit(operation, catalog, at + 1)
    texts.push('BEGIN', ...statements.map(({ sql }) => sql), 'COMMIT')
    catalog = after
  }
  return { texts, catalog }
}

test('the migration clears the bounds of a retyped column, and an insert leaves them unknown', async () => {
  const operations = [createTable, widenColumn, migrate, insertFiles].map((one) => [one] as const)
  const query = 'SELECT min_value FROM {M}.ducklake_table_column_stats ORDER BY column_id'
  const unknownCounts: number[] = []
  for (const length of [2, 3, 4]) {
    const { texts, catalog } = commitAll(operations.slice(0, length))
    const bounds = (await lakeOf(texts, query)).rows.flat()
    expect(bounds).toEqual(
      getMetadataRows(catalog, 'ducklake_table_column_stats').map((row) => row.min_value),
    )
    unknownCounts.push(bounds.filter((one) => one === null).length)
  }
  expect(unknownCounts).toEqual([0, 1, 1])
})

test('schemas are nested only after the migration, and are dropped with their parent', async () => {
  const { texts, catalog } = commitAll([
    [createSchema],
    [migrate],
    [createSchema],
    [createTable],
    [dropSchema, 0],
  ])
  const query =
    'SELECT schema_name, parent_schema_id, end_snapshot FROM {M}.ducklake_schema ORDER BY schema_id'
  expect((await lakeOf(texts, query)).rows).toEqual([
    ['main', null, null],
    ['t', null, '5'],
    ['t_1', '1', '5'],
  ])
  const changes = getMetadataRows(catalog, 'ducklake_snapshot_changes').flatMap(
    (row) => readChanges(String(row.changes_made), catalog) ?? [],
  )
  expect(changes.map(printChange)).toEqual(
    expect.arrayContaining([
      'created_schema:"t"."t_1"',
      'created_table:"t"."t_1"."t"',
      'dropped_table:3',
    ]),
  )
})
