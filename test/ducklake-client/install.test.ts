import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { detectDuckDBPlatform } from '../../src/targets/duckdb/platform.js'
import {
  findLakeExtensions,
  installLakeExtensions,
} from '../../src/targets/ducklake/lake-extensions.js'
import { findExtensions } from './extensions.js'

const extensions = findExtensions()

function makeFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'goldeneye-install-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  return folder
}

test.skipIf('missing' in extensions)('INSTALL fetches the extensions once', async () => {
  const [repository, folder] = [makeFolder(), makeFolder()]
  const release = join('v1.5.5', detectDuckDBPlatform())
  const { files } = findLakeExtensions('folder' in extensions ? extensions.folder : '')
  mkdirSync(join(repository, release), { recursive: true })
  for (const file of files) symlinkSync(file, join(repository, release, basename(file)))
  let installCount = 0
  const options = { folder, repository, onInstall: () => installCount++ }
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
    const folder = makeFolder()
    const footer = Buffer.alloc(512)
    footer.write('v1.5.0', 160)
    mkdirSync(join(folder, below), { recursive: true })
    for (const name of ['ducklake', 'postgres_scanner'])
      writeFileSync(join(folder, below, `${name}.duckdb_extension`), footer)
    expect(findLakeExtensions(folder).missingRelease).toBe('1.5.0')
  },
)
