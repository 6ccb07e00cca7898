import { openLab, testMutants, UNDER_LOAD } from './own-subjects.js'

// test/unit/oracles/ always tests the same oracles on stored histories.

testMutants(
  UNDER_LOAD.filter(({ stored }) => stored.oracle !== 'cluster-guarantees'),
  openLab,
)
