import { expect, test } from 'vitest'
import { statementsOf } from '../../../src/core/plan.js'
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

test.each([1n, 2n, 3n, 4n, 5n])(
  'with seed %i, it truncates a table with a key and one without',
  (seed) => {
    const plan = planOfCase(replication, CONTEXT, { seed, index: 0 })
    const texts = statementsOf(plan).map(({ sql }) => sql)
    const truncated = texts.flatMap((sql) => /^TRUNCATE .*\b(t\d+)/.exec(sql)?.[1] ?? [])
    const hasKey = (name: string) =>
      texts.some((sql) => new RegExp(`^CREATE .*\\b${name} \\(.*PRIMARY KEY`).test(sql))
    expect(truncated.map(hasKey).sort()).toEqual([false, true])
  },
)
