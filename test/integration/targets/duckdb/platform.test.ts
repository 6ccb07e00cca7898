import { DuckDBInstance } from '@duckdb/node-api'
import { expect, test } from 'vitest'
import {
  detectDuckDBPlatform,
  formatDuckDBPlatform,
} from '../../../../src/targets/duckdb/extension-files.js'

test.each([
  ['linux', 'x64', false, 'linux_amd64'],
  ['linux', 'x64', true, 'linux_amd64_musl'],
  ['linux', 'arm64', true, 'linux_arm64_musl'],
  ['darwin', 'arm64', false, 'osx_arm64'],
  ['win32', 'x64', false, 'windows_amd64'],
] as const)('%s on %s, musl %s: %s', (system, machine, isMusl, name) => {
  expect(formatDuckDBPlatform({ system, machine, isMusl })).toBe(name)
})

test('the platform name matches PRAGMA platform', async () => {
  const instance = await DuckDBInstance.create(':memory:')
  const connection = await instance.connect()
  const said = await connection.runAndReadAll('PRAGMA platform')
  connection.closeSync()
  instance.closeSync()
  expect(said.getRows()).toEqual([[detectDuckDBPlatform()]])
})
