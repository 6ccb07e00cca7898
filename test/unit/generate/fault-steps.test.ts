import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { parseCase, printCase } from '../../../src/cases/case-file.js'
import { resolveScenario } from '../../../src/core/fault-scenarios.js'
import { FAULT_SESSION } from '../../../src/core/fault-step.js'
import { statementsOf } from '../../../src/core/plan.js'
import { diceOf } from '../../../src/generate/dice.js'
import { insertFaults } from '../../../src/generate/faults/insert-faults.js'
import { drawPositions, spreadPositions } from '../../../src/generate/faults/positions.js'
import { withFaults } from '../../../src/generate/faults/with-faults.js'
import { LAB_ACTIONS } from '../../../src/lab/lab-control.js'
import { listLastingObjects } from '../../../workloads/typed-mutations/list/lasting-objects.js'
import { typedMutations } from '../../../workloads/typed-mutations/typed-mutations.js'

const toPlan = (sql: string) => parseCase(sql, 'case').plan

test('a scenario keeps the steps of its case, and survives a case file', async () => {
  const scripts = fc.array(fc.constantFrom('BEGIN;', 'COMMIT;', 'SELECT 1;'))
  const names = fc.constantFrom('kill-all', 'rebuild-leader', 'rolling-restart', 'coordinator-loss')
  await fc.assert(
    fc.property(scripts, names, fc.integer(), (script, name, seed) => {
      const given = toPlan(script.join(''))
      const faults = resolveScenario(name, { nodeActions: LAB_ACTIONS, nodeCount: 3 })
      const plan = insertFaults(given, faults, drawPositions(given, faults.length, diceOf(seed)))
      expect(plan.steps.filter(({ session }) => session !== FAULT_SESSION)).toEqual(given.steps)
      expect(plan.steps.flatMap((step) => (step.kind === 'fault' ? step.fault : []))).toEqual([
        ...faults,
        { action: 'use-recovered' },
      ])
      expect(toPlan(printCase({ header: {}, plan }))).toEqual(plan)
    }),
  )
})

test.each([
  ['FROM a; FROM b; FROM c; FROM d; FROM e; FROM f;', 2, 4],
  ['BEGIN; FROM b; FROM c; FROM d; COMMIT; FROM f;', 5, 5],
  ['FROM a; FROM b; CREATE TEMP TABLE t (i INT); FROM t; FROM t; FROM t;', 2, 6],
])('in %s a fault lasts from step %d to step %d', (sql, start, end) => {
  expect(spreadPositions(toPlan(sql), 1)).toEqual({ starts: [start], end })
})

test.each(['', 'kill', 'kill n1 n2', 'recover n1', 'constructor n1'])(
  '"@fault %s" is rejected',
  (text) => {
    expect(() => toPlan(`-- @fault ${text}\nSELECT 1;`)).toThrow('not a valid value for @fault')
  },
)

test.each([true, false])(
  'cases attach databases only if replication restores them: %s',
  async (isReplicated) => {
    const supports = (name: string) => isReplicated || name !== 'replicas'
    const context = { supports, maxSteps: 80, nodeActions: LAB_ACTIONS }
    const plans = await fc.sample(
      withFaults(typedMutations, { names: ['kill-all'], listLasting: listLastingObjects }).plan(
        context,
      ),
      {
        seed: 1,
        numRuns: 6,
      },
    )
    const attaches = plans.map((plan) =>
      statementsOf(plan).some(({ sql }) => sql.startsWith('ATTACH')),
    )
    expect(new Set(attaches)).toEqual(new Set([isReplicated]))
  },
)

test.each(['faults', 'Fault'])('"@%s kill leader" is not taken for a comment', (name) => {
  expect(() => toPlan(`-- @${name} kill leader\nSELECT 1;`)).toThrow('is not a directive')
})
