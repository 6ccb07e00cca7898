import { expect, test } from 'vitest'
import { INVESTIGATION, openBoth } from '../../bench/sides.js'
import { catalogConvergence } from '../../oracles/catalog-convergence/catalog-convergence.js'
import { leaks } from '../../oracles/leaks/leaks.js'
import { findFirstMismatch, tryPlan } from '../../src/execute/both-sides/trial.js'
import { burst, PROGRAMS } from './burst.js'
import { retryUntilDetected } from './shown-by.js'

// These mutants need a follower, or access to the processes of a lab that goldeneye started.
test.each([
  ['lab:mutant=attach-lost-on-follower', catalogConvergence],
  ['lab:nodes=1,mutant=file-stays-open', leaks],
  ['lab:nodes=1,mutant=memory-stays', leaks],
  ['lab:nodes=1', undefined],
] as const)('checks %s for divergence and leaks after a storm', async (subject, oracle) => {
  const opened = await openBoth(subject)
  try {
    const settings = { ...INVESTIGATION.settings, programs: PROGRAMS }
    const storm = async () => {
      const trial = await tryPlan(burst(), opened.sides, [catalogConvergence, leaks], settings)
      expect(trial.notJudgedBy).toEqual([])
      return findFirstMismatch(trial)?.oracle.name
    }
    expect(await retryUntilDetected(storm, oracle !== undefined)).toBe(oracle?.name)
  } finally {
    await opened.close()
  }
})
