import { spawnSync } from 'node:child_process'
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { newPlace } from '../../e2e/cli.js'

const GUIDE = readFileSync(
  new URL('../../../docs/reference/fault-examples.md', import.meta.url),
  'utf8',
)
const [SCRIPT = ''] = /# damage-mydb [^`]+/.exec(GUIDE) ?? []

test.each([
  ['corrupt-log', 'db.duckdb.wal'],
  ['truncated-log', 'db.duckdb.wal'],
  ['corrupt-snapshot', 'db.duckdb'],
  ['truncated-snapshot', 'db.duckdb'],
])("the guide's script verifies %s only while the file is damaged", (damage, name) => {
  const { folder } = newPlace()
  const [file, intact] = [join(folder, name), 'data'.repeat(1000)]
  const succeeds = (action: string) =>
    spawnSync('sh', ['-c', SCRIPT, 'damage-mydb', action, damage, folder]).status === 0
  writeFileSync(file, intact)
  expect(['verify', 'apply', 'verify'].map(succeeds)).toEqual([false, true, true])
  writeFileSync(file, intact)
  expect(succeeds('verify')).toBe(false)
  rmSync(file)
  expect(succeeds('verify')).toBe(false)
})
