import { afterAll, beforeAll, expect, test } from 'vitest'
import { MutantSides } from '../../bench/mutant-runs/mutant-sides.js'
import { INVESTIGATION } from '../../bench/sides.js'
import { catalogConvergence } from '../../oracles/catalog-convergence/catalog-convergence.js'
import { leaks } from '../../oracles/leaks/leaks.js'
import { sessionIsolation } from '../../oracles/session-isolation/session-isolation.js'
import { findFirstMismatch, tryPlan } from '../../src/execute/both-sides/trial.js'
import type { MutantName } from '../../src/mutants/mutants.js'
import { burst, PROGRAMS } from './burst.js'
import { retryUntilDetected } from './shown-by.js'

let sides: MutantSides
beforeAll(async () => {
  sides = await MutantSides.open({ nodes: 1 })
})
afterAll(() => sides.close())

async function mismatchIn(mutant: MutantName | undefined) {
  const settings = { ...INVESTIGATION.settings, programs: PROGRAMS }
  const oracles = [sessionIsolation, catalogConvergence, leaks]
  return findFirstMismatch(await tryPlan(burst(), await sides.with(mutant), oracles, settings))
}

// Stalls depend on machine speed, so test/unit/oracles/no-stall.test.ts covers those bugs instead.
test.each([
  ['place-leaks', sessionIsolation],
  ['place-survives', sessionIsolation],
  ['place-survives-discard', sessionIsolation],
  ['attach-lost', catalogConvergence],
  ['detach-lost', catalogConvergence],
  ['session-stays', leaks],
  [undefined, undefined],
] as const)('a storm detects %s', async (mutant, oracle) => {
  const found = await retryUntilDetected(() => mismatchIn(mutant), mutant !== undefined)
  expect(found?.oracle.name).toBe(oracle?.name)
})
