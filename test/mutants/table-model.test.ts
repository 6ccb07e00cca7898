import { afterAll, beforeAll, expect, test } from 'vitest'
import { MutantSides } from '../../bench/mutant-runs/mutant-sides.js'
import { contextOf } from '../../bench/mutant-runs/one-campaign.js'
import { INVESTIGATION } from '../../bench/sides.js'
import { tableModel } from '../../oracles/table-model/table-model.js'
import { findFirstMismatch, tryPlan } from '../../src/execute/both-sides/trial.js'
import { planOf } from '../../src/generate/sample.js'
import { caseSeed } from '../../src/generate/seed.js'
import type { MutantName } from '../../src/mutants/mutants.js'
import { absentTarget } from '../../src/targets/absent.js'
import { typedMutations } from '../../workloads/typed-mutations/typed-mutations.js'
import { PLACES } from './places.js'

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

async function mismatchIn(index: number, mutant: MutantName | undefined) {
  const sides = { ...(await mutants.with(mutant)), reference: absentTarget }
  const plan = planOf(typedMutations, contextOf(sides), caseSeed(1n, typedMutations.name, index))
  return findFirstMismatch(await tryPlan(plan, sides, [tableModel], INVESTIGATION.settings))
    ?.mismatch
}

test.each(FOUND)('the model alone finds %s', async (name) => {
  expect(await mismatchIn(PLACES.get(name)?.index ?? 0, name)).toBeDefined()
})

test('the model finds nothing in the same cases without a mutant', async () => {
  for (const index of new Set(FOUND.map((name) => PLACES.get(name)?.index ?? 0)))
    expect(await mismatchIn(index, undefined), `case ${index}`).toBeUndefined()
})
