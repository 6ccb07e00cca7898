import { mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { reportCommandError } from '../../../../src/cli/exit.js'
import { createFileIfAbsent, writeWholeFile } from '../../../../src/core/files/write-file.js'
import { explainWriteError } from '../../../../src/core/write-errors.js'

function createFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'write-file-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  return folder
}

test('a failed write leaves no file and no folder', () => {
  const folder = createFolder()
  const content = { copyOf: join(folder, 'missing') }
  expect(() => writeWholeFile(join(folder, 'a/b/c'), content, 'create')).toThrow('ENOENT')
  expect(readdirSync(folder)).toEqual([])
})

test('only replace overwrites a file, and a broken link takes its name', () => {
  const folder = createFolder()
  const file = join(folder, 'a'.repeat(255))
  writeWholeFile(file, 'old', 'create')
  expect(() => writeWholeFile(file, 'new', 'create')).toThrow('EEXIST')
  expect(readFileSync(file, 'utf8')).toBe('old')
  writeWholeFile(file, 'new', 'replace')
  expect(readFileSync(file, 'utf8')).toBe('new')
  symlinkSync('missing', join(folder, 'link'))
  expect(createFileIfAbsent(join(folder, 'link'), 'new')).toBe(false)
  expect(readdirSync(folder)).toHaveLength(2)
})

test.each([
  ['ENOSPC', 3],
  ['EDQUOT', 3],
  ['EACCES', 2],
])('%s gives exit code %i', (code, exitCode) => {
  const error = explainWriteError('the report', 'choose a different folder', { code })
  expect(reportCommandError(error, () => undefined)).toBe(exitCode)
})
