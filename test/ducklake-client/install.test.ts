import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { runRequest } from '../../src/commands/run/run-request.js'
import { detectDuckDBPlatform } from '../../src/targets/duckdb/platform.js'
import {
  findLakeExtensions,
  installLakeExtensions,
} from '../../src/targets/ducklake/lake-extensions.js'
import { OTHER_LIBRARY } from '../other-library.js'
import { findExtensions } from './extensions.js'

const extensions = findExtensions()

function makeFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'goldeneye-install-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  return folder
}

/** Writes extension files that consist only of a footer with their release. */
function makeClientFolder(release: string, below = ''): string {
  const folder = makeFolder()
  const footer = Buffer.alloc(512)
  footer.write(`v${release}`, 160)
  mkdirSync(join(folder, below), { recursive: true })
  for (const name of ['ducklake', 'postgres_scanner'])
    writeFileSync(join(folder, below, `${name}.duckdb_extension`), footer)
  return folder
}

test.skipIf('missing' in extensions).each([
  ['an installed package', undefined],
  ['a library', { version: '1.5.5', library: OTHER_LIBRARY }],
])('INSTALL fetches the extensions once for %s', async (_, wanted) => {
  const [repository, folder] = [makeFolder(), makeFolder()]
  const release = join('v1.5.5', detectDuckDBPlatform())
  const { files } = findLakeExtensions('folder' in extensions ? extensions.folder : '')
  mkdirSync(join(repository, release), { recursive: true })
  for (const file of files) symlinkSync(file, join(repository, release, basename(file)))
  let installCount = 0
  const options = { folder, repository, release: wanted, onInstall: () => installCount++ }
  await installLakeExtensions(options)
  await installLakeExtensions(options)
  expect(installCount).toBe(1)
  expect(findLakeExtensions(folder).files).toEqual(
    files.map((file) => join(folder, release, basename(file))),
  )
})

test('a failed INSTALL points to --extension-dir', async () => {
  const options = { folder: makeFolder(), repository: makeFolder(), onInstall: () => {} }
  await expect(installLakeExtensions(options)).rejects.toMatchObject({
    message: expect.stringContaining('cannot be installed'),
    hint: expect.stringContaining('--extension-dir'),
  })
})

test.each(['', `v1.5.0/${detectDuckDBPlatform()}`])(
  'extensions in <folder>/%s select their DuckDB release',
  (below) => {
    const folder = makeClientFolder('1.5.0', below)
    expect(findLakeExtensions(folder).missingRelease).toBe('1.5.0')
  },
)

test('--ducklake-version selects the client, and rejects a folder with another one', () => {
  vi.stubEnv('GOLDENEYE_EXTENSION_DIR', undefined)
  onTestFinished(() => void vi.unstubAllEnvs())
  const select = (ducklakeVersion: string, extensionDir?: string) =>
    runRequest({ workload: ['ducklake-client'], ducklakeVersion, extensionDir }).specs
      .extensionDirectory
  const [older, newer] = [makeClientFolder('1.5.0'), makeClientFolder('2.0.1')]
  expect(select('1.0')).toBeUndefined()
  expect(select('1.1')).toMatch(/extensions-2\.0\.0$/)
  expect([select('1.0', older), select('1.1', newer)]).toEqual([older, newer])
  expect(() => select('1.1', older)).toThrow('DuckDB 1.5.0')
  expect(() => select('1.0', newer)).toThrow('DuckDB 2.0.1')
})
