import { expect, test } from 'vitest'
import { planOfCase } from '../../../src/generate/sample.js'
import { replication } from '../../../workloads/typed-mutations/presets.js'

const CONTEXT = { supports: () => true, maxSteps: 80 }

test.each([1n, 2n, 3n])(
  'with seed %i, the first case has every volatile and session move',
  (seed) => {
    const { features, steps } = planOfCase(replication, CONTEXT, { seed, index: 0 })
    const moves = replication.features.filter((name) =>
      /^(?:volatile|session|unordered|nextval)-/.test(name),
    )
    expect(JSON.stringify(steps)).toMatch(/ADD COLUMN v [^"]*(?:now\(\)|CURRENT_TIMESTAMP)/)
    expect(moves.length).toBeGreaterThan(15)
    expect(moves.filter((name) => !features.includes(name))).toEqual([])
  },
)
