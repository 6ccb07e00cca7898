import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { findBindingsPackage } from '../../src/targets/duckdb/installed.js'
import { LIBRARY_NAME, OTHER_LIBRARY } from '../other-library.js'
import { expectUsageError, goldeneye, NETWORK_SETTINGS, newPlace, type Place } from './cli.js'

function queries(place: Place, ...lines: readonly string[]): string {
  const file = join(place.folder, 'queries.sql')
  writeFileSync(file, lines.join('\n'))
  return file
}

test('compares with a library file of a different version', async () => {
  const place = newPlace()
  const file = queries(place, 'CREATE TABLE t AS SELECT 1 AS i;', 'FROM t;')
  const { code, stdout, stderr } = await goldeneye(place, [
    'upgrade',
    '--to',
    OTHER_LIBRARY,
    '--log-level',
    'info',
    file,
  ])
  expect(stdout).toContain('0 findings after 1 case, 2 statements (100% executed on both)')
  expect(stderr).toMatch(/role=reference name=duckdb version=v1\.5\.6/)
  expect(stderr).toMatch(/role=subject name=\S+ version=v1\.5\.5/)
  expect(code).toBe(0)
})

test('installs a version from npm only once', async ({ skip }) => {
  const place = newPlace()
  const cache = { ...NETWORK_SETTINGS, XDG_CACHE_HOME: join(place.folder, 'cache') }
  const file = queries(place, 'SELECT NULL::GEOMETRY AS g;', 'SELECT 1 AS one;')
  const upgrade = ['upgrade', '--from', '1.4.4', '--to', '1.5.6', file]
  const first = await goldeneye(place, upgrade, cache)
  if (/cannot be installed/.test(first.stderr)) skip(first.stderr)
  expect(first.stdout).toContain('1 finding after 1 case, 2 statements (50% executed on both)')
  expect(first.stdout).toMatch(/installing DuckDB 1\.4\.4 into .* \(first use only\)/)
  const second = await goldeneye(place, upgrade, cache)
  expect(second.stdout).toContain('1 finding after 1 case')
  expect(second.stdout).not.toContain('installing DuckDB')
})

test('bisect finds the first version with a different result', async () => {
  const place = newPlace()
  const cache = join(place.folder, 'cache')
  const bindings = join(
    cache,
    'goldeneye',
    'duckdb',
    '1.5.5',
    'node_modules',
    findBindingsPackage(),
  )
  mkdirSync(bindings, { recursive: true })
  symlinkSync(OTHER_LIBRARY, join(bindings, LIBRARY_NAME))
  const offline = { XDG_CACHE_HOME: cache, npm_config_offline: 'true' }
  const changed = queries(place, 'SELECT 1;', 'SELECT library_version FROM pragma_version();')
  const found = await goldeneye(place, ['bisect', changed, '--from', '1.5.5'], offline)
  expect(found.stdout).toContain('duckdb@1.5.6 is the first version with different results')
  expect(found.stdout).toContain('different values; line 2')
  expect(found.code).toBe(1)
  const same = await goldeneye(
    place,
    ['bisect', queries(place, 'SELECT 1;'), '--from', '1.5.5'],
    offline,
  )
  expect(same.stdout).toContain('duckdb@1.5.6 returns the same results as duckdb@1.5.5')
  expect(same.code).toBe(0)
})

test('counts how often each change occurs in a file', async () => {
  const place = newPlace()
  const version = 'SELECT library_version FROM pragma_version();'
  const file = queries(place, version, 'SELECT 1;', version)
  const { stdout } = await goldeneye(place, ['upgrade', '--to', OTHER_LIBRARY, '--no-speed', file])
  expect(stdout).toMatch(/2 × different values with pragma_version; lines 1, 3 \(.*queries\.sql\)/)
})

test.each([
  [['--to', '1.5'], 'is not a DuckDB version', 'write all three numbers'],
  [['--to', 'no/libduckdb.so'], 'there is no library no/libduckdb.so', 'libduckdb.so'],
  [
    ['--to', '1.5.6', '--seed', '1', 'q.sql'],
    '--seed applies only to generated queries',
    'Omit either the flag',
  ],
])('%j is a usage error', async (args, says, next) => {
  const place = newPlace()
  expectUsageError(place, await goldeneye(place, ['upgrade', ...args]), { says, next })
})
