import { createRequire } from 'node:module'
import { DuckDBInstance } from '@duckdb/node-api'
import { expect, test } from 'vitest'
import {
  detectDuckDBPlatform,
  formatBindingsPackage,
  formatDuckDBPlatform,
} from '../../../../src/targets/duckdb/platform.js'

test.each([
  ['linux', 'x64', false, 'linux_amd64'],
  ['linux', 'x64', true, 'linux_amd64_musl'],
  ['linux', 'arm64', true, 'linux_arm64_musl'],
  ['darwin', 'arm64', false, 'osx_arm64'],
] as const)('%s on %s, musl %s: %s', (system, machine, isMusl, name) => {
  expect(formatDuckDBPlatform({ system, machine, isMusl })).toBe(name)
})

test('the platform name matches PRAGMA platform', async () => {
  const instance = await DuckDBInstance.create(':memory:')
  const connection = await instance.connect()
  const result = await connection.runAndReadAll('PRAGMA platform')
  connection.closeSync()
  instance.closeSync()
  expect(result.getRows()).toEqual([[detectDuckDBPlatform()]])
})

test("the package names are those of DuckDB's bindings, whatever the layout of node_modules", () => {
  const { optionalDependencies } = createRequire(import.meta.url)(
    '@duckdb/node-bindings/package.json',
  )
  const names = ['x64', 'arm64'].flatMap((machine) => [
    formatBindingsPackage({ system: 'linux', machine, isMusl: true }),
    ...(['linux', 'darwin', 'win32'] as const).map((system) =>
      formatBindingsPackage({ system, machine, isMusl: false }),
    ),
  ])
  expect(names.sort()).toEqual(Object.keys(optionalDependencies).sort())
})
