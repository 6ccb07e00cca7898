import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { assert, expect, onTestFinished, test } from 'vitest'
import { recordSuite } from '../../bench/mutant-pairs/recording.js'
import { SUITES } from '../../bench/mutant-pairs/suites.js'
import type { MutantName } from '../../src/mutants/mutants.js'

test.each<readonly [suite: string, oldBug: MutantName, newBug: MutantName]>([
  ['transactions', 'snapshot-per-statement', 'rollback-ignored'],
  ['values', 'row-lost-often', 'nan-as-null'],
  ['writes', 'status-always-idle', 'row-lost-often'],
  ['replication', 'volatile-per-node', 'entry-skipped'],
])('%s: a recorded %s does not hide %s from check', async (name, oldBug, newBug) => {
  const out = mkdtempSync(join(tmpdir(), 'goldeneye-pairs-'))
  onTestFinished(() => rmSync(out, { recursive: true }))
  const suite = SUITES.find((one) => one.name === name)
  assert(suite)
  const { hasFailures, check } = await recordSuite(suite, oldBug, { seed: 1n, out })
  expect(hasFailures).toBe(true)
  expect({ unchanged: await check(), withNewBug: await check(newBug) }).toEqual({
    unchanged: 0,
    withNewBug: 1,
  })
})
