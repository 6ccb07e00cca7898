import { spawnSync } from 'node:child_process'
import { expect, test } from 'vitest'

test('a benchmark exits 2 on a usage error, before it measures anything', () => {
  const words = ['--import', 'tsx', 'bench/queries.ts', '--statements', '0']
  const { status, stdout, stderr } = spawnSync(process.execPath, words, { encoding: 'utf8' })
  expect({ status, stdout }).toEqual({ status: 2, stdout: '' })
  expect(stderr).toContain('"0" is not a whole number of at least 1')
})
