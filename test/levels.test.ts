import { globSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { covers, LISTED_PATHS, SLOW_FILES } from './harness/levels.js'

const FILES = globSync('test/**/*.test.ts', { cwd: join(import.meta.dirname, '..') })

test('the lists of the test levels name only test files that exist', () => {
  expect(LISTED_PATHS.filter((path) => !FILES.some((file) => covers(path, file)))).toEqual([])
  expect(SLOW_FILES.filter((path) => !FILES.includes(path))).toEqual([])
})

test('no test file is listed twice', () => {
  const countEntries = (file: string) => LISTED_PATHS.filter((path) => covers(path, file)).length
  expect(FILES.filter((file) => countEntries(file) > 1)).toEqual([])
})
