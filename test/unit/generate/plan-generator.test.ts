import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { statementsOf } from '../../../src/core/plan.js'
import { story } from '../../../src/generate/plan-generator.js'
import { newScript, planFrom, send } from '../../../src/generate/script.js'

const script = () => newScript([{ name: 'a', node: 'any' }])
const counting = story({
  begin: script,
  intents: [
    { weight: 1, act: (tale, dice) => send(tale, 'a', `SELECT ${dice.below(10)} AS x`) },
    { weight: 3, act: (tale) => send(tale, 'a', 'SELECT NULL AS x') },
  ],
  length: { min: 2, max: 40 },
  full: (tale) => tale.steps.length >= 30,
  end: planFrom,
})

test('a stateful generator respects its length, stops when full, and favors long plans', async () => {
  const lengths = (await fc.sample(counting, { numRuns: 200, seed: 1 })).map(
    ({ steps }) => steps.length,
  )
  expect(Math.min(...lengths)).toBeGreaterThanOrEqual(2)
  expect(Math.max(...lengths)).toBe(30)
  expect(lengths.filter((length) => length > 10).length).toBeGreaterThan(100)
})

test('a stateful generator without a size limit runs every action that it draws', async () => {
  const act = (tale: ReturnType<typeof script>) => send(tale, 'a', 'SELECT 1')
  const endless = story({
    begin: script,
    intents: [{ weight: 1, act }],
    length: { min: 4, max: 4 },
    end: planFrom,
  })
  expect((await fc.sample(endless, { numRuns: 1 }))[0]?.steps).toHaveLength(4)
})

test('a stateful generator shrinks to few actions', async () => {
  // Shrinking continues from each failure, so the last one is the counterexample.
  let lastFailure = Infinity
  const lacksSeven = fc.property(counting, (plan) => {
    const hasSeven = statementsOf(plan).some(({ sql }) => sql === 'SELECT 7 AS x')
    if (hasSeven) lastFailure = plan.steps.length
    return !hasSeven
  })
  await expect(fc.assert(lacksSeven, { numRuns: 1_000, seed: 1 })).rejects.toThrow(
    'Property failed',
  )
  expect(lastFailure).toBeLessThanOrEqual(3)
})
