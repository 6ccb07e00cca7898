import { describe, expect, test } from 'vitest'
import { type Plan, SCRATCH_DATABASE } from '../../../src/core/plan.js'
import { statement } from '../../../src/core/statement.js'
import { largeWrites, rareStatements } from '../../../workloads/typed-mutations/presets.js'
import { typedMutations } from '../../../workloads/typed-mutations/typed-mutations.js'
import {
  checkOnGrowingSample,
  POSTGRES,
  printSql,
  Sample,
  sampleOf,
} from '../../unit/workloads/samples.js'
import { Runs, testOutcomes, testRuns, testSuccess } from './plan-runs.js'

describe.each([typedMutations, rareStatements])('$name', (workload) =>
  testRuns(new Runs(sampleOf(workload)), 10, 4),
)

describe('typed-mutations for PostgreSQL', () =>
  testOutcomes(new Runs(sampleOf(typedMutations, POSTGRES)), 10))

describe.each(['returning', 'on-conflict'])('typed-mutations without %s', (missing) => {
  const context = { supports: (one: string) => one !== missing, maxSteps: 100 }
  testOutcomes(new Runs(sampleOf(typedMutations, context)), 6)
})

describe('large-writes', () => testSuccess(new Runs(sampleOf(largeWrites)), 5))

const OBJECT_NAME = /\b(?:schema|sequence|type|macro|rows|view|dependent)\d/i

function listViewReads(plan: Plan): Plan['steps'] {
  const names = new Set(
    printSql(plan)
      .toLowerCase()
      .match(/(?:\$\{schema:\w+\}\.)?view\d+/g),
  )
  return [...names].map((name) => ({
    kind: 'statement',
    session: 'a',
    statement: statement(`FROM ${name}`),
  }))
}

test("in the server's own database, most statements on objects succeed and every view still binds", () => {
  const plans = sampleOf(typedMutations)
    .withFeatures('dependent-object', 'view')
    .filter(({ features }) => !features.includes(SCRATCH_DATABASE))
  const runs = new Runs(
    new Sample((index) => {
      const plan = plans.at(index)
      return { ...plan, steps: [...plan.steps, ...listViewReads(plan)] }
    }),
  )
  return checkOnGrowingSample(10, async (count) => {
    const succeeded: boolean[] = []
    for (const { index, answers } of await runs.take(count)) {
      const end = answers.length - listViewReads(plans.at(index)).length
      // A view may be gone, but must not fail on another object.
      for (const { sql, got, detail } of answers.slice(end))
        if (got !== 'ok')
          expect(detail).toMatch(new RegExp(`${/view\d+/.exec(sql)?.[0]}"? does not exist`))
      const onObjects = answers.slice(0, end).filter(({ sql }) => OBJECT_NAME.test(sql))
      succeeded.push(...onObjects.map(({ got }) => got === 'ok'))
    }
    expect(succeeded.filter(Boolean).length / succeeded.length).toBeGreaterThan(0.8)
  })
})
