import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import pg from 'pg'
import { expect, onTestFinished, test } from 'vitest'
import { goldeneye, newPlace } from '../e2e/cli.js'
import { startPostgres } from '../postgres/server.js'
import { findExtensions } from './extensions.js'

const METADATA = '"__ducklake_metadata_${db:lake}"'
const DELETE = "postgres_execute(''__ducklake_metadata_${db:lake}'', ''DELETE FROM public.orders'')"

const OUTSIDE = [
  `CALL ${DELETE.replaceAll("''", "'")}`,
  `FROM query('FROM postgres' || '${DELETE.slice('postgres'.length).replace('metadata_', "metadata' || '_")}')`,
  `DELETE FROM ${METADATA}.public.orders`,
  `DELETE FROM ${METADATA}.orders`,
  `CREATE TABLE ${METADATA}.public.added (i INTEGER)`,
  `UPDATE ${METADATA}.\${schema}.ducklake_schema SET path = '/', path_is_relative = false`,
  `USE ${METADATA}.public`,
  `SET search_path = '__ducklake_metadata_\${db:lake}.public'`,
  'DROP TABLE IF EXISTS orders',
  "ATTACH 'ducklake:${db:lake}' AS ${db:again} (METADATA_CATALOG '${db:meta}')",
  'DELETE FROM ${db:meta}.public.orders',
  "CREATE SECRET ${db:own} (TYPE ducklake, METADATA_SCHEMA 'public', DATA_PATH '${dir:lake}/own/', METADATA_PATH '', METADATA_PARAMETERS MAP {'TYPE': 'postgres', 'SECRET': '${db:endpoint}'})",
  "ATTACH 'ducklake:${db:own}' AS ${db:own}",
]

test("a case of the DuckLake client changes nothing outside its schema on the user's server", async ({
  skip,
}) => {
  const extensions = findExtensions()
  if ('missing' in extensions) return skip(extensions.missing)
  const postgres = await startPostgres()
  if ('reason' in postgres) return skip(postgres.reason)
  const { user, host, port, database } = postgres.settings
  const url = `postgres://${user}@${host}:${port}/${database}`
  const client = new pg.Client(url)
  onTestFinished(() => client.end().then(postgres.stop))
  await client.connect()
  await client.query('CREATE TABLE orders AS SELECT 1 AS id')

  const place = newPlace()
  const steps = [
    "ATTACH 'ducklake:${db:lake}' AS ${db:lake}",
    'CREATE TABLE ${db:lake}.main.t AS SELECT 1 AS i',
    `SELECT count(*) FROM ${METADATA}.\${schema}.ducklake_table`,
    ...OUTSIDE,
  ]
  writeFileSync(join(place.folder, 'a.case.sql'), `-- goldeneye case 1\n${steps.join(';\n')};\n`)
  const flags = ['--subject', url, '--extension-dir', extensions.folder, '--reduce-budget', '0']
  const { stdout, stderr } = await goldeneye(place, ['replay', 'a.case.sql', ...flags])

  expect((await client.query('TABLE orders')).rows).toEqual([{ id: 1 }])
  const tables = "SELECT tablename FROM pg_tables WHERE schemaname = 'public'"
  expect((await client.query(tables)).rows).toEqual([{ tablename: 'orders' }])
  expect(stdout + stderr).toContain('bypasses the statement guard')
  expect(stdout + stderr).not.toContain('ducklake_table')
})
