import { expect, test } from 'vitest'
import { measure, SERIES } from '../../../bench/sensitivity/measure.js'
import { describeOutcome } from '../../../bench/sensitivity/report.js'
import { MAIN } from '../../e2e/built.js'
import { newPlace } from '../../e2e/cli.js'

test('no sabotage of a generated sample passes silently', async () => {
  const { folder } = newPlace()
  const found = await measure({ cli: MAIN, folder, seed: 1, sabotages: 1, roundsMax: 1 })
  const { outcomes, failingControls } = found
  // Case 1 comes from a workload, so it may meet a bug in DuckDB. The others are application scripts.
  expect(failingControls.filter((one) => !one.includes('/1.case.sql'))).toEqual([])
  const listSeries = (all: readonly { mode: string; command: string }[]) =>
    new Set(all.map(({ mode, command }) => `${command}, ${mode}`))
  expect(listSeries(outcomes)).toEqual(listSeries(SERIES))
  expect(outcomes.filter(({ result }) => result === 'silent').map(describeOutcome)).toEqual([])
})
