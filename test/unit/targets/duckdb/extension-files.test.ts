import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { findExtensionFiles } from '../../../../src/targets/duckdb/extension-files.js'

const INSTALLED = { version: 'v1.2.3', platform: 'linux_amd64' }
const EXTENSIONS = ['ducklake', 'postgres_scanner']
const NAMES = EXTENSIONS.map((name) => `${name}.duckdb_extension`)

function folderWith(names: readonly string[], below = ''): string {
  const folder = mkdtempSync(join(tmpdir(), 'goldeneye-extensions-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  mkdirSync(join(folder, below), { recursive: true })
  for (const name of names) writeFileSync(join(folder, below, name), 'this is no library')
  return folder
}

test.each(['', 'v1.2.3/linux_amd64'])('both files are found in <folder>/%s', (below) => {
  const folder = folderWith(NAMES, below)
  const files = NAMES.map((name) => join(folder, below, name))
  expect(findExtensionFiles(folder, EXTENSIONS, INSTALLED)).toEqual({ kind: 'found', files })
})

/** Creates the folder layout of `pip install --target`. */
function folderOfPip(version: string): string {
  const folder = folderWith([])
  for (const name of EXTENSIONS) {
    const below = join(folder, `duckdb_extension_${name}`, 'extensions', version)
    mkdirSync(below, { recursive: true })
    writeFileSync(join(below, `${name}.duckdb_extension`), 'this is no library')
  }
  return folder
}

test('both files are found where pip puts them', () => {
  const folder = folderOfPip('v1.2.3')
  const files = EXTENSIONS.map((name) =>
    join(folder, `duckdb_extension_${name}/extensions/v1.2.3/${name}.duckdb_extension`),
  )
  expect(findExtensionFiles(folder, EXTENSIONS, INSTALLED)).toEqual({ kind: 'found', files })
})

test('names the missing file and the versions that are available', () => {
  const folder = folderWith(NAMES, 'v9.9.9/linux_amd64')
  writeFileSync(join(folder, NAMES[0] as string), '')
  expect(findExtensionFiles(folder, EXTENSIONS, INSTALLED)).toEqual({
    kind: 'missing',
    reason: `there is no postgres_scanner.duckdb_extension for DuckDB v1.2.3 in ${folder}, which has v9.9.9`,
  })
  const ofPip = folderOfPip('v1.2.2')
  expect(findExtensionFiles(ofPip, EXTENSIONS, INSTALLED)).toMatchObject({
    reason: expect.stringMatching(/ for DuckDB v1\.2\.3 in .*, which has v1\.2\.2$/),
  })
})
