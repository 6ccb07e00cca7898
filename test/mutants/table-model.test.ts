import { afterAll, beforeAll, expect, test } from 'vitest'
import { MutantSides } from '../../bench/mutant-runs/mutant-sides.js'
import { tableModel } from '../../oracles/table-model/table-model.js'
import { findFirstMismatch } from '../../src/execute/both-sides/trial.js'
import type { MutantName } from '../../src/mutants/mutants.js'
import { absentTarget } from '../../src/targets/absent.js'
import { readStoredCase } from './stored-case.js'
import { runStoredCase } from './stored-case-checks.js'

/**
 * Write mutants that the table model detects without a reference, in the same cases that detect
 * them with one.
 */
const FOUND: readonly MutantName[] = [
  ...(['default-as-null', 'replace-keeps-old-row', 'merge-deletes-nothing'] as const),
  ...(['conflict-changes-nothing', 'merge-branches-reversed', 'merge-inserts-nothing'] as const),
  ...(['merge-condition-ignored', 'update-applied-twice', 'update-default-keeps-value'] as const),
  ...(['update-sets-first-column', 'delete-using-ignores-condition'] as const),
  ...(['returning-shows-old-row', 'conflict-counts-all-rows', 'count-of-earlier-write'] as const),
  ...(['default-drawn-twice', 'generated-column-not-updated', 'insert-loses-last-row'] as const),
  ...(['conflict-nothing-fails', 'conflict-condition-ignored', 'excluded-is-old-row'] as const),
  'foreign-key-not-held',
]

let mutants: MutantSides
beforeAll(async () => {
  mutants = await MutantSides.open({ nodes: 1 })
})
afterAll(() => mutants.close())

async function findMismatch(name: MutantName, mutant: MutantName | undefined) {
  const sides = { ...(await mutants.with(mutant)), reference: absentTarget }
  return findFirstMismatch(await runStoredCase(readStoredCase(name), sides, [tableModel]))?.mismatch
}

test.each(FOUND)('the model alone finds %s, and nothing without it', async (name) => {
  expect(await findMismatch(name, undefined)).toBeUndefined()
  expect(await findMismatch(name, name)).toBeDefined()
})
