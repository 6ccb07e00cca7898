import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { UNPROTECTED } from '../../src/targets/containment/rules.js'
import { openDuckDBTarget } from '../../src/targets/duckdb/duckdb-target.js'
import { findLoadableExtensions } from '../../src/targets/duckdb/extension-files.js'
import {
  findDefaultCatalogs,
  narrowCatalogs,
  verifyCatalogs,
} from '../../src/targets/postgres-protocol/default-catalog.js'
import {
  needsCheckpoints,
  restrictProfile,
} from '../../src/targets/postgres-protocol/deployment.js'
import { duckgres } from '../../src/targets/profile/duckgres.js'
import { newPlace } from '../e2e/cli.js'
import { findExtensions } from './extensions.js'

test('a default DuckLake is found although current_database() hides it, and needs --scratch', async ({
  skip,
}) => {
  const extensions = findExtensions()
  if ('missing' in extensions) return skip(extensions.missing)
  const found = findLoadableExtensions(extensions.folder, ['ducklake'])
  if (found.kind === 'missing') return skip(found.reason)
  const { folder: directory } = newPlace()
  const { files, module } = found
  const server = await openDuckDBTarget({
    name: 'server',
    directory,
    extensions: files,
    module,
    reachesEndpoint: true,
    containment: UNPROTECTED,
  })
  onTestFinished(() => server.close())
  const query = (sql: string) => server.run(sql.replaceAll('current_database()', "'memory'"))
  await query(`ATTACH 'ducklake:${join(directory, 'meta.ducklake')}' AS sales`)
  // A lake that is only attached is out of reach.
  expect(await findDefaultCatalogs(query, 'memory')).toEqual([
    { name: 'memory', storage: 'memory' },
  ])

  const withoutList = (sql: string) => query(sql.replace('duckdb_databases', 'no_such_function'))
  expect(await findDefaultCatalogs(withoutList)).toMatchObject([{ storage: 'unknown' }])

  await query('USE sales')
  const catalogs = await findDefaultCatalogs(query, 'memory')
  expect(() => verifyCatalogs('db:1', catalogs)).toThrow('sales on db:1: it is a DuckLake')
  expect(() => verifyCatalogs('db:1', catalogs, 'memory')).toThrow('it is a DuckLake')
  expect(() => verifyCatalogs('db:1', catalogs, 'other')).toThrow('got other')
  verifyCatalogs('db:1', catalogs, 'sales')
  expect(needsCheckpoints({ catalogs })).toBe(false)
  expect(restrictProfile(duckgres, { catalogs, scratch: 'sales' }).capabilities).not.toContain(
    'returning',
  )
  expect(await query('SELECT count(*) FROM sales.snapshots()')).toMatchObject({ rows: [['1']] })
  expect(await narrowCatalogs(catalogs, 'goldeneye_1', query)).toMatchObject([{ name: 'sales' }])

  expect(await findDefaultCatalogs(withoutList)).toMatchObject([{ storage: 'ducklake' }])

  const withoutPath = (sql: string) => query(sql.replace('in_search_path', 'no_such_function'))
  expect(await findDefaultCatalogs(withoutPath)).toContainEqual({
    name: 'sales',
    storage: 'ducklake',
  })
})
