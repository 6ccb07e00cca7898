import { expect, test } from 'vitest'
import { measure } from '../../../bench/sensitivity/measure.js'
import { describeOutcome } from '../../../bench/sensitivity/report.js'
import { MAIN } from '../../e2e/built.js'
import { newPlace } from '../../e2e/cli.js'

test('no sabotage of a generated sample passes silently', async () => {
  const rounds = { replay: 1, check: 1 }
  const found = await measure({ cli: MAIN, folder: newPlace().folder, seed: 1, cases: 3, rounds })
  const { outcomes, failingControls } = found
  // Case 1 comes from a workload, so it may meet a bug in DuckDB. The others are application scripts.
  expect(failingControls.filter((one) => !one.endsWith('/1.case.sql'))).toEqual([])
  expect(outcomes).toHaveLength(6 - failingControls.length)
  expect(outcomes.filter(({ result }) => result === 'silent').map(describeOutcome)).toEqual([])
})
